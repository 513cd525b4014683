/**
 * Defines and parses the CLI options for connecting to an ensemble: TLS, SASL, Kerberos, SSH, Kubernetes and a proxy.
 * Some commands, such as copy, use two ensembles. An option then applies to both. With the suffix -from or -to, it applies
 * only to the source or the target.
 */

import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import type { AccessSettings } from '../../contract/access.ts';
import { DNS_LABEL_PATTERN } from '#core/model/kubernetes-names.ts';
import { SERVER_PRINCIPAL_PATTERN } from '#core/model/kerberos-principal.ts';
import { formatProxyUrl, parseProxyUrl } from '#core/model/proxy-url.ts';
import { validateSshDestination } from '#platform/routes/ssh/ssh-command.ts';

export interface ConfigFileArguments {
  /** The application's configuration that replaces the connect string. */
  readonly appConfig?: string;
  /** Selects one of several ensembles in that file. */
  readonly appConfigKey?: string;
  /** A configuration from which only the TLS and login settings are taken. */
  readonly clientConfig?: string;
}

/** The parsed access options for one ensemble. File paths are absolute. This type never contains passwords. */
export type ConnectionAccessArguments =
  | { readonly connection: string }
  | ({
      readonly connection: null;
      readonly tls: boolean;
      readonly ca: string | null;
      readonly cert: string | null;
      readonly key: string | null;
      readonly sasl: string | null;
      readonly ssh: string | null;
    } & ConfigFileArguments &
      Pick<AccessSettings, 'kerberos' | 'kubernetes' | 'proxy'>);

const KERBEROS_OPTION_NAMES = ['kerberos', 'principal', 'keytab', 'serverPrincipal', 'krb5Conf'] as const;
const KUBERNETES_OPTION_NAMES = ['kubernetes', 'kubeContext', 'kubeNamespace', 'kubeconfig'] as const;
const CONFIG_FILE_OPTION_NAMES = ['appConfig', 'appConfigKey', 'clientConfig'] as const;
const OPTION_NAMES = [
  'tls',
  'ca',
  'cert',
  'key',
  'sasl',
  'ssh',
  'proxy',
  ...KERBEROS_OPTION_NAMES,
  ...KUBERNETES_OPTION_NAMES,
  ...CONFIG_FILE_OPTION_NAMES,
  'connection',
] as const;
type OptionName = (typeof OPTION_NAMES)[number];
export type SourceOrTargetOptionSuffix = '' | 'From' | 'To';
/** The access options as commander collects them, before validation. */
export type RawConnectionCliOptions = Readonly<
  Partial<Record<`${OptionName}${SourceOrTargetOptionSuffix}`, string | true>>
>;
type SideOptions = Readonly<Partial<Record<OptionName, string | true>>>;

const OPTION_DEFINITIONS: readonly (readonly [flags: string, what: string])[] = [
  ['--tls', 'connect with TLS (implied by --ca, --cert and --key)'],
  ['--ca <file>', "trust the CA certificates in this PEM, PKCS#12 or JKS file (default: the system's CA certificates)"],
  ['--cert <file>', 'use this client certificate; the file must contain the private key unless --key is given'],
  ['--key <file>', 'read the private key of the client certificate from this file'],
  ['--sasl <user>', 'authenticate as this user with SASL DIGEST-MD5'],
  ['--kerberos', 'authenticate with Kerberos, using the ticket from kinit'],
  ['--keytab <file>', 'authenticate with this keytab instead of a ticket (implies --kerberos)'],
  [
    '--principal <name>',
    "authenticate as this principal (default: the ticket's principal, or the first one in the keytab; implies --kerberos)",
  ],
  [
    '--server-principal <name>',
    "set the servers' principal, as SERVICE[/HOST][@REALM] (default: zookeeper/_HOST; implies --kerberos)",
  ],
  ['--krb5-conf <file>', "use this file instead of the system's krb5.conf (implies --kerberos)"],
  ['--ssh <[user@]host>', 'connect through an SSH tunnel to this host'],
  ['--proxy <url>', 'connect through this proxy: socks5://[USER@]HOST:PORT or http://[USER@]HOST:PORT'],
  ['--kubernetes', 'connect with kubectl port-forward; each server name must be a Kubernetes service or pod'],
  ['--kube-context <name>', 'use this kubectl context (default: the current context; implies --kubernetes)'],
  ['--kube-namespace <name>', "use this namespace (default: the context's namespace; implies --kubernetes)"],
  ['--kubeconfig <file>', "use this kubeconfig file instead of kubectl's default (implies --kubernetes)"],
  [
    '--app-config <file>',
    "use the servers and credentials in an application's YAML, XML or properties file instead of a connection string",
  ],
  [
    '--app-config-key <key>',
    'use the ensemble under this key or Spring profile, if the file has several or only possible addresses',
  ],
  [
    '--client-config <file>',
    "read the TLS and login settings from a file, such as Kafka's ZooKeeper TLS properties or a jaas.conf",
  ],
  ['--connection <name>', 'use a saved connection instead of a connection string and the other connection options'],
];

