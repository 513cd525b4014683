/**
 * One long-lived `sh` on another machine, which runs one command at a time. A lost connection fails the current
 * command, and a later command opens a new one.
 */

import { Buffer } from 'node:buffer';
import { randomBytes } from 'node:crypto';
import type { MessageText } from '#core/base/keyed-message.ts';
import { CancelledError, ConnectionLostError, UsageError, ZooError } from '#core/model/errors.ts';
import { DialError } from '#platform/routes/dial.ts';
import type { RemoteProcess, RemoteProcessStarter } from '#platform/routes/remote-process.ts';
import { backupRemoteErrors as errors } from '../../contract/remote-errors.ts';
import { FIND_MISSING_TOOLS_COMMAND, frameCommand, SETUP_COMMAND } from '../../core/remote-commands.ts';

export interface RemoteShellOptions {
  readonly starter: RemoteProcessStarter;
  /** The name of the host or pod, for messages. */
  readonly host: string;
  /** The account to switch to with `sudo -n`, or null. */
  readonly sudoUser: string | null;
  /** How long the shell may take to start after the login. */
  readonly loginTimeoutMs: number;
  /** After this long without a byte of a reply, the connection counts as dead. */
  readonly silenceTimeoutMs: number;
  readonly monotonicMs: () => number;
}

export interface CommandResult {
  readonly output: Buffer;
  readonly status: number;
  readonly errors: string;
}

/** The first and the longest delay before another connection attempt. */
const BACKOFF_MS = [1_000, 15_000] as const;
/** Refused logins are repeated less often, because many hosts ban a client after a few of them. */
const REFUSED_BACKOFF_MS = [30_000, 300_000] as const;
/** The failures that a user has to fix. Any other failure to connect is transient. */
const REFUSED_CODE_PATTERN =
  /^(?:Login|HostKey|TooManyKeys|PromptUnavailable|KubeDenied|KubeLogin|KubeConfig|Bad|No[A-Z])/;
const MAX_BANNER_BYTES = 1024 * 1024;
const MAX_ERROR_BYTES = 1024 * 1024;
const MAX_DETAIL_LENGTH = 300;

export class RemoteShell {
  readonly #options: RemoteShellOptions;
  #connection: ShellConnection | null = null;
  #queue: Promise<unknown> = Promise.resolve();
  #failure: { readonly error: ZooError; readonly count: number; readonly untilMs: number } | null = null;
  #isClosed = false;

  constructor(options: RemoteShellOptions) {
    this.#options = options;
  }

