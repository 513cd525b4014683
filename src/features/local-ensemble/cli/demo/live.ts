/**
 * A small client's life: one session after another, and in each the same thing again and again. In: what it does once.
 * Must hold: a lost connection keeps the session, and with it what the client holds; an expired one is replaced.
 */

import type { Clock } from '../../../../core/base/clock.ts';
import type { Random } from '../../../../core/base/random.ts';
import type { CancelSignal } from '../../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../../core/client/api.ts';
import { ConnectionLostError, KeeperError, ZooError } from '../../../../core/model/errors.ts';
import { createCancel, pause, throwIfCancelled } from '../../../../core/tasks/cancel.ts';
import type { Hand } from './hand.ts';

export interface World {
  readonly openClient: () => ZooKeeper;
  readonly clock: Clock;
  readonly random: Random;
  /** The end of all. */
  readonly signal: CancelSignal;
}

/** After anything that went wrong. */
const AGAIN_MS = 1_000;
const ENDED: ReadonlySet<string> = new Set(['expired', 'authFailed', 'closed']);

/** Lives until the signal comes; resolves when its last session is closed. @throws what is no ZooError */
export async function live(world: World, doOnce: (hand: Hand) => Promise<void>): Promise<void> {
  const { clock, signal } = world;
  while (!signal.aborted) {
    await liveOnce(world, doOnce);
    await pause(clock, AGAIN_MS, signal).catch(() => undefined);
  }
}

async function liveOnce(
  { openClient, clock, random, signal }: World,
  doOnce: (hand: Hand) => Promise<void>,
): Promise<void> {
  const client = openClient();
  const session = createCancel(signal);
  const stopListening = client.stateChanges.on(({ state }) => ENDED.has(state) && session.cancel());
  const hand = { client, clock, random, signal: session.signal };
  try {
    for (;;) {
      throwIfCancelled(session.signal);
      try {
        await doOnce(hand);
      } catch (error) {
        if (!(error instanceof KeeperError) && !(error instanceof ConnectionLostError)) throw error;
        await pause(clock, AGAIN_MS, session.signal);
      }
    }
  } catch (error) {
    if (!(error instanceof ZooError)) throw error;
  } finally {
    session.release();
    stopListening();
    await client.close();
  }
}
