/**
 * One login for all streams: an ssh that holds the connection (a control master of our own, never the person's), and for
 * each stream a small one that goes through it. It is made anew after it was cut.
 */

import type { ChildProcess } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { ServerAddress, WayStep } from '../../../core/client/transport.ts';
import { Login, startFailure, startQuietly } from './login.ts';
import { masterArgs, PLAIN_WORDS, sharedStreamArgs } from './ssh-command.ts';
import { forwardError, SshReport, tunnelError } from './ssh-report.ts';
import type { StreamProgram } from './ssh-stream.ts';
import type { TunnelParts, Tunnel } from './tunnel.ts';

/** The two ssh tell their ends one after the other. */
const SECOND_WORD_MS = 100;

/** A master that stands. */
interface Master {
  readonly controlPath: string;
  readonly detail: string;
  readonly gone: Promise<void>;
  readonly refusals: Refusals;
}

export class SharedLogin implements Tunnel {
  readonly #parts: TunnelParts;
  #logins = 0;
  #current: Promise<Master> | null = null;
  #child: ChildProcess | null = null;
  #stands = false;
  #closed = false;

  constructor(parts: TunnelParts) {
    this.#parts = parts;
  }

  async stream(server: ServerAddress, onStep: (step: WayStep) => void): Promise<StreamProgram> {
    const { ssh, to } = this.#parts;
    if (!this.#stands) onStep({ layer: 'tunnel', detail: to.destination, waits: true });
    const master = await (this.#current ??= this.#logIn());
    onStep({ layer: 'tunnel', detail: master.detail });
    const report = new SshReport();
    return {
      program: ssh.program,
      args: sharedStreamArgs(master.controlPath, server),
      env: { ...process.env, ...PLAIN_WORDS },
      hear: (text) => report.add(text).some((line) => line.includes('master session id')),
      failedStart: (error) => startFailure(to.destination, error),
      ended: async (opened) => {
        const cut = await Promise.race([master.gone.then(() => true), delay(SECOND_WORD_MS, false)]);
        if (cut) return tunnelError(to.destination, 'TunnelCut', 'the connection was cut');
        if (opened) return null;
        const reason = master.refusals.take(server);
        return reason === null
          ? report.error(to.destination)
          : forwardError(to.destination, `${server.host}:${server.port}`, reason);
      },
    };
  }

  close(): void {
    this.#closed = true;
    this.#child?.kill();
  }

  async #logIn(): Promise<Master> {
    const { ssh, to, folder } = this.#parts;
    const controlPath = join(folder.path, `c${++this.#logins}`);
    const refusals = new Refusals();
    try {
      const login = await Login.open(this.#parts, () => this.#child?.kill());
      if (this.#closed) {
        login.close();
        throw tunnelError(to.destination, 'TunnelClosed', 'the connection was closed');
      }
      const child = startQuietly(ssh.program, [...login.overrides, ...masterArgs(ssh, to, controlPath)], login.env);
      this.#child = child;
      folder.guard(child.pid ?? null);
      return await new Promise<Master>((resolve, reject) => {
        const gone = new Promise<void>((resolveGone) => {
          const end = (error: Error | null): void => {
            login.close();
            folder.guard(null);
            this.#child = null;
            resolveGone();
            if (this.#stands) this.#current = null;
            else {
              const failure = login.failure(error);
              reject(this.#parts.refuse(failure, login.failed(failure)));
            }
            this.#stands = false;
          };
          // Whoever is being asked holds on to its standard error.
          child
            .once('error', end)
            .once('exit', () => login.close())
            .once('close', () => end(null));
        });
        child.stderr?.setEncoding('utf8').on('data', (text: string) => {
          for (const line of login.report.add(text)) refusals.read(line);
          if (this.#stands || login.report.method === null || !existsSync(controlPath)) return;
          this.#stands = true;
          login.answers.accepted();
          resolve({ controlPath, detail: login.detail, gone, refusals });
        });
      });
    } catch (error) {
      this.#current = null;
      throw error;
    }
  }
}

/** Why the host did not open streams, which only the master says: by the server that each was for. */
class Refusals {
  readonly #targets = new Map<string, string>();
  readonly #reasons = new Map<string, string>();
  #asked = '';

  read(line: string): void {
    const target = /channel_connect_stdio_fwd:? (.+:\d+)$/.exec(line)?.[1];
    if (target !== undefined) this.#asked = target;
    const channel = /channel (\d+): new .*stdio-forward/.exec(line)?.[1];
    if (channel !== undefined) this.#targets.set(channel, this.#asked);
    const failed = /^channel (\d+): open failed: (.+)$/.exec(line);
    const server = this.#targets.get(failed?.[1] ?? '');
    if (failed !== null && server !== undefined) this.#reasons.set(server, failed[2] ?? '');
  }

  take({ host, port }: ServerAddress): string | null {
    return this.#reasons.get(`${host}:${port}`) ?? null;
  }
}
