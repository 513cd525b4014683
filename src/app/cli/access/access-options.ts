/**
 * Defines and parses the CLI options for connecting to an ensemble: TLS, SASL, Kerberos, SSH and Kubernetes. Some
 * commands, such as copy, use two ensembles. An option then applies to both. With the suffix -from or -to, it applies
 * only to the source or the target.
 */

import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import type { AccessSettings } from '../../contract/access.ts';
import { DNS_LABEL_PATTERN } from '../../../core/model/kubernetes-names.ts';
import { SERVER_PRINCIPAL_PATTERN } from '../../../core/model/kerberos-principal.ts';
import { validateSshDestination } from '../../../platform/routes/ssh/ssh-command.ts';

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
    } & Pick<AccessSettings, 'kerberos' | 'kubernetes'>);

const KERBEROS_OPTION_NAMES = ['kerberos', 'principal', 'keytab', 'serverPrincipal', 'krb5Conf'] as const;
const KUBERNETES_OPTION_NAMES = ['kubernetes', 'kubeContext', 'kubeNamespace', 'kubeconfig'] as const;
const OPTION_NAMES = [
  'tls',
  'ca',
  'cert',
  'key',
  'sasl',
  'ssh',
  ...KERBEROS_OPTION_NAMES,
  ...KUBERNETES_OPTION_NAMES,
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
  ['--tls', 'speak TLS with the servers (the options for files mean it, too)'],
  ['--ca <file>', 'authorities to trust: PEM, PKCS#12 or JKS; otherwise those of the system'],
  ['--cert <file>', 'your certificate, and its key unless --key names another file'],
  ['--key <file>', 'the key of your certificate'],
  ['--sasl <user>', 'log in by SASL DIGEST-MD5'],
  ['--kerberos', 'log in by Kerberos, with the ticket of kinit (the next four mean it, too)'],
  ['--keytab <file>', 'log in with this keytab, in place of the ticket'],
  ['--principal <name>', 'who logs in; otherwise whose ticket it is, or the first of the keytab'],
  ['--server-principal <name>', 'of the servers, SERVICE[/HOST][@REALM]; otherwise zookeeper/_HOST'],
  ['--krb5-conf <file>', 'in place of the krb5.conf of the system'],
  ['--ssh <[user@]host>', 'go through this SSH host'],
  ['--kubernetes', 'the servers are services or pods: go by kubectl port-forward (the next three mean it, too)'],
  ['--kube-context <name>', 'otherwise the current context'],
  ['--kube-namespace <name>', 'otherwise that of the context'],
  ['--kubeconfig <file>', 'otherwise the one that kubectl takes'],
  ['--connection <name>', 'a connection saved in the app, in place of all these and of the connect string'],
];

/** Explains why passwords cannot be passed as options, and how to provide them instead. */
export const PASSWORD_INPUT_HELP_TEXT =
  'Passwords are no options, since every process can read those: they are asked for at the terminal, ' +
  'or come from the environment (ZOOSCOPE_SASL_PASSWORD, or ZOOSCOPE_SASL_PASSWORD_FILE with the name of a file; docs/connections.md has all).';

/**
 * Creates the commander options for reaching an ensemble.
 *
 * @param hasTwoEnsembles Whether to add hidden -from and -to variants of each option.
 */
export function createConnectionCliOptions(hasTwoEnsembles: boolean): Option[] {
  const all = OPTION_DEFINITIONS.map(([flags, description]) =>
    new Option(flags, description).helpGroup('How the ensemble is reached:'),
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

/**
 * Whether the command line names a saved connection with `--connection`. If it does, the connect string may be omitted.
 */
export const hasConnectionOption = (argv: readonly string[]): boolean =>
  argv.some((argument) => /^--connection(-from|-to)?(=|$)/.test(argument));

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
        '--connection stands in place of --tls, --ca, --cert, --key, --sasl and --ssh, and of the options for Kerberos and Kubernetes.',
      );
    return { connection };
  }
  if (Object.keys(mergedOptions).length === 0) return null;
  if (key !== undefined && cert === undefined)
    throw new InvalidArgumentError('--key goes with --cert, which names the certificate.');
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
  };
}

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
      `--${invalid.replace(/[A-Z]/g, '-$&').toLowerCase()} is empty, or holds a control character.`,
    );
  return names.some((name) => mergedOptions[name] !== undefined);
}

/** @throws InvalidArgumentError if a Kerberos option is invalid or is combined with --sasl. */
function parseKerberosOptions(mergedOptions: SideOptions): Pick<AccessSettings, 'kerberos'> {
  if (!isAnyGiven(mergedOptions, KERBEROS_OPTION_NAMES)) return {};
  if (mergedOptions.sasl !== undefined)
    throw new InvalidArgumentError('A session logs in by --sasl or by Kerberos, not by both.');
  const serverPrincipal = toStringOrNull(mergedOptions.serverPrincipal);
  if (serverPrincipal !== null && !SERVER_PRINCIPAL_PATTERN.test(serverPrincipal)) {
    throw new InvalidArgumentError(
      '--server-principal must be SERVICE[/HOST][@REALM], as in zookeeper/_HOST@EXAMPLE.COM.',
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
    throw new InvalidArgumentError('The way goes through --ssh or through Kubernetes, not through both.');
  const namespace = toStringOrNull(mergedOptions.kubeNamespace);
  if (namespace !== null && !DNS_LABEL_PATTERN.test(namespace))
    throw new InvalidArgumentError('--kube-namespace has small letters, digits and hyphens only.');
  return {
    kubernetes: {
      context: toStringOrNull(mergedOptions.kubeContext),
      namespace,
      kubeconfig: toAbsolutePathOrNull(mergedOptions.kubeconfig),
    },
  };
}

/**
 * @throws InvalidArgumentError if the user name is empty or contains a colon. The message omits the value, which may
 *   contain a password.
 */
function checkSaslUser(user: string): void {
  if (user === '') throw new InvalidArgumentError('--sasl needs the name of a user.');
  if (user.includes(':')) throw new InvalidArgumentError(`--sasl takes the user alone. ${PASSWORD_INPUT_HELP_TEXT}`);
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
  if (problem !== null) throw new InvalidArgumentError(`--ssh must be [USER@]HOST: ${problem}.`);
}

function pickSideOptions(options: RawConnectionCliOptions, suffix: SourceOrTargetOptionSuffix): SideOptions {
  return Object.fromEntries(
    OPTION_NAMES.flatMap((name) => {
      const value = options[`${name}${suffix}`];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
