<script setup lang="ts">
/**
 * Shows the lens report of one product: its problems, its tables, and answers to common operator questions. This view
 * never writes.
 */
import { computed, ref, shallowRef } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { LensRow, LensTable, LocalizedText } from '../contract.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { parseProductTabId, useLensesStore } from './store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import RefreshControl from '#app/shared/view/components/patterns/RefreshControl.vue';
import IncompleteNote from '#app/shared/view/components/patterns/IncompleteNote.vue';
import StaleBadge from '#app/shared/view/components/patterns/StaleBadge.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import { lensReportToolbarSlot } from './extensions.ts';
import LensFindingDetail from './LensFindingDetail.vue';
import { formatLensCell, localizeLensText } from './lens-text.ts';
import { describeSampleOrigin, describeWithheldReport, listReportLimits } from './report-offer.ts';
import { findSameRow } from './same-row.ts';
import LensSourceLinks from './LensSourceLinks.vue';
import LensReportTable from './LensReportTable.vue';
import { isViewer } from '#app/shared/view/base/viewer.ts';

const { connectionId, subject } = defineProps<{ connectionId: string; subject: string }>();
const { t, count } = useText();
const { bytes, dateTime } = useFormat();
const connections = useConnectionsStore();
const lenses = useLensesStore();
const workbench = useWorkbenchStore();

const productRef = computed(() => parseProductTabId(subject));
const reportState = computed(() => lenses.getReportState(connectionId, productRef.value));
const report = computed(() => reportState.value.report);
const follower = computed(() => lenses.findFollower(connectionId, productRef.value));
const subscription = computed(() => follower.value?.subscription.value);
const isStale = computed(
  () =>
    !file.value &&
    report.value &&
    (reportState.value.withheld?.retryAfterMs === null
      ? reportState.value.hasChanged || !isConnected.value
      : !follower.value?.isCurrent.value && subscription.value?.status.value !== 'loading'),
);
const limits = computed(() => listReportLimits(reportState.value));
const name = computed(() => localizeLensText(lenses.getProductTitle(connectionId, productRef.value)));
const offer = computed(() => {
  const { withheld } = reportState.value;
  return withheld && describeWithheldReport(name.value, withheld, report.value?.unread === 0);
});
/** Asking whether a withheld report may be read is not shown as a read. */
const running = computed(() => (offer.value && !reportState.value.isRequested ? null : reportState.value.running));
const file = computed(() => connections.byId.get(connectionId)?.source);
const isConnected = computed(() =>
  ['connected', 'connectedReadOnly'].includes(connections.byId.get(connectionId)?.state ?? ''),
);

const decisivePaths = computed(() => report.value?.decisive.map(({ path }) => formatZnodePath(path)).join('\n'));

const filter = ref<string>('');
/** The selection is either the code of a finding or a table row. */
const selection = shallowRef<string | { readonly table: LensTable; readonly row: LensRow } | null>(null);
const finding = computed(() => report.value?.findings.find(({ code }) => code === selection.value));
const selectedRow = computed(() => {
  if (selection.value === null || typeof selection.value === 'string') return null;
  const { table: before, row: selected } = selection.value;
  const table = report.value?.tables.find(({ key }) => key === before.key);
  const row = table && findSameRow(before.rows, selected, table.rows);
  return table && row ? { table, row } : null;
});
const cells = computed(() =>
  (selectedRow.value?.table.columns ?? [])
    .map((column, at) => ({
      label: localizeLensText(column.label),
      text: formatLensCell(selectedRow.value?.row.cells[at], column),
      mono: column.kind === 'mono',
    }))
    .filter(({ text }) => text !== ''),
);
/**
 * The title of the selected row, built from its first cell, such as `Broker 1`. If that cell is long, the table's title
 * is used instead.
 */
const rowTitle = computed(() => {
  const [first] = cells.value;
  return first !== undefined && first.text.length <= 40
    ? `${first.label} ${first.text}`
    : localizeLensText(selectedRow.value?.table.title ?? '');
});

const describeFinding = (code: string, text: LocalizedText): string =>
  joinText(describeSampleOrigin(reportState.value, code) ?? '', localizeLensText(text));

const read = (all?: boolean): void => void lenses.read(connectionId, productRef.value, all);
const open = (path: string): void => lenses.showNode(connectionId, path);

const onScreen = useIsOnScreen();
lenses.follow({ connectionId, wanted: 'all', list: () => (onScreen.value ? [productRef.value] : []) });
</script>

