<script setup lang="ts">
/** The expanded part of an event row: the diff and its actions. It reports its height to the virtual list. */
import { useResizeObserver } from '@vueuse/core';
import { computed, useTemplateRef } from 'vue';
import { isViewer } from '../../shared/view/base/viewer.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { EventFeedEntry } from './stores/feed.ts';
import { describeMissingValue } from './event-text.ts';
import ValueDiff from './ValueDiff.vue';

const { entry } = defineProps<{ entry: EventFeedEntry }>();
const emit = defineEmits<{ open: []; restore: []; resize: [heightPx: number] }>();
const { t } = useText();
const root = useTemplateRef<HTMLElement>('root');

const before = computed(() => ({
  title: t('watches.diff.old'),
  data: entry.before,
  stat: entry.beforeStat,
  note: describeMissingValue(entry, 'before'),
}));
const after = computed(() => ({
  title: t('watches.diff.new'),
  data: entry.after,
  stat: entry.afterStat,
  note: describeMissingValue(entry, 'after'),
}));

// The height is 0 while the tab is hidden.
useResizeObserver(root, () => root.value?.offsetHeight && emit('resize', root.value.offsetHeight));
</script>

<template>
  <div ref="root" class="detail">
    <ValueDiff
      skips-format
      :connection-id="entry.connectionId"
      :path="entry.path ?? ''"
      :before="before"
      :after="after"
    >
      <template #actions>
        <button v-if="entry.type !== 'NodeDeleted'" type="button" class="link" @click="emit('open')">
          {{ t('watches.diff.open') }}
        </button>
        <button v-if="entry.before !== undefined && !isViewer()" type="button" class="link" @click="emit('restore')">
          {{ t('watches.restore.open') }}
        </button>
      </template>
      <p v-if="entry.beforeOutdated" class="remark">{{ t('watches.value.outdatedHint') }}</p>
      <p v-if="entry.afterMissing" class="remark">{{ t(`watches.missingHints.${entry.afterMissing}`) }}</p>
    </ValueDiff>
  </div>
</template>

<style scoped>
.detail {
  padding: 6px var(--table-inset) 6px calc(var(--table-inset) + 18px);
  border-bottom: 1px solid var(--line);
  background: var(--bg-sheet);
}

.link {
  min-height: 24px;
}
</style>
