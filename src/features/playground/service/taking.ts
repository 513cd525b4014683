/** Defines how the playground acquires and releases each kind of recipe. */

import { decodeUtf8, encodeUtf8 } from '../../../core/base/text.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import type { LASTING_RECIPES, PracticeWho } from '../contract.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { nodeName, parentPath } from '../../../core/model/zpath.ts';
import { changed } from '../../../core/recipes/client/changed.ts';
import { joinLine } from '../../../core/recipes/client/lock.ts';
import type { Place } from '../../../core/recipes/client/place.ts';
import { openQueue } from '../../../core/recipes/client/queue.ts';
import { register } from '../../../core/recipes/client/registration.ts';
import type { Parts } from '../../../core/recipes/client/steady.ts';

export type LastingRecipe = (typeof LASTING_RECIPES)[number];

export interface Wish {
  readonly parts: Parts;
  readonly path: string;
  readonly who: PracticeWho;
  /** The client's name, which is stored in its znode. */
  readonly name: string;
  readonly signal: CancelSignal;
  /** The current wall-clock time, in milliseconds since the epoch. */
  readonly nowMs: number;
  /**
   * Called while the client is waiting.
   *
   * @param node The client's znode in the wait queue, if it has one.
   * @param ahead The number of clients ahead of it.
   */
  readonly waits: (node: string | null, ahead: number | null) => void;
  /** Called when another client has deleted this client's znode. */
  readonly deleted: () => void;
}

export interface Taken {
  readonly node: string;
  /** The ephemeral znode that disappears when the session ends. */
  readonly passing: string;
  readonly fence: bigint | null;
  readonly entry: string | null;
  giveBack(): Promise<void>;
}

const PORTS: Readonly<Record<PracticeWho, number>> = { you: 8081, second: 8082 };

/**
 * One function per recipe, which resolves once the recipe is acquired.
 *
 * @throws CancelledError, UsageError (PlaceLost), or KeeperError if the servers reject a request.
 */
export const TAKE: Readonly<Record<LastingRecipe, (wish: Wish) => Promise<Taken>>> = {
  lock: (wish) => takeFirstPlace(wish, 'lock'),
  election: (wish) => takeFirstPlace(wish, 'election'),

  async queue({ parts, path, signal, waits }) {
    waits(null, null);
    const taken = await openQueue(parts, path).take({ signal });
    return {
      node: taken.path,
      passing: taken.mark,
      fence: null,
      entry: decodeUtf8(taken.data ?? new Uint8Array(0)),
      giveBack: () => taken.done(),
    };
  },

  async service({ parts, path, who, name, signal, nowMs }) {
    const base = parentPath(path);
    if (base === null) throw new UsageError('BadPath', 'a service has a name below a path');
    const instance = { id: who, address: '127.0.0.1', port: PORTS[who], payload: { name } };
    const registration = await register(parts, base, nodeName(path), instance, nowMs, { signal });
    return {
      node: registration.path,
      passing: registration.path,
      fence: null,
      entry: null,
      giveBack: () => registration.close(),
    };
  },
};

async function takeFirstPlace(wish: Wish, what: 'lock' | 'election'): Promise<Taken> {
  const { parts, path, name, signal, deleted } = wish;
  const place = await joinLine(parts, path, what, { signal, data: encodeUtf8(name) });
  let isFirst = false;
  // Only a holder needs this callback. A client that is still waiting gets an error from the wait below.
  place.onChange((hold) => hold === 'lost' && isFirst && deleted());
  void followLine(wish, place).catch(() => undefined);
  await place.first(signal);
  isFirst = true;
  return { node: place.path, passing: place.path, fence: place.fence, entry: null, giveBack: () => place.release() };
}

/**
 * Reports the number of clients ahead after every change. The recipe itself watches only its predecessor, so that a
 * long queue stays cheap.
 */
async function followLine({ parts, path, signal, waits }: Wish, place: Place): Promise<void> {
  for (let ahead = Infinity; ahead > 0;) {
    await changed(parts, [path], signal, async (options) => {
      await parts.client.getChildren(path, options);
      ahead = await place.ahead(signal);
      if (ahead > 0) waits(place.path, ahead);
      return ahead > 0;
    });
  }
}
