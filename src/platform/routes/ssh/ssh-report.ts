/** What `ssh -v` says on its standard error, line by line: who it logged in as, and why it ended, in words. Pure. */

import type { TunnelCode } from '../../../core/model/failure-codes.ts';
import { DialError } from '../dial.ts';

/** Lines that are kept; the reason stands among the last. */
const LINES_MAX = 100;
const LINE_CHARACTERS_MAX = 1_000;

/** The host does not let this person in. */
export const REFUSALS: readonly string[] = ['LoginRefused', 'TooManyKeys'];

type Rule = readonly [pattern: RegExp, code: TunnelCode, say: (match: RegExpExecArray, report: SshReport) => string];

/** The first that fits any line is the reason: a jump host's failure makes others come after it. */
const RULES: readonly Rule[] = [
  [
    /^Offending (\S+) key in (.+)$/m,
    'HostKeyChanged',
    ([, type, place], report) =>
      `the host key has changed: it is not the ${type} key of ${place}. Either the host was set up anew, or somebody stands between. ` +
      `When you are sure that it was set up anew, remove the old key${report.removal === null ? ' there' : `: ${report.removal}`}`,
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
    ([, who, ways], report) =>
      `the login${who === undefined ? '' : ` of ${who}`} was refused (tried: ${report.tried}${ways === undefined ? '' : `; the host takes: ${ways}`})`,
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

export class SshReport {
  readonly #lines: string[] = [];
  readonly #tried = new Set<string>();
  #rest = '';
  /** Whether ssh reaches the destination through ProxyJump or ProxyCommand. */
  usesProxy = false;
  /** The login in progress, which may be that of a jump host. `method` is null until it has succeeded. */
  user: string | null = null;
  host: string | null = null;
  method: string | null = null;

  /** @returns the whole lines that were completed by this */
  add(text: string): string[] {
    const lines = (this.#rest + text).split(/\r?\n/);
    this.#rest = (lines.pop() ?? '').slice(-LINE_CHARACTERS_MAX);
    for (const line of lines) this.#read(line);
    return lines;
  }

  /** The login in progress as `user@host:port`; null before the first. */
  get hop(): string | null {
    return this.host === null ? null : `${this.user ?? ''}@${this.host}`;
  }

  /** The ways that were tried, for people. */
  get tried(): string {
    return this.#tried.size === 0 ? 'none' : [...this.#tried].join(', ');
  }

  /** The command that takes the old host key away, as ssh says it. */
  get removal(): string | null {
    return this.#lines.find((line) => /^\s*ssh-keygen .*-R /.test(line))?.trim() ?? null;
  }

  /** @param through what the person calls the host */
  error(through: string): DialError {
    const text = this.#lines.join('\n');
    for (const [pattern, code, say] of RULES) {
      const match = pattern.exec(text);
      if (match !== null) return tunnelError(through, code, say(match, this));
    }
    const last = this.#lines.filter((line) => line.trim() !== '').at(-1);
    return tunnelError(through, 'SshFailed', last === undefined ? 'ssh ended without a word' : last.trim());
  }

  #read(line: string): void {
    const debug = /^debug\d: (.*)$/.exec(line)?.[1];
    if (debug === undefined) {
      this.#lines.push(line.slice(0, LINE_CHARACTERS_MAX));
      if (this.#lines.length > LINES_MAX) this.#lines.shift();
    }
    const said = debug ?? line;
    if (/^Executing proxy (?:dialer )?command/.test(said)) this.usesProxy = true;
    const to = /^Authenticating to (\S+) as '(.*)'$/.exec(said);
    if (to !== null) {
      this.host = to[1] ?? null;
      this.user = to[2] ?? null;
      this.method = null;
      this.#tried.clear();
    }
    const done = /^Authenticat(?:ed to .* using "|ion succeeded \()([\w-]+)[")]/.exec(said);
    if (done !== null) this.method = done[1] ?? null;
    const key = /^(?:Offering public key|Trying private key): (.+?)(?: (?:RSA|DSA|ECDSA|ED25519)\S* .*)?$/.exec(said);
    if (key !== null) this.#tried.add(`key ${key[1]}`);
    const way = /^Next authentication method: (\S+)$/.exec(said)?.[1];
    if (way !== undefined && way !== 'publickey') this.#tried.add(way);
  }
}

/** A failure of the tunnel. @param why one clause */
export function tunnelError(through: string, code: TunnelCode, why: string): DialError {
  return new DialError(`SSH to ${through}: ${why}`, { layer: 'tunnel', code });
}

/** Why the host did not open a stream to a server behind it. @param reason what follows `open failed:` */
export function forwardError(through: string, server: string, reason: string): DialError {
  if (/administratively prohibited/.test(reason)) {
    return tunnelError(
      through,
      'ForwardingForbidden',
      `the host does not allow to go on to ${server} (AllowTcpForwarding or PermitOpen of its sshd, or of your key)`,
    );
  }
  const why = /connect failed: (.+)$/.exec(reason)?.[1] ?? reason;
  if (/refused/i.test(why))
    return tunnelError(through, 'ServerRefused', `seen from there, ${server} refused the connection`);
  if (/not known|no address|name resolution|nodename/i.test(why))
    return tunnelError(through, 'ServerUnknown', `the name of ${server} is not known there (${why})`);
  return tunnelError(through, 'ServerUnreachable', `${server} cannot be reached from there (${why})`);
}