/** Explains why passwords cannot be passed as options, and how to provide them instead. */
export const PASSWORD_INPUT_HELP_TEXT =
  'Passwords are not accepted as options, because other processes can read the command line. Enter a password at the prompt, ' +
  'or set an environment variable such as ZOOSCOPE_SASL_PASSWORD or ZOOSCOPE_SASL_PASSWORD_FILE (see docs/connections.md).';

/**
 * Creates the commander options for reaching an ensemble.
 *
 * @param hasTwoEnsembles Whether to add hidden -from and -to variants of each option.
 */
export function createConnectionCliOptions(hasTwoEnsembles: boolean): Option[] {
  const all = OPTION_DEFINITIONS.map(([flags, description]) =>
    new Option(flags, description).helpGroup('Connection options:'),
  );
  if (!hasTwoEnsembles) return all;
  const sideOptions = ['from', 'to'].flatMap((side) =>
    OPTION_DEFINITIONS.map(([flags, description]) =>
      new Option(
        flags.replace(/^--[\w-]+/, (name) => `${name}-${side}`),
        description,
      ).hideHelp(),
    ),
  );
  return [...all, ...sideOptions];
}

/** Whether the command line has `--connection` or `--app-config`. If it does, the connect string may be omitted. */
export const hasConnectionOption = (argv: readonly string[]): boolean =>
  argv.some((argument) => /^--(connection|app-config)(-from|-to)?(=|$)/.test(argument));

/** Returns the option that supplies the servers, or null if the command needs a connect string. */
export function getServersOption(access: ConnectionAccessArguments | null | undefined): string | null {
  if (access == null) return null;
  if (access.connection !== null) return '--connection';
  return access.appConfig === undefined ? null : '--app-config';
}

/**
 * Parses the connection options for one ensemble. An option for only the source or the target, such as `--ca-from`,
 * overrides the shared option `--ca`.
 *
 * @returns null if none of these options was given, which means plain TCP.
 * @throws InvalidArgumentError if the options are invalid or conflict.
 */
export function parseConnectionCliOptions(
  options: RawConnectionCliOptions,
  suffix: SourceOrTargetOptionSuffix,
): ConnectionAccessArguments | null {
  const shared = pickSideOptions(options, '');
  const sideOptions = suffix === '' ? {} : pickSideOptions(options, suffix);
  const replaces =
    sideOptions.connection !== undefined || (shared.connection !== undefined && Object.keys(sideOptions).length > 0);
  const mergedOptions: SideOptions = replaces ? sideOptions : { ...shared, ...sideOptions };
  const { connection, tls, ca, cert, key, sasl, ssh } = mergedOptions;
  if (typeof connection === 'string') {
    if (Object.keys(mergedOptions).length > 1)
      throw new InvalidArgumentError(
        '--connection cannot be combined with --tls, --ca, --cert, --key, --sasl, --ssh, --proxy, or the Kerberos, Kubernetes and configuration file options.',
      );
    return { connection };
  }
  if (Object.keys(mergedOptions).length === 0) return null;
  if (key !== undefined && cert === undefined) throw new InvalidArgumentError('--key requires --cert.');
  if (typeof sasl === 'string') checkSaslUser(sasl);
  if (typeof ssh === 'string') checkSshDestination(ssh);
  return {
    connection: null,
    tls: tls === true || [ca, cert, key].some((each) => each !== undefined),
    ca: toAbsolutePathOrNull(ca),
    cert: toAbsolutePathOrNull(cert),
    key: toAbsolutePathOrNull(key),
    sasl: toStringOrNull(sasl),
    ssh: toStringOrNull(ssh),
    ...parseKerberosOptions(mergedOptions),
    ...parseKubernetesOptions(mergedOptions),
    ...parseProxyOption(mergedOptions),
    ...parseConfigFileOptions(mergedOptions),
  };
}

