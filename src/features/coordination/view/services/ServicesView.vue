<script setup lang="ts">
/** The Services view. It lists the registered services, their instances, and whether each instance is connected. */
import { computed, ref } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useCoordinationStore, getEmptyRecipeListReason, type Finding } from '../store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import { useReferenceTimeForAgesMs } from '#app/connections/view/use-reference-time-for-ages-ms.ts';
import RecipeScanNotes from '../locks/RecipeScanNotes.vue';
import RecipeScanStatus from '../locks/RecipeScanStatus.vue';
import RecipeFindingList from '../locks/RecipeFindingList.vue';
import { selectRecipeFindings, filterRecipes } from '../locks/lock-rows.ts';
import RecipeScanDialog from '../locks/RecipeScanDialog.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import { locksAndServicesToolbarSlot } from '../extensions.ts';
import MissingServerSettingNote from '#features/sessions/view/MissingServerSettingNote.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import NamingServiceTables from './NamingServiceTables.vue';
import RegisterServiceDialog from './RegisterServiceDialog.vue';
import {
  buildServiceInstanceRows,
  isServiceConsumerRow,
  getUniqueServiceNames,
  estimateInstanceCallShare,
  getServiceInstanceState,
  getServiceInstanceVersion,
  type ServiceInstanceRow,
} from './service-rows.ts';
import ServiceInstanceDetail from './ServiceInstanceDetail.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { span, number, percent } = useFormat();
const store = useCoordinationStore();
const workbench = useWorkbenchStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const nowMs = useReferenceTimeForAgesMs(connectionId);

const filterText = ref<string>('');
const selected = ref<string | null>(null);
const searching = ref<boolean>(false);
const registering = ref<boolean>(false);

const onScreen = useIsOnScreen();
const { status, isDelayed } = store.use(connectionId, () => onScreen.value);
const state = computed(() => store.of(connectionId));
const findings = computed(() => (state.value.report === null ? [] : selectRecipeFindings(state.value.report, true)));
const services = computed(() => (state.value.report?.found ?? []).filter(({ kind }) => kind === 'service'));
const namingRecipes = computed(() =>
  (state.value.report?.found ?? []).filter(({ kind }) => kind === 'nameTable' || kind === 'sequence'),
);
const names = computed(() => getUniqueServiceNames(services.value));
const rows = computed(() => buildServiceInstanceRows(filterRecipes(services.value, filterText.value)));
const keyOf = ({ service, instance }: ServiceInstanceRow): string => instance?.node ?? service.path;
const selectedRow = computed(() => rows.value.find((row) => keyOf(row) === selected.value));

const title = computed(() => {
  if (state.value.report === null) return t('coordination.services.title.reading');
  if (services.value.length === 0) return t(`coordination.services.title.${getEmptyRecipeListReason(state.value)}`);
  const instances = services.value.reduce((sum, { holdersTotal }) => sum + holdersTotal, 0);
  return count('coordination.services.title.instances', instances, {
    services: count('coordination.services.title.all', services.value.length),
  });
});
const getAgeMs = ({ instance }: ServiceInstanceRow): number =>
  instance?.sinceMs == null ? -1 : nowMs.value - instance.sinceMs;
function formatCallShare(row: ServiceInstanceRow): string {
  if (isServiceConsumerRow(row)) return t('coordination.services.consumer');
  const share = row.instance && estimateInstanceCallShare(row.service, row.instance, nowMs.value);
  return share === null ? '' : percent(share);
}
const columns = computed((): TableColumn<ServiceInstanceRow>[] => [
  { key: 'instance', label: t('coordination.services.column.instance') },
  {
    key: 'version',
    label: t('coordination.services.column.version'),
    spare: true,
    text: ({ instance }) => (instance === null ? '' : escapeForDisplay(getServiceInstanceVersion(instance))),
  },
  {
    key: 'share',
    spare: true,
    importance: 2,
    label: t('coordination.services.column.share'),
    numeric: true,
    text: formatCallShare,
  },
  {
    key: 'since',
    spare: true,
    importance: 1,
    label: t('coordination.services.column.since'),
    numeric: true,
    text: (row) => (getAgeMs(row) < 0 ? '' : span(getAgeMs(row))),
    compare: (a, b) => getAgeMs(b) - getAgeMs(a),
  },
  { key: 'state', kind: 'whole', label: t('coordination.services.column.state') },
]);
/** Hides the columns that are empty in every row. */
const visibleColumns = computed(() =>
  columns.value.filter(({ text }) => text === undefined || rows.value.some((row) => text(row) !== '')),
);
function getGroupLabel({ service }: ServiceInstanceRow): string {
  const { holders, holdersTotal, path } = service;
  const name = escapeForDisplay(names.value.get(service) ?? path);
  return holders.length === holdersTotal
    ? name
    : `${name} (${t('coordination.services.partly', { shown: number(holders.length), total: number(holdersTotal) })})`;
}

