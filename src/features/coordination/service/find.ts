/**
 * Finds locks and their like below some paths, level by level. In: paths, and a reader with its bound. Out: what was
 * found, and folders that have nothing in them any more. Must hold: the participants of a recipe are not gone into; the paths take turns,
 * so that a thousand locks do not hide the services.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { lookAt, type Found, type LookWish } from './look.ts';
import type { NodeReader } from '../../../app/service/scan/nodes.ts';
import { isEmptyFolder } from './places.ts';

const AT_ONCE_MAX = 16;

export interface Findable {
  readonly found: readonly Found[];
  /** Folders with nothing in them. */
  readonly empty: readonly string[];
  /** There was more than it may look at. */
  readonly more: boolean;
}

/** @param depthMax levels below each place */
export async function findBelow(
  reader: NodeReader,
  places: readonly string[],
  wish: LookWish,
  depthMax: number,
  signal: CancelSignal,
): Promise<Findable> {
  const found: Found[] = [];
  const empty: string[] = [];
  let more = false;
  const ownTurn = new Set(places);
  const queues = places.map((path) => [{ path, depth: 0 }]);
  while (!reader.isSpent && queues.some((queue) => queue.length > 0)) {
    const turn = queues.flatMap((queue) =>
      queue.splice(0, queues.length === 1 ? queue.length : AT_ONCE_MAX).map((next) => ({ ...next, queue })),
    );
    await mapPooled(turn, AT_ONCE_MAX, signal, async ({ path, depth, queue }) => {
      if (depth > 0 && ownTurn.has(path)) return;
      const looked = await lookAt(reader, path, wish);
      if (looked === null) return;
      if (looked.kind === 'found') found.push(looked.found);
      if (looked.names === null || (depth === depthMax && looked.names.length > 0)) more = true;
      else if (looked.names.length > 0)
        for (const name of looked.names) queue.push({ path: joinPath(path, name), depth: depth + 1 });
      else if (looked.kind === 'folder' && isEmptyFolder(path, looked.stat)) empty.push(path);
    });
  }
  return { found, empty, more: more || reader.isSpent };
}
