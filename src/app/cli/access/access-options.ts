/**
 * Defines and parses the options that configure how a command reaches an ensemble (TLS, SASL, Kerberos, SSH,
 * Kubernetes). An option applies to both ensembles of a command, or to one if it has the suffix -from or -to.
 */

import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import type { Access } from '../../contract/access.ts';
import { DNS_LABEL } from '../../../core/model/cluster-names.ts';
import { SERVER_PRINCIPAL } from '../../../core/model/principal.ts';
import { destinationProblem } from '../../../platform/routes/ssh/ssh-command.ts';

/** The parsed access options for one ensemble. File paths are absolute. This type never contains passwords. */
export type AccessText =
  | { readonly connection: string }
  | ({
      readonly connection: null;
      readonly tls: boolean;
      readonly ca: string | null;
      readonly cert: string | null;
      readonly key: string | null;
      readonly sasl: string | null;
      readonly ssh: string | null;
    } & Pick<Access, 'kerberos' | 'kubernetes'>);

const KERBEROS = ['kerberos', 'principal', 'keytab', 'serverPrincipal', 'krb5Conf'] as const;
const KUBERNETES = ['kubernetes', 'kubeContext', 'kubeNamespace', 'kubeconfig'] as const;
const NAMES = ['tls', 'ca', 'cert', 'key', 'sasl', 'ssh', ...KERBEROS, ...KUBERNETES, 'connection'] as const;
type Name = (typeof NAMES)[number];
export type Suffix = '' | 'From' | 'To';
/** The access options as commander collects them, before validation. */
export type AccessOptions = Readonly<Partial<Record<`${Name}${Suffix}`, string | true>>>;
type Given = Readonly<Partial<Record<Name, string | true>>>;

