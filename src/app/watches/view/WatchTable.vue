<script setup lang="ts">
/** Lists the user's watches, with their baselines and event counts. */
import { Eye, EyeOff, TriangleAlert } from '@lucide/vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import { MAX_BASELINE_ZNODES } from '../contract/watches.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWatchesStore, type UserWatchStatus } from './stores/watches.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';

const COLUMNS = ['path', 'mode', 'baseline', 'started', 'events', 'lastEvent'] as const;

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

/** Says what an active watch cannot report. */
function findWarning({ ended, unread, kind, baseline, emulated }: UserWatchStatus): string | null {
  if (ended !== null) return null;
  if (unread) return t(kind === 'recursive' ? 'watches.warnings.unreadRecursive' : 'watches.warnings.unread');
  if (baseline?.state !== 'incomplete') return null;
  const limit = number(MAX_BASELINE_ZNODES);
  return t(emulated ? 'watches.warnings.partlyWatched' : 'watches.warnings.incomplete', { limit });
}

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
  <div class="frame">
    <table class="plain-table numeric" :aria-label="t('watches.yours')">
      <thead class="table-head">
        <tr>
          <th v-for="column in COLUMNS" :key="column" scope="col" :class="column">
            {{ t(`watches.columns.${column}`) }}
          </th>
          <th scope="col">
            <span class="sr-only">{{ t('watches.columns.actions') }}</span>
          </th>
        </tr>
      </thead>
      <tbody v-for="watch in watches" :key="watch.watchId" :class="{ ended: watch.ended }">
        <tr>
          <td class="path">
            <button
              type="button"
              :title="formatZnodePath(watch.path)"
              @click="workbench.openNode(connectionId, watch.path)"
            >
              <component :is="watch.ended ? EyeOff : Eye" :size="14" aria-hidden="true" />
              <NodeName :path="watch.path" />
            </button>
          </td>
          <td :title="watch.emulated ? t('watches.emulatedHint') : undefined">{{ describeMode(watch) }}</td>
          <td class="muted">{{ describeBaseline(watch) }}</td>
          <td class="muted started">{{ time(watch.setAtMs) }}</td>
          <td class="events">{{ number(watch.events) }}</td>
          <td class="muted lastEvent">{{ watch.lastEventAtMs === null ? '–' : time(watch.lastEventAtMs) }}</td>
          <td class="actions">
            <button v-if="watch.ended" type="button" class="link" @click="restart(watch)">
              {{ t('watches.restart') }}
            </button>
            <button
              type="button"
              class="link"
              :aria-label="t('watches.removePath', { path: watch.path })"
              @click="remove(watch)"
            >
              {{ t('common.remove') }}
            </button>
          </td>
        </tr>
        <tr v-if="findWarning(watch)">
          <td class="warning" :colspan="COLUMNS.length + 1">
            <TriangleAlert :size="13" aria-hidden="true" />{{ findWarning(watch) }}
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.frame {
  position: relative;
  flex: none;
  max-height: 186px;
  overflow: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  container: watches / inline-size;
}

thead {
  position: sticky;
  top: 0;
}

th,
td {
  height: 26px;
  white-space: nowrap;
}

.path {
  width: 40%;
  min-width: 140px;
  max-width: 0;
}

.path button {
  display: flex;
  align-items: center;
  gap: 6px;
  max-width: 100%;
  min-height: 24px;
}

.path .mono {
  font-size: inherit;
}

.path svg {
  color: var(--accent);
}

.events,
.lastEvent,
.actions {
  text-align: end;
}

.link {
  min-height: 24px;
}

.link + .link {
  margin-inline-start: var(--s-3);
}

.ended,
.ended svg {
  color: var(--text-muted);
}

.warning {
  height: auto;
  padding-bottom: var(--s-1);
  color: var(--warning);
  white-space: normal;
}

.warning svg {
  display: inline;
  margin-inline-end: 7px;
  vertical-align: -2px;
}

@container watches (max-width: 720px) {
  .started,
  .lastEvent {
    display: none;
  }
}
</style>
