/**
 * Holds the znodes that are open in the UI, keyed by connection and path. For each znode, it stores the editor state
 * and some internal data, such as the number of views that show it.
 */

import { shallowRef, type ShallowRef } from 'vue';
import { deleteFromMapRef, setInMapRef } from './map-ref.ts';
import type { NodeEditorState } from './node-doc.ts';

/** Internal data about one open znode, which decides when the znode is read again or dropped. */
export interface OpenZnodeBookkeeping {
  /** The number of views that have the znode open. A znode without views is dropped, unless it has unsaved edits. */
  viewCount: number;
  /** The number of views in which the znode is visible. A znode in a background tab is not reread until it is shown. */
  active: number;
  readAtMs: number;
  /** The ID of the latest read. Replies to earlier reads are ignored. */
  latestReadId: number;
  rereadTimer: ReturnType<typeof setTimeout> | null;
  /** Whether the znode changed while it was not visible in any view. */
  needsReread: boolean;
}

export interface OpenZnodeRegistry {
  readonly docs: ShallowRef<ReadonlyMap<string, NodeEditorState>>;
  readonly doc: (connectionId: string, path: string) => NodeEditorState | null;
  readonly getTracking: (connectionId: string, path: string) => OpenZnodeBookkeeping | undefined;
  /** Returns the view counts and the reread timer of a znode. Creates this record if the znode has none yet. */
  readonly ensureTracking: (connectionId: string, path: string) => OpenZnodeBookkeeping;
  readonly put: (doc: NodeEditorState) => void;
  /** Updates the editor state of a znode. Does nothing if the znode is no longer in this registry. */
  readonly change: (connectionId: string, path: string, step: (doc: NodeEditorState) => NodeEditorState) => void;
  readonly forget: (connectionId: string, path: string) => void;
  readonly of: (connectionId: string) => readonly NodeEditorState[];
}

const keyOf = (connectionId: string, path: string): string => `${connectionId}\n${path}`;

export function createOpenZnodeRegistry(): OpenZnodeRegistry {
  const docs = shallowRef<ReadonlyMap<string, NodeEditorState>>(new Map());
  const trackingByKey = new Map<string, OpenZnodeBookkeeping>();

  const doc = (connectionId: string, path: string): NodeEditorState | null =>
    docs.value.get(keyOf(connectionId, path)) ?? null;
  const put = (next: NodeEditorState): void => {
    setInMapRef(docs, keyOf(next.connectionId, next.path), next);
  };

  return {
    docs,
    doc,
    put,
    getTracking: (connectionId, path) => trackingByKey.get(keyOf(connectionId, path)),
    ensureTracking(connectionId, path) {
      const key = keyOf(connectionId, path);
      const tracking = trackingByKey.get(key) ?? {
        viewCount: 0,
        active: 0,
        readAtMs: 0,
        latestReadId: 0,
        rereadTimer: null,
        needsReread: false,
      };
      trackingByKey.set(key, tracking);
      return tracking;
    },
    change(connectionId, path, step) {
      const before = doc(connectionId, path);
      if (before !== null) put(step(before));
    },
    forget(connectionId, path) {
      const key = keyOf(connectionId, path);
      const timer = trackingByKey.get(key)?.rereadTimer;
      if (timer) clearTimeout(timer);
      trackingByKey.delete(key);
      deleteFromMapRef(docs, key);
    },
    of: (connectionId) => [...docs.value.values()].filter((entry) => entry.connectionId === connectionId),
  };
}