const WORDS: readonly (readonly [flags: string, what: string])[] = [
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
export const NO_PASSWORDS =
  'Passwords are no options, since every process can read those: they are asked for at the terminal, ' +
  'or come from the environment (ZOOSCOPE_SASL_PASSWORD, or ZOOSCOPE_SASL_PASSWORD_FILE with the name of a file; docs/connections.md has all).';

/**
 * Creates the commander options for reaching an ensemble.
 *
 * @param hasTwoEnsembles Whether to add hidden -from and -to variants of each option.
 */
export function accessOptions(two: boolean): Option[] {
  const all = WORDS.map(([flags, what]) => new Option(flags, what).helpGroup('How the ensemble is reached:'));
  if (!two) return all;
  const own = ['from', 'to'].flatMap((side) =>
    WORDS.map(([flags, what]) =>
      new Option(
        flags.replace(/^--[\w-]+/, (name) => `${name}-${side}`),
        what,
      ).hideHelp(),
    ),
  );
  return [...all, ...own];
}

/** Whether the arguments name a saved connection, in which case the connect string may be omitted. */
export const namesConnection = (argv: readonly string[]): boolean =>
  argv.some((word) => /^--connection(-from|-to)?(=|$)/.test(word));

/**
 * Parses the access options for one ensemble. An option with the suffix overrides the shared option of the same name.
 *
 * @returns null if no access option was given, which means plain TCP.
 * @throws InvalidArgumentError if the options are invalid or conflict.
 */
export function readAccess(options: AccessOptions, suffix: Suffix): AccessText | null {
  const shared = givenIn(options, '');
  const own = suffix === '' ? {} : givenIn(options, suffix);
  const replaces = own.connection !== undefined || (shared.connection !== undefined && Object.keys(own).length > 0);
  const given: Given = replaces ? own : { ...shared, ...own };
  const { connection, tls, ca, cert, key, sasl, ssh } = given;
  if (typeof connection === 'string') {
    if (Object.keys(given).length > 1)
      throw new InvalidArgumentError(
        '--connection stands in place of --tls, --ca, --cert, --key, --sasl and --ssh, and of the options for Kerberos and Kubernetes.',
      );
    return { connection };
  }
  if (Object.keys(given).length === 0) return null;
  if (key !== undefined && cert === undefined)
    throw new InvalidArgumentError('--key goes with --cert, which names the certificate.');
  if (typeof sasl === 'string') checkUser(sasl);
  if (typeof ssh === 'string') checkDestination(ssh);
  return {
    connection: null,
    tls: tls === true || [ca, cert, key].some((each) => each !== undefined),
    ca: file(ca),
    cert: file(cert),
    key: file(key),
    sasl: text(sasl),
    ssh: text(ssh),
    ...kerberosOf(given),
    ...kubernetesOf(given),
  };
}

const text = (value: string | true | undefined): string | null => (typeof value === 'string' ? value : null);
const file = (value: string | true | undefined): string | null => (typeof value === 'string' ? resolve(value) : null);

/**
 * Whether any of the named options was given. Empty values are rejected, so that an unset variable in a script cannot
 * silently select the current Kubernetes cluster or another principal.
 *
 * @throws InvalidArgumentError if a value is empty or contains a control character.
 */
function isAnyGiven(given: Given, names: readonly Name[]): boolean {
  const odd = names.find((name) => /^$|\p{Cc}/u.test(String(given[name])));
  if (odd !== undefined)
    throw new InvalidArgumentError(
      `--${odd.replace(/[A-Z]/g, '-$&').toLowerCase()} is empty, or holds a control character.`,
    );
  return names.some((name) => given[name] !== undefined);
}

/** @throws InvalidArgumentError if a Kerberos option is invalid or is combined with --sasl. */
function kerberosOf(given: Given): Pick<Access, 'kerberos'> {
  if (!isAnyGiven(given, KERBEROS)) return {};
  if (given.sasl !== undefined)
    throw new InvalidArgumentError('A session logs in by --sasl or by Kerberos, not by both.');
  const serverPrincipal = text(given.serverPrincipal);
  if (serverPrincipal !== null && !SERVER_PRINCIPAL.test(serverPrincipal)) {
    throw new InvalidArgumentError(
      '--server-principal must be SERVICE[/HOST][@REALM], as in zookeeper/_HOST@EXAMPLE.COM.',
    );
  }
  return {
    kerberos: {
      principal: text(given.principal),
      keytab: file(given.keytab),
      serverPrincipal,
      configFile: file(given.krb5Conf),
    },
  };
}

/** @throws InvalidArgumentError if a Kubernetes option is invalid or is combined with --ssh. */
function kubernetesOf(given: Given): Pick<Access, 'kubernetes'> {
  if (!isAnyGiven(given, KUBERNETES)) return {};
  if (given.ssh !== undefined)
    throw new InvalidArgumentError('The way goes through --ssh or through Kubernetes, not through both.');
  const namespace = text(given.kubeNamespace);
  if (namespace !== null && !DNS_LABEL.test(namespace))
    throw new InvalidArgumentError('--kube-namespace has small letters, digits and hyphens only.');
  return { kubernetes: { context: text(given.kubeContext), namespace, kubeconfig: file(given.kubeconfig) } };
}

/**
 * @throws InvalidArgumentError if the user name is empty or contains a colon. The message omits the value, which may
 *   contain a password.
 */
function checkUser(user: string): void {
  if (user === '') throw new InvalidArgumentError('--sasl needs the name of a user.');
  if (user.includes(':')) throw new InvalidArgumentError(`--sasl takes the user alone. ${NO_PASSWORDS}`);
}

/** @throws InvalidArgumentError if the destination is not `[USER@]HOST` or contains a password. */
function checkDestination(destination: string): void {
  const user = destination
    .replace(/^ssh:\/\//, '')
    .split('@')
    .slice(0, -1)
    .join('@');
  if (user.includes(':'))
    throw new InvalidArgumentError(`--ssh takes [USER@]HOST, without a password. ${NO_PASSWORDS}`);
  const problem = destinationProblem(destination);
  if (problem !== null) throw new InvalidArgumentError(`--ssh must be [USER@]HOST: ${problem}.`);
}

function givenIn(options: AccessOptions, suffix: Suffix): Given {
  return Object.fromEntries(
    NAMES.flatMap((name) => {
      const value = options[`${name}${suffix}`];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
