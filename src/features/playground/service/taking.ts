/** What each recipe is to one who tries it: how it is asked for, what one has then, and how it is given back. */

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
  /** Stands in its node. */
  readonly name: string;
  readonly signal: CancelSignal;
  /** Wall clock, ms. */
  readonly nowMs: number;
  /** @param node its place in the line, where there is one @param ahead how many come first */
  readonly waits: (node: string | null, ahead: number | null) => void;
  /** Somebody has deleted its node. */
  readonly deleted: () => void;
}

export interface Taken {
  readonly node: string;
  /** The node that goes with its session. */
  readonly passing: string;
  readonly fence: bigint | null;
  readonly entry: string | null;
  giveBack(): Promise<void>;
}

const PORTS: Readonly<Record<PracticeWho, number>> = { you: 8081, second: 8082 };

/** Each resolves when one has it. @throws CancelledError; UsageError PlaceLost; what the servers refuse */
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
  // One that waits hears it from `first`.
  place.onChange((hold) => hold === 'lost' && isFirst && deleted());
  void followLine(wish, place).catch(() => undefined);
  await place.first(signal);
  isFirst = true;
  return { node: place.path, passing: place.path, fence: place.fence, entry: null, giveBack: () => place.release() };
}

/** Tells at each change how many come first. The recipe itself looks to the one before alone, so that a long line costs little. */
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