/** Reverses `parseConnectionCliOptions`. Without these options, a connection string could lead to another ensemble. */
export function toNamedAccessOptions(
  access: ConnectionAccessArguments | null | undefined,
): Record<string, string | true> {
  if (access == null) return {};
  if (access.connection !== null) return { connection: access.connection };
  const { kerberos, kubernetes, proxy, appConfig, appConfigKey, clientConfig, ...direct } = access;
  const options = {
    ...direct,
    proxy: proxy && formatProxyUrl(proxy),
    kerberos: kerberos != null,
    principal: kerberos?.principal,
    keytab: kerberos?.keytab,
    serverPrincipal: kerberos?.serverPrincipal,
    krb5Conf: kerberos?.configFile,
    kubernetes: kubernetes != null,
    kubeContext: kubernetes?.context,
    kubeNamespace: kubernetes?.namespace,
    kubeconfig: kubernetes?.kubeconfig,
    appConfig,
    appConfigKey,
    clientConfig,
  };
  return Object.fromEntries(
    Object.entries(options).flatMap(([name, value]) =>
      typeof value === 'string' || value === true ? [[name, value]] : [],
    ),
  );
}

/** Returns what the history keeps of a command's connection. See `ConnectOptions`. */
export const toConnectOptions = (connect: string, access: ConnectionAccessArguments | null | undefined) => ({
  ...(getServersOption(access) === null && { connect }),
  ...toNamedAccessOptions(access),
});

export const formatAccessOptions = (access: ConnectionAccessArguments | null | undefined): string[] =>
  Object.entries(toNamedAccessOptions(access)).flatMap(([name, value]) => {
    const flag = `--${name.replace(/[A-Z]/g, '-$&').toLowerCase()}`;
    return value === true ? [flag] : [flag, value];
  });

/** Returns the connection string as an argument, unless an option supplies the servers. */
export const formatConnectArgument = (
  connect: string,
  access: ConnectionAccessArguments | null | undefined,
): string[] => (getServersOption(access) === null ? [connect] : []);

const toStringOrNull = (value: string | true | undefined): string | null => (typeof value === 'string' ? value : null);
const toAbsolutePathOrNull = (value: string | true | undefined): string | null =>
  typeof value === 'string' ? resolve(value) : null;

/**
 * Whether any of the named options was given. An empty value is rejected, because it may come from an unset variable in
 * a script. The command would otherwise silently use the current Kubernetes cluster, or the wrong Kerberos principal.
 *
 * @throws InvalidArgumentError if a value is empty or contains a control character.
 */
function isAnyGiven(mergedOptions: SideOptions, names: readonly OptionName[]): boolean {
  const invalid = names.find((name) => /^$|\p{Cc}/u.test(String(mergedOptions[name])));
  if (invalid !== undefined)
    throw new InvalidArgumentError(
      `--${invalid.replace(/[A-Z]/g, '-$&').toLowerCase()} must not be empty or contain control characters.`,
    );
  return names.some((name) => mergedOptions[name] !== undefined);
}

function parseConfigFileOptions(mergedOptions: SideOptions): ConfigFileArguments {
  if (!isAnyGiven(mergedOptions, CONFIG_FILE_OPTION_NAMES)) return {};
  const { appConfig, appConfigKey, clientConfig } = mergedOptions;
  if ((appConfig ?? clientConfig) === undefined)
    throw new InvalidArgumentError('--app-config-key requires --app-config.');
  return {
    ...(typeof appConfig === 'string' && { appConfig: resolve(appConfig) }),
    ...(typeof appConfigKey === 'string' && { appConfigKey }),
    ...(typeof clientConfig === 'string' && { clientConfig: resolve(clientConfig) }),
  };
}

