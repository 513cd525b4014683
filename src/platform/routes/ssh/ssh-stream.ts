/**
 * Exposes the standard input and output of `ssh -W` as one byte stream. It emits `connect` when the target server has
 * accepted the connection.
 */

import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { Duplex } from 'node:stream';

/**
 * Describes the ssh process for one stream. Exactly one of `onSpawnError` and `onExit` is called, once, whatever
 * happens to the stream.
 */
export interface SshStreamProcessSpec {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Receives a chunk of standard error. Returns true if the chunk shows that the stream is open. */
  readonly onStderr: (text: string) => boolean;
  readonly onSpawnError: (error: Error) => Error;
  /**
   * Called when ssh has exited.
   *
   * @param opened Whether the stream was ever open.
   * @returns The failure, or null for a normal close.
   */
  readonly onExit: (opened: boolean, exitCode: number | null) => Promise<Error | null>;
}

/** After the stream is destroyed, ssh gets this long to deliver pending writes before it is killed. */
const LINGER_MS = 2_000;

export class SshStream extends Duplex {
  #child: ChildProcessWithoutNullStreams | null = null;
  #opened = false;

  /**
   * @param prepare Prepares the login and returns the ssh process to start. It may call `stopSsh` to kill that process.
   */
  constructor(prepare: (stopSsh: () => void) => Promise<SshStreamProcessSpec>) {
    super();
    // Start asynchronously, so that no event is emitted before the caller has received the stream.
    Promise.resolve()
      .then(() => prepare(() => this.#child?.kill()))
      .then(
        (program) => {
          if (this.destroyed) void program.onExit(false, null);
          else this.#start(program);
        },
        (error: unknown) => void this.destroy(error as Error),
      );
  }

  #start({ program, args, env, onStderr, onSpawnError, onExit }: SshStreamProcessSpec): void {
    // ssh gets its own process group, so that Ctrl+C in a terminal does not cut the tunnel before the ZooKeeper session
    // is closed.
    const child = spawn(program, args, {
      env,
      stdio: 'pipe',
      detached: process.platform !== 'win32',
      windowsHide: true,
    });
    let started = true;
    this.#child = child;
    child.stdin.on('error', () => undefined);
    child.stdout.on('data', (chunk: Buffer) => {
      if (!this.push(chunk)) child.stdout.pause();
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      if (!onStderr(text) || this.#opened || this.destroyed) return;
      this.#opened = true;
      this.emit('connect');
    });
    child.once('error', (error) => {
      if (child.pid !== undefined) return;
      started = false;
      this.destroy(onSpawnError(error));
    });
    child.once('close', (exitCode) => {
      if (!started) return;
      void onExit(this.#opened, exitCode).then((failure) => {
        if (failure !== null) this.destroy(failure);
        else this.push(null);
      });
    });
  }

  override _read(): void {
    this.#child?.stdout.resume();
  }

  override _write(chunk: Buffer, encoding: BufferEncoding, done: (error?: Error | null) => void): void {
    if (!this.#opened) this.once('connect', () => this._write(chunk, encoding, done));
    else this.#child?.stdin.write(chunk, () => done());
  }

  override _final(done: (error?: Error | null) => void): void {
    this.#child?.stdin.end();
    done();
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    const child = this.#child;
    if (child !== null && child.exitCode === null && child.signalCode === null) {
      child.stdin.end();
      child.stdout.destroy();
      if (!this.#opened) child.kill();
      const timer = setTimeout(() => child.kill(), LINGER_MS).unref();
      child.once('exit', () => clearTimeout(timer));
    }
    done(error);
  }
}
