<script setup lang="ts">
/**
 * Shows the znodes that one operation changed, compares the selected znode's previous and current state, and offers
 * undo.
 */
import { Undo2 } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, watch } from 'vue';
import { formatPathsInText, formatZnodePath } from '#core/values/readable-names.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import { useDialogsStore } from '../../shared/view/stores/dialogs.ts';
import {
  useHistoryStore,
  type HistoryEntriesPage,
  type HistoryEntry,
  type HistoryOperation,
} from '../../history/view/stores/history.ts';
import { readZnodeDetails } from './stores/node-snapshot.ts';
import type { TransferZnodeDetails } from '../../jobs/view/stores/jobs.ts';
import Button from '../../shared/view/components/base/Button.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import ListWithDiff from '../../shared/view/components/patterns/ListWithDiff.vue';
import { getVirtualTablePx, type VirtualTableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import VirtualTable from '../../shared/view/components/patterns/VirtualTable.vue';
import { useIsOnScreen } from '../../shared/view/components/base/use-is-on-screen.ts';
import { formatOperationName, formatOperationPath } from '../../history/view/operation-text.ts';
import { formatTarget, isOtherTarget } from '../../connections/contract/target.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { findOpenConnectionId, getUndoVerb, useUndoPreview } from './activity-actions.ts';

const NodeDiff = defineAsyncComponent(() => import('../../jobs/view/NodeDiff.vue'));

const { operation } = defineProps<{ operation: HistoryOperation }>();
const { t, count } = useText();
const { bytes, dateTime, number } = useFormat();
const history = useHistoryStore();
const connections = useConnectionsStore();
const dialogs = useDialogsStore();
const previewUndo = useUndoPreview();

const PAGE_SIZE = 500;
const { result: page, ...pageRequest } = useRequest<HistoryEntriesPage>({ keepsResult: true });
const nodes = computed(() => Math.max(operation.nodes, page.value?.total ?? 0));
const selectedIndex = ref<number>(0);
const { result: versions, ...versionsRequest } =
  useRequest<Record<'previous' | 'current', TransferZnodeDetails | null>>();
const failure = computed(() => pageRequest.failure.value ?? versionsRequest.failure.value);
/**
 * The ID of the open connection that the operation belongs to. Watchers depend only on this ID, because the other
 * connection state changes with every request. This component's own requests would otherwise trigger them again.
 */
const connectionId = computed(() => findOpenConnectionId(operation));
const isElsewhere = computed(() =>
  isOtherTarget(operation.target, connections.byId.get(connectionId.value ?? '')?.target),
);
/** The session for reading the znode's current state. A new session triggers another read. */
const session = computed(() => connections.liveSessions.get(connectionId.value ?? ''));
const onScreen = useIsOnScreen();
const entries = computed(() => page.value?.entries ?? []);
const selectedAt = computed(() => entries.value.findIndex(({ index }) => index === selectedIndex.value));
const entry = computed<HistoryEntry | undefined>(() => entries.value[selectedAt.value]);

const origin = computed(() =>
  connectionId.value === undefined || entry.value === undefined
    ? undefined
    : { connectionId: connectionId.value, path: entry.value.path },
);

async function loadMore(): Promise<void> {
  const loaded = page.value?.entries ?? [];
  const hasLoaded = await pageRequest.load(async () => {
    const next = await history.listEntries(operation.operationId, loaded.length, PAGE_SIZE);
    return { ...next, entries: [...loaded, ...next.entries] };
  });
  // Entry 0 is missing if its line in the journal is damaged, so select the first entry that was loaded.
  if (hasLoaded && entry.value === undefined) selectedIndex.value = page.value?.entries[0]?.index ?? 0;
}
void loadMore();

/**
 * Reloads the entries after an undo. The operation's state stays `partly` after a second partial undo, so in that state
 * the number of undos is watched instead.
 */
watch(
  () => (operation.state === 'partly' ? history.undoCounts.get(operation.operationId) : operation.state),
  async () => {
    page.value = null;
    await loadMore();
  },
);

watch(
  [entry, session, onScreen],
  ([selectedEntry, activeSession, isOnScreen], [previousEntry]) => {
    // Keep showing the loaded values while there is no session.
    if (!isOnScreen || (selectedEntry === previousEntry && activeSession === undefined)) return;
    versionsRequest.clear();
    if (selectedEntry === undefined) return;
    void versionsRequest.load(async () => ({
      previous: await history.readRecordedNode(operation.operationId, selectedEntry.index),
      current:
        connectionId.value === undefined || activeSession === undefined
          ? null
          : await readZnodeDetails(connectionId.value, selectedEntry.path),
    }));
  },
  { immediate: true },
);

function describeEntry({ action, undone, obstacle }: HistoryEntry): string {
  if (undone) return t(action === 'create' ? 'history.takenAway' : 'history.undone');
  const done = t(`history.actions.${action}`);
  return obstacle === undefined ? done : t(`history.obstacles.${obstacle}`, { action: done });
}

const columns = computed((): VirtualTableColumn<HistoryEntry>[] => [
  { key: 'path', label: t('jobs.items.columns.path'), path: ({ path }) => path },
  { key: 'action', label: t('jobs.items.columns.action'), class: 'text-sm' },
  {
    key: 'size',
    label: t('jobs.items.columns.size'),
    class: 'text-note',
    numeric: true,
    spare: true,
    text: ({ action, obstacle, dataLength }) =>
      action === 'create' || obstacle === 'notRecorded' ? '' : bytes(dataLength),
  },
]);

function undo(indexes: readonly number[] | null): void {
  if (indexes === null) previewUndo(operation);
  else if (connectionId.value !== undefined)
    dialogs.open({ kind: 'undo', connectionId: connectionId.value, operation, indexes });
}
</script>

<template>
  <section class="operation" :aria-label="formatZnodePath(operation.path)">
    <header>
      <h2>{{ formatOperationName(operation) }}</h2>
      <span class="mono truncate muted">{{ formatPathsInText(formatOperationPath(operation)) }}</span>
      <span class="text-note numeric"
        >{{ translateDefaultLocalName(operation.ensemble) }}, {{ dateTime(operation.atMs) }}</span
      >
      <span class="grow" />
      <Button
        v-if="entry && nodes > 1"
        size="small"
        :disabled="!connectionId || entry.undone"
        @click="undo([entry.index])"
      >
        {{ t(entry.action === 'create' ? 'history.takeAway' : 'history.undoOne') }}
      </Button>
      <Button
        size="small"
        variant="primary"
        :icon="Undo2"
        :disabled="!connectionId || operation.state === 'undone'"
        @click="undo(null)"
      >
        {{ t(`history.${getUndoVerb(operation)}${nodes > 1 ? 'All' : 'Asks'}`) }}
      </Button>
    </header>
    <p v-if="!connectionId" class="line">
      {{ t('history.notConnected', { name: translateDefaultLocalName(operation.ensemble) }) }}
    </p>
    <p v-else-if="isElsewhere && operation.target" class="line problem">
      {{ t('history.otherTarget', { target: formatTarget(operation.target) }) }}
    </p>
    <p v-if="operation.state !== 'done'" class="line">{{ t(`history.states.${operation.state}`) }}</p>
    <p v-if="page?.damaged" class="line problem">{{ count('history.damaged', page.damaged) }}</p>
    <ErrorNote v-if="failure" class="note" :failure="failure" :title="t('history.failed')" />
    <ListWithDiff class="panes" :list-px="getVirtualTablePx(nodes, 'dense')" :diff-share="60">
      <template #list>
        <div class="entries">
          <VirtualTable
            table-id="operationEntries"
            class="grow"
            dense
            :label="t('history.entries')"
            :columns="columns"
            :rows="entries"
            :active="selectedAt"
            :attributes="(row) => ({ 'aria-selected': row === entry, class: { muted: row.undone } })"
            @update:active="selectedIndex = entries[$event]?.index ?? 0"
          >
            <template #action="{ row }">
              <span :class="row.obstacle && !row.undone ? 'problem' : 'muted'">{{ describeEntry(row) }}</span>
            </template>
          </VirtualTable>
          <Button v-if="page && entries.length < page.total" size="small" variant="ghost" @click="loadMore">
            {{ number(entries.length) }} / {{ count('history.nodes', page.total) }}
          </Button>
        </div>
      </template>
      <template #diff>
        <NodeDiff
          v-if="versions && entry?.obstacle !== 'notRecorded'"
          class="sides"
          :path="entry?.path ?? ''"
          :a="entry?.action === 'create' ? null : versions.previous"
          :b="versions.current"
          :origins="[origin, origin]"
          :label-a="t('history.was')"
          :label-b="t('history.now')"
        />
      </template>
    </ListWithDiff>
  </section>
</template>

<style scoped>
.operation {
  display: flex;
  flex-direction: column;
  height: 100%;
}

header {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-1) var(--s-2);
  min-height: 40px;
  padding: var(--s-1) var(--s-4);
  border-bottom: 1px solid var(--line);
  white-space: nowrap;
}

h2 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.line,
.note {
  margin: var(--s-2) var(--s-4) 0;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.problem {
  color: var(--danger);
}

.panes {
  flex: 1;
}

.entries {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.entries > .virtual-table {
  --table-inset: var(--s-4);

  min-height: 0;
}

.sides {
  height: 100%;
  padding: var(--s-2) var(--s-4) var(--s-3);
}
</style>
