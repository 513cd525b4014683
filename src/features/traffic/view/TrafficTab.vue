<script setup lang="ts">
/** The Traffic tab of the Health view. It shows the report of the selected source, or the way to get one. */
import { computed, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useRequestsToOpenStore } from '#app/shared/view/stores/open-requests.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import LiveCaptureDialog from './LiveCaptureDialog.vue';
import { TRAFFIC_RANGES_MS, useTrafficStore } from './store.ts';
import TrafficReportView from './TrafficReportView.vue';
import TrafficSourceForm from './TrafficSourceForm.vue';
import { useIsSamplingPaused, useLiveTraffic } from './use-live-traffic.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const { percent } = useFormat();
const app = useAppStore();
const connections = useConnectionsStore();
const openRequests = useRequestsToOpenStore();
const store = useTrafficStore();
const isPaused = useIsSamplingPaused(connectionId);
useLiveTraffic(connectionId);

const state = computed(() => store.of(connectionId));
const source = computed(() => state.value.source);
const current = computed(() => state.value[source.value]);
const connection = computed(() => connections.byId.get(connectionId));
const sourceInfo = useRequest();
const failure = computed(() => current.value.failure ?? sourceInfo.failure.value);
const isLive = computed(() =>
  source.value === 'counters' ? !isPaused.value && !current.value.failure : current.value.activity !== null,
);
const rangeMs = computed(() =>
  source.value === 'counters' || source.value === 'live' ? TRAFFIC_RANGES_MS[state.value.chartRange] : null,
);
const progressText = computed(() => {
  const { activity, fraction } = current.value;
  const text = activity === 'uploading' ? t('traffic.file.uploading') : t(`traffic.${source.value}.waiting`);
  return fraction === null ? text : `${text} ${percent(fraction)}`;
});

// The ports and the backup can change while the connection is open, so they are read again before they are shown.
watch(
  () => [source.value, state.value.isConfirmingCapture].join(),
  () => {
    sourceInfo.clear();
    if (source.value === 'counters' || connection.value?.source !== undefined) return;
    void sourceInfo.load(() => store.loadSourceInfo(connectionId));
  },
  { immediate: true },
);

/** Reads a dropped file as a capture. The desktop app also accepts transaction logs while they are the source. */
function onDrop(event: DragEvent): void {
  const [file] = event.dataTransfer?.files ?? [];
  if (file === undefined || connection.value?.source !== undefined) return;
  event.preventDefault();
  const [path] = app.info?.host === 'web' ? [] : openRequests.pathsOf([file]);
  if (source.value === 'logs' && path !== undefined) {
    void store.readLogs(connectionId, { ...state.value.logFiles, path });
    return;
  }
  store.put(connectionId, { source: 'file' });
  void store.readCapture(connectionId, path ?? file);
}
</script>

<template>
  <div class="traffic" @drop="onDrop">
    <ErrorNote v-if="failure" :failure="failure" :title="t(`traffic.${source}.failed`)" />
    <TrafficReportView
      v-if="current.report"
      :key="source"
      :class="{ stale: current.failure }"
      :connection-id="connectionId"
      :report="current.report"
      :range-ms="rangeMs"
      :is-live="isLive"
    >
      <p class="muted">{{ t('traffic.counters.otherSources') }}</p>
    </TrafficReportView>
    <template v-else-if="source === 'counters'">
      <EmptyState
        v-if="isPaused"
        compact
        :title="t('traffic.counters.paused')"
        :text="t('traffic.counters.pausedText')"
      />
      <LoadingIndicator v-else-if="!failure" :text="progressText" />
    </template>
    <div v-else-if="current.activity" class="hstack gap-3">
      <LoadingIndicator :text="progressText" />
      <Button v-if="source !== 'live'" size="small" @click="store.cancel(connectionId, source)">{{
        t('common.cancel')
      }}</Button>
    </div>
    <TrafficSourceForm
      v-if="source !== 'counters' && !current.report"
      v-show="!current.activity"
      :key="`form ${source}`"
      :connection-id="connectionId"
      :source="source"
    />
    <LiveCaptureDialog
      v-if="state.isConfirmingCapture && state.info?.sshHost && state.info.ports.length > 0"
      :connection-id="connectionId"
      :info="state.info"
      :ssh-host="state.info.sshHost"
    />
  </div>
</template>

<style scoped>
/* The minimum height gives a dropped file a large target. */
.traffic {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: var(--s-3);
  min-height: 60vh;
}

.stale :deep(.tables),
.stale :deep(.traffic-chart) {
  color: var(--text-muted);
  filter: grayscale(1);
}
</style>
