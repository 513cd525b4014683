<script setup lang="ts" generic="Change extends PreviewedChange">
/** The differences of an undo or a bulk edit, inside its dialog. A znode shows its settings, but is one choice. */
import { computed, defineAsyncComponent } from 'vue';
import type { TransferZnodeResult } from '../../jobs/view/stores/jobs.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { listShownRows, type CompareRow } from './compare-rows.ts';
import type { ComparisonSide } from './compare-sides.ts';
import { canCheckDifference } from './difference-selection.ts';
import { toRevealedSetting, type NoteColumn } from './difference-text.ts';
import DifferenceView from './DifferenceView.vue';
import type { PreviewedChange } from './previewed-changes.ts';
import type { TickChange } from './row-selection.ts';
import { useZnodeRows } from './use-difference-rows.ts';

const NodeDiff = defineAsyncComponent(() => import('../../jobs/view/NodeDiff.vue'));

const {
  connectionId,
  changes,
  describe,
  excluded = undefined,
} = defineProps<{
  connectionId: string;
  changes: readonly Change[];
  /** Returns what happens to a znode, and the class of that text. */
  describe: (change: Change) => { readonly text: string; readonly tone: string };
  /** The paths that are not checked. Without it, the rows have no checkboxes. */
  excluded?: ReadonlySet<string> | undefined;
}>();
const emit = defineEmits<{ check: [paths: string[], isChecked: boolean] }>();
const { t } = useText();

const sides = computed((): [ComparisonSide, ComparisonSide] => {
  const side = { source: { kind: 'live', connectionId, path: '/' }, badgeId: undefined, isLabel: true } as const;
  return [
    { ...side, key: 'a', name: t('jobReview.now') },
    { ...side, key: 'b', name: t('jobReview.afterwards') },
  ];
});

function toItem({ path, action, isAclOnly, details }: Change): TransferZnodeResult {
  const unused = { reason: null, message: null, kind: 'persistent', dataLength: 0 } as const;
  return { ...unused, ...details, path, action, differences: [isAclOnly ? 'acl' : 'data'] };
}

const byItem = computed(() => new Map(changes.map((change) => [toItem(change), change])));
const getChange = ({ item }: CompareRow) => byItem.value.get(item) as Change;
const znodes = useZnodeRows({
  items: () => [...byItem.value.keys()],
  sides: () => sides.value,
  keepsZnodesWhole: () => true,
});
const rows = computed(() => {
  // A path may occur twice, so it cannot identify a row.
  const numbered = znodes.value.map((row, at) => ({ ...row, id: String(at) }));
  return listShownRows(numbered, { text: '', showsExpected: true, showsAcls: true });
});

const isChoice = ({ isDetail, item }: CompareRow): boolean => !isDetail && canCheckDifference(item);
const selection = {
  getCheckState(row: CompareRow) {
    if (!isChoice(row)) return undefined;
    return excluded?.has(row.path) ? 'none' : 'all';
  },
  check({ rows: changed, isChecked }: TickChange): void {
    const paths = changed.filter(isChoice).map(({ path }) => path);
    emit('check', paths, isChecked);
  },
};

const list = computed(() => ({ rows, ...(excluded && selection) }));

function describeRow(row: CompareRow) {
  if (row.kind === 'znode') return describe(getChange(row));
  // A mask would hide that a replacement has also matched inside a secret.
  if (row.setting?.secretDiffers) return { text: t('compare.secretDiffers'), tone: 'text-warning' };
  return { text: row.kind === 'formatting' ? t('compare.formatting') : '', tone: 'muted' };
}
const notes = computed((): NoteColumn[] => [
  {
    key: 'effect',
    label: t('jobs.items.columns.action'),
    text: (row) => describeRow(row).text,
    getClass: (row) => describeRow(row).tone,
  },
]);

const hasValues = computed(() => changes.some(({ getPair }) => getPair !== undefined));
/** Other changes need another function, which discards the summaries of the earlier ones. */
const readValues = computed(() => {
  const current = byItem.value;
  return ({ item }: CompareRow) => Promise.resolve(current.get(item)?.getPair?.() ?? null);
});

function getDiffProps(row: CompareRow) {
  const { path, getPair, isAclOnly } = getChange(row);
  const origin = { connectionId, path };
  const { a = null, b = null } = getPair?.() ?? {};
  return { a, b, path, isAclOnly, origins: [origin, origin], setting: toRevealedSetting(row, sides.value) };
}
</script>

<template>
  <DifferenceView
    class="change-preview"
    table-id="preview"
    :list="list"
    :sides="sides"
    :notes="notes"
    :read-values="hasValues ? readValues : undefined"
    :hides-diff="!hasValues"
  >
    <template #diff="{ row }">
      <div v-if="getChange(row).getPair" class="difference">
        <NodeDiff v-bind="getDiffProps(row)" :label-a="sides[0].name" :label-b="sides[1].name" />
      </div>
    </template>
  </DifferenceView>
</template>

<style scoped>
.change-preview.differences {
  flex: none;
  min-height: 0;
  margin-inline: 0;
  border: 1px solid var(--line);
  border-top: none;
}
</style>
