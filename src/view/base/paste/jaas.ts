/** Who logs in by a jaas.conf: the section `Client`, or the only one there is. */

/** As much of a login by Kerberos as a text says. */
export type PastedKerberos = Readonly<
  Partial<Record<'principal' | 'keytab' | 'serverPrincipal' | 'configFile', string>>
>;

export interface JaasLogin {
  readonly sasl: { readonly user: string } | null;
  readonly kerberos: PastedKerberos | null;
  readonly secrets: Readonly<{ sasl?: string }>;
}

const NONE: JaasLogin = { sasl: null, kerberos: null, secrets: {} };
const SECTION = /([\w.-]+)\s*\{([^{}]*)\}\s*;?/g;

/** @returns the login, and the text without the sections */
export function readJaas(text: string): { readonly login: JaasLogin; readonly rest: string } {
  const bare = text.replace(/\/\*[\s\S]*?\*\//g, '');
  const sections = [...bare.matchAll(SECTION)].filter(([, , body = '']) => /LoginModule\b/.test(body));
  const chosen = sections.find(([, name]) => name === 'Client') ?? (sections.length === 1 ? sections[0] : undefined);
  if (chosen === undefined) return { login: NONE, rest: text };
  let rest = bare;
  for (const [all] of sections) rest = rest.replace(all, '');
  return { login: loginOf(chosen[2] ?? ''), rest };
}

function loginOf(body: string): JaasLogin {
  const option = (name: string): string | null => {
    const found = new RegExp(`(?:^|\\s)${name}\\s*=\\s*(?:"((?:[^"\\\\]|\\\\.)*)"|([^\\s;]+))`).exec(body);
    return found === null ? null : (found[1] ?? found[2] ?? '').replace(/\\(.)/g, '$1');
  };
  if (/Krb5LoginModule/.test(body)) {
    const keytab = option('useKeyTab')?.toLowerCase() === 'true' ? option('keyTab') : null;
    return { ...NONE, kerberos: { principal: option('principal') ?? '', keytab: keytab ?? '' } };
  }
  const user = option('username');
  const password = option('password');
  if (user === null) return NONE;
  return { sasl: { user }, kerberos: null, secrets: password === null ? {} : { sasl: password } };
}
