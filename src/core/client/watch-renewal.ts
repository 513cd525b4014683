/** Builds the requests that register all watches again on a new connection (SendThread.primeConnection). */

import type { SetWatches2Request } from '../wire/operations/watches.ts';
import type { WatchKind, WatchedPaths } from './zk-watch-manager.ts';

/** The maximum total size of the paths in one setWatches request. It is far below any server's limit. */
export const MAX_SET_WATCHES_BYTES = 128 * 1024;

export interface WatchRenewalBatch {
  /** Whether the batch contains persistent watches and therefore needs setWatches2, which older servers lack. */
  readonly persistent: boolean;
  readonly request: SetWatches2Request;
}

type PathsByKind = Record<WatchKind, string[]>;

const emptyLists = (): PathsByKind => ({ data: [], exist: [], child: [], persistent: [], recursive: [] });

/**
 * Splits the watches into as few requests as the size limit allows.
 *
 * @param relativeZxid The last zxid that this client has seen. Watches on znodes that changed since then fire
 *   immediately.
 */
export function buildWatchRenewalBatches(
  watches: WatchedPaths,
  relativeZxid: bigint,
  maxBytes = MAX_SET_WATCHES_BYTES,
): WatchRenewalBatch[] {
  const batches: WatchRenewalBatch[] = [];
  let lists = emptyLists();
  let bytes = 0;
  const finish = (): void => {
    if (bytes === 0) return;
    batches.push(toBatch(lists, relativeZxid));
    lists = emptyLists();
    bytes = 0;
  };
  for (const kind of ['data', 'exist', 'child', 'persistent', 'recursive'] as const) {
    for (const path of watches.paths(kind)) {
      // Each UTF-16 code unit takes at most three bytes in UTF-8, and the length prefix takes four.
      const size = path.length * 3 + 4;
      if (bytes + size > maxBytes) finish();
      lists[kind].push(path);
      bytes += size;
    }
  }
  finish();
  return batches;
}

function toBatch(lists: PathsByKind, relativeZxid: bigint): WatchRenewalBatch {
  return {
    persistent: lists.persistent.length > 0 || lists.recursive.length > 0,
    request: {
      relativeZxid,
      dataWatches: lists.data,
      existWatches: lists.exist,
      childWatches: lists.child,
      persistentWatches: lists.persistent,
      persistentRecursiveWatches: lists.recursive,
    },
  };
}
