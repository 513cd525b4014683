/** Keeps the messages to each chat bot within its service's rate, across all the connections that share that bot. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { cancellableSleep } from '#core/tasks/cancel.ts';

/** DingTalk and WeCom allow 20 messages a minute, and the other services more. The extra second covers delays. */
const MAX_MESSAGES_PER_WINDOW = 20;
const WINDOW_MS = 61_000;

export class ChatRateLimiter {
  readonly #clock: Clock;
  /** The times of each bot's latest messages, oldest first. Those that are still waiting lie in the future. */
  readonly #sendTimes = new Map<string, number[]>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resolves when one more message may be sent, or when the signal aborts. */
  async waitForTurn(receiverId: string, signal: CancelSignal): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    const times = this.#sendTimes.get(receiverId) ?? [];
    const oldestMs = times.at(-MAX_MESSAGES_PER_WINDOW) ?? -Infinity;
    const turnMs = Math.max(nowMs, oldestMs + WINDOW_MS);
    this.#sendTimes.set(receiverId, [...times, turnMs].slice(-MAX_MESSAGES_PER_WINDOW));

    if (turnMs > nowMs) await cancellableSleep(this.#clock, turnMs - nowMs, signal).catch(() => undefined);
  }
}
