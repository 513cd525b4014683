<script setup lang="ts">
/**
 * The Search view. It shows the filter, the cost estimate, the results as they arrive, and the actions for the selected
 * results.
 */
import { Download, Replace } from '@lucide/vue';
import { computed, onActivated, onMounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { HistoryOperation } from '../../../app/contract/history.ts';
import type { Hit } from '../contract.ts';
import { readsNamesOnly, readsValues } from '../../../core/filter/filter.ts';
import { rootOf } from '../../../core/filter/matcher.ts';
import { widerFilter } from '../../../core/filter/offers.ts';
import { parseFilter } from '../../../core/filter/parse-filter.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { NONE_CHOSEN, type ChosenRows } from '../../../app/view/base/chosen-rows.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useHistoryStore } from '../../../app/view/stores/history.ts';
import { useSearchStore } from './store.ts';
import { useTreeStore } from '../../../app/view/stores/tree.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Button from '../../../app/view/components/base/Button.vue';
import EmptyState from '../../../app/view/components/base/EmptyState.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import Menu from '../../../app/view/components/base/Menu.vue';
import Switch from '../../../app/view/components/base/Switch.vue';
import { saveAsFile } from '../../../app/view/components/node/files.ts';
import { useManyCommands } from '../../../app/view/components/node/use-many-commands.ts';
import { useNodeAccess } from '../../../app/view/components/node/use-node-access.ts';
import AllowWrites from '../../../app/view/components/connection/AllowWrites.vue';
import ChosenBar from '../../../app/view/components/patterns/ChosenBar.vue';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';
import { toShow } from '../../../app/view/components/patterns/marked-text.ts';
import ShareBar from '../../../app/view/components/patterns/ShareBar.vue';
import { foundBy, hitsAsCsv } from './hit-rows.ts';
import HitTable from './HitTable.vue';
import SearchCost from './SearchCost.vue';
import SearchField from './SearchField.vue';
import SearchStart from './SearchStart.vue';
import UnreadableNodes from './UnreadableNodes.vue';
import { walkText } from './walk-text.ts';
import WalkTools from './WalkTools.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const store = useSearchStore();
const workbench = useWorkbenchStore();
const history = useHistoryStore();
const tree = useTreeStore();
const access = useNodeAccess(
  () => connectionId,
  () => '/',
);
const manyCommands = useManyCommands();
const { search } = store.of(connectionId);
const { walk } = search;
const { state } = walk;
const field = useTemplateRef<{ focus: () => void }>('field');
const layout = ref<'parents' | 'list'>('parents');
const chosen = shallowRef<ChosenRows>(NONE_CHOSEN);
/** The newest operation in History when the search started. A later write makes the results outdated. */
const writtenBefore = shallowRef<HistoryOperation | null>(history.newest);
const outdated = computed(
  () => history.newest !== writtenBefore.value && history.newest?.profileId === workbench.desk(connectionId)?.profileId,
);

const reading = computed(() => parseFilter(search.typed));
/** The inputs of the cost estimate. They come from the last valid filter. */
const cost = computed<{ root: string; values: boolean }>((before) => {
  const { filter } = reading.value;
  return filter === null
    ? (before ?? { root: '/', values: false })
    : { root: rootOf(filter), values: readsValues(filter) };
});
const ran = computed(() => parseFilter(search.ran).filter);
const byName = computed(() => ran.value !== null && readsNamesOnly(ran.value));
const byValue = computed(() => ran.value !== null && readsValues(ran.value));
const noneText = computed(() =>
  byName.value ? t('search.noNameText') : t(byValue.value ? 'search.noValueText' : 'search.noneText'),
);
const inValues = computed(() => ran.value && widerFilter(ran.value));
const forChosen = computed(() =>
  manyCommands(connectionId, [...chosen.value.names].sort(), access.value.readOnly, () =>
    foundBy(ran.value, search.hits),
  ),
);
const layouts = computed(() => (['parents', 'list'] as const).map((value) => ({ value, label: t(`search.${value}`) })));

const found = ({ path, excerpt }: Hit): string =>
  excerpt === null ? '' : Object.values(toShow(path, excerpt, false)).join('');
const save = (name: string, text: string): void => saveAsFile(name, new TextEncoder().encode(text));
const files = computed(() => [
  { id: 'csv', label: t('search.asCsv'), run: () => save('search.csv', hitsAsCsv(search.hits, found)) },
  {
    id: 'paths',
    label: t('search.asPaths'),
    run: () => save('search.txt', search.hits.map(({ path }) => `${visible(path)}\n`).join('')),
  },
]);

function start(typed = search.typed): void {
  search.typed = typed;
  chosen.value = NONE_CHOSEN;
  writtenBefore.value = history.newest;
  if (typed.trim() === '') walk.stop('idle');
  else if (reading.value.filter !== null) void store.run(connectionId, cost.value.root);
}

