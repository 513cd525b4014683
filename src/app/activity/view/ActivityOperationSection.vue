<script setup lang="ts">
/** The part of the Activity detail pane that lists the first znodes of an operation. */
import { computed } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { listNeighbours } from '../../shared/view/base/distinct-name-part.ts';
import { translateDefaultLocalName } from '../../shared/view/i18n/default-local-names.ts';
import { labelHazard } from '#core/model/hazard-refusal.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useHistoryStore, type HistoryEntriesPage, type HistoryOperation } from '../../history/view/stores/history.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';

const MAX_LISTED_ZNODES = 6;

const { operation } = defineProps<{ operation: HistoryOperation; namesConnection: boolean }>();
const { t, count, translateBackend } = useText();
const history = useHistoryStore();
const activity = useActivityStore();
const { result: page, failure, load } = useRequest<HistoryEntriesPage>();
const entries = computed(() => page.value?.entries ?? []);
/** Only its archive knows the size of a command's job. */
const nodes = computed(() => page.value?.total ?? operation.nodes);
void load(() => history.listEntries(operation.operationId, 0, MAX_LISTED_ZNODES));

function toRelativePath(path: string): string {
  const prefix = operation.path === '/' ? '/' : `${operation.path}/`;
  return path.startsWith(prefix) && path !== prefix ? path.slice(prefix.length) : path;
}
</script>

<template>
  <!-- A move that stopped early has a side without znodes. -->
  <section v-if="page?.total !== 0" class="section">
    <div class="heading">
      <h4>
        {{
          namesConnection
            ? t('activity.changesOn', { name: translateDefaultLocalName(operation.ensemble) })
            : t('history.entries')
        }}
      </h4>
      <button type="button" class="link" @click="activity.showOperation(operation.operationId)">
        {{ t('activity.showChanges') }}
      </button>
    </div>
    <ErrorNote v-if="failure" :failure="failure" :title="t('history.failed')" />
    <p v-for="({ index, path, action, obstacle }, at) in entries" :key="index" class="znode">
      <NodeName
        :path="toRelativePath(path)"
        class="selectable"
        :neighbours="listNeighbours(entries, at, (each) => toRelativePath(each.path))"
        :title="formatZnodePath(path)"
      />
      <span v-if="obstacle" class="obstacle">{{ translateBackend(labelHazard('notUndoable')) }}</span>
      <span v-else class="muted">{{ t(`history.actions.${action}`) }}</span>
    </p>
    <p v-if="nodes > MAX_LISTED_ZNODES" class="muted">
      {{ count('activity.more', nodes - MAX_LISTED_ZNODES) }}
    </p>
  </section>
</template>

<style scoped>
.section {
  display: flex;
  flex-direction: column;
  gap: var(--s-1);
  margin-inline: calc(-1 * var(--s-4));
  padding: var(--s-4) var(--s-4) 0;
  border-top: 1px solid var(--line);
}

h4 {
  font-size: var(--text-md);
  font-weight: var(--weight-strong);
}

.heading,
.znode {
  display: flex;
  align-items: baseline;
  justify-content: space-between;
  gap: var(--s-2);
}

.muted {
  flex: none;
  color: var(--text-muted);
}

.obstacle {
  flex: none;
  color: var(--danger);
}
</style>
