/**
 * Counts the lost connections of each heavy path, and holds a path that may keep bringing servers down. Addresses are
 * not counted, because a balancer hides them and a rolling restart visits them all.
 */

import type { Clock } from '../base/clock.ts';
import type { KeyedMessage } from '../base/keyed-message.ts';
import { MS_PER_MINUTE } from '../base/units.ts';
import { clientMessages } from '../messages/client.ts';
import {
  FIRST_PAUSE_MS,
  FORGET_AFTER_MS,
  isSameOutage,
  MAX_PAUSE_MS,
  type LargeReadLoss,
  type SizedRead,
} from './large-read-loss.ts';

/** Why some reads are not sent. */
export interface ReadRestriction {
  readonly loss: LargeReadLoss;
  readonly reason: KeyedMessage;
}

interface LostPath {
  readonly loss: LargeReadLoss;
  readonly count: number;
  readonly childCount: number;
  hold: (ReadRestriction & { readonly untilMs: number }) | null;
}

const MAX_LOSSES_PER_PATH = 2;

const toKey = ({ path, size }: SizedRead): string => `${size.childCount > 0 ? 'list' : 'value'} ${path}`;

/** The length of a busy list changes all the time, so a slightly shorter one is no safer. */
const hasShrunk = ({ childCount }: LostPath, { size }: SizedRead): boolean =>
  childCount > 0 && (!size.isHeavy || size.childCount <= childCount / 2);

export class HeldPaths {
  readonly #clock: Clock;
  readonly #paths = new Map<string, LostPath>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get latest(): ReadRestriction | null {
    return [...this.#paths.values()].findLast(({ hold }) => hold !== null)?.hold ?? null;
  }

  /** @param holdsAtOnce Whether this loss alone is enough evidence. */
  recordLoss(read: SizedRead, loss: LargeReadLoss, holdsAtOnce = false): void {
    const { path, size } = read;
    if (path === null) return;
    const known = this.#paths.get(toKey(read));
    const isCounted = known?.loss === loss || isSameOutage(known?.loss, loss);
    const count = Math.max((known?.count ?? 0) + (isCounted ? 0 : 1), holdsAtOnce ? MAX_LOSSES_PER_PATH : 1);
    const isList = size.childCount > 0;
    const pauseMs = isList ? Infinity : Math.min(FIRST_PAUSE_MS * 2 ** (count - MAX_LOSSES_PER_PATH), MAX_PAUSE_MS);
    const reason = isList
      ? clientMessages.heldList({ path, server: loss.server })
      : clientMessages.heldValue({ path, minutes: pauseMs / MS_PER_MINUTE });
    const hold = count < MAX_LOSSES_PER_PATH ? null : { loss, reason, untilMs: loss.atMs + pauseMs };
    this.#paths.set(toKey(read), { loss, count, childCount: size.childCount, hold });
  }

  /**
   * Forgets a path that the servers can send again, and returns whether it was held. Time alone proves nothing, because
   * a backup may not try the path for hours.
   */
  recordReply(read: SizedRead): boolean {
    const known = this.#paths.size === 0 ? undefined : this.#paths.get(toKey(read));
    if (known === undefined) return false;
    const isProven = read.size.isHeavy && this.#clock.wallMs() - known.loss.atMs >= FORGET_AFTER_MS;
    if (!isProven && !hasShrunk(known, read)) return false;
    this.#paths.delete(toKey(read));
    return known.hold !== null;
  }

  findHold(read: SizedRead): ReadRestriction | null {
    const known = read.size.isHeavy ? this.#paths.get(toKey(read)) : undefined;
    return known === undefined || hasShrunk(known, read) ? null : known.hold;
  }

  /** Ends the pauses that have lasted long enough, and returns whether there was one. */
  endPauses(): boolean {
    const ended = [...this.#paths.values()].filter(({ hold }) => hold !== null && hold.untilMs <= this.#clock.wallMs());
    for (const known of ended) known.hold = null;
    return ended.length > 0;
  }

  clear(): void {
    this.#paths.clear();
  }
}
