<script setup lang="ts">
/** Lists the user's watches, with their baselines and event counts. */
import { Eye, EyeOff, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchesStore, type UserWatchStatus } from './stores/watches.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import DataTable from '../../shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '../../shared/view/components/patterns/table-rows.ts';
import { describeWatchLimits } from './watch-warnings.ts';

const { connectionId } = defineProps<{ connectionId: string; watches: readonly UserWatchStatus[] }>();
const { t, count } = useText();
const { time, number } = useFormat();
const store = useWatchesStore();
const toasts = useToastsStore();
const workbench = useWorkbenchStore();

function describeMode({ kind, emulated, ended }: UserWatchStatus): string {
  const mode = t(`watches.modes.${kind}`);
  if (ended) return t(`watches.ended.${ended}`, { mode });
  return emulated ? t('watches.emulated', { mode }) : mode;
}

const describeBaseline = ({ baseline }: UserWatchStatus): string =>
  baseline === null ? '–' : count(`watches.baseline.${baseline.state}`, baseline.znodes);

const columns = computed((): TableColumn<UserWatchStatus>[] => {
  const named = (key: 'path' | 'mode' | 'baseline' | 'started' | 'events' | 'lastEvent' | 'actions') => ({
    key,
    label: t(`watches.columns.${key}`),
  });
  const detail = { class: 'muted', spare: true };
  return [
    named('path'),
    {
      ...named('mode'),
      text: describeMode,
      title: ({ emulated }) => (emulated ? t('watches.emulatedHint') : undefined),
    },
    { ...named('baseline'), ...detail, kind: 'whole', importance: 1, text: describeBaseline },
    { ...named('started'), ...detail, kind: 'whole', text: ({ setAtMs }) => time(setAtMs) },
    { ...named('events'), numeric: true, text: ({ events }) => number(events) },
    {
      ...named('lastEvent'),
      ...detail,
      numeric: true,
      text: ({ lastEventAtMs: atMs }) => (atMs === null ? '–' : time(atMs)),
    },
    { ...named('actions'), kind: 'buttons', numeric: true, hidesLabel: true },
  ];
});

const remove = ({ watchId }: UserWatchStatus): Promise<void> =>
  store
    .remove(connectionId, watchId)
    .catch((thrown: unknown) => toasts.showError(t('watches.removeFailed'), thrown, connectionId));

const restart = ({ path, kind }: UserWatchStatus): Promise<void> =>
  store
    .add(connectionId, path, kind)
    .catch((thrown: unknown) => toasts.showError(t('watches.addFailed'), thrown, connectionId));
</script>

<template>
  <DataTable
    table-id="watches"
    class="watches numeric text-sm"
    boxed
    inert-rows
    :label="t('watches.yours')"
    :columns="columns"
    :rows="watches"
    :key-of="({ watchId }) => String(watchId)"
    :variant-of="({ ended }) => (ended ? 'faint' : null)"
    :has-note="(watch) => describeWatchLimits(watch) !== ''"
  >
    <template #path="{ row }">
      <button
        type="button"
        class="path"
        :class="{ ended: row.ended }"
        :title="formatZnodePath(row.path)"
        @click="workbench.openNode(connectionId, row.path)"
      >
        <component :is="row.ended ? EyeOff : Eye" :size="14" aria-hidden="true" />
        <NodeName :path="row.path" />
      </button>
    </template>
    <template #actions="{ row }">
      <button v-if="row.ended" type="button" class="link" @click="restart(row)">{{ t('watches.restart') }}</button>
      <button type="button" class="link" :aria-label="t('watches.removePath', { path: row.path })" @click="remove(row)">
        {{ t('common.remove') }}
      </button>
    </template>
    <template #note="{ row }">
      <p class="warning text-warning"><TriangleAlert :size="13" aria-hidden="true" />{{ describeWatchLimits(row) }}</p>
    </template>
  </DataTable>
</template>

<style scoped>
.watches {
  --table-row-height: var(--row-roomy);

  flex: none;
  max-height: 186px;
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

.path {
  display: flex;
  align-items: center;
  gap: 6px;
  max-width: 100%;
  min-height: 24px;
}

.path:not(.ended) svg {
  color: var(--accent);
}

.link {
  min-height: 24px;
}

.link + .link {
  margin-inline-start: var(--s-3);
}

.warning svg {
  display: inline;
  margin-inline-end: 7px;
  vertical-align: -2px;
}
</style>
