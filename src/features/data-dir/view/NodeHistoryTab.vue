<script setup lang="ts">
/**
 * Shows the history of a znode: each change with its session, the diff of the selected change, and the restore options.
 */
import { computed, ref, watch } from 'vue';
import type { NodeHistoryEvent, RestoreRequest } from '../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useDataDirQuery, useDataDirStore } from './store.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import ListWithDiff from '#app/shared/view/components/patterns/ListWithDiff.vue';
import NodeDiff from '#app/jobs/view/NodeDiff.vue';
import DataDirRestorePanel from './DataDirRestorePanel.vue';
import TxnLogSessionInfo from './TxnLogSessionInfo.vue';
import { createRequestToRestoreDeletedZnodes } from './restore-requests.ts';

const ROW_PX = 28;
/** The room of the headings and of a line below the rows. */
const LIST_FRAME_PX = 72;

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t, count } = useText();
const { dateTime } = useFormat();
const dataDirs = useDataDirStore();
const connections = useConnectionsStore();
const nodes = useNodeStore();

const lastZxid = ref<bigint>();
const history = useDataDirQuery('dataDir.nodeHistory', () => ({ connectionId, path, lastZxid: lastZxid.value }));
const events = computed(() => history.value?.events ?? []);
const currentZxid = computed(() => connections.byId.get(connectionId)?.lastZxid ?? 0n);
const selectedZxid = ref<bigint | null>(null);
watch(currentZxid, () => (selectedZxid.value = null));
const selectedEvent = computed(
  () => events.value.find(({ zxid }) => zxid <= (selectedZxid.value ?? currentZxid.value)) ?? events.value.at(-1),
);
const diff = useDataDirQuery('dataDir.difference', () =>
  selectedEvent.value === undefined ? null : { connectionId, path, zxid: selectedEvent.value.zxid },
);
const origin = computed(() => ({ connectionId, path, chosenFormatId: nodes.doc(connectionId, path)?.chosenFormatId }));
const isDeletion = ({ kind }: NodeHistoryEvent): boolean => kind === 'delete' || kind === 'closeSession';
/**
 * The zxid to restore the znode from. This is the zxid of the selected change or, if that change is a deletion, the
 * last zxid at which the znode existed.
 */
const restoreZxid = computed(() =>
  selectedEvent.value === undefined
    ? currentZxid.value
    : selectedEvent.value.zxid - BigInt(isDeletion(selectedEvent.value)),
);

function formatEventTitle({ kind, fields, deletion }: NodeHistoryEvent): string {
  if (deletion !== null && deletion.nodes > 1) return count('dataDir.nodeHistory.deletedWith', deletion.nodes - 1);
  return fields.length > 0
    ? t('dataDir.nodeHistory.fields', { fields: fields.join(t('common.list')) })
    : t(`dataDir.kinds.${kind}`);
}

const columns = computed((): TableColumn<NodeHistoryEvent>[] => [
  {
    key: 'when',
    kind: 'whole',
    label: t('dataDir.columns.when'),
    class: 'numeric',
    text: ({ atMs }) => dateTime(atMs),
  },
  { key: 'change', kind: 'name', label: t('dataDir.columns.action') },
  { key: 'who', label: t('dataDir.who.title') },
  { key: 'zxid', kind: 'whole', label: 'zxid', mono: true, spare: true, text: ({ zxid }) => formatHexId(zxid) },
]);

/** A change is always selected, so a second click on its row does nothing. */
function select(key: string | null): void {
  if (key !== null) selectedZxid.value = BigInt(key);
}

const restoreOptions = computed(() => {
  const deletion = selectedEvent.value?.deletion ?? events.value[0]?.deletion;
  const doc = nodes.doc(connectionId, path);
  const children = doc?.gone === false ? doc.base?.stat.numChildren : undefined;
  const createRequest = (zxid: bigint, below: boolean): RestoreRequest => ({ what: 'node', path, below, zxid });
  const options: { label: string; request: RestoreRequest }[] = [];
  if (deletion && deletion.nodes > 1)
    options.push({
      label: count('dataDir.restore.all', deletion.nodes),
      request: createRequestToRestoreDeletedZnodes(deletion),
    });
  if (selectedEvent.value !== undefined || children !== undefined)
    options.push({ label: t('dataDir.restore.node'), request: createRequest(restoreZxid.value, false) });
  if (selectedEvent.value?.kind === 'setData' || selectedEvent.value?.kind === 'setACL')
    options.push({ label: t('dataDir.restore.nodeBefore'), request: createRequest(restoreZxid.value - 1n, false) });
  if (children) options.push({ label: t('dataDir.restore.subtree'), request: createRequest(currentZxid.value, true) });
  return options;
});
</script>