/**
 * Starts a replacement in the selected results, or in all results if none is selected. On a read-only connection it
 * only selects them, and the selection bar offers to allow writes.
 */
function replace(): void {
  if (chosen.value.names.size === 0)
    chosen.value = { anchor: null, names: new Set(search.hits.map(({ path }) => path)) };
  if (!access.value.readOnly) forChosen.value.find(({ id }) => id === 'changeValues')?.run();
}

function fill(filter: string): void {
  search.typed = filter;
  field.value?.focus();
}

/**
 * Handles a request from another view. On a production connection the search does not start automatically, so that the
 * user sees the cost first.
 */
function arrive(): void {
  if (search.wish === 'run' && !access.value.production) start();
  search.wish = null;
  field.value?.focus();
}
onMounted(arrive);
onActivated(arrive);
watch(
  () => search.wish,
  (wish) => wish === null || arrive(),
  { flush: 'post' },
);
</script>

<template>
  <section class="search" :aria-label="t('search.view.search.name')">
    <div class="top">
      <SearchField
        ref="field"
        v-model="search.typed"
        :connection-id="connectionId"
        :problem="reading.problem"
        @start="start()"
      >
        <WalkTools v-if="access.can.servers || walk.isUnderWay" :walk="walk" />
      </SearchField>
      <SearchCost
        v-if="state.phase === 'idle' || search.typed.trim() !== search.ran"
        v-bind="cost"
        :walk="walk"
        :live="access.can.servers"
      />
      <template v-if="state.phase !== 'idle'">
        <ShareBar
          class="progress"
          :class="{ over: !walk.isUnderWay }"
          tone="accent"
          :share="state.total ? state.counts.nodes / state.total : 0"
        />
        <header v-if="!state.failure || state.counts.nodes > 0">
          <h2 class="numeric">{{ count(byName ? 'search.foundByName' : 'search.found', state.counts.found) }}</h2>
          <p class="numeric truncate" :role="walk.isUnderWay ? undefined : 'status'">{{ walkText(state) }}</p>
          <template v-if="search.hits.length > 0">
            <Switch v-model="layout" :label="t('search.layout')" :options="layouts" />
            <Button v-if="byValue && access.can.write" size="small" :icon="Replace" @click="replace">{{
              t('search.replace')
            }}</Button>
            <Menu :items="files" align="end"
              ><Button size="small" :icon="Download">{{ t('search.save') }}</Button></Menu
            >
          </template>
        </header>
        <ErrorNote v-if="state.failure" :failure="state.failure" :title="t('search.failed')"
          ><Button size="small" @click="start()">{{ t('common.retry') }}</Button></ErrorNote
        >
        <ul v-if="outdated && search.hits.length > 0">
          <FindingRow
            tone="note"
            :title="t('search.outdated')"
            :text="t('search.outdatedText')"
            :repair="t('search.again')"
            @repair="start(search.ran)"
          />
        </ul>
      </template>
    </div>
    <SearchStart v-if="state.phase === 'idle'" :lately="workbench.desk(connectionId)?.searches ?? []" @fill="fill" />
    <template v-else>
      <HitTable
        v-if="search.hits.length > 0"
        v-model:chosen="chosen"
        :hits="search.hits"
        :actions="forChosen"
        :grouped="layout === 'parents'"
        :excerpts="byValue"
        @open="tree.goTo(connectionId, $event)"
      />
      <EmptyState
        v-else-if="state.phase === 'done'"
        compact
        drawing="empty"
        :title="t(byName ? 'search.noName' : 'search.none')"
        :text="noneText"
      >
        <Button v-if="inValues" size="small" @click="start(inValues)">{{ t('search.inValues') }}</Button>
      </EmptyState>
      <div class="notes">
        <ul v-if="state.counts.found > search.hits.length">
          <FindingRow tone="note" :title="count('search.more', search.hits.length)" :text="t('search.moreText')" />
        </ul>
        <UnreadableNodes :connection-id="connectionId" :counts="state.counts" />
      </div>
      <ChosenBar
        v-if="chosen.names.size > 0"
        :count="chosen.names.size"
        :items="forChosen"
        @clear="chosen = NONE_CHOSEN"
        ><AllowWrites :connection-id="connectionId"
      /></ChosenBar>
    </template>
  </section>
</template>

<style scoped>
.search {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.search > :not([role='toolbar']) {
  max-width: calc(var(--content-max) + 2 * var(--s-6));
}

.top {
  padding: 18px var(--s-6) 0;
}

.top .progress {
  display: flex;
  width: auto;
  height: 2px;
  margin: 6px 0;
}

.over {
  visibility: hidden;
}

header {
  display: flex;
  align-items: center;
  gap: var(--s-3);
  margin-bottom: var(--s-2);
}

h2 {
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
  white-space: nowrap;
}

header p {
  flex: 1;
  color: var(--text-muted);
}

.notes {
  padding: 0 var(--s-6);
}
</style>
