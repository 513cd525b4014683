<script setup lang="ts">
/** The Services view. It lists the registered services, their instances, and whether each instance is connected. */
import { computed, ref } from 'vue';
import { visible } from '../../../../core/model/visible-text.ts';
import { useFormat } from '../../../../app/view/i18n/use-format.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import { useCoordinationStore, whyNone, type Finding } from '../store.ts';
import { useWorkbenchStore } from '../../../../app/view/stores/workbench.ts';
import Button from '../../../../app/view/components/base/Button.vue';
import EmptyState from '../../../../app/view/components/base/EmptyState.vue';
import { whileOnScreen } from '../../../../app/view/components/base/use-on-screen.ts';
import { useSourceTime } from '../../../../app/view/components/base/use-source-time.ts';
import CoordinationAbout from '../locks/CoordinationAbout.vue';
import FindingList from '../locks/FindingList.vue';
import { findingsOf, matching } from '../locks/lock-rows.ts';
import SearchDialog from '../locks/SearchDialog.vue';
import { useNodeAccess } from '../../../../app/view/components/node/use-node-access.ts';
import SlotOutlet from '../../../../app/view/components/base/SlotOutlet.vue';
import { recipeToolsSlot } from '../extensions.ts';
import MissingSetting from '../../../sessions/view/MissingSetting.vue';
import ConfidenceBadge from '../../../../app/view/components/patterns/ConfidenceBadge.vue';
import DataTable from '../../../../app/view/components/patterns/DataTable.vue';
import FilterField from '../../../../app/view/components/patterns/FilterField.vue';
import type { Column } from '../../../../app/view/components/patterns/table-rows.ts';
import ViewPage from '../../../../app/view/components/patterns/ViewPage.vue';
import NamingTables from './NamingTables.vue';
import RegisterDialog from './RegisterDialog.vue';
import {
  instanceRows,
  isConsumer,
  serviceNames,
  shareOf,
  stateOf,
  versionOf,
  type InstanceRow,
} from './service-rows.ts';
import ServiceDetail from './ServiceDetail.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const { span, number, percent } = useFormat();
const store = useCoordinationStore();
const workbench = useWorkbenchStore();
const access = useNodeAccess(
  () => connectionId,
  () => '/',
);
const nowMs = useSourceTime(connectionId);

const typed = ref<string>('');
const selected = ref<string | null>(null);
const searching = ref<boolean>(false);
const registering = ref<boolean>(false);

const facts = computed(() => store.of(connectionId));
const findings = computed(() => (facts.value.report === null ? [] : findingsOf(facts.value.report, true)));
const services = computed(() => (facts.value.report?.found ?? []).filter(({ kind }) => kind === 'service'));
const naming = computed(() =>
  (facts.value.report?.found ?? []).filter(({ kind }) => kind === 'nameTable' || kind === 'sequence'),
);
const names = computed(() => serviceNames(services.value));
const rows = computed(() => instanceRows(matching(services.value, typed.value)));
const keyOf = ({ service, instance }: InstanceRow): string => instance?.node ?? service.path;
const shown = computed(() => rows.value.find((row) => keyOf(row) === selected.value));

const title = computed(() => {
  if (facts.value.report === null) return t('coordination.services.title.reading');
  if (services.value.length === 0) return t(`coordination.services.title.${whyNone(facts.value)}`);
  const instances = services.value.reduce((sum, { holdersTotal }) => sum + holdersTotal, 0);
  return count('coordination.services.title.instances', instances, {
    services: count('coordination.services.title.all', services.value.length),
  });
});
const sinceMs = ({ instance }: InstanceRow): number =>
  instance?.sinceMs == null ? -1 : nowMs.value - instance.sinceMs;
function shareText(row: InstanceRow): string {
  if (isConsumer(row)) return t('coordination.services.consumer');
  const share = row.instance && shareOf(row.service, row.instance, nowMs.value);
  return share === null ? '' : percent(share);
}
const columns = computed((): Column<InstanceRow>[] => [
  { key: 'instance', label: t('coordination.services.column.instance'), width: 'minmax(140px, 2fr)' },
  {
    key: 'version',
    label: t('coordination.services.column.version'),
    width: 'minmax(60px, 1fr)',
    spare: true,
    text: ({ instance }) => (instance === null ? '' : visible(versionOf(instance))),
  },
  { key: 'share', label: t('coordination.services.column.share'), width: '100px', numeric: true, text: shareText },
  {
    key: 'since',
    label: t('coordination.services.column.since'),
    width: '80px',
    numeric: true,
    text: (row) => (sinceMs(row) < 0 ? '' : span(sinceMs(row))),
    compare: (a, b) => sinceMs(b) - sinceMs(a),
  },
  { key: 'state', label: t('coordination.services.column.state'), width: 'minmax(100px, 1fr)' },
]);
/** Hides the columns that are empty in every row. */
const toldColumns = computed(() =>
  columns.value.filter(({ text }) => text === undefined || rows.value.some((row) => text(row) !== '')),
);
function groupOf({ service }: InstanceRow): string {
  const { holders, holdersTotal, path } = service;
  const name = visible(names.value.get(service) ?? path);
  return holders.length === holdersTotal
    ? name
    : `${name} (${t('coordination.services.partly', { shown: number(holders.length), total: number(holdersTotal) })})`;
}

