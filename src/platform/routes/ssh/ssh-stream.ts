/** The standard input and output of `ssh -W` as one byte stream. It emits `connect` when the server behind has taken the connection. */

import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { Duplex } from 'node:stream';

/** An ssh for one stream. Either `failedStart` or `ended` is called, once, whatever becomes of the stream. */
export interface StreamProgram {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Reads its standard error. @returns whether it says that the stream is open */
  readonly hear: (text: string) => boolean;
  readonly failedStart: (error: Error) => Error;
  /** @param opened whether the stream was ever open @returns why it failed; null for a plain end */
  readonly ended: (opened: boolean, exitCode: number | null) => Promise<Error | null>;
}

/** What was written is still delivered after the stream is done with; then its ssh has to go. */
const LINGER_MS = 2_000;

export class SshStream extends Duplex {
  #child: ChildProcessWithoutNullStreams | null = null;
  #opened = false;

  /** @param prepare what has to be there first: the login. It may call `end` to end the ssh that it gave */
  constructor(prepare: (end: () => void) => Promise<StreamProgram>) {
    super();
    // Nothing may be told before whoever opens this has it.
    Promise.resolve()
      .then(() => prepare(() => this.#child?.kill()))
      .then(
        (program) => {
          if (this.destroyed) void program.ended(false, null);
          else this.#start(program);
        },
        (error: unknown) => void this.destroy(error as Error),
      );
  }

  #start({ program, args, env, hear, failedStart, ended }: StreamProgram): void {
    // A group of its own: what a terminal sends to everything in it must not cut the session before it said goodbye.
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
      if (!hear(text) || this.#opened || this.destroyed) return;
      this.#opened = true;
      this.emit('connect');
    });
    child.once('error', (error) => {
      if (child.pid !== undefined) return;
      started = false;
      this.destroy(failedStart(error));
    });
    child.once('close', (exitCode) => {
      if (!started) return;
      void ended(this.#opened, exitCode).then((failure) => {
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
