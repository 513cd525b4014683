/**
 * A read-only server without local sessions refuses each new session with NotReadOnly, and then counts that request as
 * outstanding until it restarts (observed on Apache 3.9.7). The client therefore rarely repeats such a request. Its
 * other handshakes ask for a writable session, which that server rejects at no cost.
 */

import type { MessageParam, MessageText } from '../base/keyed-message.ts';
import { serverErrorMessages } from '../messages/server-errors.ts';
import { formatServer } from './connect-string.ts';
import type { ServerAddress } from './transport.ts';

const FIRST_PAUSE_MS = 30_000;
const MAX_PAUSE_MS = 240_000;

export const isReadOnlyRefusal = (reason: MessageParam | undefined): boolean =>
  typeof reason === 'object' &&
  (reason.key === serverErrorMessages.NotReadOnly().key || Object.values(reason.params).some(isReadOnlyRefusal));

interface Refusal {
  readonly reason: MessageText;
  readonly pauseMs: number;
  readonly untilMs: number;
}

export class ReadOnlyRefusals {
  readonly #byServer = new Map<string, Refusal>();

  isPaused(server: ServerAddress, nowMs: number): boolean {
    return nowMs < (this.#byServer.get(formatServer(server))?.untilMs ?? -Infinity);
  }

  /** Records a failed handshake, and returns its reason. During a pause, the refusal explains the failure better. */
  recordFailure(server: ServerAddress, reason: MessageText, nowMs: number): MessageText {
    const earlier = this.#byServer.get(formatServer(server));
    if (!isReadOnlyRefusal(reason)) return earlier !== undefined && nowMs < earlier.untilMs ? earlier.reason : reason;
    const pauseMs = earlier === undefined ? FIRST_PAUSE_MS : Math.min(earlier.pauseMs * 2, MAX_PAUSE_MS);
    this.#byServer.set(formatServer(server), { reason, pauseMs, untilMs: nowMs + pauseMs });
    return reason;
  }

  /** A server that was down or has served since then may have other settings now. */
  forget(server: ServerAddress): void {
    this.#byServer.delete(formatServer(server));
  }
}
