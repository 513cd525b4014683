/**
 * Converts a connection's TLS, login and tunnel settings to and from the form in the connection dialog, and validates
 * that form.
 *
 * The form never shows a saved password. If the user leaves a password field empty, the saved password is kept, unless
 * the file, user or host that it belongs to has changed.
 */

import type {
  AccessSettings,
  ConnectionPasswordName,
  KerberosLoginSettings,
  KubectlTunnelSettings,
} from '../contract/access.ts';
import type { ProfileDraft } from '../contract/connections.ts';
import { DNS_LABEL_PATTERN } from '#core/model/kubernetes-names.ts';
import { SERVER_PRINCIPAL_PATTERN } from '#core/model/kerberos-principal.ts';
import { formatProxyUrl, parseProxyUrl, PROXY_USER_PATTERN } from '#core/model/proxy-url.ts';
import type { MessageKey } from '../../shared/view/i18n/i18n.ts';
import type { MessageParams } from '../../shared/view/i18n/use-text.ts';

export type TlsFileField = 'trustFile' | 'certificateFile' | 'keyFile';

export type KerberosForm = Record<keyof KerberosLoginSettings, string>;
export type KubernetesForm = Record<keyof KubectlTunnelSettings, string>;

export interface AccessSettingsForm {
  encryption: 'none' | 'tls';
  trustFile: string;
  certificateFile: string;
  keyFile: string;
  accepted: { server: string; fingerprint: string }[];
  login: 'none' | 'sasl' | 'kerberos';
  kerberos: KerberosForm;
  saslUser: string;
  route: 'direct' | 'ssh' | 'proxy' | 'kubernetes';
  kubernetes: KubernetesForm;
  sshDestination: string;
  sshPort: string;
  proxyUrl: string;
  proxyUser: string;
  /** Maps server names to the addresses to connect to instead. Each line has the form `name = address`. */
  addresses: string;
  /** The passwords that the user has typed into the form. */
  passwords: Record<ConnectionPasswordName, string>;
}

interface FieldProblem {
  readonly key: MessageKey;
  readonly params?: MessageParams;
}

export function toAccessForm(access: AccessSettings): AccessSettingsForm {
  const { tls, sasl, ssh, addresses, kerberos, kubernetes, proxy } = access;
  return {
    encryption: tls === null ? 'none' : 'tls',
    trustFile: tls?.trustFile ?? '',
    certificateFile: tls?.certificateFile ?? '',
    keyFile: tls?.keyFile ?? '',
    accepted: [...(tls?.accepted ?? [])],
    login: getLoginChoice(access),
    kerberos: toKerberosForm(kerberos),
    saslUser: sasl?.user ?? '',
    route: getRouteChoice(access),
    kubernetes: toKubernetesForm(kubernetes),
    sshDestination: ssh?.destination ?? '',
    sshPort: ssh?.port == null ? '' : String(ssh.port),
    proxyUrl: proxy === undefined ? '' : formatProxyUrl({ ...proxy, user: null }),
    proxyUser: proxy?.user ?? '',
    addresses: addresses.map(({ name, address }) => `${name} = ${address}`).join('\n'),
    passwords: { trustFile: '', certificateFile: '', keyFile: '', sasl: '', ssh: '', proxy: '' },
  };
}

function getLoginChoice({ kerberos, sasl }: AccessSettings): AccessSettingsForm['login'] {
  if (kerberos) return 'kerberos';
  return sasl === null ? 'none' : 'sasl';
}

function getRouteChoice({ proxy, kubernetes, ssh }: AccessSettings): AccessSettingsForm['route'] {
  if (proxy) return 'proxy';
  if (kubernetes) return 'kubernetes';
  return ssh === null ? 'direct' : 'ssh';
}

const toKerberosForm = (kerberos: KerberosLoginSettings | undefined): KerberosForm => ({
  principal: kerberos?.principal ?? '',
  keytab: kerberos?.keytab ?? '',
  serverPrincipal: kerberos?.serverPrincipal ?? '',
  configFile: kerberos?.configFile ?? '',
});

const toKubernetesForm = (kubernetes: KubectlTunnelSettings | undefined): KubernetesForm => ({
  context: kubernetes?.context ?? '',
  namespace: kubernetes?.namespace ?? '',
  kubeconfig: kubernetes?.kubeconfig ?? '',
});

const trimOrNull = (text: string): string | null => (text.trim() === '' ? null : text.trim());

/** Converts the Kerberos form to settings. An empty field becomes null, which selects the system's default. */
export const toKerberosAccessSettings = ({
  principal,
  keytab,
  serverPrincipal,
  configFile,
}: KerberosForm): KerberosLoginSettings => ({
  principal: trimOrNull(principal),
  keytab: trimOrNull(keytab),
  serverPrincipal: trimOrNull(serverPrincipal),
  configFile: trimOrNull(configFile),
});

/** Converts the Kubernetes form to settings. An empty field becomes null, which selects kubectl's default. */
export const toKubernetesAccessSettings = ({
  context,
  namespace,
  kubeconfig,
}: KubernetesForm): KubectlTunnelSettings => ({
  context: trimOrNull(context),
  namespace: trimOrNull(namespace),
  kubeconfig: trimOrNull(kubeconfig),
});

function toProxyAccessSettings({ proxyUrl, proxyUser }: AccessSettingsForm): Pick<AccessSettings, 'proxy'> {
  const parsed = parseProxyUrl(proxyUrl);
  // An invalid URL must not turn into a direct connection. The contract rejects the empty host.
  const address = parsed.ok ? parsed.proxy : ({ protocol: 'socks5', host: '', port: 0, user: null } as const);
  return { proxy: { ...address, user: address.user ?? trimOrNull(proxyUser) } };
}

