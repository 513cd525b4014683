/**
 * Converts a connection's access settings to and from the form in the connection dialog, and validates that form. The
 * form never contains a saved password. An empty password field keeps the saved password as long as its file or user is
 * unchanged.
 */

import type { Access, AccessSecretName, KerberosAccess, KubernetesAccess } from '../../../contract/access.ts';
import type { ProfileDraft } from '../../../contract/connections.ts';
import { DNS_LABEL } from '../../../../core/model/cluster-names.ts';
import { SERVER_PRINCIPAL } from '../../../../core/model/principal.ts';
import type { MessageKey } from '../../i18n/i18n.ts';
import type { TextParams } from '../../i18n/use-text.ts';

export type FileName = 'trustFile' | 'certificateFile' | 'keyFile';

export type KerberosForm = Record<keyof KerberosAccess, string>;
export type KubernetesForm = Record<keyof KubernetesAccess, string>;

export interface AccessForm {
  encryption: 'none' | 'tls';
  trustFile: string;
  certificateFile: string;
  keyFile: string;
  accepted: { server: string; fingerprint: string }[];
  login: 'none' | 'sasl' | 'kerberos';
  kerberos: KerberosForm;
  saslUser: string;
  way: 'direct' | 'ssh' | 'kubernetes';
  kubernetes: KubernetesForm;
  sshDestination: string;
  sshPort: string;
  /** The address mappings, one `name = address` per line. */
  addresses: string;
  /** The passwords that the user has typed into the form. */
  passwords: Record<AccessSecretName, string>;
}

interface Problem {
  readonly key: MessageKey;
  readonly params?: TextParams;
}

export function accessFormOf({ tls, sasl, ssh, addresses, kerberos, kubernetes }: Access): AccessForm {
  return {
    encryption: tls === null ? 'none' : 'tls',
    trustFile: tls?.trustFile ?? '',
    certificateFile: tls?.certificateFile ?? '',
    keyFile: tls?.keyFile ?? '',
    accepted: [...(tls?.accepted ?? [])],
    login: (kerberos && 'kerberos') ?? (sasl === null ? 'none' : 'sasl'),
    kerberos: {
      principal: kerberos?.principal ?? '',
      keytab: kerberos?.keytab ?? '',
      serverPrincipal: kerberos?.serverPrincipal ?? '',
      configFile: kerberos?.configFile ?? '',
    },
    saslUser: sasl?.user ?? '',
    way: (kubernetes && 'kubernetes') ?? (ssh === null ? 'direct' : 'ssh'),
    kubernetes: {
      context: kubernetes?.context ?? '',
      namespace: kubernetes?.namespace ?? '',
      kubeconfig: kubernetes?.kubeconfig ?? '',
    },
    sshDestination: ssh?.destination ?? '',
    sshPort: ssh?.port == null ? '' : String(ssh.port),
    addresses: addresses.map(({ name, address }) => `${name} = ${address}`).join('\n'),
    passwords: { trustFile: '', certificateFile: '', keyFile: '', sasl: '', ssh: '' },
  };
}

const filledIn = (text: string): string | null => (text.trim() === '' ? null : text.trim());

/** Converts empty fields to null, which selects the system's default. */
export const kerberosOfForm = ({ principal, keytab, serverPrincipal, configFile }: KerberosForm): KerberosAccess => ({
  principal: filledIn(principal),
  keytab: filledIn(keytab),
  serverPrincipal: filledIn(serverPrincipal),
  configFile: filledIn(configFile),
});

/** Converts empty fields to null, which selects kubectl's default. */
export const kubernetesOfForm = ({ context, namespace, kubeconfig }: KubernetesForm): KubernetesAccess => ({
  context: filledIn(context),
  namespace: filledIn(namespace),
  kubeconfig: filledIn(kubeconfig),
});

