<script setup lang="ts">
/** The recovery points of an archive: figures, the timeline, gaps and snapshots, and the actions on a selected point. */
import { FolderClock, RotateCcw } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import ViewSection from '#app/shared/view/components/patterns/ViewSection.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { parsePointInTime } from '../../data-dir/view/parse-point-in-time.ts';
import type { ArchivePoint, ArchiveOverview, RestorePreviewRequest } from '../contract.ts';
import ArchiveFigures from './ArchiveFigures.vue';
import ArchiveGaps from './ArchiveGaps.vue';
import ArchiveSnapshots from './ArchiveSnapshots.vue';
import BackupNotice from './BackupNotice.vue';
import BackupProgress from './BackupProgress.vue';
import RecoveryTimeline from './RecoveryTimeline.vue';
import RestoreArchiveDialog from './RestoreArchiveDialog.vue';
import { formatDayAndTime } from './format-day-and-time.ts';
import {
  findBaseSnapshot,
  findPointAtTime,
  findPointAtZxid,
  formatTimeInput,
  formatTimeZone,
  isAfterLastTransaction,
  isProvisional,
} from './recovery-window.ts';
import { useBackupStore } from './store.ts';

const PERIODS_MS = { hour: 3_600_000, day: 86_400_000, all: Infinity } as const;
const MIN_PERIOD_MS = 10_000;

const { connectionId, archive, overview, nowMs } = defineProps<{
  connectionId: string;
  archive: string;
  overview: ArchiveOverview;
  nowMs: number;
}>();
const { t } = useText();
const format = useFormat();
const connections = useConnectionsStore();
const store = useBackupStore();

const period = ref<keyof typeof PERIODS_MS>('all');
const periods = computed(() =>
  (['hour', 'day', 'all'] as const).map((value) => ({ value, label: t(`backup.window.periods.${value}`) })),
);
const latest = computed(() => overview.ranges.at(-1)?.to ?? null);
const shownRange = computed(() => {
  // The server's clock may be ahead of this machine's.
  const untilMs = Math.max(nowMs, latest.value?.atMs ?? 0);
  const allMs = Math.max(MIN_PERIOD_MS, untilMs - (overview.ranges[0]?.from.atMs ?? 0));
  return { sinceMs: untilMs - (period.value === 'all' ? allMs : PERIODS_MS[period.value]), untilMs };
});

/** The point that the user picked. Until then, the selection follows the latest point. */
const picked = shallowRef<ArchivePoint | null>(null);
/** The text that the user typed, which takes precedence over `picked`. A relative time is resolved when it is typed. */
const typed = shallowRef<{ text: string; request: ReturnType<typeof parsePointInTime> } | null>(null);

const point = computed(() => {
  const request = typed.value?.request;
  if (request === null) return null;
  if (request?.to === 'time') return findPointAtTime(overview, request.atMs);
  if (request?.to === 'zxid') return findPointAtZxid(overview.ranges, request.zxid);
  const { value } = picked;
  if (value === null) return latest.value;
  // Retention or a truncation may have removed the point since it was picked.
  return (
    (value.zxid === null ? findPointAtTime(overview, value.atMs) : findPointAtZxid(overview.ranges, value.zxid)) &&
    value
  );
});
/** Keeps the text of the focused field from changing with each new transaction. */
const frozenText = ref<string | null>(null);
const text = computed({
  get: () => typed.value?.text ?? frozenText.value ?? formatTimeInput((picked.value ?? latest.value)?.atMs ?? nowMs),
  set: (next) => (typed.value = { text: next, request: parsePointInTime(next) }),
});

function pick(next: ArchivePoint | null): void {
  picked.value = next;
  typed.value = null;
  frozenText.value = null;
}

// An archive that is open as a source also has the timeline of its tree. Restoring must use the point that it shows.
const openSource = computed(() => connections.byId.get(connectionId)?.source);
watch(
  () => openSource.value?.zxid,
  (zxid) => {
    const atMs = openSource.value?.atMs;
    if (zxid != null && atMs != null) pick({ atMs, zxid: overview.contents === 'exports' ? null : zxid });
  },
  { immediate: true },
);

// The time of a typed zxid is only an estimate, so it is not shown.
const pointLabel = computed(() => {
  const request = typed.value?.request;
  if (point.value === null) return '';
  return request?.to === 'zxid' ? formatHexId(request.zxid) : formatDayAndTime(point.value.atMs, nowMs, true);
});
const base = computed(() => (point.value ? findBaseSnapshot(overview, point.value) : undefined));
const description = computed(() => {
  if (point.value === null) return t(typed.value?.request === null ? 'backup.window.badTime' : 'backup.window.noPoint');
  const { zxid } = point.value;
  const origin = overview.contents === 'exports' ? 'export' : base.value?.zxid === zxid ? 'snapshot' : 'replay';
  return [
    zxid === null ? '' : `zxid ${formatHexId(zxid)}`,
    base.value ? t(`backup.window.from.${origin}`, { time: format.shortTime(base.value.atMs, nowMs) }) : '',
    isProvisional(overview, point.value) ? t('backup.window.provisional') : '',
  ]
    .filter((part) => part !== '')
    .join(' · ');
});

