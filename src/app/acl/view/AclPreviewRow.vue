<script setup lang="ts">
/**
 * One row of the ACL preview table, which represents a group of znodes. The slots provide its cells. The user can
 * expand it to show the znodes' paths in a second row.
 */
import { ref } from 'vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { PathSample } from './stores/acl-preview.ts';
import { CHECK_COLUMN_KEY, type CellClasses } from '../../shared/view/components/columns/column.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';

defineProps<{ cells: CellClasses; root: string; sample: PathSample; disabled: boolean }>();
const emit = defineEmits<{ exclude: [path: string] }>();
const { t, count } = useText();
const { number } = useFormat();
const expanded = ref<boolean>(false);
</script>

<template>
  <div class="table-row group" role="row">
    <div role="cell" :class="cells[CHECK_COLUMN_KEY]"><slot name="include" /></div>
    <div role="cell" class="text-strong" :class="cells['count']">{{ number(sample.count) }}</div>
    <div role="cell" :class="cells['before']"><slot name="before" /></div>
    <div role="cell" :class="cells['after']"><slot name="after" /></div>
    <div role="cell" :class="cells['effect']"><slot name="effect" /></div>
    <div role="cell" :class="cells['paths']">
      <button type="button" class="link" :aria-expanded="expanded" @click="expanded = !expanded">
        {{ t(expanded ? 'aclEditor.hidePaths' : 'aclEditor.showPaths') }}
      </button>
    </div>
  </div>
  <div v-if="expanded" class="table-note" role="row">
    <div role="cell">
      <ul class="paths selectable" tabindex="0" :aria-label="t('aclEditor.columns.paths')">
        <li v-for="path in sample.paths" :key="path">
          <NodeName :path="path" full />
          <button
            v-if="path !== root"
            type="button"
            class="link exclude"
            :aria-label="t('aclEditor.exclusions.addPath', { path })"
            :disabled="disabled"
            @click="emit('exclude', path)"
          >
            {{ t('aclEditor.exclusions.add') }}
          </button>
        </li>
        <li v-if="sample.count > sample.paths.length">
          {{ count('aclEditor.morePaths', sample.count - sample.paths.length) }}
        </li>
      </ul>
    </div>
  </div>
</template>

<style scoped>
.group {
  border-top: 1px solid var(--line);
  border-bottom: 0;
}

.group > .table-cell {
  padding-block: var(--s-2);
}

.exclude {
  margin-inline-start: var(--s-3);
  user-select: none;
}

.paths {
  max-height: 200px;
  padding: var(--s-2);
  overflow: auto;
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
  overflow-wrap: anywhere;
}
</style>
