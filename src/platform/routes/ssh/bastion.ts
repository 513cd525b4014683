/**
 * The way through one bastion, shared by all connections, tests and jobs that take it. Must hold: it is closed when the
 * last of them lets go; a login that was refused is not tried again and again.
 */

import type { ServerAddress, WayStep } from '../../../core/client/transport.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { waitForLoginPath } from '../../processes/login-path.ts';
import type { DialError } from '../dial.ts';
import { Answers, type TunnelUser } from './answers.ts';
import { ASKPASS_FILES } from './ask-door.ts';
import { OwnLogins } from './own-logins.ts';
import { openPrivateFolder, type PrivateFolder } from './private-folder.ts';
import { SharedLogin } from './shared-login.ts';
import type { Destination } from './ssh-command.ts';
import { REFUSALS, tunnelError } from './ssh-report.ts';
import type { StreamProgram } from './ssh-stream.ts';
import type { SshHost, Tunnel, TunnelParts } from './tunnel.ts';

/** Hosts that lock out whoever fails often must not do so with us. */
const REFUSED_PAUSE_MS = 30_000;
const REFUSED_PAUSE_MAX_MS = 300_000;

export class Bastion {
  readonly #host: SshHost;
  readonly #to: Destination;
  readonly #answers: Answers;
  #folder: PrivateFolder | null = null;
  #tunnel: Tunnel | null = null;
  #users = 0;
  #refusal: { readonly error: DialError; readonly untilMs: number } | null = null;
  #pauseMs = REFUSED_PAUSE_MS;

  constructor(host: SshHost, to: Destination) {
    this.#host = host;
    this.#to = to;
    this.#answers = new Answers(to.destination);
  }

  /** Somebody begins to use it: what was refused before is tried again. */
  add(user: TunnelUser): void {
    this.#users++;
    this.#answers.add(user);
    this.#refusal = null;
  }

  /** @returns whether nobody uses it any more: it is closed then */
  remove(user: TunnelUser): boolean {
    this.#answers.remove(user);
    if (--this.#users > 0) return false;
    this.#tunnel?.close();
    this.#folder?.close();
    this.#tunnel = null;
    this.#folder = null;
    return true;
  }

  async stream(server: ServerAddress, onStep: (step: WayStep) => void, end: () => void): Promise<StreamProgram> {
    await waitForLoginPath();
    if (this.#users === 0) throw tunnelError(this.#to.destination, 'TunnelClosed', 'the connection was closed');
    if (this.#refusal !== null && performance.now() < this.#refusal.untilMs) throw this.#refusal.error;
    this.#tunnel ??= this.#open();
    const told = (step: WayStep): void => {
      this.#pauseMs = REFUSED_PAUSE_MS;
      onStep(step);
    };
    return this.#tunnel.stream(server, told, end);
  }

  #open(): Tunnel {
    const { ssh, node, folders, shares } = this.#host;
    const folder = (this.#folder = this.#openFolder(folders));
    const refuse: TunnelParts['refuse'] = (error, needsPerson) => {
      if (needsPerson) this.#refusal = { error, untilMs: Infinity };
      else if (REFUSALS.includes(error.failure.code)) {
        this.#refusal = { error, untilMs: performance.now() + this.#pauseMs };
        this.#pauseMs = Math.min(REFUSED_PAUSE_MAX_MS, this.#pauseMs * 2);
      }
      return error;
    };
    const parts = { ssh, node, to: this.#to, folder, answers: this.#answers, refuse };
    return shares ? new SharedLogin(parts) : new OwnLogins(parts);
  }

  #openFolder(others: readonly string[]): PrivateFolder {
    try {
      return openPrivateFolder(ASKPASS_FILES, others);
    } catch (error) {
      throw error instanceof UsageError ? tunnelError(this.#to.destination, 'NoPrivateFolder', error.message) : error;
    }
  }
}
