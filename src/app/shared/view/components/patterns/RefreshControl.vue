<script setup lang="ts">
/**
 * The time of the last read and a Refresh button, for the header of a view. The number of requests that the read needed
 * is in the tooltip of the time.
 */
import { RefreshCw } from '@lucide/vue';
import { computed } from 'vue';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import Button from '../base/Button.vue';

const { atMs = null, requests = null } = defineProps<{
  atMs?: number | null | undefined;
  requests?: number | null | undefined;
  busy?: boolean | undefined;
  disabled?: boolean | undefined;
}>();
const emit = defineEmits<{ refresh: [] }>();
const { t, count } = useText();
const { time } = useFormat();
const cost = computed(() => (requests === null ? undefined : count('common.requestCount', requests)));
</script>

<template>
  <span v-if="atMs" class="updated numeric" :title="cost">{{ t('common.updatedAt', { time: time(atMs) }) }}</span>
  <Button :icon="RefreshCw" :busy="busy" :disabled="disabled" :aria-description="cost" @click="emit('refresh')">{{
    t('common.refresh')
  }}</Button>
</template>

<style scoped>
.updated {
  color: var(--text-muted);
  font-size: var(--text-sm);
  white-space: nowrap;
}
</style>
