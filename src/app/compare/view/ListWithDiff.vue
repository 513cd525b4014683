<script setup lang="ts">
/** A list and the diff below it, which share the height. Until the user moves the divider, a short list takes less. */
import { useElementSize } from '@vueuse/core';
import { computed, ref, useTemplateRef } from 'vue';
import Splitter from '../../shared/view/components/base/Splitter.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';

const ROW_PX = 30;
/** The list's part of the height, in percent. */
const SHARE = { min: 15, initialMax: 60, max: 85 };

const { rowCount } = defineProps<{
  /** The number of rows that the list needs, including its heading. */
  rowCount: number;
}>();
const { t } = useText();
const { height } = useElementSize(useTemplateRef<HTMLElement>('frame'));

const chosenShare = ref<number | null>(null);
const share = computed(() => {
  const needed = height.value === 0 ? Infinity : Math.ceil((100 * (rowCount * ROW_PX + 2)) / height.value);
  return chosenShare.value ?? Math.min(SHARE.initialMax, Math.max(SHARE.min, needed));
});
</script>

<template>
  <div ref="frame" class="list-with-diff">
    <Splitter
      class="panes"
      direction="vertical"
      :model-value="share"
      :label="t('compare.resize')"
      :min="SHARE.min"
      :max="SHARE.max"
      @update:model-value="chosenShare = $event"
    >
      <template #first><slot name="list" /></template>
      <template #second><slot name="diff" /></template>
    </Splitter>
  </div>
</template>

<style scoped>
.list-with-diff {
  position: relative;
  min-height: 320px;
  margin-inline: calc(-1 * var(--s-6));
}

.panes {
  position: absolute;
  inset: 0;
}
</style>
