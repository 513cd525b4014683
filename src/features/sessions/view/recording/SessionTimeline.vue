<script setup lang="ts">
/** The timeline of one session, with its filter, its controls and its totals. */
import { Ban, Copy, Pause, Play } from '@lucide/vue';
import { computed, ref } from 'vue';
import { maskZnodeNames } from '#core/values/readable-names.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import FilterField from '#app/shared/view/components/patterns/FilterField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatSessionEvent } from '../../core/event-text.ts';
import SessionTimelineTable from './SessionTimelineTable.vue';
import { useSessionTimeline } from './store.ts';
import { filterTimeline, isFailedEvent, TIMELINE_SCOPES, type TimelineScope } from './timeline-filter.ts';
import { formatEventTime } from './timeline-text.ts';

const {
  connectionId,
  session,
  opensAtMs = null,
} = defineProps<{
  connectionId: string;
  session: bigint;
  /** The time of the first event to show, or null for the newest. */
  opensAtMs?: number | null;
}>();
const emit = defineEmits<{ open: [path: string] }>();
const { t, count } = useText();
const copy = useCopyToClipboard();
const { entries, isLoaded, isPaused, failure, clear } = useSessionTimeline(connectionId, session);

const filterText = ref<string>('');
const scope = ref<TimelineScope>('all');
const isFollowing = ref<boolean>(true);
const scopes = computed(() =>
  TIMELINE_SCOPES.map((value) => ({ value, label: t(`sessions.recording.scopes.${value}`) })),
);
const shown = computed(() => filterTimeline(entries.value, scope.value, filterText.value));
const rows = computed(() => shown.value.flatMap((entry) => entry.rows));
const totals = computed(() => {
  const events = shown.value.map(({ event }) => event);
  return {
    requests: events.filter(({ kind }) => kind === 'request').length,
    fired: events.filter(({ kind }) => kind === 'watchFired').length,
    failed: events.filter(isFailedEvent).length,
  };
});
const emptyText = computed(() => {
  if (!isLoaded.value) return t('common.loading');
  return t(entries.value.length > 0 ? 'common.noMatch' : 'sessions.recording.noEvents');
});

const copyShown = () =>
  copy(
    shown.value.map(({ event }) => `${maskZnodeNames(formatSessionEvent(event, false, formatEventTime))}\n`).join(''),
  );
</script>

<template>
  <div class="session-timeline">
    <div class="toolbar hstack wrap">
      <IconButton
        size="small"
        :icon="isPaused ? Play : Pause"
        :label="t(isPaused ? 'sessions.recording.resume' : 'sessions.recording.pause')"
        @click="isPaused = !isPaused"
      />
      <IconButton size="small" :icon="Ban" :label="t('sessions.recording.clear')" @click="clear" />
      <IconButton
        size="small"
        :icon="Copy"
        :label="t('sessions.recording.copy')"
        :disabled="rows.length === 0"
        @click="copyShown"
      />
      <FilterField v-model="filterText" class="filter" :label="t('sessions.recording.filter')" />
      <SegmentedSwitch v-model="scope" :label="t('sessions.recording.scope')" :options="scopes" />
    </div>
    <ErrorNote v-if="failure" compact :failure="failure" :title="t('sessions.recording.failed')" />
    <SessionTimelineTable
      v-model:is-following="isFollowing"
      class="events"
      :rows="rows"
      :opens-at-ms="opensAtMs"
      :empty-text="emptyText"
      @open="emit('open', $event)"
    />
    <footer class="view-footer numeric">
      <strong v-if="isPaused" class="text-warning">{{ t('sessions.recording.paused') }}</strong>
      <span>{{ count('sessions.recording.requests', totals.requests) }}</span>
      <span v-if="totals.failed > 0" class="text-danger">{{
        count('sessions.recording.failures', totals.failed)
      }}</span>
      <span v-if="totals.fired > 0">{{ count('sessions.recording.fired', totals.fired) }}</span>
      <button v-if="!isFollowing" type="button" class="link push-end" @click="isFollowing = true">
        {{ t('sessions.recording.newest') }}
      </button>
    </footer>
  </div>
</template>

<style scoped>
.session-timeline {
  display: flex;
  flex-direction: column;
  height: 100%;
}

.toolbar {
  flex: none;
  padding: var(--s-1) var(--s-2);
  border-bottom: 1px solid var(--line);
}

.filter {
  flex: 1 1 120px;
  max-width: 280px;
}

.events {
  flex: 1;
  min-height: 0;
}
</style>
