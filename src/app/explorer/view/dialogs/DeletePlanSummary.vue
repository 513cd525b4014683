<script setup lang="ts">
/** Describes a delete plan: what is deleted, what is skipped, and what cannot be undone. */
import { computed } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DeletePreview } from '#app/znodes/contract/deletion.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import DeletePlanSample from './DeletePlanSample.vue';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';

const MAX_EXAMPLES = 3;

const { preview } = defineProps<{ preview: DeletePreview }>();
const { t, count } = useText();
const { bytes } = useFormat();

function formatExamples(paths: readonly string[], total = paths.length): { paths: string } {
  const listed = paths.slice(0, MAX_EXAMPLES).map((path) => formatZnodePath(path));
  return { paths: [...listed, ...(total > MAX_EXAMPLES ? ['…'] : [])].join(', ') };
}

const summary = computed(() => {
  if (preview.nodes === 0) return t('selection.delete.nothing');
  const key = preview.unseen === preview.nodes ? 'node.delete.whatUnseen' : 'node.delete.what';
  return count(key, preview.nodes, { bytes: bytes(preview.bytes) });
});

const warnings = computed(() => {
  const { ephemerals, unseen, undeletable, unsavable = 0, selection } = preview;
  const { changed = [], blocked = [], missing = 0, unselected = 0, unselectedSample = [] } = selection ?? {};
  return [
    unselected > 0 && count('selection.delete.unselected', unselected, formatExamples(unselectedSample, unselected)),
    ephemerals > 0 && count('node.delete.ephemerals', ephemerals),
    unseen > 0 && count('node.delete.unseen', unseen),
    unsavable > 0 && count('node.delete.unsavable', unsavable),
    blocked.length > 0 && count('selection.delete.blocked', blocked.length, formatExamples(blocked)),
    changed.length > 0 && count('selection.delete.changed', changed.length, formatExamples(changed)),
    missing > 0 && count('selection.delete.missing', missing),
    undeletable > 0 && count('node.delete.undeletable', undeletable),
  ].filter((text) => text !== false);
});

const undoNote = computed(() => {
  const { nodes, ephemerals, noArchive } = preview;
  if (noArchive) return t('selection.delete.irreversible');
  if (ephemerals === 0) return t('node.delete.undoable');
  return t(ephemerals === nodes ? 'node.delete.forGood' : 'node.delete.noUndo');
});
</script>

<template>
  <p class="what">{{ summary }}</p>
  <p v-for="text in warnings" :key="text" class="warn selectable">{{ text }}</p>
  <HistorySpaceWarning v-if="!preview.noArchive" :bytes="estimateUndoBytes(preview.nodes, preview.bytes)" />
  <template v-if="preview.nodes > 0">
    <DeletePlanSample v-if="preview.nodes > 1 || preview.sample[0]?.path !== preview.path" :preview="preview" />
    <p :class="preview.noArchive ? 'warn' : 'text-note'">{{ undoNote }}</p>
  </template>
</template>

<style scoped>
.what {
  font-weight: var(--weight-medium);
}

.warn {
  margin-top: var(--s-1);
  color: var(--warning);
  overflow-wrap: anywhere;
}
</style>
