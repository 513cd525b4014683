<script setup lang="ts">
/**
 * Shows the history of a znode: each change with its session, the diff of the selected change, and the restore options.
 */
import { computed, ref, watch } from 'vue';
import type { LifeEvent, PutBackWish } from '../contract.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { useAsked, useDataDirStore } from './store.ts';
import { useNodeStore } from '../../../app/view/stores/node.ts';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import Waiting from '../../../app/view/components/base/Waiting.vue';
import NodeSides from '../../../app/view/components/jobs/NodeSides.vue';
import PutBack from './PutBack.vue';
import SessionName from './SessionName.vue';
import { wishOfDeletion } from './put-back-wishes.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t, count } = useText();
const { dateTime } = useFormat();
const dataDirs = useDataDirStore();
const connections = useConnectionsStore();
const nodes = useNodeStore();

const lastZxid = ref<bigint>();
const life = useAsked('dataDir.life', () => ({ connectionId, path, lastZxid: lastZxid.value }));
const events = computed(() => life.value?.events ?? []);
const shownZxid = computed(() => connections.byId.get(connectionId)?.lastZxid ?? 0n);
const picked = ref<bigint | null>(null);
watch(shownZxid, () => (picked.value = null));
const chosen = computed(
  () => events.value.find(({ zxid }) => zxid <= (picked.value ?? shownZxid.value)) ?? events.value.at(-1),
);
const sides = useAsked('dataDir.difference', () =>
  chosen.value === undefined ? null : { connectionId, path, zxid: chosen.value.zxid },
);
const isEnd = ({ kind }: LifeEvent): boolean => kind === 'delete' || kind === 'closeSession';
/**
 * The zxid at which the znode had the state after the selected change. For a deletion, it is the last zxid at which the
 * znode existed.
 */
const chosenZxid = computed(() =>
  chosen.value === undefined ? shownZxid.value : chosen.value.zxid - BigInt(isEnd(chosen.value)),
);

function titleOf({ kind, fields, deletion }: LifeEvent): string {
  if (deletion !== null && deletion.nodes > 1) return count('dataDir.life.deletedWith', deletion.nodes - 1);
  return fields.length > 0 ? t('dataDir.life.fields', { fields: fields.join(', ') }) : t(`dataDir.kinds.${kind}`);
}

const offers = computed(() => {
  const deletion = chosen.value?.deletion ?? events.value[0]?.deletion;
  const doc = nodes.doc(connectionId, path);
  const children = doc?.gone === false ? doc.base?.stat.numChildren : undefined;
  const node = (zxid: bigint, below: boolean): PutBackWish => ({ what: 'node', path, below, zxid });
  const offered: { label: string; wish: PutBackWish }[] = [];
  if (deletion && deletion.nodes > 1)
    offered.push({ label: count('dataDir.putBack.all', deletion.nodes), wish: wishOfDeletion(deletion) });
  if (chosen.value !== undefined || children !== undefined)
    offered.push({ label: t('dataDir.putBack.node'), wish: node(chosenZxid.value, false) });
  if (chosen.value?.kind === 'setData' || chosen.value?.kind === 'setACL')
    offered.push({ label: t('dataDir.putBack.nodeBefore'), wish: node(chosenZxid.value - 1n, false) });
  if (children) offered.push({ label: t('dataDir.putBack.subtree'), wish: node(shownZxid.value, true) });
  return offered;
});
</script>

