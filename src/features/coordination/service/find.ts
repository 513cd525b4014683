/**
 * Finds locks and other recipes below several roots, breadth first and within the reader's request budget. It does not
 * descend into the participants of a recipe. The roots are scanned in turns, so that a thousand locks under one root
 * cannot hide the services under another.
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
  /** The paths of empty parent znodes, which recipes may have left behind. */
  readonly empty: readonly string[];
  /** Whether a limit stopped the scan before it had covered everything. */
  readonly more: boolean;
}

/** @param maxDepth The number of levels to scan below each root. */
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
