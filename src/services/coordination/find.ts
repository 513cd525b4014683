/**
 * Finds locks and their like below some paths, level by level. In: paths, and a reader with its bound. Out: what was
 * found, and folders that have nothing in them any more. Must hold: what was found is not gone into.
 */

import type { CancelSignal } from '../../base/signal.ts';
import { joinPath } from '../../model/zpath.ts';
import { mapPooled } from '../../tasks/pool.ts';
import { lookAt, type Found, type LookWish } from './look.ts';
import type { NodeReader } from './nodes.ts';

const AT_ONCE_MAX = 16;

export interface Findable {
  readonly found: readonly Found[];
  /** Folders that had children once. */
  readonly empty: readonly string[];
  /** There was more than it may look at. */
  readonly more: boolean;
}

/** @param depthMax levels below each place */
export async function findBelow(reader: NodeReader, places: readonly string[], wish: LookWish, depthMax: number, signal: CancelSignal): Promise<Findable> {
  const found: Found[] = [];
  const empty: string[] = [];
  let more = false;
  let level = places;
  for (let depth = 0; level.length > 0; depth++) {
    if (depth > depthMax || reader.isSpent) {
      more = true;
      break;
    }
    const next: string[] = [];
    await mapPooled(level, AT_ONCE_MAX, signal, async (path) => {
      const looked = await lookAt(reader, path, wish);
      if (looked?.kind === 'found') found.push(looked.found);
      if (looked?.kind !== 'folder') return;
      if (looked.names === null) more = true;
      else if (looked.names.length > 0) for (const name of looked.names) next.push(joinPath(path, name));
      else if (looked.stat.cversion > 0 && looked.stat.ephemeralOwner === 0n) empty.push(path);
    });
    level = next;
  }
  return { found, empty, more: more || reader.isSpent };
}
