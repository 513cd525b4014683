<script setup lang="ts">
/**
 * Shows the lens report of one application: its problems, answers to common operator questions, and its tables. This
 * view never writes.
 */
import { computed, ref, shallowRef, watch } from 'vue';
import type { LensRow, LensTable } from '../contract.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { placeOf, STALE_MS, useLensesStore } from './store.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Button from '../../../app/view/components/base/Button.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import { useOnScreen } from '../../../app/view/components/base/use-on-screen.ts';
import DetailPart from '../../../app/view/components/patterns/DetailPart.vue';
import FilterField from '../../../app/view/components/patterns/FilterField.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import SideDetail from '../../../app/view/components/patterns/SideDetail.vue';
import ViewPage from '../../../app/view/components/patterns/ViewPage.vue';
import FindingDetail from './FindingDetail.vue';
import { cellText, productName, worded } from './lens-text.ts';
import NodeLinks from './NodeLinks.vue';
import ProductTable from './ProductTable.vue';

const { connectionId, subject } = defineProps<{ connectionId: string; subject: string }>();
const { t, count } = useText();
const { dateTime, time } = useFormat();
const connections = useConnectionsStore();
const lenses = useLensesStore();
const workbench = useWorkbenchStore();

const place = computed(() => placeOf(subject));
const reading = computed(() => lenses.readingOf(connectionId, place.value));
const report = computed(() => reading.value.report);
const name = computed(() => worded(lenses.titleOf(connectionId, place.value)));
const file = computed(() => connections.byId.get(connectionId)?.source);
const isUp = computed(() =>
  ['connected', 'connectedReadOnly'].includes(connections.byId.get(connectionId)?.state ?? ''),
);

const filter = ref<string>('');
/** The selection is either the code of a finding or a table row. */
const chosen = shallowRef<string | { readonly table: LensTable; readonly row: LensRow } | null>(null);
const finding = computed(() => report.value?.findings.find(({ code }) => code === chosen.value));
const picked = computed(() =>
  typeof chosen.value === 'object' && report.value?.tables.includes(chosen.value?.table as LensTable)
    ? chosen.value
    : null,
);
const cells = computed(() =>
  (picked.value?.table.columns ?? [])
    .map((column, at) => ({
      label: worded(column.label),
      text: cellText(picked.value?.row.cells[at], column),
      mono: column.kind === 'mono',
    }))
    .filter(({ text }) => text !== ''),
);
/** A title such as `Broker 1`. If the first cell is long, the table's title is used instead. */
const rowTitle = computed(() => {
  const [first] = cells.value;
  return first !== undefined && first.text.length <= 40
    ? `${first.label} ${first.text}`
    : worded(picked.value?.table.title ?? '');
});

const read = (all?: boolean): void => void lenses.read(connectionId, place.value, all);
const open = (path: string): void => lenses.showNode(connectionId, path);

const onScreen = useOnScreen();
watch(
  [onScreen, isUp, () => file.value?.zxid],
  () => {
    const isStale = !report.value || (!file.value && !reading.value.all && Date.now() - report.value.atMs > STALE_MS);
    if (onScreen.value && isUp.value && isStale && reading.value.running === null) read();
  },
  { immediate: true, flush: 'post' },
);
</script>

<template>
  <ViewPage
    :label="name"
    :title="report ? worded(report.headline) : name"
    :waiting="!report && reading.running !== null"
    :failure="reading.failure"
    :failed="t('lenses.failed', { name })"
    :refresh="read"
    @keydown.esc="chosen = null"
  >
    <template v-if="report" #tools><FilterField v-model="filter" :label="t('lenses.filter')" /></template>
    <template #about>
      <template v-if="report">
        <span>{{ t('lenses.place', { name: productName(report.product), path: place.root }) }}</span>
        <span>{{ worded(report.product.brief) }}</span>
        <span>{{
          file || !isUp
            ? t('lenses.asOf', { time: dateTime(report.atMs) })
            : count('common.readWith', report.requests, { time: time(report.atMs) })
        }}</span>
      </template>
      <span v-if="reading.running">{{ count('lenses.reading', reading.requests) }}</span>
      <span v-if="isUp">
        <button type="button" class="link" @click="reading.running ? reading.running.abort() : read()">
          {{ t(reading.running ? 'search.walk.stop' : 'common.readAgain') }}
        </button>
      </span>
      <span v-else-if="!report">{{ t('lenses.unread') }}</span>
    </template>

    <EmptyState
      v-if="report === null"
      compact
      drawing="empty"
      :title="t('lenses.gone', { name, path: place.root })"
      :text="t('lenses.goneText')"
    >
      <Button size="small" @click="workbench.openView(connectionId, 'products')">{{
        t('lenses.view.products.show')
      }}</Button>
    </EmptyState>
    <template v-if="report">
      <ul :aria-label="t('lenses.findings')">
        <FindingRow
          v-if="report.unread > 0"
          tone="risky"
          :title="count('lenses.partly', report.unread)"
          :text="t(reading.all ? 'lenses.beyond' : 'lenses.partlyText')"
          :repair="reading.all || reading.running ? undefined : t('lenses.readAll')"
          @repair="read(true)"
        />
        <FindingRow
          v-for="{ code, tone, confidence, title, text, steps } in filter.trim() === '' ? report.findings : []"
          :key="code"
          :tone="tone"
          :confidence="confidence"
          :title="worded(title)"
          :text="worded(text)"
          :repair="t(steps.length > 0 ? 'lenses.whatToDo' : 'lenses.showNodes')"
          @repair="chosen = code"
        />
      </ul>
      <dl v-if="filter.trim() === '' && report.answers.length > 0">
        <template v-for="({ question, answer, path }, at) in report.answers" :key="at">
          <dt>{{ worded(question) }}</dt>
          <dd>
            <span class="selectable">{{ worded(answer) }}</span><button
              v-if="path"
              type="button"
              class="link"
              @click="open(path)"
            >
              {{ t('lenses.node') }}
            </button>
          </dd>
        </template>
      </dl>
      <ProductTable
        v-for="table in report.tables"
        :key="table.key"
        :table="table"
        :root="place.root"
        :filter="filter"
        :selected="picked?.row ?? null"
        :beside-detail="Boolean(finding ?? picked)"
        @update:selected="chosen = $event && { table, row: $event }"
        @open="open"
      />
      <p v-if="filter.trim() !== ''" class="none">{{ t('common.noMatch') }}</p>
    </template>

    <template #detail>
      <FindingDetail v-if="finding" :connection-id="connectionId" :finding="finding" @close="chosen = null" />
      <SideDetail v-else-if="picked" :title="rowTitle" @close="chosen = null">
        <DetailPart :facts="cells" />
        <NodeLinks
          :connection-id="connectionId"
          :paths="picked.row.path ? [picked.row.path] : []"
          :session="picked.row.session"
        />
        <DetailPart v-if="picked.row.fields.length > 0" :title="t('lenses.says')">
          <p v-for="([label, text], at) in picked.row.fields" :key="at" class="field mono selectable">
            <span>{{ worded(label) }}</span> {{ worded(text) }}
          </p>
        </DetailPart>
      </SideDetail>
    </template>
  </ViewPage>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: fit-content(40%) 1fr;
  gap: 0 var(--s-5);
  margin-top: var(--s-4);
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
