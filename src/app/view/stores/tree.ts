/** The trees of all open connections: made when a connection is first shown, dropped when it is closed. */

import { defineStore } from 'pinia';
import { effectScope, watch, type EffectScope } from 'vue';
import { useAppStore } from './app.ts';
import { backend } from './backend.ts';
import { onConnectionClosed } from './connection-state.ts';
import { healthOf, useConnectionsStore } from './connections.ts';
import { DEFAULT_LAYOUT } from './layout.ts';
import { isWithin } from '../../../core/model/zpath.ts';
import { pathMeant } from './tree/existence.ts';
import { nextAfter } from './tree/next-after.ts';
import { TreeSession } from './tree/tree-session.ts';
import { useWorkbenchStore } from './workbench.ts';

export { nearestAbove } from './tree/existence.ts';
export { pathOfKey } from './tree/row-keys.ts';
export type { TreeSession } from './tree/tree-session.ts';

/** Makes the tree of a connection, and keeps it in step with the connection's state. Call it in a scope of its own. */
function makeSession(connectionId: string): TreeSession {
  const app = useAppStore();
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const { expanded, roots, order } = workbench.desk(connectionId) ?? DEFAULT_LAYOUT;
  const tree = new TreeSession({
    connectionId,
    wideAbove: () => app.settings.wideNodeChildren,
    live: () => app.settings.liveRefresh,
    isConnected() {
      const state = connections.byId.get(connectionId);
      return state !== undefined && healthOf(state) === 'fine';
    },
    order,
    keep(kept) {
      const own = workbench.desk(connectionId);
      if (own !== undefined) Object.assign(own, kept);
    },
  });
  let sessionId: bigint | null = null;
  let wasFine = false;
  watch(
    () => connections.byId.get(connectionId),
    (state) => {
      const isFine = state !== undefined && healthOf(state) === 'fine';
      if (isFine && (!wasFine || sessionId !== state.sessionId)) {
        if (sessionId === null) void tree.start(expanded, roots);
        // Another session has none of the watches that the first one left.
        else if (sessionId !== state.sessionId) void tree.refreshAll();
        else tree.recover();
        ({ sessionId } = state);
      }
      wasFine = isFine;
    },
    { immediate: true },
  );
  return tree;
}

export const useTreeStore = defineStore('tree', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const sessions = new Map<string, { readonly tree: TreeSession; readonly scope: EffectScope }>();

  /** The tree of an open connection. */
  function of(connectionId: string): TreeSession {
    const known = sessions.get(connectionId);
    if (known !== undefined) return known.tree;
    // Not of the component that happened to ask first: the tree outlives it.
    const scope = effectScope(true);
    const tree = scope.run(() => makeSession(connectionId)) as TreeSession;
    sessions.set(connectionId, { tree, scope });
    return tree;
  }

  /** Opens the node of a path that a person gave, and shows it in the tree. */
  async function goTo(connectionId: string, given: string): Promise<void> {
    const path = await pathMeant(connectionId, connections.byId.get(connectionId)?.chroot ?? '', given);
    workbench.openNode(connectionId, path);
    await of(connectionId).reveal(path);
  }

  /** Said by whoever created or deleted a node here. */
  function nodeChanged(connectionId: string, path: string): void {
    sessions.get(connectionId)?.tree.nodeChanged(path);
  }

  /**
   * To be called before nodes are deleted here, each with all below it. @returns to be called when they are gone: closes
   * their tabs, but for those with unsaved edits, and goes on to the next sibling of the one that was open
   */
  function leaving(connectionId: string, paths: readonly string[]): () => void {
    const tree = of(connectionId);
    const goes = (path: string): boolean => path.startsWith('/') && paths.some((top) => isWithin(path, top));
    const nextOf = (path: string | null): string | null =>
      path !== null && goes(path) ? nextAfter(tree.model, path, paths) : null;
    const open = workbench.activePath(connectionId);
    const next = { open: nextOf(open), cursor: nextOf(tree.cursor.value) };
    return () => {
      const left = workbench.tabsOf(connectionId).filter(({ path, dirty }) => goes(path) && !dirty);
      if (next.open !== null && workbench.activePath(connectionId) === open && left.some(({ path }) => path === open))
        workbench.openNode(connectionId, next.open);
      for (const { path } of left) workbench.closeTab(connectionId, path);
      if (next.cursor !== null) tree.follow(next.cursor);
    };
  }

  /** Follows what the app tells. */
  function start(): void {
    const api = backend();
    api.on('tree.stale', ({ connectionId, path, what }) => sessions.get(connectionId)?.tree.stale({ path, what }));
    let opened = api.linkState.opened;
    api.onLinkState((link) => {
      if (link.kind !== 'open') return;
      // Events may have been missed while the page had no host.
      if (opened > 0 && link.opened > opened) for (const { tree } of sessions.values()) void tree.refreshAll();
      ({ opened } = link);
    });
    onConnectionClosed((connectionId) => {
      const closed = sessions.get(connectionId);
      closed?.tree.stop();
      closed?.scope.stop();
      sessions.delete(connectionId);
    });
  }

  return { of, goTo, nodeChanged, leaving, start };
});