<template>
  <div class="life">
    <div class="story">
      <ErrorNote v-if="life.failure" :failure="life.failure" :title="t('dataDir.failed')" />
      <p v-else-if="life.busy" class="muted">{{ t('dataDir.searching') }}</p>
      <p v-else-if="events.length === 0" class="muted">{{ t('dataDir.life.none') }}</p>
      <ul v-else :aria-label="t('dataDir.life.tab')">
        <li v-if="lastZxid !== undefined">
          <button type="button" class="link" @click="lastZxid = undefined">{{ t('dataDir.newest') }}</button>
        </li>
        <li v-for="event in events" :key="String(event.zxid)">
          <button
            type="button"
            class="event"
            :aria-pressed="event === chosen"
            :title="formatId(event.zxid)"
            @click="picked = event.zxid"
          >
            <span class="dot" :class="{ end: isEnd(event), begin: event.kind === 'create' }" />
            <span class="numeric muted">{{ dateTime(event.atMs) }}</span>
            <span class="truncate">{{ titleOf(event) }}</span>
            <span class="who muted truncate"
              ><SessionName :connection-id="connectionId" :session="event.session"
            /></span>
          </button>
        </li>
        <li v-if="life.value?.more">
          <button type="button" class="link" @click="lastZxid = (events.at(-1)?.zxid ?? 1n) - 1n">
            {{ t('dataDir.older') }}
          </button>
        </li>
        <li v-else-if="events.at(-1)?.kind !== 'create'" class="muted">{{ t('dataDir.life.older') }}</li>
      </ul>
      <PutBack
        v-if="offers.length > 0"
        :connection-id="connectionId"
        :text="t('dataDir.putBack.nodeText')"
        :offers="offers"
      />
    </div>
    <div v-if="chosen" class="change">
      <header>
        <h3>{{ dateTime(chosen.atMs) }}</h3>
        <button
          type="button"
          class="link"
          @click="
            dataDirs.move(connectionId, {
              to: 'zxid',
              zxid: chosen.deletion ? chosen.deletion.firstZxid - 1n : chosenZxid,
            })
          "
        >
          {{ t(isEnd(chosen) ? 'dataDir.treeBefore' : 'dataDir.treeAfter') }}
        </button>
        <button type="button" class="link" @click="dataDirs.showChanges(connectionId, { session: chosen.session })">
          {{ t('dataDir.who.all') }}
        </button>
      </header>
      <ErrorNote v-if="sides.failure" :failure="sides.failure" :title="t('dataDir.failed')" />
      <Waiting v-else-if="sides.busy || !sides.value" />
      <template v-else>
        <p v-if="sides.value.before === null && chosen.kind !== 'create'" class="muted">
          {{ t('dataDir.life.unknownBefore') }}
        </p>
        <NodeSides
          class="both"
          :path="path"
          :a="sides.value.before"
          :b="sides.value.after"
          :label-a="t('dataDir.life.before')"
          :label-b="t('dataDir.life.after')"
        />
      </template>
    </div>
  </div>
</template>

<style scoped>
.life {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(340px, 2fr) 3fr;
  height: 100%;
}

.story,
.change {
  display: flex;
  flex-direction: column;
  min-width: 0;
  padding: var(--s-3) var(--s-4);
  overflow: auto;
}

.change {
  gap: var(--s-2);
  border-left: 1px solid var(--line);
}

ul {
  min-height: 48px;
  margin: 0 0 var(--s-6);
  padding: 0;
  overflow: auto;
  list-style: none;
}

li.muted,
li > .link {
  padding: var(--s-2);
}

.event {
  display: grid;
  grid-template-columns: 8px auto minmax(0, 1fr);
  align-items: center;
  gap: 0 var(--s-3);
  width: 100%;
  padding: 6px var(--s-2);
  border-bottom: 1px solid var(--line);
  outline-offset: -2px;
  text-align: left;
}

.event:hover {
  background: var(--bg-hover);
}

.event[aria-pressed='true'] {
  background: var(--bg-selected);
}

.dot {
  height: 8px;
  border: 1.5px solid var(--text-faint);
  border-radius: 50%;
}

.end {
  border: 4px solid var(--danger);
}

.begin {
  border: 4px solid var(--success);
}

.who {
  grid-column: 3;
}

.muted {
  color: var(--text-muted);
  font-size: var(--text-sm);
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
</style>
