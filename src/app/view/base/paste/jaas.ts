/** The login that ZooKeeper's Java client would take from the sections of a jaas.conf. */

import type { JaasSection } from './jaas-sections.ts';
import type { Setting } from './settings-text.ts';

/** As much of a login by Kerberos as a text says. */
export type PastedKerberos = Readonly<
  Partial<Record<'principal' | 'keytab' | 'serverPrincipal' | 'configFile', string>>
>;

export interface JaasLogin {
  readonly sasl: { readonly user: string } | null;
  readonly kerberos: PastedKerberos | null;
  readonly secrets: Readonly<{ sasl?: string }>;
  /** References such as `${app.home}` to Java system properties that the text does not define. */
  readonly unresolved: readonly string[];
}

/** Java leaves `${{...}}` as it is. */
const PROPERTY = /\$\{\{[^]*?(?:\}\}|$)|\$\{([^}]*)\}/g;

/** The section that zookeeper.sasl.clientconfig names, else `Client`, else the only one unless it is Kafka's own. */
function chooseSection(sections: readonly JaasSection[], configured: string | undefined): JaasSection | undefined {
  const named = sections.filter(({ name }) => name === (configured ?? 'Client'));
  const candidates = named.length > 0 || configured !== undefined ? named : sections;
  const [only, second] = candidates;
  if (second !== undefined) return undefined;
  return named.length === 0 && /Kafka(?:Server|Client)$/.test(only?.name ?? '') ? undefined : only;
}

/** @param settings the rest of the pasted text, which may define system properties @returns null if there is no login */
export function readJaasLogin(sections: readonly JaasSection[], settings: readonly Setting[]): JaasLogin | null {
  const properties = new Map([
    ['/', '/'],
    ['file.separator', '/'],
    ...settings.map(({ name, value }) => [name, value] as const),
  ]);
  const { modules = [] } = chooseSection(sections, properties.get('zookeeper.sasl.clientconfig')) ?? {};
  const unresolved: string[] = [];
  const expand = (value = ''): string =>
    value.replace(PROPERTY, (reference, name: string | undefined) => {
      const known = name === undefined ? reference : properties.get(name);
      if (known === undefined) unresolved.push(reference);
      return known ?? reference;
    });

  // The client prefers Kerberos whenever a login module provides a principal.
  const kerberos = modules.find(({ className }) => className.endsWith('Krb5LoginModule'))?.options;
  if (kerberos !== undefined) {
    const usesKeytab = expand(kerberos.get('useKeyTab')).toLowerCase() === 'true';
    const path = (usesKeytab ? (kerberos.get('keyTab') ?? '') : '').replace(/^file:(?:\/\/(?=\/))?/i, '');
    const keytab = expand(properties.has('user.home') ? path : path.replace(/^\$\{user\.home\}/, '~'));
    return { sasl: null, kerberos: { principal: expand(kerberos.get('principal')), keytab }, secrets: {}, unresolved };
  }

  const options = modules.find((module) => module.options.has('username'))?.options;
  if (options === undefined) return null;
  const user = expand(options.get('username'));
  const unresolvedInUser = unresolved.length;
  const password = expand(options.get('password'));
  // The password field is masked, so a reference that was left in it would go unnoticed.
  const isComplete = options.has('password') && unresolved.length === unresolvedInUser;
  return { sasl: { user }, kerberos: null, secrets: isComplete ? { sasl: password } : {}, unresolved };
}
