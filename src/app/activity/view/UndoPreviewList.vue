<script setup lang="ts">
/** Lists what an undo would do to each znode and its settings. Znodes that it would skip come first. */
import { computed, defineAsyncComponent, watch } from 'vue';
import { comparePathsNaturally } from '#core/model/natural-order.ts';
import type { PreviewedChange } from '../../compare/view/previewed-changes.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import type { UndoPreview } from '../../history/view/stores/history.ts';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';
import { runTimeSlicedTask } from '../../shared/view/base/time-slicing.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { getVirtualTablePx } from '../../shared/view/components/patterns/table-rows.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toServerPath } from '../../values/view/hidden-secrets.ts';

type UndoChange = UndoPreview['items'][number] & PreviewedChange;

const loadChangePreview = () => import('../../compare/view/ChangePreview.vue');
const ChangePreview = defineAsyncComponent(loadChangePreview);
const MAX_ROWS_WITHOUT_DIFF = 6;
const TONES: Partial<Record<string, string>> = { remove: 'text-danger', fail: 'text-danger', leave: 'text-warning' };

const { connectionId, preview } = defineProps<{ connectionId: string; preview: UndoPreview }>();
const emit = defineEmits<{ listed: [preview: UndoPreview] }>();
const { t } = useText();
const connections = useConnectionsStore();
const { number } = useFormat();
const describeItem = useZnodeJobResultFormatter();
const { result: changes, failure, load } = useRequest<UndoChange[]>();

async function listChanges(): Promise<UndoChange[]> {
  const [{ createSettingsLister }] = await Promise.all([
    import('../../compare/view/previewed-changes.ts'),
    loadChangePreview(),
  ]);
  const listSettings = createSettingsLister();
  const items = preview.items.toSorted(
    (a, b) => Number(b.reason !== null) - Number(a.reason !== null) || comparePathsNaturally(a.path, b.path),
  );

  function* listAll() {
    const listed: UndoChange[] = [];
    for (const item of items) {
      const { a, b } = item.values ?? {};
      const path = toServerPath(item.connectionId ?? connectionId, item.path);
      const details = a && b ? yield* listSettings(path, a.data, b.data) : undefined;
      listed.push({ ...item, details, getPair: item.values && (() => ({ a: a ?? null, b: b ?? null })) });
    }
    return listed;
  }
  return runTimeSlicedTask(listAll());
}
watch(
  () => preview,
  async (listed) => {
    if (await load(listChanges)) emit('listed', listed);
  },
  { immediate: true },
);

function describe(change: PreviewedChange) {
  const { action, reason, connectionId: otherId } = change as UndoChange;
  const verb = t(`history.previewActions.${action}`);
  const connection = connections.byId.get(otherId ?? '')?.name;
  const text = connection === undefined ? verb : t('history.previewActionOn', { action: verb, connection });
  // The dialog explains this reason once, above the list.
  const notes = reason === 'onlyCopy' ? '' : describeItem({ action, reason, differences: [], message: null });
  return { text: notes === '' ? text : t('jobReview.effects.withNotes', { text, notes }), tone: TONES[action] ?? '' };
}

/** The height is known before the rows are, so that the dialog's buttons do not move. */
const height = computed(() => {
  const listPx = getVirtualTablePx(Math.min(preview.items.length, MAX_ROWS_WITHOUT_DIFF));
  if (!preview.items.some(({ values }) => values)) return `${listPx + 1}px`;
  return `min(${listPx + 260}px, max(280px, 100vh - 380px))`;
});
</script>

<template>
  <ErrorNote v-if="failure" :failure="failure" :title="t('history.previewFailed')" />
  <div v-else-if="preview.items.length > 0" class="undo-preview" :style="{ height }">
    <ChangePreview v-if="changes" :connection-id="connectionId" :changes="changes" :describe="describe" />
  </div>
  <p v-if="preview.total > preview.items.length" class="text-note">
    {{ t('history.previewCut', { checked: number(preview.items.length), total: number(preview.total) }) }}
  </p>
</template>

<style scoped>
.undo-preview {
  display: grid;
  flex: none;
}
</style>
