<script setup lang="ts">
/** The line below the title of the znode editor: the connection, unsaved changes, and a summary of the Stat. */
import { computed } from 'vue';
import { getOwnerSession } from '#core/model/stat.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { getServerValue, useNodeStore, type NodeEditorState } from '../../znodes/view/stores/node.ts';
import Badge from '../../shared/view/components/base/Badge.vue';
import ConnectionBadge from '../../connections/view/ConnectionBadge.vue';
import GlossaryTerm from '../../shared/view/components/base/GlossaryTerm.vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import { useEditorGroup } from '../../shared/view/base/editor-group-context.ts';
import { ephemeralOwnerLinkExtensions } from '../../znodes/view/extensions.ts';
import type { ZnodeEditRestrictions } from '../../znodes/view/use-znode-edit-restrictions.ts';
import ProvisionalBadge from '../../znodes/view/ProvisionalBadge.vue';
import StaleBadge from '../../shared/view/components/patterns/StaleBadge.vue';

const { doc, activeTab } = defineProps<{
  doc: NodeEditorState;
  access: ZnodeEditRestrictions;
  activeTab: string;
  /** The sub-tabs that have unsaved edits. */
  editedTabs: readonly ('data' | 'children' | 'acl')[];
  isStale: boolean;
  isRefreshing: boolean;
}>();
const emit = defineEmits<{ showTab: [tab: string] }>();
const { t, count } = useText();
const { bytes, shortTime } = useFormat();
const app = useAppStore();
const { showsConnection } = useEditorGroup();

const nodes = useNodeStore();
const currentAtMs = computed(
  () => nodes.subscriptionOf(doc.connectionId, doc.path)?.currentAtMs.value ?? getServerValue(doc)?.read.atMs,
);
const owner = computed(() => {
  const stat = getServerValue(doc)?.stat;
  return (stat && getOwnerSession(stat)) ?? 0n;
});
const summary = computed((): string[] => {
  const value = getServerValue(doc);
  if (value === null) return [];
  const { data, stat, noStat } = value;
  const size = data === null ? t('node.status.null') : data.length === 0 ? t('node.status.empty') : bytes(data.length);
  const children = stat.numChildren > 0 ? [count('tree.children', stat.numChildren)] : [];
  if (noStat === true) return [size, ...children];
  if (activeTab === 'acl') return [size, ...children, t('node.acl.version', { version: stat.aversion })];
  const modifiedMs = Number(stat.mtime);
  // The built-in znodes have no modification time, and a wrong server clock can produce an invalid one.
  const hasTime = modifiedMs > 0 && !Number.isNaN(new Date(modifiedMs).getTime());
  const modified = hasTime ? [t('node.status.modified', { time: shortTime(modifiedMs, app.nowMs) })] : [];
  return [size, ...children, t('node.status.version', { version: stat.version }), ...modified];
});
</script>

<template>
  <div class="status-line">
    <div class="marks">
      <ConnectionBadge v-if="showsConnection" :connection-id="doc.connectionId" />
      <StaleBadge v-if="isStale" :is-quiet="!access.connected" :read-at-ms="currentAtMs" />
      <strong v-if="editedTabs.length > 0" class="edited"
        ><span class="truncate">{{ t('node.status.unsaved') }}</span></strong
      >
      <template v-for="tab in editedTabs" :key="tab">
        <button v-if="tab !== activeTab" type="button" class="link truncate" @click="emit('showTab', tab)">
          {{ t('node.status.showEdits', { tab: t(`node.tabs.${tab}`) }) }}
        </button>
      </template>
      <Badge v-if="doc.theirs && doc.theirsSeen && doc.base" variant="warning"
        ><span class="truncate">{{ t('node.status.editBase', { version: doc.base.stat.version }) }}</span></Badge
      >
    </div>
    <ProvisionalBadge v-if="!isStale && doc.isProvisional && access.capabilities.watch" :key="doc.path" />
    <p v-if="doc.gone" class="summary">{{ t('tree.marks.gone') }}</p>
    <p v-else-if="doc.base" class="summary numeric">
      <span v-if="owner !== 0n"
        ><GlossaryTerm word="ephemeral">{{ t('tree.marks.ephemeral') }}</GlossaryTerm></span
      >
      <span v-else-if="!doc.base.noStat" :title="t('node.status.persistentHint')">{{
        t('node.create.kinds.persistent')
      }}</span>
      <span v-for="part in summary" :key="part">{{ part }}</span>
      <template v-if="owner !== 0n && access.capabilities.servers">
        <span v-for="link in ephemeralOwnerLinkExtensions.items" :key="link.label">
          <button type="button" class="link" @click="link.open(doc.connectionId, owner)">{{ t(link.label) }}</button>
        </span>
      </template>
    </p>
    <p v-else-if="doc.failure?.code === 'NoNode'" class="summary">{{ t('tree.marks.missing') }}</p>
    <p v-else-if="doc.failure?.code === 'NoAuth'" class="summary">{{ t('tree.marks.locked') }}</p>
    <Spinner v-if="isRefreshing" />
  </div>
</template>

<style scoped>
.status-line {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-3);
  /* The first edit adds a label, which must not move the editor. What exceeds two lines ends in an ellipsis. */
  align-content: safe center;
  height: 38px;
  overflow-y: clip;
  line-height: 19px;
  font-size: var(--text-sm);
}

.marks {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  min-width: 0;
}

.marks:not(:has(*)) {
  display: none;
}

.marks > * {
  flex: 0 1 auto;
  min-width: 0;
}

.edited {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

.edited::before {
  flex: none;
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--accent);
  content: '';
}

.summary {
  display: -webkit-box;
  overflow: hidden;
  color: var(--text-muted);
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

.marks:has(*) ~ .summary {
  -webkit-line-clamp: 1;
}

.summary > * {
  display: inline-block;
}

.summary :deep(:focus-visible) {
  outline-offset: -2px;
}

.summary > :not(:last-child)::after {
  margin-inline: 7px;
  content: '·';
}

@container znode (width >= 900px) {
  .status-line {
    flex-wrap: nowrap;
    height: 19px;
  }

  .marks {
    flex: none;
    max-width: 100%;
  }

  .summary {
    -webkit-line-clamp: 1;
  }
}
</style>
