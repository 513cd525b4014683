<script setup lang="ts">
/** One row of a znode's timeline. `ZnodeTimeline` defines the columns. */
import { computed } from 'vue';
import type { TimelineRow } from '#app/history/core/merge-timeline.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import type { CellClasses } from '#app/shared/view/components/columns/column.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { describeChange } from '#app/watches/view/event-text.ts';
import ValueChange from '#app/watches/view/ValueChange.vue';
import type { MaskingMode } from '#app/watches/view/value-text.ts';
import {
  describeAclRow,
  describeAuthor,
  describeGap,
  describeOrigins,
  describeTime,
  formatTime,
  formatVersion,
  hasAuthor,
  isChangeRow,
} from './row-text.ts';

const EVENT_TYPES = { create: 'NodeCreated', setData: 'NodeDataChanged', delete: 'NodeDeleted' } as const;

const { row, mode } = defineProps<{
  row: TimelineRow;
  cells: CellClasses;
  mode: MaskingMode;
  isCurrent: boolean;
  isBase: boolean;
  /** Whether the row's values belong to a custom format. */
  isRaw: boolean;
}>();
const emit = defineEmits<{ restore: [] }>();
const { t } = useText();

const change = computed(() => {
  if (!isChangeRow(row)) return null;
  if (row.kind === 'setAcl') return row.acl && describeAclRow(row.acl, row.previous?.acl);
  if (row.data === undefined && row.kind !== 'delete') return null;
  return describeChange({ type: EVENT_TYPES[row.kind], before: row.previous?.data, after: row.data }, mode);
});
</script>

<template>
  <p v-if="row.kind === 'gap'" class="item gap hstack muted">
    <span class="truncate">{{ describeGap(row) }}</span>
  </p>
  <div v-else-if="row.kind === 'unconfirmed'" class="item table-row muted">
    <span class="numeric" :class="cells['time']">{{ formatTime(row.write.atMs) }}</span>
    <span class="table-cell spans">{{
      t('timeline.unconfirmed', { action: t(`history.kinds.${row.write.change}`) })
    }}</span>
  </div>
  <div v-else class="item table-row">
    <span class="numeric muted" :class="cells['time']" :title="describeTime(row)">{{ describeTime(row) }}</span>
    <span :class="cells['version']">
      <span class="hstack gap-1">
        <span class="numeric" :class="{ 'text-danger': row.kind === 'delete' }">{{ formatVersion(row) }}</span>
        <Badge v-if="isBase">{{ t('timeline.base') }}</Badge>
        <Badge v-else-if="isCurrent">{{ t('timeline.current') }}</Badge>
      </span>
    </span>
    <span :class="cells['change']">
      <span v-if="change" class="hstack clipped">
        <ValueChange class="summary clipped" :change="change" :hides-before="row.previous === null" :is-raw="isRaw" />
        <span v-if="row.previous && row.skipsVersions" class="since muted truncate">{{
          t(row.kind === 'setAcl' ? 'timeline.sinceAcl' : 'timeline.since', { n: String(row.previous.version) })
        }}</span>
      </span>
      <span v-else class="muted">{{ t(row.kind === 'setAcl' ? 'timeline.aclUnknown' : 'timeline.valueUnknown') }}</span>
    </span>
    <span
      v-if="cells['author']"
      class="author"
      :class="[cells['author'], { muted: !hasAuthor(row) }]"
      :title="describeAuthor(row, true)"
      >{{ hasAuthor(row) ? describeAuthor(row) : t('timeline.noAuthor') }}</span
    >
    <span v-if="cells['source']" class="source muted" :class="cells['source']" :title="describeOrigins(row, true)">{{
      describeOrigins(row)
    }}</span>
    <span :class="cells['restore']">
      <button
        v-if="row.data !== undefined && !isCurrent"
        type="button"
        class="link"
        tabindex="-1"
        @click="emit('restore')"
      >
        {{ t('timeline.restore') }}
      </button>
    </span>
  </div>
</template>

<style scoped>
.item {
  height: 100%;
  min-height: 0;
  font-size: var(--text-sm);
}

.clipped {
  overflow: hidden;
}

/* The key may take a share of the summary's width, so the summary must fill its cell. */
.summary {
  flex: auto;
}

.since {
  flex: none;
  max-width: 45%;
}

.gap {
  padding: 0 var(--table-inset);
  border-bottom: 1px solid var(--line);
  font-size: var(--text-xs);
}

.gap::before,
.gap::after {
  flex: 1;
  border-top: 1px dashed var(--line-strong);
  content: '';
}

.link {
  min-height: 24px;
}

/* The gap below the row already names the versions that were not seen. */
@container timeline (max-width: 600px) {
  .since {
    display: none;
  }
}
</style>
