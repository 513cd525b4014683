<script setup lang="ts">
/** Shows when the settings were read, and whether the result was truncated. */
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import Spinner from '../../../app/view/components/base/Spinner.vue';
import { MAX_CONFIG_ZNODE_READ_LIMIT, type ConfigSubtreeReadResult } from './store.ts';

defineProps<{ reading: ConfigSubtreeReadResult }>();
/** The `read` event carries the maximum number of znodes to read. */
const emit = defineEmits<{ read: [nodesMax: number] }>();
const { t } = useText();
const { time, number } = useFormat();
</script>

<template>
  <template v-if="reading.report">
    <span>{{ t('configuration.readAt', { time: time(reading.report.atMs) }) }}</span>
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
  <Spinner v-if="reading.busy" />
</template>

<style scoped>
.partly {
  color: var(--warning);
}
</style>
