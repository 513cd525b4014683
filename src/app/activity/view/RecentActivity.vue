<script setup lang="ts">
/** The newest jobs and writes of a connection. A click selects the entry in Activity. */
import { computed } from 'vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import { involvesProfile } from '../../jobs/view/activity-entries.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useActivityListStore } from './stores/activity-list.ts';
import { useActivityStore } from '../../jobs/view/stores/activity.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import NodeName from '../../shared/view/components/base/NodeName.vue';
import ActivityKindIcon from './ActivityKindIcon.vue';
import ActivityStatusIcon from '../../jobs/view/ActivityStatusIcon.vue';
import { useActivityEntryText } from './activity-actions.ts';
import { useOtherProcesses } from './use-other-processes.ts';

const MAX_ROWS = 4;
/** The Overview is often left open, so this list is refreshed no more often than its servers. */
const POLL_INTERVAL_MS = 5_000;

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { shortTime } = useFormat();
const list = useActivityListStore();
const activity = useActivityStore();
const connections = useConnectionsStore();
useOtherProcesses(POLL_INTERVAL_MS);
const profileId = computed(() => connections.byId.get(connectionId)?.profileId);
const describe = useActivityEntryText(() => profileId.value);
const rows = computed(() =>
  list.entries
    .filter((entry) => involvesProfile(entry, profileId.value ?? '', connections.byId.get(connectionId)?.target))
    .slice(0, MAX_ROWS)
    .map((entry) => ({ key: entry.key, time: shortTime(entry.atMs, Date.now()), ...describe(entry) })),
);
</script>

<template>
  <ul v-if="rows.length > 0" class="recent-activity">
    <li v-for="row in rows" :key="row.key">
      <button type="button" :title="row.result" @click="activity.showHistory('', row.key)">
        <ActivityKindIcon v-if="row.status === 'success'" :kind="row.kind" />
        <ActivityStatusIcon v-else :status="row.status" />
        <span class="action truncate">{{ row.action }}</span>
        <NodeName v-if="row.path" class="target" :path="row.path" />
        <span v-else class="target mono truncate">{{ formatPathsInText(row.target) }}</span>
        <span class="sr-only">{{ row.result }}</span>
        <span class="time numeric">{{ row.time }}</span>
      </button>
    </li>
  </ul>
  <p v-else class="recent-activity none">
    {{ t(list.failure ? 'history.failed' : list.isLoaded ? 'activity.none' : 'activity.loading') }}
  </p>
</template>

<style scoped>
.recent-activity {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
}

li + li {
  border-top: 1px solid var(--line);
}

button,
.none {
  position: relative;
  display: flex;
  align-items: center;
  gap: var(--s-2);
  width: 100%;
  min-height: 36px;
  padding: 0 var(--s-3);
  text-align: start;
  outline-offset: -2px;
}

button:hover {
  background: var(--bg-hover);
}

.action {
  font-weight: var(--weight-medium);
}

.target {
  flex: 1;
}

.time,
.none {
  color: var(--text-muted);
}

.time {
  flex: none;
  font-size: var(--text-sm);
}
</style>