  /**
   * Runs a command from `remote-commands.ts`. After a failed connection attempt, it repeats that failure immediately
   * until the next attempt is due.
   *
   * @throws ConnectionLostError if the connection fails, or UsageError if the user has to fix the cause.
   */
  run(command: string, maxOutputBytes: number): Promise<CommandResult> {
    const result = this.#queue.then(async () =>
      (await this.#getConnection()).run(command, maxOutputBytes, this.#options.silenceTimeoutMs),
    );
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /** Ends the shell. The current command and all later ones fail with CancelledError. */
  close(): void {
    this.#isClosed = true;
    this.#connection?.abort(new CancelledError());
    this.#options.starter.close();
  }

  #throwIfClosed(): void {
    if (this.#isClosed) throw new CancelledError();
  }

  async #getConnection(): Promise<ShellConnection> {
    const { monotonicMs } = this.#options;
    this.#throwIfClosed();
    if (this.#connection?.isOpen === true) return this.#connection;
    if (this.#failure !== null && monotonicMs() < this.#failure.untilMs) throw this.#failure.error;
    try {
      const connection = await this.#connect();
      this.#failure = null;
      return connection;
    } catch (cause) {
      this.#throwIfClosed();
      const error = cause instanceof DialError ? toZooError(cause) : cause;
      if (!(error instanceof ZooError)) throw error;
      const [firstMs, maxMs] = error.category === 'usage' ? REFUSED_BACKOFF_MS : BACKOFF_MS;
      const count = this.#failure?.count ?? 0;
      this.#failure = { error, count: count + 1, untilMs: monotonicMs() + Math.min(maxMs, firstMs * 2 ** count) };
      throw error;
    }
  }

  async #connect(): Promise<ShellConnection> {
    const { starter, host, sudoUser: user, loginTimeoutMs } = this.#options;
    const process = await starter.start(user === null ? ['sh'] : ['sudo', '-n', '-u', user, 'sh']);
    const connection = (this.#connection = new ShellConnection(process, host));
    if (this.#isClosed) connection.abort(new CancelledError());
    process.stdin.write(SETUP_COMMAND);
    // The output of this first command is whatever the login scripts have printed.
    await connection.run(':', MAX_BANNER_BYTES, loginTimeoutMs, (detail) =>
      user === null ? errors.noShell({ host, detail }) : errors.sudoRefused({ host, user, detail }),
    );
    const { output } = await connection.run(FIND_MISSING_TOOLS_COMMAND, MAX_BANNER_BYTES, loginTimeoutMs);
    const [tool] = /^(?:dd|stat)$/m.exec(output.toString()) ?? [];
    if (tool === undefined) return connection;
    throw connection.abort(new UsageError('FileFailed', errors.missingTool({ host, tool })));
  }
}

function toZooError({ text, failure: { code } }: DialError): ZooError {
  return REFUSED_CODE_PATTERN.test(code) ? new UsageError(code, text) : new ConnectionLostError(text, false);
}

class ShellConnection {
  readonly #process: RemoteProcess;
  readonly #host: string;
  #failure: ZooError | null = null;
  #pending: {
    readonly onData: (chunk: Buffer) => void;
    readonly onEnd: (stderr: string) => ZooError;
    readonly reject: (error: ZooError) => void;
  } | null = null;

  constructor(process: RemoteProcess, host: string) {
    this.#process = process;
    this.#host = host;
    process.stdout.on('data', (chunk: Buffer) => this.#pending?.onData(chunk));
    void process.ended.then((end) =>
      this.abort(end instanceof DialError ? toZooError(end) : (this.#pending?.onEnd(end) ?? this.#createLostError())),
    );
  }

  get isOpen(): boolean {
    return this.#failure === null;
  }

  /** @param explainExit Explains why the shell has ended during this command, given its last words. */
  run(
    command: string,
    maxOutputBytes: number,
    timeoutMs: number,
    explainExit?: (detail: string) => MessageText,
  ): Promise<CommandResult> {
    if (this.#failure !== null) return Promise.reject(this.#failure);
    const host = this.#host;
    const reply = new ReplyReader();
    const timer: NodeJS.Timeout = setTimeout(() => {
      if (this.#process.isLoggingIn?.() === true) timer.refresh();
      else this.abort(new ConnectionLostError(errors.noResponse({ host, seconds: timeoutMs / 1_000 }), false));
    }, timeoutMs);
    return new Promise<CommandResult>((resolve, reject) => {
      this.#pending = {
        reject,
        onData: (chunk) => {
          timer.refresh();
          const result = reply.add(chunk);
          const isTooLong =
            result === null ? reply.bytes > maxOutputBytes + MAX_ERROR_BYTES : result.output.length > maxOutputBytes;
          if (isTooLong) this.abort(new ConnectionLostError(errors.unexpectedOutput({ host }), false));
          else if (result !== null) resolve(result);
        },
        onEnd: (stderr) => {
          if (explainExit === undefined) return this.#createLostError();
          const detail = (stderr || reply.join().toString()).trim().replace(/\s+/g, ' ').replace(/\.$/, '');
          return new UsageError('FileFailed', explainExit(detail.slice(-MAX_DETAIL_LENGTH) || 'exit'));
        },
      };
      this.#process.stdin.write(frameCommand(command, reply.marker));
    }).finally(() => {
      clearTimeout(timer);
      this.#pending = null;
    });
  }

  /** Stops the process, and fails the current command. Returns the first reason for which this was called. */
  abort(reason: ZooError): ZooError {
    if (this.#failure !== null) return this.#failure;
    this.#failure = reason;
    this.#process.stdin.end();
    this.#process.stdout.destroy();
    this.#process.stop();
    this.#pending?.reject(reason);
    return reason;
  }

  #createLostError(): ZooError {
    return new ConnectionLostError(errors.shellEnded({ host: this.#host }), false);
  }
}

/** Collects the reply to one command. The marker is random and used once, so no file can contain it. */
class ReplyReader {
  readonly marker = randomBytes(16).toString('hex');
  readonly #chunks: Buffer[] = [];
  #tail = '';
  #markerCount = 0;
  bytes = 0;

  /** Returns the result once the reply is complete. */
  add(chunk: Buffer): CommandResult | null {
    const { marker } = this;
    this.#chunks.push(chunk);
    this.bytes += chunk.length;

    // A marker can span two chunks, so the search includes the end of the previous one.
    const text = this.#tail + chunk.toString('latin1');
    this.#tail = text.slice(1 - marker.length);
    this.#markerCount += text.split(marker).length - 1;
    if (this.#markerCount < 2) return null;

    const reply = this.join();
    const outputEnd = reply.indexOf(marker);
    const trailer = reply.toString('utf8', outputEnd + marker.length, reply.lastIndexOf(marker));
    const space = trailer.indexOf(' ');
    return {
      output: reply.subarray(0, outputEnd),
      status: Number(trailer.slice(0, space)),
      errors: trailer.slice(space + 1),
    };
  }

  join(): Buffer {
    return Buffer.concat(this.#chunks);
  }
}