<template>
  <ViewPage
    :label="name"
    :title="report ? localizeLensText(report.headline) : running ? t('lenses.reading') : undefined"
    :waiting="!report && running !== null"
    :failure="reportState.failure"
    :failed="t('lenses.failed', { name })"
    :refresh="() => read()"
    @keydown.esc="selection = null"
  >
    <template #badge>
      <ConfidenceBadge v-if="report && !report.product.certain" confidence="inferred" />
      <StaleBadge v-if="isStale" :read-at-ms="report?.atMs" />
      <StaleBadge v-else-if="subscription?.isDelayed.value" delayed />
    </template>
    <template #tools>
      <FilterField v-if="report" v-model="filter" :label="t('lenses.filter')" />
      <SlotOutlet :of="lensReportToolbarSlot" :props="{ connectionId, lens: productRef.lens }" />
      <Button v-if="running" @click="running.abort()">{{ t('search.walk.stop') }}</Button>
      <RefreshControl
        v-else-if="isConnected"
        :busy="subscription?.isRefreshing.value"
        :at-ms="file ? null : report?.atMs"
        :requests="report?.requests"
        @refresh="read()"
      />
    </template>
    <template #about>
      <template v-if="report">
        <span class="mono">{{ formatZnodePath(productRef.root) }}</span>
        <span v-if="report.product.brief">{{ localizeLensText(report.product.brief) }}</span>
        <span v-if="file || offer || !isConnected">{{ t('lenses.asOf', { time: dateTime(report.atMs) }) }}</span>
        <span v-else-if="follower?.followed.value === 'decisive'" :title="decisivePaths">{{
          count('lenses.followsDecisive', report.decisive.length)
        }}</span>
        <span v-else-if="follower?.isCurrent.value">{{ t('lenses.live') }}</span>
      </template>
      <span v-else-if="!isConnected">{{ t('lenses.unread') }}</span>
      <span v-if="running">{{ t('lenses.progress', { size: bytes(reportState.bytes) }) }}</span>
    </template>

    <ul v-if="offer && !running">
      <FindingRow
        severity="info"
        :title="offer.title"
        :text="report?.unread ? joinText(count('lenses.beyond', report.unread), offer.text) : offer.text"
        :repair="isConnected ? offer.action : undefined"
        @repair="read(true)"
      />
    </ul>

    <EmptyState
      v-if="report === null"
      compact
      drawing="empty"
      :title="t('lenses.gone', { name, path: productRef.root })"
      :text="t('lenses.goneText')"
    >
      <Button size="small" @click="workbench.openView(connectionId, 'products')">{{
        t('lenses.view.products.show')
      }}</Button>
    </EmptyState>
    <template v-if="report">
      <IncompleteNote
        :reasons="limits"
        :text="offer ? undefined : count(reportState.all ? 'lenses.beyond' : 'lenses.partly', report.unread)"
        :action="reportState.all || running || offer || isViewer() ? undefined : t('lenses.readAll')"
        @action="read(true)"
      />
      <ul :aria-label="t('lenses.findings')">
        <FindingRow
          v-for="{ code, severity, confidence, title, text, steps } in filter.trim() === '' ? report.findings : []"
          :key="code"
          :severity="severity"
          :confidence="confidence"
          :title="localizeLensText(title)"
          :text="describeFinding(code, text)"
          :repair="t(steps.length > 0 ? 'lenses.whatToDo' : 'lenses.showNodes')"
          @repair="selection = code"
        />
      </ul>
      <LensReportTable
        v-for="table in report.tables"
        :key="table.key"
        :lens="productRef.lens"
        :table="table"
        :root="productRef.root"
        :filter="filter"
        :selected="selectedRow?.row ?? null"
        @update:selected="selection = $event && { table, row: $event }"
        @open="open"
      />
      <dl v-if="filter.trim() === '' && report.answers.length > 0">
        <template v-for="({ question, answer, path }, at) in report.answers" :key="at">
          <dt>{{ localizeLensText(question) }}</dt>
          <dd>
            <span class="selectable">{{ localizeLensText(answer) }}</span><button
              v-if="path"
              type="button"
              class="link"
              @click="open(path)"
            >
              {{ t('common.openNode') }}
            </button>
          </dd>
        </template>
      </dl>
      <p v-if="filter.trim() !== ''" class="none">{{ t('common.noMatch') }}</p>
    </template>

    <template #detail>
      <LensFindingDetail v-if="finding" :connection-id="connectionId" :finding="finding" @close="selection = null" />
      <DetailPane v-else-if="selectedRow" :title="rowTitle" @close="selection = null">
        <DetailSection :fields="cells" />
        <LensSourceLinks
          :connection-id="connectionId"
          :paths="selectedRow.row.path ? [selectedRow.row.path] : []"
          :session="selectedRow.row.session"
        />
        <DetailSection v-if="selectedRow.row.fields.length > 0" :title="t('lenses.says')">
          <p v-for="([label, text], at) in selectedRow.row.fields" :key="at" class="field mono selectable">
            <span>{{ localizeLensText(label) }}</span> {{ localizeLensText(text) }}
          </p>
        </DetailSection>
      </DetailPane>
    </template>
  </ViewPage>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: fit-content(40%) 1fr;
  gap: 0 var(--s-5);
  margin-top: var(--s-6);
  line-height: var(--control-small);
}

dt,
.none,
.field span {
  color: var(--text-muted);
}

dd,
.field {
  overflow-wrap: anywhere;
}

dd .link {
  margin-inline-start: var(--s-2);
  font-size: var(--text-sm);
}

.product-table ~ .none {
  display: none;
}
</style>
