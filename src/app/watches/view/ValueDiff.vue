<script setup lang="ts">
/** Shows two values of a znode side by side, with the changed lines highlighted and the secrets masked. */
import { computed } from 'vue';
import type { Stat } from '#core/model/stat.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import DiffLines from '../../values/view/DiffLines.vue';
import DiffNotes from '../../values/view/DiffNotes.vue';
import { useValueDiff } from '../../values/view/use-value-diff.ts';
import NoticeBar from '../../shared/view/components/base/NoticeBar.vue';
import CustomFormatStatus from '../../values/view/CustomFormatStatus.vue';
import { useCustomFormatsStore } from '../../values/view/stores/custom-formats.ts';
import { useDecodedValues } from '../../values/view/use-decoded-values.ts';
import { useNodeStore } from '../../znodes/view/stores/node.ts';
import { isSecretZnode } from '#app/values/view/hidden-secrets.ts';

export interface ValueDiffColumn {
  readonly title: string;
  readonly data: Uint8Array | null | undefined;
  readonly stat: Stat | undefined;
  /** Says why there is no data. */
  readonly note: string | null;
}

const {
  connectionId,
  path,
  before,
  after,
  skipsFormat = false,
} = defineProps<{
  connectionId: string;
  path: string;
  before: ValueDiffColumn;
  after: ValueDiffColumn;
  /** Shows the raw bytes even if a custom format applies. */
  skipsFormat?: boolean;
}>();
const { t } = useText();

const nodes = useNodeStore();
const formats = useCustomFormatsStore();
const custom = useDecodedValues(() => {
  const chosenFormatId = skipsFormat ? null : nodes.doc(connectionId, path)?.chosenFormatId;
  return [before, after].map(({ data }) => ({ origin: { connectionId, path, chosenFormatId }, data: data ?? null }));
});
/** The format of this path, if the values are shown without it. */
const skippedFormat = computed(() =>
  custom.status.value === null && [before, after].some(({ data }) => data?.length)
    ? formats.find(connectionId, path)
    : undefined,
);
const diff = useValueDiff(
  () => path,
  () => ({ values: custom.values.value }),
  () => isSecretZnode(connectionId, path),
);
const columns = computed(() =>
  [before, after].map((column, at) => {
    const { data, stat } = column;
    const version = stat && t('watches.diff.version', { version: stat.version, zxid: formatHexId(stat.mzxid) });
    const emptyNote = data === null ? t('watches.value.null') : data?.length === 0 ? t('watches.value.empty') : null;
    const about = [version, custom.sides.value[at]?.label, diff.difference.value.sides[at]?.chain]
      .filter(Boolean)
      .join(' · ');
    return { title: column.title, about, note: column.note ?? emptyNote };
  }),
);
</script>

<template>
  <div class="values">
    <div class="pair heads">
      <div v-for="(column, at) in columns" :key="at" class="head">
        <strong>{{ column.title }}</strong>
        <span class="about truncate numeric selectable">{{ column.about }}</span>
        <slot v-if="at === 1" name="actions" />
      </div>
    </div>
    <CustomFormatStatus v-if="custom.status.value" v-bind="custom.status.value" />
    <NoticeBar v-else-if="skippedFormat" :text="t('value.custom.skipped', { name: skippedFormat.name })" />
    <DiffLines :diff="diff" :empty-notes="columns.map(({ note }) => note)" />
    <DiffNotes :diff="diff" />
    <slot />
  </div>
</template>

<style scoped>
.values {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sheet);
  font-size: var(--text-sm);
}

.pair {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
}

.pair > :first-child {
  border-inline-end: 1px solid var(--line);
}

.heads {
  border-bottom: 1px solid var(--line);
  background: var(--bg-sunken);
}

.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 var(--s-3);
  min-height: 28px;
  padding: 0 var(--s-3);
  white-space: nowrap;
}

strong {
  font-weight: var(--weight-strong);
}

.about {
  flex: 1 1 auto;
  color: var(--text-muted);
}

.values :deep(.remark) {
  padding: var(--s-1) var(--s-3);
  border-top: 1px solid var(--line);
  color: var(--text-muted);
}
</style>
