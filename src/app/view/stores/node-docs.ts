/**
 * The registry of open znodes, keyed by connection and path. It holds each znode's editor state and the bookkeeping
 * that views do not display.
 */

import { shallowRef, type ShallowRef } from 'vue';
import { deleteEntry, setEntry } from './map-ref.ts';
import type { NodeDoc } from './node-doc.ts';

/** The store's internal bookkeeping for one open znode. */
export interface Upkeep {
  /** The number of views that have the znode open. A znode without views is dropped, unless it has unsaved edits. */
  users: number;
  /** The number of views in which the znode is visible. A znode in a background tab is not reread until it is shown. */
  active: number;
  readAtMs: number;
  /** The ID of the latest read. Replies to earlier reads are ignored. */
  readTicket: number;
  rereadTimer: ReturnType<typeof setTimeout> | null;
  /** Whether the znode changed while it was not visible in any view. */
  behind: boolean;
}

export interface NodeDocs {
  readonly docs: ShallowRef<ReadonlyMap<string, NodeDoc>>;
  readonly doc: (connectionId: string, path: string) => NodeDoc | null;
  readonly upkeep: (connectionId: string, path: string) => Upkeep | undefined;
  /** Returns the bookkeeping for a znode, creating it if necessary. */
  readonly keep: (connectionId: string, path: string) => Upkeep;
  readonly put: (doc: NodeDoc) => void;
  /** Updates a znode's editor state. Does nothing if the znode has been dropped in the meantime. */
  readonly change: (connectionId: string, path: string, step: (doc: NodeDoc) => NodeDoc) => void;
  readonly forget: (connectionId: string, path: string) => void;
  readonly of: (connectionId: string) => readonly NodeDoc[];
}

const keyOf = (connectionId: string, path: string): string => `${connectionId}\n${path}`;

export function createNodeDocs(): NodeDocs {
  const docs = shallowRef<ReadonlyMap<string, NodeDoc>>(new Map());
  const upkeeps = new Map<string, Upkeep>();

  const doc = (connectionId: string, path: string): NodeDoc | null => docs.value.get(keyOf(connectionId, path)) ?? null;
  const put = (next: NodeDoc): void => {
    setEntry(docs, keyOf(next.connectionId, next.path), next);
  };

  return {
    docs,
    doc,
    put,
    upkeep: (connectionId, path) => upkeeps.get(keyOf(connectionId, path)),
    keep(connectionId, path) {
      const key = keyOf(connectionId, path);
      const own = upkeeps.get(key) ?? {
        users: 0,
        active: 0,
        readAtMs: 0,
        readTicket: 0,
        rereadTimer: null,
        behind: false,
      };
      upkeeps.set(key, own);
      return own;
    },
    change(connectionId, path, step) {
      const before = doc(connectionId, path);
      if (before !== null) put(step(before));
    },
    forget(connectionId, path) {
      const key = keyOf(connectionId, path);
      const timer = upkeeps.get(key)?.rereadTimer;
      if (timer) clearTimeout(timer);
      upkeeps.delete(key);
      deleteEntry(docs, key);
    },
    of: (connectionId) => [...docs.value.values()].filter((entry) => entry.connectionId === connectionId),
  };
}