function describeApplications({
  applications,
  instances,
}: NonNullable<ServiceInstanceRow['service']['dubbo']>): string {
  if (instances === null) return t('coordination.services.noProviderUrl');
  return count('coordination.services.applicationInstances', instances, {
    applications: escapeForDisplay(applications.join(', ')),
  });
}

/** Selects the instance that a finding refers to. If there is none, opens the finding's znode. */
function showFinding({ subject, paths: [first] }: Finding): void {
  if (first !== undefined) {
    filterText.value = '';
    selected.value = first;
  } else if (subject.kind === 'node') workbench.openNode(connectionId, subject.path);
}

function selectNewInstance(path: string): void {
  selected.value = path;
  void store.refresh(connectionId);
}
</script>

<template>
  <ViewPage
    :label="t('coordination.view.services.name')"
    :title="title"
    :waiting="state.report === null"
    :failure="state.failure"
    :failed="t('coordination.services.failed')"
    :refresh="() => store.refresh(connectionId)"
  >
    <template #tools>
      <FilterField
        v-if="services.length + namingRecipes.length > 0"
        v-model="filterText"
        :label="t('coordination.services.filter')"
      />
      <Button v-if="access.canSubmit" @click="registering = true">{{
        t('coordination.services.register.open')
      }}</Button>
      <SlotOutlet :of="locksAndServicesToolbarSlot" :props="{ connectionId, recipe: 'service' }" />
      <RefreshControl
        :at-ms="state.report?.atMs"
        :requests="state.report?.requests"
        :disabled="state.searched !== null"
        @refresh="store.refresh(connectionId)"
      />
    </template>
    <template #about
      ><RecipeScanStatus
        :connection-id="connectionId"
        :is-delayed="isDelayed"
        :is-stale="status === 'stale'"
        @further="searching = true"
    /></template>

    <RecipeScanNotes :connection-id="connectionId" />
    <RecipeFindingList
      v-if="findings.length > 0"
      :connection-id="connectionId"
      :findings="findings"
      :scanned-paths="state.report?.scannedPaths ?? []"
      :now-ms="nowMs"
      :can-write="access.canSubmit"
      @show="showFinding"
    />
    <MissingServerSettingNote
      v-if="state.report?.setting && services.length > 0"
      :connection-id="connectionId"
      :title="t('coordination.locks.untold.title')"
      :text="t('coordination.locks.untold.text')"
      :setting="state.report.setting"
    />
    <DataTable
      v-if="services.length > 0"
      v-model:selected="selected"
      table-id="services"
      :label="t('coordination.view.services.name')"
      :columns="visibleColumns"
      :rows="rows"
      filtered
      :key-of="keyOf"
      :group-of="getGroupLabel"
      :counts="(row: ServiceInstanceRow) => row.instance !== null && !isServiceConsumerRow(row)"
    >
      <template #instance="{ row }">
        <span v-if="row.instance" class="mono"
          >{{ formatZnodeLabel(row.instance.instance?.address || row.instance.node) }}
          <span v-if="row.instance.instance?.id !== row.instance.instance?.address" class="id">{{
            escapeForDisplay(row.instance.instance?.id ?? '')
          }}</span></span
        >
        <span v-else-if="row.service.dubbo && row.service.dubbo.instances !== 0"
          >{{ describeApplications(row.service.dubbo)
          }}<ConfidenceBadge :confidence="row.service.dubbo.exportConfidence"
        /></span>
        <span v-else class="text-danger">{{ t('coordination.services.none') }}</span>
      </template>
      <template #state="{ row }"
        ><span v-if="row.instance" class="state" :class="getServiceInstanceState(row.instance)">{{
          t(`coordination.services.state.${getServiceInstanceState(row.instance)}`)
        }}</span></template
      >
    </DataTable>
    <EmptyState
      v-else-if="state.report?.incomplete.length === 0 && !state.search"
      compact
      drawing="empty"
      :text="t('coordination.services.where')"
    />
    <NamingServiceTables
      :found="filterRecipes(namingRecipes, filterText)"
      @open="workbench.openNode(connectionId, $event)"
    />

    <template #detail>
      <ServiceInstanceDetail
        v-if="selectedRow?.instance"
        :connection-id="connectionId"
        :service="selectedRow.service"
        :instance="selectedRow.instance"
        @close="selected = null"
      />
      <RegisterServiceDialog
        v-if="registering"
        :connection-id="connectionId"
        :services="services"
        :first="selectedRow?.service.path ?? '/services/'"
        @registered="selectNewInstance"
        @close="registering = false"
      />
      <RecipeScanDialog v-if="searching" :connection-id="connectionId" @close="searching = false" />
    </template>
  </ViewPage>
</template>

<style scoped>
.id {
  color: var(--text-faint);
}

.state::before {
  display: inline-block;
  width: 7px;
  height: 7px;
  margin-inline-end: 6px;
  border-radius: 50%;
  background: var(--text-faint);
  content: '';
}

.alive::before {
  background: var(--success);
}

.gone::before {
  background: var(--danger);
}

.persistent::before,
.off::before {
  background: var(--warning);
}
</style>
