<script setup lang="ts">
/** Marks a view whose content may differ from the server. Show it while a subscription's status is `stale`. */
import { useIntervalFn } from '@vueuse/core';
import { computed, shallowRef } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import Badge from '../base/Badge.vue';

const { readAtMs = undefined } = defineProps<{
  /** Shows the weaker mark of a subscription that is live, but whose polling is delayed. */
  delayed?: boolean;
  /** Set this while disconnected. The banner is the warning then, and the badge only gives the age. */
  isQuiet?: boolean;
  /** When the content was last known to be current. The badge then shows its age. */
  readAtMs?: number | undefined;
}>();
const { t } = useText();
const { span } = useFormat();

const nowMs = shallowRef(Date.now());
useIntervalFn(() => (nowMs.value = Date.now()), 1_000);
const label = computed(() =>
  readAtMs === undefined
    ? t('common.stale')
    : t('common.staleAge', { age: span(Math.max(1_000, nowMs.value - readAtMs)) }),
);
</script>

<template>
  <Badge v-if="delayed" :title="t('common.delayedHint')">{{ t('common.delayed') }}</Badge>
  <Badge v-else :variant="isQuiet ? undefined : 'warning'" data-stale :title="t('common.staleHint')">{{ label }}</Badge>
</template>
