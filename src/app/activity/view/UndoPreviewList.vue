<script setup lang="ts">
/** Lists what an undo would do to each znode. Znodes that it would skip come first. */
import { computed } from 'vue';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { UndoPreview } from '../../history/view/stores/history.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import { useZnodeJobResultFormatter } from '../../jobs/view/use-znode-job-result-formatter.ts';

const { preview } = defineProps<{ preview: UndoPreview }>();
const { t } = useText();
const { number } = useFormat();
const describeItem = useZnodeJobResultFormatter();
const items = computed(() => preview.items.toSorted((a, b) => Number(b.reason !== null) - Number(a.reason !== null)));
</script>

<template>
  <ul v-if="items.length > 0" class="undo-preview" tabindex="0" :aria-label="t('history.preview')">
    <li v-for="(item, at) in items" :key="item.index">
      <span class="text-sm" :class="item.action">{{ t(`history.previewActions.${item.action}`) }}</span>
      <NodeName :path="item.path" :neighbours="listNeighbours(items, at, ({ path }) => path)" />
      <!-- The dialog explains this reason once, above the list. -->
      <span v-if="item.reason !== 'onlyCopy'" class="text-note">{{
        describeItem({ ...item, differences: [], message: null })
      }}</span>
    </li>
  </ul>
  <p v-if="preview.total > items.length" class="text-note">
    {{ t('history.previewCut', { checked: number(items.length), total: number(preview.total) }) }}
  </p>
</template>

<style scoped>
.undo-preview {
  max-height: 184px;
  padding: var(--s-1) 0;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

li {
  display: grid;
  grid-template-columns: 76px minmax(120px, 1fr) auto;
  align-items: center;
  gap: var(--s-2);
  min-height: var(--row);
  padding: 0 var(--s-3);
}

li > .text-note {
  padding: var(--s-1) 0;
}

.remove,
.fail {
  color: var(--danger);
}

.leave {
  color: var(--warning);
}
</style>
