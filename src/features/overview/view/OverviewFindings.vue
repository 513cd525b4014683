<script setup lang="ts">
/** The Overview's list of findings, each with a link to the view that explains it. */
import { computed } from 'vue';
import type { DisplayedServer } from '#app/ensemble/view/use-displayed-servers.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useHealthStore } from '../../health/view/store.ts';
import { useLensesStore } from '../../lenses/view/store.ts';
import { listUncheckedProducts } from './product-findings.ts';
import { useOverviewStore } from './store.ts';
import { useOverviewFindings } from './use-overview-findings.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { connectionId, servers, queryFailed } = defineProps<{
  connectionId: string;
  servers: readonly DisplayedServer[];
  /** Whether the last query of the servers failed. An empty list then does not mean that there are no problems. */
  queryFailed: boolean;
}>();
const { t } = useText();
const { number } = useFormat();
const health = useHealthStore();
const lenses = useLensesStore();
const overview = useOverviewStore();
const findings = useOverviewFindings(connectionId, () => servers);
const emptyText = computed(() => {
  if (findings.value.length > 0) return undefined;
  if (queryFailed) return t('overview.findingsUnknown');
  const detection = lenses.of(connectionId);
  const { usages, incomplete = [], failure } = overview.of(connectionId);
  if (servers.length === 0) return t('common.loading');
  const unchecked = listUncheckedProducts(connectionId);
  if (unchecked.length > 0) return t('overview.noFindingsYet', { names: unchecked.join(t('common.list')) });
  const isComplete =
    detection.search?.incomplete.length === 0 &&
    usages !== null &&
    incomplete.length === 0 &&
    (detection.failure ?? failure) === null;
  if (isComplete && isViewer()) return t('overview.noFindingsForViewer');
  return t(isComplete ? 'overview.noFindings' : 'overview.noFindingsInPart');
});
</script>

<template>
  <ViewSection
    :title="t('overview.findings')"
    :note="findings.length > 0 ? number(findings.length) : undefined"
    :empty-text="emptyText"
  >
    <template v-if="!isViewer()" #actions>
      <button type="button" class="link" @click="health.show(connectionId, 'checks')">
        {{ t('overview.openChecks') }}
      </button>
    </template>
    <ul>
      <FindingRow
        v-for="{ key, severity, confidence, title, text, actionLabel, run } in findings"
        :key="key"
        :severity="severity"
        :confidence="confidence"
        :title="title"
        :text="text"
        :repair="actionLabel"
        @repair="run"
      />
    </ul>
  </ViewSection>
</template>

<style scoped>
ul > .finding {
  align-items: center;
  padding: 6px var(--s-3);
}

ul > .finding:last-child {
  border-bottom: 0;
}

.finding :deep(.says > :first-child) {
  font-weight: var(--weight-medium);
}

.finding :deep(.link) {
  font-size: var(--text-sm);
}
</style>
