/**
 * Parses the standard error of `ssh -v` line by line, to find out how ssh logged in and why it exited. This module does
 * no I/O.
 */

import type { SshTunnelErrorCode } from '../../../core/model/failure-codes.ts';
import { DialError } from '../dial.ts';

/** The number of recent lines to keep. The reason for a failure is among the last lines. */
const MAX_LINES = 100;
const MAX_LINE_LENGTH = 1_000;

/** The error codes that mean that the SSH host refused the user's credentials. */
export const SSH_LOGIN_REFUSED_CODES: readonly string[] = ['LoginRefused', 'TooManyKeys'];

type FailureRule = readonly [
  pattern: RegExp,
  code: SshTunnelErrorCode,
  say: (match: RegExpExecArray, report: SshOutputParser) => string,
];

/**
 * The rules that map ssh's output to errors. The first rule that matches wins. The order matters, because a failure at
 * a jump host causes follow-up errors.
 */
const FAILURE_RULES: readonly FailureRule[] = [
  [
    /^Offending (\S+) key in (.+)$/m,
    'HostKeyChanged',
    ([, type, location], report) =>
      `the host key has changed: it is not the ${type} key of ${location}. Either the host was set up anew, or somebody stands between. ` +
      `When you are sure that it was set up anew, remove the old key${report.keyRemovalCommand === null ? ' there' : `: ${report.keyRemovalCommand}`}`,
  ],
  [
    /^Host key for (\S+) has changed/m,
    'HostKeyChanged',
    ([, host]) => `the host key of ${host} has changed since it was last seen`,
  ],
  [
    /^No (\S+) host key is known for (\S+) and you have requested strict/m,
    'HostKeyUnknown',
    ([, type, host]) =>
      `no ${type} key of ${host} is known, and your ssh configuration (StrictHostKeyChecking) lets no unknown host pass: add its key to known_hosts`,
  ],
  [/^Host key verification failed/m, 'HostKeyRefused', () => 'the host key was not accepted'],
  [
    /Could not resolve hostname (\S+): (.+)$/m,
    'BastionUnknown',
    ([, host, why]) => `the host ${host} has no address here (${why})`,
  ],
  [
    /connect to host (\S+) port (\d+): (?:Connection|Operation) timed out/m,
    'BastionSilent',
    ([, host, port]) => `${host} port ${port} does not answer`,
  ],
  [
    /connect to host (\S+) port (\d+): Connection refused/m,
    'BastionRefused',
    ([, host, port]) => `${host} refused the connection: no SSH server listens on port ${port}`,
  ],
  [
    /connect to host (\S+) port (\d+): (.+)$/m,
    'BastionUnreachable',
    ([, host, port, why]) => `${host} port ${port} cannot be reached (${why})`,
  ],
  [
    /timed out during banner exchange|^Connection to \S+ (?:port \d+ )?timed out/m,
    'BastionSilent',
    () => 'the host took the connection and then kept silent',
  ],
  [
    /Too many authentication failures/m,
    'TooManyKeys',
    () =>
      'the host gave up after too many keys: name the right one in ~/.ssh/config (IdentityFile, and IdentitiesOnly yes)',
  ],
  [
    /^(?:(\S+): )?Permission denied(?: \((.+)\))?/m,
    'LoginRefused',
    ([, who, methods], report) =>
      `the login${who === undefined ? '' : ` of ${who}`} was refused (tried: ${report.triedMethods}${methods === undefined ? '' : `; the host takes: ${methods}`})`,
  ],
  [
    /no matching (.+) found\. Their offer: (.+)$/m,
    'NoCommonAlgorithm',
    ([, what, offer]) => `there is no ${what} that both sides take; the host offers ${offer}`,
  ],
  [
    /^(.+: line \d+: .+|Bad owner or permissions on .+|Can't open user config file .+)$/m,
    'BadConfiguration',
    ([, what]) => `the ssh configuration is not accepted: ${what}`,
  ],
  [/(?:Timeout, server \S+ not responding|Broken pipe)/m, 'TunnelCut', () => 'the connection was cut'],
  [
    /Connection (?:closed|reset)|closed by remote host/m,
    'BastionClosed',
    () => 'the host closed the connection before the login was done',
  ],
];

export class SshOutputParser {
  readonly #lines: string[] = [];
  readonly #triedMethods = new Set<string>();
  #partialLine = '';
  /** Whether ssh reaches the destination through ProxyJump or ProxyCommand. */
  usesProxy = false;
  /**
   * `user` and `host` identify the SSH login in progress. This may be a login to a jump host. `method` is the
   * authentication method, and is null until the login has succeeded.
   */
  user: string | null = null;
  host: string | null = null;
  method: string | null = null;

  /** Parses a chunk of ssh's standard error. Returns the lines that are now complete. */
  add(text: string): string[] {
    const lines = (this.#partialLine + text).split(/\r?\n/);
    this.#partialLine = (lines.pop() ?? '').slice(-MAX_LINE_LENGTH);
    for (const line of lines) this.#read(line);
    return lines;
  }

  /** The login in progress as `user@host:port`. Null before the first login starts. */
  get hop(): string | null {
    return this.host === null ? null : `${this.user ?? ''}@${this.host}`;
  }

  /** The authentication methods and keys that were tried, formatted for the user. */
  get triedMethods(): string {
    return this.#triedMethods.size === 0 ? 'none' : [...this.#triedMethods].join(', ');
  }

  /** The command that ssh suggests for removing the old host key, or null if it printed none. */
  get keyRemovalCommand(): string | null {
    return this.#lines.find((line) => /^\s*ssh-keygen .*-R /.test(line))?.trim() ?? null;
  }

  /**
   * Returns the error that best explains why ssh failed.
   *
   * @param destination The SSH host's name as the user entered it.
   */
  error(destination: string): DialError {
    const text = this.#lines.join('\n');
    for (const [pattern, code, formatMessage] of FAILURE_RULES) {
      const match = pattern.exec(text);
      if (match !== null) return createSshTunnelError(destination, code, formatMessage(match, this));
    }
    const last = this.#lines.filter((line) => line.trim() !== '').at(-1);
    return createSshTunnelError(
      destination,
      'SshFailed',
      last === undefined ? 'ssh ended without a word' : last.trim(),
    );
  }

  #read(line: string): void {
    const debug = /^debug\d: (.*)$/.exec(line)?.[1];
    if (debug === undefined) {
      this.#lines.push(line.slice(0, MAX_LINE_LENGTH));
      if (this.#lines.length > MAX_LINES) this.#lines.shift();
    }
    const message = debug ?? line;
    if (/^Executing proxy (?:dialer )?command/.test(message)) this.usesProxy = true;
    const to = /^Authenticating to (\S+) as '(.*)'$/.exec(message);
    if (to !== null) {
      this.host = to[1] ?? null;
      this.user = to[2] ?? null;
      this.method = null;
      this.#triedMethods.clear();
    }
    const authenticated = /^Authenticat(?:ed to .* using "|ion succeeded \()([\w-]+)[")]/.exec(message);
    if (authenticated !== null) this.method = authenticated[1] ?? null;
    const key = /^(?:Offering public key|Trying private key): (.+?)(?: (?:RSA|DSA|ECDSA|ED25519)\S* .*)?$/.exec(
      message,
    );
    if (key !== null) this.#triedMethods.add(`key ${key[1]}`);
    const methodName = /^Next authentication method: (\S+)$/.exec(message)?.[1];
    if (methodName !== undefined && methodName !== 'publickey') this.#triedMethods.add(methodName);
  }
}

/**
 * Creates the error for a failure of an SSH tunnel.
 *
 * @param why The cause, as a single clause.
 */
export function createSshTunnelError(destination: string, code: SshTunnelErrorCode, why: string): DialError {
  return new DialError(`SSH to ${destination}: ${why}`, { layer: 'tunnel', code });
}

/**
 * Creates the error for an SSH host that could not forward a stream to a server.
 *
 * @param reason The text after `open failed:` in ssh's output.
 */
export function createSshForwardError(destination: string, server: string, reason: string): DialError {
  if (/administratively prohibited/.test(reason)) {
    return createSshTunnelError(
      destination,
      'ForwardingForbidden',
      `the host does not allow to go on to ${server} (AllowTcpForwarding or PermitOpen of its sshd, or of your key)`,
    );
  }
  const why = /connect failed: (.+)$/.exec(reason)?.[1] ?? reason;
  if (/refused/i.test(why))
    return createSshTunnelError(destination, 'ServerRefused', `seen from there, ${server} refused the connection`);
  if (/not known|no address|name resolution|nodename/i.test(why))
    return createSshTunnelError(destination, 'ServerUnknown', `the name of ${server} is not known there (${why})`);
  return createSshTunnelError(destination, 'ServerUnreachable', `${server} cannot be reached from there (${why})`);
}