const isLatestSelected = computed(() => {
  if (point.value === null || latest.value === null) return false;
  const { zxid, atMs } = point.value;
  return zxid === null ? atMs >= latest.value.atMs : zxid === latest.value.zxid;
});

const isLaterThanCopied = computed(() => {
  const request = typed.value?.request;
  return point.value !== null && request?.to === 'time' && isAfterLastTransaction(overview, request.atMs);
});

const identityFile = computed({
  get: () => store.identityFiles.get(archive) ?? '',
  set: (file) => store.identityFiles.set(archive, file),
});
const isReadable = computed(() => !overview.isEncrypted || identityFile.value.trim() !== '');

const toRequest = ({ zxid, atMs }: ArchivePoint): RestorePreviewRequest['at'] => (zxid === null ? { atMs } : { zxid });
const restoring = shallowRef<{ at: RestorePreviewRequest['at']; newerAtMs: number | null } | null>(null);
const { busy, failure, load, cancel: cancelBrowsing } = useRequest();
watch(identityFile, () => (failure.value = null));

function openRestore(at: ArchivePoint): void {
  restoring.value = { at: toRequest(at), newerAtMs: isLatestSelected.value ? null : (latest.value?.atMs ?? null) };
}

function browse(at: ArchivePoint): void {
  if (!busy.value) void load((signal) => store.browse(connectionId, archive, toRequest(at), signal));
}
</script>

<template>
  <div class="stack gap-4">
    <ArchiveFigures :archive="archive" :overview="overview" :now-ms="nowMs" />
    <ViewSection :title="t('backup.window.title')" :note="t('backup.window.zone', { zone: formatTimeZone(nowMs) })">
      <template #actions>
        <SegmentedSwitch v-model="period" class="periods" :label="t('backup.window.period')" :options="periods" />
      </template>
      <RecoveryTimeline
        :overview="overview"
        :range="shownRange"
        :point="point"
        :point-label="pointLabel"
        @pick="pick"
      />
      <div class="selection hstack wrap">
        <TextField
          v-model="text"
          class="time"
          :label="t('backup.window.selected')"
          @focusin="frozenText = text"
          @focusout="frozenText = null"
        />
        <p :class="{ problem: !point }" class="selectable">{{ description }}</p>
        <div class="hstack wrap">
          <Button v-if="latest && !isLatestSelected" @click="pick(null)">{{ t('backup.window.selectLatest') }}</Button>
          <Button :icon="FolderClock" :disabled="!point || !isReadable" :busy="busy" @click="point && browse(point)">{{
            t('backup.browseAt')
          }}</Button>
          <Button
            v-if="!overview.subtree"
            :icon="RotateCcw"
            :disabled="!point || !isReadable"
            @click="point && openRestore(point)"
            >{{ t('backup.restore.open') }}</Button
          >
        </div>
        <LocalPathField
          v-if="overview.isEncrypted"
          v-model="identityFile"
          class="key"
          :label="t('backup.keyFile')"
          :hint="t('backup.keyFileHint')"
        />
      </div>
    </ViewSection>
    <BackupNotice v-if="isLaterThanCopied" severity="warning">{{
      t('backup.window.nothingCopiedAfter', { time: pointLabel })
    }}</BackupNotice>
    <BackupProgress v-if="busy" :label="t('backup.working.open')" :progress="null">
      <Button size="small" @click="cancelBrowsing">{{ t('common.cancel') }}</Button>
    </BackupProgress>
    <ErrorNote v-if="failure" :failure="failure" :title="t('backup.openFailed')" />
    <ArchiveGaps v-if="overview.gaps.length > 0" :gaps="overview.gaps" :now-ms="nowMs" />
    <ArchiveSnapshots
      :overview="overview"
      :now-ms="nowMs"
      :selected="base?.name ?? null"
      :can-browse="isReadable"
      @pick="pick"
      @browse="browse"
    />
    <RestoreArchiveDialog
      v-if="restoring"
      :archive="archive"
      :at="restoring.at"
      :newer-at-ms="restoring.newerAtMs"
      @close="restoring = null"
    />
  </div>
</template>

<style scoped>
.periods {
  margin-bottom: 6px;
}

.selection {
  padding: var(--s-2) var(--s-4);
  border-top: 1px solid var(--line);
  background: var(--bg-sunken);
}

.selection .time {
  flex-flow: row wrap;
  align-items: center;
  gap: var(--s-2);
}

.time :deep(label) {
  color: var(--text);
  font-size: inherit;
  font-weight: var(--weight-medium);
  white-space: nowrap;
}

.time :deep(input) {
  width: 168px;
  font-variant-numeric: tabular-nums;
}

.selection > p {
  flex: 1 1 200px;
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.selection > .problem {
  color: var(--danger);
}

.key {
  flex: 1 0 100%;
}
</style>