/** @throws InvalidArgumentError if a Kerberos option is invalid or is combined with --sasl. */
function parseKerberosOptions(mergedOptions: SideOptions): Pick<AccessSettings, 'kerberos'> {
  if (!isAnyGiven(mergedOptions, KERBEROS_OPTION_NAMES)) return {};
  if (mergedOptions.sasl !== undefined)
    throw new InvalidArgumentError('--sasl cannot be combined with the Kerberos options.');
  const serverPrincipal = toStringOrNull(mergedOptions.serverPrincipal);
  if (serverPrincipal !== null && !SERVER_PRINCIPAL_PATTERN.test(serverPrincipal)) {
    throw new InvalidArgumentError(
      '--server-principal must be SERVICE[/HOST][@REALM], for example zookeeper/_HOST@EXAMPLE.COM.',
    );
  }
  return {
    kerberos: {
      principal: toStringOrNull(mergedOptions.principal),
      keytab: toAbsolutePathOrNull(mergedOptions.keytab),
      serverPrincipal,
      configFile: toAbsolutePathOrNull(mergedOptions.krb5Conf),
    },
  };
}

/** @throws InvalidArgumentError if a Kubernetes option is invalid or is combined with --ssh. */
function parseKubernetesOptions(mergedOptions: SideOptions): Pick<AccessSettings, 'kubernetes'> {
  if (!isAnyGiven(mergedOptions, KUBERNETES_OPTION_NAMES)) return {};
  if (mergedOptions.ssh !== undefined)
    throw new InvalidArgumentError('--ssh cannot be combined with the Kubernetes options.');
  const namespace = toStringOrNull(mergedOptions.kubeNamespace);
  if (namespace !== null && !DNS_LABEL_PATTERN.test(namespace))
    throw new InvalidArgumentError('--kube-namespace must contain only lowercase letters, digits and hyphens.');
  return {
    kubernetes: {
      context: toStringOrNull(mergedOptions.kubeContext),
      namespace,
      kubeconfig: toAbsolutePathOrNull(mergedOptions.kubeconfig),
    },
  };
}

/** @throws InvalidArgumentError if the URL is invalid or has a password, or if another route is given too. */
function parseProxyOption(mergedOptions: SideOptions): Pick<AccessSettings, 'proxy'> {
  if (!isAnyGiven(mergedOptions, ['proxy'])) return {};
  if (mergedOptions.ssh !== undefined || isAnyGiven(mergedOptions, KUBERNETES_OPTION_NAMES))
    throw new InvalidArgumentError('--proxy cannot be combined with --ssh or the Kubernetes options.');
  const parsed = parseProxyUrl(String(mergedOptions.proxy));
  if (!parsed.ok) throw new InvalidArgumentError(`--proxy: ${parsed.problem.text}.`);
  if (parsed.password !== null)
    throw new InvalidArgumentError(
      '--proxy takes a URL without a password, because other processes can read the command line. Enter the password at the prompt, or set ZOOSCOPE_PROXY_PASSWORD or ZOOSCOPE_PROXY_PASSWORD_FILE.',
    );
  return { proxy: parsed.proxy };
}

/**
 * @throws InvalidArgumentError if the user name is empty or contains a colon. The message omits the value, which may
 *   contain a password.
 */
function checkSaslUser(user: string): void {
  if (user === '') throw new InvalidArgumentError('--sasl requires a user name.');
  if (user.includes(':')) throw new InvalidArgumentError(`--sasl takes only a user name. ${PASSWORD_INPUT_HELP_TEXT}`);
}

/** @throws InvalidArgumentError if the destination is not `[USER@]HOST` or contains a password. */
function checkSshDestination(destination: string): void {
  const user = destination
    .replace(/^ssh:\/\//, '')
    .split('@')
    .slice(0, -1)
    .join('@');
  if (user.includes(':'))
    throw new InvalidArgumentError(`--ssh takes [USER@]HOST, without a password. ${PASSWORD_INPUT_HELP_TEXT}`);
  const problem = validateSshDestination(destination);
  if (problem !== null) throw new InvalidArgumentError(`--ssh must be [USER@]HOST, but ${problem.text}.`);
}

function pickSideOptions(options: RawConnectionCliOptions, suffix: SourceOrTargetOptionSuffix): SideOptions {
  return Object.fromEntries(
    OPTION_NAMES.flatMap((name) => {
      const value = options[`${name}${suffix}`];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