<template>
  <div class="node-history">
    <ListWithDiff :list-px="events.length * ROW_PX + LIST_FRAME_PX" :diff-share="60" :hides-diff="!selectedEvent">
      <template #list>
        <div class="story">
          <ErrorNote v-if="history.failure" :failure="history.failure" :title="t('dataDir.failed')" />
          <p v-else-if="history.busy" class="text-note">{{ t('dataDir.searching') }}</p>
          <p v-else-if="events.length === 0" class="text-note">{{ t('dataDir.nodeHistory.none') }}</p>
          <template v-else>
            <button v-if="lastZxid !== undefined" type="button" class="link" @click="lastZxid = undefined">
              {{ t('dataDir.newest') }}
            </button>
            <DataTable
              table-id="nodeHistory"
              :label="t('dataDir.nodeHistory.tab')"
              :columns="columns"
              :rows="events"
              :key-of="({ zxid }) => String(zxid)"
              :selected="String(selectedEvent?.zxid)"
              @update:selected="select"
            >
              <template #change="{ row }">
                <span class="dot" :class="{ end: isDeletion(row), begin: row.kind === 'create' }" />{{
                  formatEventTitle(row)
                }}
              </template>
              <template #who="{ row }"
                ><TxnLogSessionInfo :connection-id="connectionId" :session="row.session"
              /></template>
            </DataTable>
            <button
              v-if="history.value?.more"
              type="button"
              class="link"
              @click="lastZxid = (events.at(-1)?.zxid ?? 1n) - 1n"
            >
              {{ t('dataDir.older') }}
            </button>
            <p v-else-if="events.at(-1)?.kind !== 'create'" class="text-note">{{ t('dataDir.nodeHistory.older') }}</p>
          </template>
        </div>
      </template>
      <template #diff>
        <div v-if="selectedEvent" class="change">
          <header>
            <h3>{{ dateTime(selectedEvent.atMs) }}</h3>
            <button
              type="button"
              class="link"
              @click="
                dataDirs.seek(connectionId, {
                  to: 'zxid',
                  zxid: selectedEvent.deletion ? selectedEvent.deletion.firstZxid - 1n : restoreZxid,
                })
              "
            >
              {{ t(isDeletion(selectedEvent) ? 'dataDir.treeBefore' : 'dataDir.treeAfter') }}
            </button>
            <button
              type="button"
              class="link"
              @click="dataDirs.showChanges(connectionId, { session: selectedEvent.session })"
            >
              {{ t('dataDir.who.all') }}
            </button>
          </header>
          <ErrorNote v-if="diff.failure" :failure="diff.failure" :title="t('dataDir.failed')" />
          <LoadingIndicator v-else-if="diff.busy || !diff.value" />
          <template v-else>
            <p v-if="diff.value.before === null && selectedEvent.kind !== 'create'" class="text-note">
              {{ t('dataDir.nodeHistory.unknownBefore') }}
            </p>
            <NodeDiff
              class="both"
              :path="path"
              :a="diff.value.before"
              :b="diff.value.after"
              :origins="[origin, origin]"
              :label-a="t('dataDir.nodeHistory.before')"
              :label-b="t('dataDir.nodeHistory.after')"
            />
          </template>
        </div>
      </template>
    </ListWithDiff>
    <div v-if="restoreOptions.length > 0" class="restore">
      <DataDirRestorePanel
        :connection-id="connectionId"
        :text="t('dataDir.restore.nodeText')"
        :offers="restoreOptions"
      />
    </div>
  </div>
</template>

<style scoped>
.node-history {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) auto;
  height: 100%;
}

.story,
.change,
.restore {
  padding: var(--s-2) var(--s-4);
  overflow: auto;
}

.story {
  height: 100%;
}

.story > :is(p, .link) {
  margin-block: var(--s-1);
}

.change {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
  height: 100%;
}

.restore {
  width: 260px;
  border-left: 1px solid var(--line);
}

.dot {
  display: inline-block;
  width: 8px;
  height: 8px;
  margin-inline-end: var(--s-2);
  border: 1.5px solid var(--text-faint);
  border-radius: 50%;
}

.end {
  border: 4px solid var(--danger);
}

.begin {
  border: 4px solid var(--success);
}

header {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--s-4);
}

h3 {
  flex: 1 0 auto;
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.both {
  flex: 1;
  min-height: 0;
}

/* The restore comes first, because the history may be higher than the pane. */
@container znode (max-width: 720px) {
  .node-history {
    grid-template: max-content minmax(380px, 1fr) / minmax(0, 1fr);
    overflow: auto;
  }

  .restore {
    order: -1;
    width: auto;
    border-bottom: 1px solid var(--line);
    border-left: 0;
  }
}
</style>
