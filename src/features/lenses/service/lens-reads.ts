/** Lets lenses read through the app's znode readers. */

import type { NodeReader, Nodes } from '../../../app/service/scan/nodes.ts';
import type { CancelSignal } from '../../../core/base/signal.ts';
import { BOUNDS, Reader, type LensSource } from '../core/kit/reader.ts';

/** Adapts `nodes` to the read operations of a lens's source. */
export const toLensReads = (nodes: Nodes): Pick<LensSource, 'stat' | 'names' | 'read'> => ({
  stat: (path) => nodes.stat(path),
  read: (path) => nodes.read(path),
  async names(path) {
    const list = await nodes.names(path, false);
    return Array.from({ length: list.count }, (_, index) => list.at(index));
  },
});

/** A reader for lenses, with its own budget. Its requests count for `parent` too. It cannot locate sessions. */
export function openLensReader(
  parent: NodeReader,
  { nowMs, signal }: { readonly nowMs: number; readonly signal: CancelSignal },
  requestsMax: number,
): Reader {
  const source: LensSource = {
    ...toLensReads(parent.nodes),
    signal,
    atMs: nowMs,
    hasEphemerals: parent.nodes.lacksEphemerals !== true,
    owners: () => Promise.resolve(new Map()),
  };
  return new Reader(source, { ...BOUNDS.glance, requests: requestsMax }, () => parent.countRequest());
}
