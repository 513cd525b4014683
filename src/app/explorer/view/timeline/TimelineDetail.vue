<script setup lang="ts">
/** Compares the selected version of a znode with any other, and offers to restore it or to undo the user's change. */
import { computed } from 'vue';
import { getUndoVerb, useUndoPreview } from '#app/activity/view/activity-actions.ts';
import { useActivityListStore } from '#app/activity/view/stores/activity-list.ts';
import type { ChangeRow, TimelineRow, UnconfirmedRow } from '#app/history/core/merge-timeline.ts';
import { useActivityStore } from '#app/jobs/view/stores/activity.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import ValueDiff, { type ValueDiffColumn } from '#app/watches/view/ValueDiff.vue';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { formatHexId } from '#core/model/zxid.ts';
import {
  describeAuthor,
  describeOrigins,
  describeTime,
  formatAclEntries,
  formatVersion,
  hasAuthor,
  isChangeRow,
  isOnlyObserved,
} from './row-text.ts';

const { row, rows } = defineProps<{
  connectionId: string;
  path: string;
  row: ChangeRow | UnconfirmedRow;
  rows: readonly TimelineRow[];
  isCurrent: boolean;
}>();
/** The key of the row that the user has selected for comparison. */
const baseKey = defineModel<string | null>('baseKey', { required: true });
const emit = defineEmits<{ restore: [] }>();
const { t } = useText();
const activity = useActivityStore();
const list = useActivityListStore();
const previewUndo = useUndoPreview();

const change = computed(() => (isChangeRow(row) ? row : null));
const isAcl = computed(() => row.kind === 'setAcl');
const operation = computed(() => list.operations.get((isChangeRow(row) ? row : row.write).operationId ?? ''));
const formatTitle = (each: ChangeRow): string => `${formatVersion(each)} · ${describeTime(each)}`;

const hasContent = (each: TimelineRow | undefined): each is ChangeRow =>
  each !== undefined && isChangeRow(each) && (isAcl.value ? each.acl : each.data) !== undefined;
/** The selected row is compared with the base, or else with the nearest older row that has data, or an ACL. */
const sides = computed(() => {
  const at = rows.findIndex(({ key }) => key === row.key);
  const baseAt = rows.findIndex(({ key }) => key === baseKey.value);
  const base = rows[baseAt];
  if (baseAt !== at && hasContent(base)) return { other: base, isOtherNewer: baseAt < at };
  return { other: row.kind === 'create' ? undefined : rows.slice(at + 1).find(hasContent), isOtherNewer: false };
});
const canBeBase = computed(() => hasContent(row) && rows.some((each) => each.key !== row.key && hasContent(each)));

function toColumn(each: ChangeRow | undefined): ValueDiffColumn {
  if (each === undefined) {
    const note = t(row.kind === 'create' ? 'watches.value.absent' : 'timeline.noPrevious');
    return { title: t('timeline.previous'), data: undefined, stat: undefined, note };
  }
  const data = isAcl.value ? each.acl && encodeUtf8(formatAclEntries(each.acl).join('\n')) : each.data;
  const missing = isAcl.value ? 'timeline.aclUnknown' : 'timeline.valueUnknown';
  const note = data === undefined ? t(each.kind === 'delete' ? 'watches.value.absent' : missing) : null;
  const isLastSeen = change.value?.skipsVersions === true && each.key === change.value.previous?.key;
  const title = formatTitle(each);
  return { title: isLastSeen ? t('timeline.lastSeen', { title }) : title, data, stat: undefined, note };
}

const columns = computed(() => {
  const selected = toColumn(change.value ?? undefined);
  const other = toColumn(sides.value.other);
  return sides.value.isOtherNewer ? { before: selected, after: other } : { before: other, after: selected };
});
const about = computed(() => {
  if (change.value === null) return '';
  const { zxid } = change.value;
  const author = hasAuthor(change.value) && describeAuthor(change.value, true);
  const lifetime = isOnlyObserved(change.value) && t('timeline.onlyObserved');
  return [author, zxid && `zxid ${formatHexId(zxid)}`, describeOrigins(change.value, true), lifetime]
    .filter(Boolean)
    .join(' · ');
});
</script>

<template>
  <section class="detail" :aria-label="change ? formatVersion(change) : t('history.states.kept')">
    <div class="hstack wrap">
      <p class="about text-note selectable break-anywhere">
        {{ baseKey === row.key ? t('timeline.baseHint') : about }}
      </p>
      <Button v-if="baseKey !== null || canBeBase" size="small" @click="baseKey = baseKey === null ? row.key : null">{{
        t(baseKey === null ? 'timeline.selectBase' : 'timeline.clearBase')
      }}</Button>
      <template v-if="operation">
        <Button size="small" @click="activity.showOperation(operation.operationId)">{{
          t('timeline.showOperation')
        }}</Button>
        <Button size="small" :disabled="operation.state === 'undone'" @click="previewUndo(operation)">{{
          t(`history.${getUndoVerb(operation)}${operation.nodes > 1 || operation.archive ? 'All' : 'Asks'}`)
        }}</Button>
      </template>
      <Button v-if="change && change.data !== undefined && !isCurrent" size="small" @click="emit('restore')">{{
        t('timeline.restoreVersion')
      }}</Button>
    </div>
    <ValueDiff v-if="change" class="diff" :connection-id="connectionId" :path="path" v-bind="columns" />
  </section>
</template>

<style scoped>
.detail {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-6);
  overflow: auto;
  border-top: 1px solid var(--line-strong);
}

.about {
  flex: 1 1 240px;
}

.diff {
  --diff-max-height: none;

  flex: none;
}

/* In a narrow group, the description takes so many lines that it would push the diff out of view. */
@container group (max-width: 400px) {
  .diff {
    order: -1;
  }
}
</style>
