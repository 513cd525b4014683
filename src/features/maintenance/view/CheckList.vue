<script setup lang="ts">
/** A list of checks, each with its state and detail. */
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { MaintenanceCheck } from '../contract/stop-verdict.ts';
import { checkMessages } from '../core/check-messages.ts';
import CheckIcon from './CheckIcon.vue';

const {
  checks,
  isRunning = false,
  formatDetail = (text) => text,
} = defineProps<{
  checks: readonly MaintenanceCheck[];
  /** Whether the first pending check is in progress. */
  isRunning?: boolean | undefined;
  /** A remark after the checks. */
  note?: string | undefined;
  formatDetail?: (text: string) => string;
}>();
const { t, translateBackend } = useText();
const running = computed(() => (isRunning ? checks.find(({ state }) => state === 'pending') : undefined));

function describe({ state, detail }: MaintenanceCheck): string {
  const text = detail === null ? '' : formatDetail(translateBackend(detail));
  return state === 'waived' ? t('maintenance.stop.waived', { detail: text }) : text;
}
</script>

<template>
  <ul class="checks selectable">
    <li v-for="check in checks" :key="check.name">
      <span class="name">
        <CheckIcon :state="check === running ? 'running' : check.state" labelled />{{
          translateBackend(checkMessages[check.name]())
        }}
      </span>
      <span class="detail numeric">{{ describe(check) }}</span>
    </li>
    <li v-if="note">
      <span class="name"><CheckIcon state="waived" />{{ note }}</span>
    </li>
  </ul>
</template>

<style scoped>
.checks {
  font-size: var(--text-sm);
  white-space: normal;
}

li {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 var(--s-3);
  padding-block: 3px;
}

.name {
  display: flex;
  align-items: center;
  gap: var(--s-2);
}

.detail {
  padding-inline-start: 22px;
  color: var(--text-muted);
  overflow-wrap: anywhere;
}
</style>
