<script setup lang="ts">
/**
 * A list and the diff below it, which share the height. Until the user moves the divider, a short list takes less. The
 * parent gives this component its height, and the content of each slot fills its pane.
 */
import { useElementSize } from '@vueuse/core';
import { computed, ref, useTemplateRef } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import Splitter from '../base/Splitter.vue';

/** The limits of the diff's part of the height, in percent. */
const SHARE = { min: 15, max: 85 };

const { listPx = Infinity, diffShare = 40 } = defineProps<{
  /** The height that the list needs, including its headings. */
  listPx?: number | undefined;
  /** The percentage of the height that the diff gets at first, below a long list. */
  diffShare?: number | undefined;
  /** Whether the list has the whole height. */
  hidesDiff?: boolean | undefined;
}>();
const { t } = useText();
const { height } = useElementSize(useTemplateRef<HTMLElement>('frame'));

const chosenShare = ref<number>();
const share = computed(() => {
  const unneeded = 100 - Math.ceil((100 * listPx) / Math.max(1, height.value));
  return chosenShare.value ?? Math.min(SHARE.max, Math.max(diffShare, unneeded));
});
</script>

<template>
  <div ref="frame" class="list-with-diff">
    <Splitter
      direction="vertical"
      of="second"
      :model-value="share"
      :label="t('common.resizeDiff')"
      :min="SHARE.min"
      :max="SHARE.max"
      :single="hidesDiff"
      @choose="chosenShare = $event"
    >
      <template #first><slot name="list" /></template>
      <template #second><slot name="diff" /></template>
    </Splitter>
  </div>
</template>

<style scoped>
.list-with-diff {
  position: relative;
}

.list-with-diff > .splitter {
  position: absolute;
  inset: 0;
}
</style>