/** Converts the form to access settings. The form must be valid. */
export function accessOfForm(form: AccessForm): Access {
  const { encryption, login, way } = form;
  return {
    tls:
      encryption === 'none'
        ? null
        : {
            trustFile: filledIn(form.trustFile),
            certificateFile: filledIn(form.certificateFile),
            keyFile: filledIn(form.certificateFile) === null ? null : filledIn(form.keyFile),
            accepted: form.accepted.map((entry) => ({ ...entry })),
          },
    sasl: login !== 'sasl' ? null : { mechanism: 'DIGEST-MD5', user: form.saslUser.trim() },
    ssh:
      way !== 'ssh'
        ? null
        : { destination: form.sshDestination.trim(), port: form.sshPort.trim() === '' ? null : Number(form.sshPort) },
    addresses: addressLines(form.addresses).flatMap((entry) =>
      entry.address === null ? [] : [{ name: entry.name, address: entry.address }],
    ),
    ...(login === 'kerberos' ? { kerberos: kerberosOfForm(form.kerberos) } : {}),
    ...(way === 'kubernetes' ? { kubernetes: kubernetesOfForm(form.kubernetes) } : {}),
  };
}

/**
 * Returns the file, user or host that each password belongs to. A saved password is valid only while this value is
 * unchanged.
 */
function subjects(access: Access): Record<AccessSecretName, string | null> {
  const { tls, sasl, ssh } = access;
  return {
    trustFile: tls?.trustFile ?? null,
    certificateFile: tls?.certificateFile ?? null,
    keyFile: tls?.keyFile ?? null,
    sasl: sasl?.user ?? null,
    ssh: ssh?.destination ?? null,
  };
}

/** Returns the passwords to save. A null value deletes a saved password whose file, user or host has changed. */
export function passwordsOfForm(
  form: AccessForm,
  before: Access,
  kept: readonly AccessSecretName[],
): NonNullable<ProfileDraft['accessSecrets']> {
  const now = subjects(accessOfForm(form));
  const then = subjects(before);
  const out: NonNullable<ProfileDraft['accessSecrets']> = {};
  for (const [name, typed] of Object.entries(form.passwords) as [AccessSecretName, string][]) {
    if (now[name] !== null && typed !== '') out[name] = typed;
    else if (kept.includes(name) && now[name] !== then[name]) out[name] = null;
  }
  return out;
}

function addressLines(
  text: string,
): { readonly line: string; readonly name: string; readonly address: string | null }[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '')
    .map((line) => {
      const [name = '', address = '', ...more] = line.split(/\s*(?:=|\s)\s*/);
      return { line, name, address: name === '' || address === '' || more.length > 0 ? null : address };
    });
}

/** Returns the validation errors, keyed by field name. */
export function accessProblems(form: AccessForm): Map<string, Problem> {
  const problems = new Map<string, Problem>();
  if (form.login === 'sasl' && form.saslUser.trim() === '')
    problems.set('saslUser', { key: 'connection.problem.user' });
  const misfits = (text: string, pattern: RegExp): boolean => text.trim() !== '' && !pattern.test(text.trim());
  if (form.login === 'kerberos' && misfits(form.kerberos.serverPrincipal, SERVER_PRINCIPAL))
    problems.set('serverPrincipal', { key: 'access.problem.serverPrincipal' });
  if (form.way === 'kubernetes' && misfits(form.kubernetes.namespace, DNS_LABEL))
    problems.set('namespace', { key: 'access.problem.namespace' });
  if (form.way === 'ssh') {
    if (!/^[^\s-]\S*$/.test(form.sshDestination.trim()))
      problems.set('sshDestination', { key: 'access.problem.sshDestination' });
    const port = form.sshPort.trim();
    if (port !== '' && !(/^\d{1,5}$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535)) {
      problems.set('sshPort', { key: 'connection.problem.number', params: { min: 1, max: 65_535 } });
    }
  }
  const odd = addressLines(form.addresses).find(({ address }) => address === null);
  if (odd !== undefined) problems.set('addresses', { key: 'access.problem.address', params: { entry: odd.line } });
  return problems;
}
