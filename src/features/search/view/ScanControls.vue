<script setup lang="ts">
/** The controls of a search or a size analysis: the speed, and Pause and Stop buttons while the scan is running. */
import { Pause, Play } from '@lucide/vue';
import { computed } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { THROTTLED_SCAN_NODES_PER_SECOND, type ScanController } from './scan-controller.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { walk } = defineProps<{ walk: ScanController }>();
const { t } = useText();
const { number } = useFormat();
const speedOptions = computed(() =>
  (['gentle', 'quick'] as const).map((value) => ({
    value,
    label: t(`search.walk.${value}`),
    title: t(`search.walk.${value}Text`, { rate: number(THROTTLED_SCAN_NODES_PER_SECOND) }),
  })),
);
const paused = computed(() => walk.state.phase === 'paused');
</script>

<template>
  <SegmentedSwitch
    v-if="!isViewer()"
    :model-value="walk.state.pace"
    :label="t('search.walk.pace')"
    :options="speedOptions"
    @update:model-value="walk.setSpeed($event)"
  />
  <template v-if="walk.isActive">
    <Button
      v-if="!isViewer()"
      size="small"
      :icon="paused ? Play : Pause"
      @click="walk.setSpeed(walk.state.pace, !paused)"
      >{{ t(paused ? 'search.walk.resume' : 'search.walk.pause') }}</Button
    >
    <Button size="small" @click="walk.stop()">{{ t('search.walk.stop') }}</Button>
  </template>
</template>
