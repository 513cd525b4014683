<script setup lang="ts">
/** Which services are offered, by which instances, and whether those live. */
import { computed, ref } from 'vue';
import { visible } from '../../../model/visible-text.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useCoordinationStore, type Finding } from '../../stores/coordination.ts';
import { useWorkbenchStore } from '../../stores/workbench.ts';
import ErrorNote from '../base/ErrorNote.vue';
import { whileOnScreen } from '../base/use-on-screen.ts';
import { useSeconds } from '../base/use-seconds.ts';
import CoordinationAbout from '../locks/CoordinationAbout.vue';
import FindingList from '../locks/FindingList.vue';
import { findingsOf, matching } from '../locks/lock-rows.ts';
import SearchDialog from '../locks/SearchDialog.vue';
import { useNodeAccess } from '../node/use-node-access.ts';
import TryButton from '../practice/TryButton.vue';
import DataTable from '../view/DataTable.vue';
import FilterField from '../view/FilterField.vue';
import type { Column } from '../view/table-rows.ts';
import ViewPage from '../view/ViewPage.vue';
import { instanceRows, serviceName, stateOf, versionOf, type InstanceRow } from './service-rows.ts';
import ServiceDetail from './ServiceDetail.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { span } = useFormat();
const store = useCoordinationStore();
const workbench = useWorkbenchStore();
const access = useNodeAccess(() => connectionId, () => '/');
const nowMs = useSeconds();

const typed = ref<string>('');
const selected = ref<string | null>(null);
const searching = ref<boolean>(false);

const facts = computed(() => store.of(connectionId));
const findings = computed(() => (facts.value.report === null ? [] : findingsOf(facts.value.report, true)));
const services = computed(() => (facts.value.report?.found ?? []).filter(({ kind }) => kind === 'service'));
const rows = computed(() => instanceRows(matching(services.value, typed.value)));
const keyOf = ({ service, instance }: InstanceRow): string => instance?.node ?? service.path;
const shown = computed(() => rows.value.find((row) => keyOf(row) === selected.value));

const title = computed(() => {
  if (facts.value.report === null) return t('services.title.reading');
  if (services.value.length === 0) return t(facts.value.search === null ? 'services.title.none' : 'services.title.reading');
  const instances = services.value.reduce((sum, { holdersTotal }) => sum + holdersTotal, 0);
  return count('services.title.instances', instances, { services: count('services.title.all', services.value.length) });
});
const sinceMs = ({ instance }: InstanceRow): number => (instance?.sinceMs == null ? -1 : nowMs.value - instance.sinceMs);
const columns = computed((): Column<InstanceRow>[] => [
  { key: 'instance', label: t('services.column.instance'), width: 'minmax(140px, 2fr)' },
  { key: 'version', label: t('services.column.version'), width: 'minmax(60px, 1fr)', spare: true, text: ({ instance }) => (instance === null ? '' : visible(versionOf(instance))) },
  { key: 'since', label: t('services.column.since'), width: '80px', numeric: true, text: (row) => (sinceMs(row) < 0 ? '' : span(sinceMs(row))), compare: (a, b) => sinceMs(b) - sinceMs(a) },
  { key: 'state', label: t('services.column.state'), width: 'minmax(100px, 1fr)' },
]);
const groupOf = ({ service }: InstanceRow): string => visible(serviceName(service));

function show({ subject }: Finding): void {
  if (subject.kind === 'node') workbench.openNode(connectionId, subject.path);
}

whileOnScreen(() => store.look(connectionId), () => store.leave(connectionId));
</script>

<template>
  <ViewPage :label="t('view.services.name')" :title="title">
    <template #tools>
      <FilterField v-if="services.length > 0" v-model="typed" :label="t('services.filter')" />
      <TryButton :connection-id="connectionId" recipe="service" />
    </template>
    <template #about><CoordinationAbout :connection-id="connectionId" @further="searching = true" /></template>

    <ErrorNote v-if="facts.failure" :failure="facts.failure" :title="t('locks.failed')" />
    <FindingList
      v-if="findings.length > 0"
      :connection-id="connectionId"
      :findings="findings"
      :places="facts.report?.places ?? []"
      :now-ms="nowMs"
      :can-write="access.canWrite"
      @show="show"
    />
    <DataTable v-if="services.length > 0" v-model:selected="selected" :label="t('view.services.name')" :columns="columns" :rows="rows" :key-of="keyOf" :group-of="groupOf" :counts="(row: InstanceRow) => row.instance !== null">
      <template #instance="{ row }">
        <span v-if="row.instance" class="mono">{{ visible(row.instance.instance?.address || row.instance.node) }} <span class="id">{{ visible(row.instance.instance?.id ?? '') }}</span></span>
        <span v-else class="wrong">{{ t('services.none') }}</span>
      </template>
      <template #state="{ row }"><span v-if="row.instance" class="state" :class="stateOf(row.instance)">{{ t(`services.state.${stateOf(row.instance)}`) }}</span></template>
    </DataTable>
    <p v-else-if="facts.report && !facts.search" class="nothing">{{ t('services.where') }}</p>

    <template #detail>
      <ServiceDetail v-if="shown?.instance" :connection-id="connectionId" :service="shown.service" :instance="shown.instance" @close="selected = null" />
      <SearchDialog v-if="searching" :connection-id="connectionId" @close="searching = false" />
    </template>
  </ViewPage>
</template>

<style scoped>
.nothing {
  color: var(--text-muted);
}

.id {
  color: var(--text-faint);
}

.wrong {
  color: var(--danger);
}

.state::before {
  display: inline-block;
  width: 7px;
  height: 7px;
  margin-inline-end: 6px;
  border-radius: 50%;
  background: var(--text-faint);
  content: "";
}

.alive::before {
  background: var(--success);
}

.gone::before {
  background: var(--danger);
}

.lasting::before,
.off::before {
  background: var(--warning);
}
</style>
