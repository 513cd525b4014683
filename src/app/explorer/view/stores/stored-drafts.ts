/**
 * Stores the window's drafts shortly after they change, and restores them when their connection opens. Only the desktop
 * app loads this module.
 */

import { useThrottleFn } from '@vueuse/core';
import { defineStore } from 'pinia';
import { computed, watch } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { flushPendingEdits } from '#app/shared/view/base/pending-edits.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { toTabKey, type TabRef } from '#app/workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { nodeTabRequest } from '../node-tabs.ts';
import { ACL_DRAFTS, DATA_DRAFTS } from './draft-kinds.ts';
import { DraftWriter, type OpenDraft } from './draft-writer.ts';
import { draftKindProviders, useUnsavedEditsStore, type DraftKind } from './unsaved.ts';

/** While the user types, a draft is stored at this interval. */
const STORE_INTERVAL_MS = 500;

const listKinds = (): DraftKind[] => [DATA_DRAFTS, ACL_DRAFTS, ...draftKindProviders.items];

function readDraft({ kind, read }: DraftKind, { connectionId, path }: TabRef): OpenDraft | null {
  const snapshot = read({ connectionId, path });
  return snapshot && { ...snapshot, connectionId, path, key: `${kind} ${toTabKey({ connectionId, path })}` };
}

/** Gives a connection's stored drafts to its editors, and opens their tabs in the background. @throws ApiError */
async function restoreDrafts(connectionId: string, writer: DraftWriter): Promise<void> {
  const { drafts, otherTarget } = await getBackend().call('drafts.list', { connectionId });
  const state = useConnectionsStore().byId.get(connectionId);
  if (state === undefined || drafts.length + otherTarget === 0) return;

  const workbench = useWorkbenchStore();
  workbench.ensureWorkspace(state);
  flushPendingEdits();
  const restored = drafts.filter(({ id, storedAtMs, draft }) => {
    const tab = { connectionId, path: draft.path };
    const kind = listKinds().find((each) => each.kind === draft.kind);
    // One draft must not replace another. The stored one then waits for the next start.
    if (kind === undefined || writer.isBeingRemoved(id) || kind.read(tab) !== null) return false;
    workbench.addDirtyTab(connectionId, draft.path);
    kind.restore(connectionId, draft);
    const open = readDraft(kind, tab);
    if (open !== null) writer.adopt(open, id, storedAtMs);
    return open !== null;
  });

  const shown = restored.find(({ draft }) => draft.path === workbench.activePath(connectionId))?.draft;
  if (shown !== undefined) {
    const childrenMode = listKinds().find(({ kind }) => kind === shown.kind)?.childrenMode;
    nodeTabRequest.value = { connectionId, path: shown.path, tab: shown.kind, ...(childrenMode && { childrenMode }) };
  }

  const { count } = useText();
  const toasts = useToastsStore();
  const tabCount = new Set(restored.map(({ draft }) => draft.path)).size;
  if (tabCount > 0) toasts.show(count('desktop.draftsRestored', tabCount), 'info', undefined, connectionId);
  if (otherTarget > 0) toasts.showSticky(count('desktop.draftsOfOtherTarget', otherTarget), undefined, connectionId);
}

function restoreOnConnect(writer: DraftWriter): void {
  const connections = useConnectionsStore();
  const started = new Set<string>();
  watch(
    () => connections.liveSessions,
    (sessions) => {
      for (const connectionId of sessions.keys()) {
        if (started.has(connectionId) || connections.byId.get(connectionId)?.source !== undefined) continue;
        started.add(connectionId);
        restoreDrafts(connectionId, writer).catch((error: unknown) => {
          started.delete(connectionId);
          if (connections.byId.has(connectionId))
            useToastsStore().showError(useText().t('desktop.draftsNotRestored'), error, connectionId);
        });
      }
    },
    { immediate: true },
  );
}

export const useStoredDraftsStore = defineStore('storedDrafts', () => {
  const connections = useConnectionsStore();
  const workbench = useWorkbenchStore();
  const profiles = useProfilesStore();
  // That store removes the mark of a restored tab whose edit ends before the tab is shown.
  useUnsavedEditsStore();
  const writer = new DraftWriter();
  const open = computed(() =>
    connections.list
      .flatMap(({ connectionId }) => workbench.tabsOf(connectionId))
      .flatMap((tab) => listKinds().flatMap((kind) => readDraft(kind, tab) ?? [])),
  );
  const storeSoon = useThrottleFn(() => writer.store(() => open.value), STORE_INTERVAL_MS, true);

  watch(
    open,
    (drafts) => {
      const keys = new Set(drafts.map(({ key }) => key));
      writer.remove((key, { connectionId }) => !keys.has(key) && connections.byId.has(connectionId));
      if (drafts.length > 0) void storeSoon();
    },
    { immediate: true },
  );
  // Quitting closes the connections too, so only the user's own request discards their drafts.
  connections.$onAction(({ name, args, after }) => {
    if (name === 'close' || name === 'reopen')
      after(() => writer.remove((_key, tab) => tab.connectionId === args[0] && !connections.byId.has(args[0])));
  });
  restoreOnConnect(writer);

  // Deleting a saved connection removes its drafts, even while it is open.
  const isStored = (draft: OpenDraft): boolean =>
    writer.isStored(draft) && profiles.byId(connections.byId.get(draft.connectionId)?.profileId ?? '') !== undefined;

  /** Whether a restart would restore all edits in a tab. */
  const isTabStored = (tab: TabRef): boolean =>
    open.value.every((draft) => toTabKey(draft) !== toTabKey(tab) || isStored(draft));

  /** Stores the latest edits. Never rejects. */
  function flush(): Promise<void> {
    flushPendingEdits();
    return writer.store(() => open.value, true);
  }

  return {
    isTabStored,
    flush,
    /** The number of tabs whose latest edits are not stored. */
    unstoredCount: computed(() => new Set(open.value.filter((draft) => !isStored(draft)).map(toTabKey)).size),
    omitsPasswords: computed(() => open.value.some(({ omitsPasswords }) => omitsPasswords)),
  };
});
