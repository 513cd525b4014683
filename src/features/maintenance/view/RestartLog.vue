<script setup lang="ts">
/** The log of a rolling restart, newest entry first. */
import { saveLocalFileOrShowError } from '#app/shared/view/base/local-files.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { RestartLogEntry } from '../contract/restart-run.ts';

const { entries } = defineProps<{ entries: readonly RestartLogEntry[] }>();
const { t, translateBackend } = useText();
const { time } = useFormat();

function exportLog(): void {
  const lines = entries.map(
    ({ atMs, server, message }) =>
      `${new Date(atMs).toISOString()}\t${translateBackend(server)}\t${translateBackend(message)}\n`,
  );
  saveLocalFileOrShowError('rolling-restart.log', new TextEncoder().encode(lines.join('')));
}
</script>

<template>
  <ViewSection :title="t('maintenance.log.title')">
    <template #actions>
      <button type="button" class="link" @click="exportLog">{{ t('maintenance.log.export') }}</button>
    </template>
    <table class="selectable" :aria-label="t('maintenance.log.title')">
      <thead class="sr-only">
        <tr>
          <th scope="col">{{ t('maintenance.log.time') }}</th>
          <th scope="col">{{ t('maintenance.plan.server') }}</th>
          <th scope="col">{{ t('maintenance.log.message') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ atMs, server, message }, index) in entries.toReversed()" :key="entries.length - index">
          <td class="time muted numeric">{{ time(atMs) }}</td>
          <td class="server">{{ translateBackend(server) }}</td>
          <td class="break-anywhere">{{ translateBackend(message) }}</td>
        </tr>
      </tbody>
    </table>
  </ViewSection>
</template>

<style scoped>
table {
  width: 100%;
  font-size: var(--text-sm);
}

td {
  padding: var(--s-1) var(--s-3);
  vertical-align: top;
}

tr + tr {
  border-top: 1px solid var(--line);
}

.time,
.server {
  width: 1%;
  padding-inline-end: var(--s-2);
  white-space: nowrap;
}
</style>
