<script setup lang="ts">
/** Shows when the settings were read, how many requests that took, and whether the result was truncated. */
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { MAX_CONFIG_ZNODE_READ_LIMIT, type ConfigSubtreeReadResult } from './store.ts';

defineProps<{ reading: ConfigSubtreeReadResult }>();
/** The `read` event carries the maximum number of znodes to read, or undefined to keep the previous limit. */
const emit = defineEmits<{ read: [nodesMax?: number] }>();
const { t, count } = useText();
const { time, number } = useFormat();
</script>

<template>
  <template v-if="reading.report">
    <span>{{ count('common.readWith', reading.report.requests, { time: time(reading.report.atMs) }) }}</span>
    <span v-if="reading.report.more" class="partly">{{
      t('configuration.more', { n: number(reading.report.nodes) })
    }}</span>
    <button
      v-if="reading.report.more && reading.nodesMax < MAX_CONFIG_ZNODE_READ_LIMIT"
      type="button"
      class="link"
      :disabled="reading.busy"
      @click="emit('read', MAX_CONFIG_ZNODE_READ_LIMIT)"
    >
      {{ t('configuration.further', { n: number(MAX_CONFIG_ZNODE_READ_LIMIT) }) }}
    </button>
  </template>
  <button type="button" class="link" :disabled="reading.busy" @click="emit('read')">
    {{ t(reading.busy ? 'common.loading' : 'common.readAgain') }}
  </button>
</template>

<style scoped>
.partly {
  color: var(--warning);
}
</style>
