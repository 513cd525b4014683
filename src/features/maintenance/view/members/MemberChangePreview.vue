<script setup lang="ts">
/** Shows what a membership change leads to: the quorum, the warnings, the affected clients and the remaining steps. */
import { computed } from 'vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { MemberChangePreview, RemainingClients } from '../../contract/members.ts';
import MemberLines from './MemberLines.vue';

const QUORUM_ROWS = ['voters', 'observers', 'quorum', 'toleratedFailures'] as const;
const MAX_SHOWN_CLIENTS = 20;

const { preview, clients } = defineProps<{ preview: MemberChangePreview; clients: RemainingClients | null }>();
const { t, count, translateBackend } = useText();
const toSentence = (message: KeyedMessage): string =>
  t('maintenanceMembers.sentence', { text: translateBackend(message) });
const shownClients = computed(() => clients?.clients?.slice(0, MAX_SHOWN_CLIENTS) ?? []);
const moreClients = computed(() => (clients?.clients == null ? 0 : (clients.count ?? 0) - shownClients.value.length));
const findings = computed(() => [
  ...preview.warnings.map((message) => ({ severity: 'warning' as const, title: toSentence(message) })),
  ...preview.notes.map((message) => ({ severity: 'info' as const, title: toSentence(message) })),
]);
</script>

<template>
  <div class="result">
    <section v-if="preview.steps.length > 0">
      <h3 class="part-title">{{ t('maintenanceMembers.quorum.title') }}</h3>
      <table class="text-sm">
        <thead>
          <tr>
            <td />
            <th scope="col">{{ t('maintenanceMembers.quorum.before') }}</th>
            <th scope="col">{{ t('maintenanceMembers.quorum.after') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in QUORUM_ROWS" :key="row">
            <th scope="row">{{ t(`maintenanceMembers.quorum.${row}`) }}</th>
            <td class="numeric">{{ preview.before[row] ?? t('maintenanceMembers.quorum.weighted') }}</td>
            <td class="numeric" :class="{ 'text-strong': preview.before[row] !== preview.after[row] }">
              {{ preview.after[row] ?? t('maintenanceMembers.quorum.weighted') }}
            </td>
          </tr>
        </tbody>
      </table>
    </section>
    <section class="configuration">
      <h3 class="part-title">{{ t('maintenanceMembers.configuration') }}</h3>
      <MemberLines :text="preview.configuration" />
    </section>
  </div>
  <ul v-if="findings.length > 0" class="findings">
    <FindingRow v-for="{ severity, title } in findings" :key="title" :severity="severity" :title="title" />
  </ul>
  <section v-if="clients" class="selectable">
    <h3 class="part-title">{{ t('maintenanceMembers.clients') }}</h3>
    <p>{{ toSentence(clients.message) }}</p>
    <ul v-if="shownClients.length > 0" class="clients mono">
      <li v-for="{ address, session } in shownClients" :key="address">
        {{ translateBackend(address) }} <span class="muted">{{ formatHexId(session) }}</span>
      </li>
    </ul>
    <p v-if="moreClients > 0" class="muted">{{ count('maintenanceMembers.moreClients', moreClients) }}</p>
  </section>
  <section v-if="preview.steps.length > 1">
    <h3 class="part-title">{{ t('maintenanceMembers.steps') }}</h3>
    <ol class="steps">
      <li v-for="(step, index) in preview.steps" :key="index">
        <details v-if="'host' in step">
          <summary>{{ translateBackend(step.message) }}</summary>
          <MemberLines :text="step.configuration" />
        </details>
        <template v-else>{{ translateBackend(step.message) }}</template>
      </li>
    </ol>
  </section>
</template>

<style scoped>
.result {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-4);
}

.configuration {
  flex: 1 1 360px;
  min-width: 0;
}

h3 {
  margin-block-end: var(--s-2);
}

tbody tr {
  border-block-start: 1px solid var(--line);
}

th,
td {
  height: var(--row);
  padding-inline-start: var(--s-3);
  text-align: end;
}

th {
  color: var(--text-muted);
  font: inherit;
}

th[scope='row'] {
  padding-inline-start: 0;
  text-align: start;
}

.findings > li {
  min-height: 0;
}

.clients {
  margin-block-start: var(--s-1);
  columns: 300px;
}

.steps {
  padding-inline-start: var(--s-6);
  line-height: var(--row);
  list-style: decimal;
}

summary {
  cursor: pointer;
}
</style>
