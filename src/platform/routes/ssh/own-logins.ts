/**
 * A login for each stream, where ssh cannot share one (Windows). Until the first has come about they go one by one, so
 * that the person is asked once.
 */

import type { ServerAddress, WayStep } from '../../../core/client/transport.ts';
import { Login, startFailure } from './login.ts';
import { ownStreamArgs } from './ssh-command.ts';
import { forwardError } from './ssh-report.ts';
import type { StreamProgram } from './ssh-stream.ts';
import type { Tunnel, TunnelParts } from './tunnel.ts';

export class OwnLogins implements Tunnel {
  readonly #parts: TunnelParts;
  #letIn = false;
  #last: Promise<void> = Promise.resolve();

  constructor(parts: TunnelParts) {
    this.#parts = parts;
  }

  async stream(server: ServerAddress, onStep: (step: WayStep) => void, end: () => void): Promise<StreamProgram> {
    const { ssh, to, refuse } = this.#parts;
    onStep({ layer: 'tunnel', detail: to.destination, waits: true });
    const done = await this.#turn();
    const login = await Login.open(this.#parts, end).catch((error: unknown) => {
      done();
      throw error;
    });
    let refusal: string | null = null;
    let told = false;
    const read = (line: string): boolean => {
      // Until then, the lines about channels come from the ssh of a jump host.
      if (!login.isAuthenticated) return false;
      refusal ??= /^channel 0: open failed: (.+)$/.exec(line)?.[1] ?? null;
      if (!told) {
        told = true;
        this.#letIn = true;
        login.answers.accepted();
        onStep({ layer: 'tunnel', detail: login.detail });
        done();
      }
      return /open confirm rwindow/.test(line);
    };
    const over = (): void => {
      login.close();
      done();
    };
    return {
      program: ssh.program,
      args: [...login.overrides, ...ownStreamArgs(ssh, to, server)],
      env: login.env,
      // Each line is judged by the state of the login at that line.
      hear: (text) =>
        text
          .split(/(?<=\n)/)
          .flatMap((part) => login.report.add(part).map(read))
          .includes(true),
      failedStart: (error) => {
        over();
        return refuse(startFailure(to.destination, error), false);
      },
      ended: (opened, exitCode) => {
        over();
        if (opened && exitCode === 0) return Promise.resolve(null);
        if (refusal !== null)
          return Promise.resolve(forwardError(to.destination, `${server.host}:${server.port}`, refusal));
        const failure = login.failure(null);
        return Promise.resolve(told ? failure : refuse(failure, login.failed(failure)));
      },
    };
  }

  close(): void {
    // Each stream ends with its own user.
  }

  /** @returns lets the next one go */
  async #turn(): Promise<() => void> {
    if (this.#letIn) return () => undefined;
    const before = this.#last;
    let done: () => void = () => undefined;
    this.#last = new Promise((resolve) => {
      done = resolve;
    });
    await before;
    return done;
  }
}