function describeApplications({ applications, instances }: NonNullable<InstanceRow['service']['dubbo']>): string {
  if (instances === null) return t('coordination.services.noProviderUrl');
  return count('coordination.services.applicationInstances', instances, {
    applications: visible(applications.join(', ')),
  });
}

/** Selects the instance that a finding refers to. If there is none, opens the finding's znode. */
function show({ subject, paths: [first] }: Finding): void {
  if (first !== undefined) {
    typed.value = '';
    selected.value = first;
  } else if (subject.kind === 'node') workbench.openNode(connectionId, subject.path);
}

function showNew(path: string): void {
  selected.value = path;
  void store.refresh(connectionId);
}

whileOnScreen(
  () => store.look(connectionId),
  () => store.leave(connectionId),
);
</script>

<template>
  <ViewPage
    :label="t('coordination.view.services.name')"
    :title="title"
    :waiting="facts.report === null"
    :failure="facts.failure"
    :failed="t('coordination.services.failed')"
    :refresh="() => store.refresh(connectionId)"
  >
    <template #tools>
      <FilterField
        v-if="services.length + naming.length > 0"
        v-model="typed"
        :label="t('coordination.services.filter')"
      />
      <Button v-if="access.canWrite" size="small" @click="registering = true">{{
        t('coordination.services.register.open')
      }}</Button>
      <SlotOutlet :of="recipeToolsSlot" :props="{ connectionId, recipe: 'service' }" />
    </template>
    <template #about><CoordinationAbout :connection-id="connectionId" @further="searching = true" /></template>

    <FindingList
      v-if="findings.length > 0"
      :connection-id="connectionId"
      :findings="findings"
      :places="facts.report?.places ?? []"
      :now-ms="nowMs"
      :can-write="access.canWrite"
      @show="show"
    />
    <MissingSetting
      v-if="facts.report?.setting && services.length > 0"
      :connection-id="connectionId"
      :title="t('coordination.locks.untold.title')"
      :text="t('coordination.locks.untold.text')"
      :setting="facts.report.setting"
    />
    <DataTable
      v-if="services.length > 0"
      v-model:selected="selected"
      :label="t('coordination.view.services.name')"
      :columns="toldColumns"
      :rows="rows"
      filtered
      :key-of="keyOf"
      :group-of="groupOf"
      :counts="(row: InstanceRow) => row.instance !== null && !isConsumer(row)"
    >
      <template #instance="{ row }">
        <span v-if="row.instance" class="mono"
          >{{ visible(row.instance.instance?.address || row.instance.node) }}
          <span v-if="row.instance.instance?.id !== row.instance.instance?.address" class="id">{{
            visible(row.instance.instance?.id ?? '')
          }}</span></span
        >
        <span v-else-if="row.service.dubbo && row.service.dubbo.instances !== 0"
          >{{ describeApplications(row.service.dubbo)
          }}<ConfidenceBadge :confidence="row.service.dubbo.exportConfidence"
        /></span>
        <span v-else class="wrong">{{ t('coordination.services.none') }}</span>
      </template>
      <template #state="{ row }"
        ><span v-if="row.instance" class="state" :class="stateOf(row.instance)">{{
          t(`coordination.services.state.${stateOf(row.instance)}`)
        }}</span></template
      >
    </DataTable>
    <EmptyState
      v-else-if="facts.report && !facts.search"
      compact
      drawing="empty"
      :text="t('coordination.services.where')"
    />
    <NamingTables :found="matching(naming, typed)" @open="workbench.openNode(connectionId, $event)" />

    <template #detail>
      <ServiceDetail
        v-if="shown?.instance"
        :connection-id="connectionId"
        :service="shown.service"
        :instance="shown.instance"
        @close="selected = null"
      />
      <RegisterDialog
        v-if="registering"
        :connection-id="connectionId"
        :services="services"
        :first="shown?.service.path ?? '/services/'"
        @registered="showNew"
        @close="registering = false"
      />
      <SearchDialog v-if="searching" :connection-id="connectionId" @close="searching = false" />
    </template>
  </ViewPage>
</template>

<style scoped>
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
  content: '';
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
