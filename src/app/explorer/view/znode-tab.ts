/**
 * The state of a znode's tab. An editor group has one pane, which shows one of these at a time. Every function, timer
 * and watcher in here is bound to one znode, so nothing that finishes late can reach the znode that is shown by then.
 * The pane's components therefore hold no state of a znode, unless they are keyed by the tab's `id`. Undo stacks and
 * cursors are in values/view/editor/editor-models.ts.
 */

import { computed, effectScope, onScopeDispose, proxyRefs, ref, shallowRef, watch, type Ref } from 'vue';
import { useAclStore } from '../../acl/view/stores/acl.ts';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { useTreeStore } from '../../tree/view/stores/tree.ts';
import { toTabKey, type TabRef } from '../../workbench/view/editor-groups.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import type { NodeSaveAction } from '../../znodes/view/node-save-action.ts';
import { createNodeEditorState } from '../../znodes/view/stores/node-doc.ts';
import { useNodeStore, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import { useZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import { useSeenValues } from './unread/use-seen-values.ts';
import { useDataTabModel, type DataTabModel } from './use-data-tab-model.ts';
import { useNodeTabs } from './use-node-tabs.ts';
import { useSaveAndClose } from './use-save-and-close.ts';
import { useTabFormat } from './use-tab-format.ts';

export type ZnodeTab = ReturnType<typeof createZnodeTab>;
type SaveActionRef = Readonly<Ref<NodeSaveAction | null>>;

/** Subscribes to a znode's data and ACL while its tab is shown. */
function useZnodeState({ connectionId, path }: TabRef, isShown: Readonly<Ref<boolean>>) {
  const nodes = useNodeStore();
  const acls = useAclStore();
  const access = useZnodeEditRestrictions(
    () => connectionId,
    () => path,
  );
  const subscription = nodes.use(connectionId, path, () => isShown.value);
  const aclSubscription = acls.use(connectionId, path, () => isShown.value && access.value.capabilities.acls);
  // A hidden pane still holds a closed tab, whose state the store has dropped.
  const doc = computed<NodeEditorState>(
    (previous) => nodes.doc(connectionId, path) ?? previous ?? createNodeEditorState(connectionId, path),
  );
  const isUnreadable = (code: string): boolean => doc.value.base === null && doc.value.failure?.code === code;
  const isLoading = computed(() => doc.value.base === null && doc.value.failure === null);
  const isMissing = computed(() => isUnreadable('NoNode'));
  /** The ACL can be readable even if the data is not: ADMIN permission is enough, and old servers show it to everyone. */
  const isAclReadable = computed(() => acls.doc(connectionId, path)?.base != null);
  const canInspect = computed(() => doc.value.base !== null || isLoading.value || isUnreadable('NoAuth'));
  const isStale = computed(
    () =>
      access.value.capabilities.watch &&
      (doc.value.base !== null || isMissing.value || isUnreadable('NoAuth')) &&
      [subscription, aclSubscription].some(({ status }) => status.value === 'stale'),
  );

  /** Counts the user's refresh requests. The Children tab reloads when it changes. */
  const refreshCount = ref<number>(0);
  function refresh(): void {
    refreshCount.value++;
    void subscription.refresh();
    const tree = useTreeStore().of(connectionId);
    if (tree.isStale.value) void tree.refresh(path);
    if (access.value.capabilities.acls) void aclSubscription.refresh();
  }

  return { access, subscription, doc, isLoading, isMissing, isAclReadable, canInspect, isStale, refreshCount, refresh };
}

let lastTabId = 0;

function createZnodeTab({ connectionId, path }: TabRef, isShown: Readonly<Ref<boolean>>, saveAction: SaveActionRef) {
  const state = useZnodeState({ connectionId, path }, isShown);
  const { doc, access } = state;
  const subTabs = useNodeTabs(connectionId, path, doc);
  useSeenValues(doc);
  useSaveAndClose(connectionId, path, { ...subTabs, saveAction, isShown });
  watch(
    () => subTabs.editedTabs.value.length > 0,
    (dirty) => useWorkbenchStore().setDirty(connectionId, path, dirty),
  );

  // The first value decides the format and the layout, so the model starts again when that value arrives.
  const data = shallowRef() as Ref<DataTabModel>;
  const isDataShown = computed(() => isShown.value && subTabs.activeTab.value === 'data');
  const format = useTabFormat(doc, access, () => isDataShown.value || (isShown.value && doc.value.conflict !== null));
  watch(
    [() => format.doc.value.base === null, () => doc.value.format?.id],
    (_current, _before, onCleanup) => {
      const scope = effectScope(true);
      data.value = scope.run(() => useDataTabModel(format.doc, format.access, isDataShown)) as DataTabModel;
      onCleanup(() => scope.stop());
    },
    { immediate: true },
  );

  /** `id` is the Vue key of the components that must not outlive this tab or show another one. */
  return proxyRefs({ id: ++lastTabId, connectionId, path, isShown, ...state, ...subTabs, format, data });
}

/**
 * Holds the state of a group's znode tabs. A tab's state starts when it is first shown.
 *
 * @param listKeptKeys Returns the keys of the tabs that keep their state.
 */
export function useZnodeTabs(
  getActive: () => TabRef,
  listKeptKeys: () => readonly string[],
  saveAction: SaveActionRef,
) {
  const onScreen = useIsOnScreen();
  const entries = new Map<string, { readonly tab: ZnodeTab; readonly stop: () => void }>();
  const tabs = shallowRef<readonly ZnodeTab[]>([]);
  const shownKey = shallowRef<string | null>(null);
  /** The tab in the pane. While the pane is hidden, it may be a closed one. */
  const current = shallowRef<ZnodeTab | null>(null);

  function open(key: string): void {
    const scope = effectScope(true);
    const isOpen = shallowRef(true);
    const isShown = computed(() => isOpen.value && onScreen.value && shownKey.value === key);
    const tab = scope.run(() => createZnodeTab(getActive(), isShown, saveAction)) as ZnodeTab;
    entries.set(key, {
      tab,
      stop() {
        isOpen.value = false;
        scope.stop();
      },
    });
  }

  watch(
    [() => toTabKey(getActive()), listKeptKeys],
    ([activeKey, keptKeys]) => {
      shownKey.value = activeKey;
      for (const [key, { stop }] of entries) {
        if (keptKeys.includes(key)) continue;
        stop();
        entries.delete(key);
      }
      if (keptKeys.includes(activeKey) && !entries.has(activeKey)) open(activeKey);
      tabs.value = [...entries.values()].map(({ tab }) => tab);
      current.value = entries.get(activeKey)?.tab ?? current.value;
    },
    { immediate: true },
  );
  onScopeDispose(() => entries.forEach(({ stop }) => stop()));

  return { tabs, current };
}
