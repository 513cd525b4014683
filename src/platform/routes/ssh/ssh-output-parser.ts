/**
 * Parses the standard error of `ssh -v` line by line, to find out how ssh logged in and why it exited. This module does
 * no I/O.
 */

import { joinMessages, prefixMessage, type MessageText } from '#core/base/keyed-message.ts';
import { sshMessages } from '#core/messages/ssh.ts';
import type { SshTunnelErrorCode } from '#core/model/failure-codes.ts';
import { DialError } from '../dial.ts';

/** The number of recent lines to keep. The reason for a failure is among the last lines. */
const MAX_LINES = 100;
const MAX_LINE_LENGTH = 1_000;
const PROXY_COMMAND_LINE = /^Executing proxy (?:dialer )?command/;
/** Matches the command that ssh builds for ProxyJump. That second ssh reports its own progress. */
const JUMP_HOST_COMMAND = / -W ['"]\[\S+\]:\d+['"] /;
const SSH_VERSION_LINE = /^OpenSSH_/;

/** The error codes that mean that the SSH host refused the user's credentials. */
export const SSH_LOGIN_REFUSED_CODES: readonly string[] = ['LoginRefused', 'TooManyKeys'];

type FailureRule = readonly [
  pattern: RegExp,
  code: SshTunnelErrorCode,
  say: (match: RegExpExecArray, report: SshOutputParser) => MessageText,
];

/**
 * The rules that map ssh's output to errors. The first rule that matches wins. The order matters, because a failure at
 * a jump host causes follow-up errors.
 */
const FAILURE_RULES: readonly FailureRule[] = [
  [
    /^Offending (\S+) key in (.+)$/m,
    'HostKeyChanged',
    ([, type = '', location = ''], { keyRemovalCommand }) => {
      const warning = sshMessages.hostKeyMismatch({ type, location });
      return keyRemovalCommand === null ? warning : joinMessages('colon', [warning, keyRemovalCommand]);
    },
  ],
  [/^Host key for (\S+) has changed/m, 'HostKeyChanged', ([, host = '']) => sshMessages.hostKeyChanged({ host })],
  [
    /^No (\S+) host key is known for (\S+) and you have requested strict/m,
    'HostKeyUnknown',
    ([, type = '', host = '']) => sshMessages.hostKeyUnknown({ type, host }),
  ],
  [/^Host key verification failed/m, 'HostKeyRefused', () => sshMessages.hostKeyVerificationFailed()],
  [
    /Could not resolve hostname (\S+): (.+)$/m,
    'BastionUnknown',
    ([, host = '', cause = '']) => sshMessages.hostNotFound({ host, cause }),
  ],
  [
    /connect to host (\S+) port (\d+): (?:Connection|Operation) timed out/m,
    'BastionSilent',
    ([, host = '', port = '']) => sshMessages.connectTimedOut({ host, port }),
  ],
  [
    /connect to host (\S+) port (\d+): Connection refused/m,
    'BastionRefused',
    ([, host = '', port = '']) => sshMessages.connectionRefused({ host, port }),
  ],
  [
    /connect to host (\S+) port (\d+): (.+)$/m,
    'BastionUnreachable',
    ([, host = '', port = '', cause = '']) => sshMessages.unreachable({ host, port, cause }),
  ],
  [
    /timed out during banner exchange|^Connection to \S+ (?:port \d+ )?timed out/m,
    'BastionSilent',
    () => sshMessages.noResponse(),
  ],
  [/Too many authentication failures/m, 'TooManyKeys', () => sshMessages.tooManyKeys()],
  [
    /^(?:(\S+): )?Permission denied(?: \((.+)\))?/m,
    'LoginRefused',
    ([, user, methods], { triedMethods: tried }) => {
      const failure =
        methods === undefined
          ? sshMessages.authenticationFailed({ tried })
          : sshMessages.authenticationFailedWithMethods({ tried, methods });
      return user === undefined ? failure : prefixMessage(user, failure);
    },
  ],
  [
    /no matching (.+) found\. Their offer: (.+)$/m,
    'NoCommonAlgorithm',
    ([, kind = '', offer = '']) => sshMessages.noCommonAlgorithm({ kind, offer }),
  ],
  [
    /^(.+: line \d+: .+|Bad owner or permissions on .+|Can't open user config file .+)$/m,
    'BadConfiguration',
    ([, detail = '']) => sshMessages.invalidConfiguration({ detail }),
  ],
  [/(?:Timeout, server \S+ not responding|Broken pipe)/m, 'TunnelCut', () => sshMessages.connectionLost()],
  [/Connection (?:closed|reset)|closed by remote host/m, 'BastionClosed', () => sshMessages.closedDuringLogin()],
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
  /**
   * What ssh is waiting for if it is silent now, or null if that cannot be a person. `text` is what the host or the
   * ProxyCommand has printed for the user, such as a URL to visit.
   */
  pending: { readonly waitsFor: 'sshAgent' | 'sshHost' | 'sshProxy'; readonly text: string } | null = null;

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
      last === undefined ? sshMessages.exitedSilently() : last.trim(),
    );
  }

  #updatePending(message: string, isForUser: boolean): void {
    const text = this.pending?.text;
    if (/^(?:Authenticat(?:ed to |ion succeeded)|Remote protocol version )/.test(message)) this.pending = null;
    else if (PROXY_COMMAND_LINE.test(message))
      this.pending = JUMP_HOST_COMMAND.test(message) ? null : { waitsFor: 'sshProxy', text: '' };
    else if (message === 'SSH2_MSG_SERVICE_ACCEPT received') this.pending = { waitsFor: 'sshHost', text: text ?? '' };
    else if (message === 'SSH2_MSG_NEWKEYS received' && this.method === null)
      this.pending = { waitsFor: 'sshAgent', text: '' };
    if (text === undefined || this.pending === null) return;
    const waitsFor = this.pending.waitsFor === 'sshProxy' ? 'sshProxy' : 'sshHost';
    if (isForUser && !SSH_VERSION_LINE.test(message))
      this.pending = { waitsFor, text: `${text}\n${message}`.trim().slice(-MAX_LINE_LENGTH) };
    else if (/^Server accepts key: .* agent$/.test(message)) this.pending = { waitsFor: 'sshAgent', text };
    else if (/^(?:Next authentication method|Authentications that can continue)/.test(message))
      this.pending = { waitsFor: 'sshHost', text };
  }

  #read(line: string): void {
    const debug = /^debug\d: (.*)$/.exec(line)?.[1];
    if (debug === undefined) {
      this.#lines.push(line.slice(0, MAX_LINE_LENGTH));
      if (this.#lines.length > MAX_LINES) this.#lines.shift();
    }

    const message = debug ?? line;
    this.#updatePending(message, debug === undefined);
    if (PROXY_COMMAND_LINE.test(message)) this.usesProxy = true;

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
export function createSshTunnelError(destination: string, code: SshTunnelErrorCode, why: MessageText): DialError {
  return new DialError(sshMessages.tunnelFailed({ destination, cause: why }), { layer: 'tunnel', code });
}

/**
 * Creates the error for an SSH host that could not forward a stream to a server.
 *
 * @param reason The text after `open failed:` in ssh's output.
 */
export function createSshForwardError(destination: string, server: string, reason: string): DialError {
  if (/administratively prohibited/.test(reason)) {
    return createSshTunnelError(destination, 'ForwardingForbidden', sshMessages.forwardingForbidden({ server }));
  }
  const why = /connect failed: (.+)$/.exec(reason)?.[1] ?? reason;
  const fail = (code: SshTunnelErrorCode, cause: MessageText): DialError =>
    new DialError(sshMessages.forwardFailed({ destination, cause }), { layer: 'tunnel', code });
  if (/refused/i.test(why)) return fail('ServerRefused', sshMessages.serverRefused({ server }));
  if (/not known|no address|name resolution|nodename/i.test(why))
    return fail('ServerUnknown', sshMessages.serverNotFound({ server, cause: why }));
  return fail('ServerUnreachable', sshMessages.serverUnreachable({ server, cause: why }));
}
