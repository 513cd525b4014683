/** Holds the sub-tabs of the znode editor and the selected one. */

import { computed, ref, watch, type Ref } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useAclStore } from '../../stores/acl.ts';
import { getSourceCapabilities, useConnectionsStore } from '../../stores/connections.ts';
import { getServerValue, type NodeEditorState } from '../../stores/node.ts';
import { childrenModeExtensions, znodeViewTabExtensions } from './extensions.ts';
import { getInitialNodeViewTab, nodeTabRequest, rememberNodeViewTab, type NodeViewTab } from './node-tabs.ts';

export function useNodeTabs(connectionId: string, path: string, doc: Readonly<Ref<NodeEditorState | null>>) {
  const { t } = useText();
  const { number } = useFormat();
  const acls = useAclStore();
  const connections = useConnectionsStore();

  const addedTabs = computed(() => {
    const connection = connections.byId.get(connectionId);
    return connection === undefined ? [] : znodeViewTabExtensions.items.filter(({ when }) => when(connection));
  });
  const childCount = computed(() => getServerValue(doc.value)?.stat.numChildren);
  const isLive = computed(() => getSourceCapabilities(connections.byId.get(connectionId)).write);
  const tabs = computed((): { value: NodeViewTab; label: string; note?: string | undefined }[] => [
    { value: 'data', label: t('node.tabs.data') },
    {
      value: 'children',
      label: t('node.tabs.children'),
      note: childCount.value === undefined ? undefined : number(childCount.value),
    },
    { value: 'acl', label: t('node.tabs.acl') },
    // A znode in a file never changes, so it has no watchers and no history.
    ...(isLive.value ? (['watch', 'history'] as const) : []).map((value) => ({
      value,
      label: t(`node.tabs.${value}`),
    })),
    ...addedTabs.value.map(({ id, label }) => ({ value: id, label: t(label) })),
  ]);

  const selectedTab = ref<NodeViewTab | null>(null);
  const initialTab = getInitialNodeViewTab(connectionId);
  const activeTab = computed<NodeViewTab>({
    get: () => tabs.value.find(({ value }) => value === (selectedTab.value ?? initialTab))?.value ?? 'data',
    set(tab) {
      selectedTab.value = tab;
      rememberNodeViewTab(connectionId, tab);
    },
  });
  const childrenMode = ref<string>(
    childrenModeExtensions.items.find(({ isPreferred }) => isPreferred(connectionId, path))?.id ?? 'list',
  );

  watch(
    [() => acls.tabRequest, nodeTabRequest],
    ([aclRequest, request]) => {
      if (aclRequest?.connectionId === connectionId && aclRequest.path === path) {
        selectedTab.value = 'acl';
        acls.tabRequest = null;
      }
      if (request?.connectionId !== connectionId || request.path !== path) return;
      selectedTab.value = request.tab;
      childrenMode.value = request.childrenMode ?? childrenMode.value;
      nodeTabRequest.value = null;
    },
    { immediate: true },
  );
  watch(
    () => doc.value?.base === null && doc.value.failure?.code === 'NoNode',
    (isMissing) => {
      if (isMissing) selectedTab.value ??= addedTabs.value.find(({ isPreferred }) => isPreferred)?.id ?? null;
    },
    { immediate: true },
  );

  return { tabs, addedTabs, activeTab, childrenMode };
}
