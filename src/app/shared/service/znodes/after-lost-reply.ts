/** Determines the outcome of a write whose reply was lost. */

import type { Clock } from '#core/base/clock.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ReplyInfo, ZooKeeper } from '#core/client/api.ts';
import { ZooError } from '#core/model/errors.ts';
import { withTimeout } from '#core/tasks/cancel.ts';

/** How long to wait for the connection to come back and for the reads to finish. */
export const LOST_REPLY_TIMEOUT_MS = 15_000;

/**
 * Reads znodes to find out whether a write was applied after its reply was lost. It sends `sync` first, because the
 * client may have reconnected to a server that lags behind. The read cannot be cancelled, because even a cancelled
 * operation must report what it has written.
 *
 * @returns null if the read failed or timed out.
 */
export async function readAfterLostReply<T>(
  client: Pick<ZooKeeper, 'sync'>,
  clock: Clock,
  read: (signal: CancelSignal, syncReply: ReplyInfo) => Promise<T>,
): Promise<T | null> {
  const syncAndRead = async (signal: CancelSignal): Promise<T> => read(signal, await client.sync('/', { signal }));
  try {
    return await withTimeout(clock, LOST_REPLY_TIMEOUT_MS, undefined, syncAndRead, null);
  } catch (error) {
    if (error instanceof ZooError) return null;
    throw error;
  }
}