/** Moves a login from the proxy's URL to its own fields, so that the password is neither visible nor lost. */
export function moveProxyLoginToFields(form: AccessSettingsForm): void {
  const parsed = parseProxyUrl(form.proxyUrl);
  if (!parsed.ok || parsed.proxy.user === null) return;
  form.proxyUrl = formatProxyUrl({ ...parsed.proxy, user: null });
  form.proxyUser = parsed.proxy.user;
  if (parsed.password !== null) form.passwords.proxy = parsed.password;
}

/** Converts the form to access settings. The form must be valid. */
export function accessFormToSettings(form: AccessSettingsForm): AccessSettings {
  const { encryption, login, route } = form;
  return {
    tls:
      encryption === 'none'
        ? null
        : {
            trustFile: trimOrNull(form.trustFile),
            certificateFile: trimOrNull(form.certificateFile),
            keyFile: trimOrNull(form.certificateFile) === null ? null : trimOrNull(form.keyFile),
            accepted: form.accepted.map((entry) => ({ ...entry })),
          },
    sasl: login !== 'sasl' ? null : { mechanism: 'DIGEST-MD5', user: form.saslUser.trim() },
    ssh:
      route !== 'ssh'
        ? null
        : { destination: form.sshDestination.trim(), port: form.sshPort.trim() === '' ? null : Number(form.sshPort) },
    addresses: parseAddressLines(form.addresses).flatMap((entry) =>
      entry.address === null ? [] : [{ name: entry.name, address: entry.address }],
    ),
    ...(login === 'kerberos' ? { kerberos: toKerberosAccessSettings(form.kerberos) } : {}),
    ...(route === 'kubernetes' ? { kubernetes: toKubernetesAccessSettings(form.kubernetes) } : {}),
    ...(route === 'proxy' ? toProxyAccessSettings(form) : {}),
  };
}

/**
 * Returns the file, user or host that each password belongs to. A saved password is valid only while this value is
 * unchanged.
 */
export function getPasswordOwners(access: AccessSettings): Record<ConnectionPasswordName, string | null> {
  const { tls, sasl, ssh, proxy } = access;
  return {
    trustFile: tls?.trustFile ?? null,
    certificateFile: tls?.certificateFile ?? null,
    keyFile: tls?.keyFile ?? null,
    sasl: sasl?.user ?? null,
    ssh: ssh?.destination ?? null,
    proxy: proxy?.user == null ? null : `${proxy.user} ${proxy.host} ${proxy.port}`,
  };
}

/**
 * Returns the changes to the saved passwords. A string is a new password to save. Null means that the saved password
 * must be deleted, because the file, user or host that it belongs to has changed.
 */
export function getPasswordUpdatesFromForm(
  form: AccessSettingsForm,
  before: AccessSettings,
  savedNames: readonly ConnectionPasswordName[],
): NonNullable<ProfileDraft['accessSecrets']> {
  const newOwners = getPasswordOwners(accessFormToSettings(form));
  const oldOwners = getPasswordOwners(before);
  const updates: NonNullable<ProfileDraft['accessSecrets']> = {};
  for (const [name, typed] of Object.entries(form.passwords) as [ConnectionPasswordName, string][]) {
    if (newOwners[name] !== null && typed !== '') updates[name] = typed;
    // A password that is not saved may still be in memory, because the user entered it when the connection opened.
    else if ((savedNames.includes(name) || oldOwners[name] !== null) && newOwners[name] !== oldOwners[name])
      updates[name] = null;
  }
  return updates;
}

function parseAddressLines(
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
export function validateAccessForm(form: AccessSettingsForm): Map<string, FieldProblem> {
  const problems = new Map<string, FieldProblem>();
  if (form.login === 'sasl' && form.saslUser.trim() === '')
    problems.set('saslUser', { key: 'connection.problem.user' });
  const isInvalid = (text: string, pattern: RegExp): boolean => text.trim() !== '' && !pattern.test(text.trim());
  if (form.login === 'kerberos' && isInvalid(form.kerberos.serverPrincipal, SERVER_PRINCIPAL_PATTERN))
    problems.set('serverPrincipal', { key: 'access.problem.serverPrincipal' });
  if (form.route === 'kubernetes' && isInvalid(form.kubernetes.namespace, DNS_LABEL_PATTERN))
    problems.set('namespace', { key: 'access.problem.namespace' });
  if (form.route === 'ssh') {
    if (!/^[^\s-]\S*$/.test(form.sshDestination.trim()))
      problems.set('sshDestination', { key: 'access.problem.sshDestination' });
    const port = form.sshPort.trim();
    if (port !== '' && !(/^\d{1,5}$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535)) {
      problems.set('sshPort', { key: 'connection.problem.number', params: { min: 1, max: 65_535 } });
    }
  }
  if (form.route === 'proxy') {
    if (!parseProxyUrl(form.proxyUrl).ok) problems.set('proxyUrl', { key: 'access.problem.proxyUrl' });
    if (isInvalid(form.proxyUser, PROXY_USER_PATTERN) || (form.proxyUser.trim() === '' && form.passwords.proxy !== ''))
      problems.set('proxyUser', { key: 'access.problem.proxyUser' });
  }
  const invalidLine = parseAddressLines(form.addresses).find(({ address }) => address === null);
  if (invalidLine !== undefined)
    problems.set('addresses', { key: 'access.problem.address', params: { entry: invalidLine.line } });
  return problems;
}
