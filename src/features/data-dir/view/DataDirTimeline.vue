<script setup lang="ts">
/**
 * The toolbar above the tree of an opened data directory. It shows the point in time that the tree represents, and has
 * controls for moving to another point in time.
 */
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { ChevronLast, ChevronLeft, ChevronRight } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import type { OfflineSourceMetadata } from '#app/sources/contract/sources.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDataDirStore } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import TxnHistogram from './TxnHistogram.vue';
import { parsePointInTime } from './parse-point-in-time.ts';

const { connectionId, source } = defineProps<{ connectionId: string; source: OfflineSourceMetadata }>();
const { t, translateBackend } = useText();
const { time, date } = useFormat();
const dataDirs = useDataDirStore();
const workbench = useWorkbenchStore();
const toasts = useToastsStore();
const state = dataDirs.of(connectionId);

const STEP_UNITS = ['change', 'minute', 'node'] as const;
const stepUnit = ref<(typeof STEP_UNITS)[number]>('change');
const atMs = computed(() => source.atMs ?? 0);
const isApproximate = computed(() => source.dataDir?.precision === 'about' || source.dataDir?.logs === 0);
const timeInput = ref<string>('');
watch(
  () => source,
  ({ zxid }) => (timeInput.value = formatHexId(zxid ?? 0n)),
  { immediate: true },
);
const notify = (text: string): void => toasts.show(text, 'info', undefined, connectionId);

async function step(back: boolean): Promise<void> {
  if (state.moving !== null) return;
  const path = workbench.activePath(connectionId);
  const { zxid } = source;
  if (stepUnit.value === 'node') {
    if (path === null) notify(t('dataDir.time.noNode'));
    else await dataDirs.seek(connectionId, { to: 'step', back, path });
    return;
  }
  if (stepUnit.value === 'minute')
    await dataDirs.seek(connectionId, {
      to: 'time',
      atMs: Math.max(atMs.value + (back ? -MS_PER_MINUTE : MS_PER_MINUTE), state.summary.value?.spans[0]?.firstMs ?? 0),
    });
  // If the position has not changed yet, step by one transaction. This happens if the step unit is not a minute, or if
  // that minute contained no transaction.
  if (source.zxid === zxid) await dataDirs.seek(connectionId, { to: 'step', back });
}

function goToEnteredTime(): void {
  const request = parsePointInTime(timeInput.value);
  if (request === null) notify(t('dataDir.time.forms'));
  else void dataDirs.seek(connectionId, request);
}
</script>

<template>
  <section class="time-line" :aria-label="t('dataDir.time.label')">
    <div class="clock">
      <p role="status">
        <strong v-if="atMs === 0">{{ t('dataDir.time.beginning') }}</strong>
        <template v-else>
          <strong class="numeric">{{
            isApproximate ? t('dataDir.time.about', { time: time(atMs).slice(0, 5) }) : time(atMs)
          }}</strong>
          {{ date(atMs) }}
        </template>
        <template v-if="state.moving"
          ><Spinner /><button type="button" class="link" @click="state.moving?.abort()">
            {{ t('common.cancel') }}
          </button></template
        >
      </p>
      <input
        v-model="timeInput"
        class="mono"
        :aria-label="t('dataDir.time.goTo')"
        :title="t('dataDir.time.forms')"
        spellcheck="false"
        @keydown.enter="goToEnteredTime"
      />
      <div class="steps">
        <IconButton size="small" :icon="ChevronLeft" :label="t('dataDir.time.back')" @click="step(true)" />
        <IconButton size="small" :icon="ChevronRight" :label="t('dataDir.time.forward')" @click="step(false)" />
        <IconButton
          size="small"
          :icon="ChevronLast"
          :label="t('dataDir.time.newest')"
          @click="dataDirs.seek(connectionId, { to: 'newest' })"
        />
        <SegmentedSwitch
          v-model="stepUnit"
          :label="t('dataDir.time.stepBy')"
          :options="STEP_UNITS.map((value) => ({ value, label: t(`dataDir.time.steps.${value}`) }))"
        />
      </div>
    </div>
    <p v-if="state.summary.failure" class="note selectable">
      {{ translateBackend(state.summary.failure.messageKeyed ?? state.summary.failure.message) }}
    </p>
    <p v-else-if="!state.summary.value" class="note numeric">
      <Spinner />{{ t('dataDir.indexing', { part: Math.floor(100 * state.part) }) }}
    </p>
    <p v-else-if="state.summary.value.spans.length === 0" class="note">
      {{ t(source.dataDir?.isArchive ? 'dataDir.time.archiveWithoutLogs' : 'dataDir.health.problems.noLogs') }}
    </p>
    <TxnHistogram v-else :connection-id="connectionId" :summary="state.summary.value" :at-ms="atMs" @step="step" />
  </section>
  <NoticeBar
    v-if="source.dataDir && source.dataDir.precision !== 'exact'"
    severity="warning"
    :text="t(`dataDir.precision.${source.dataDir.precision}`)"
  />
  <NoticeBar
    v-if="source.dataDir?.suspectSource"
    severity="warning"
    :text="t('dataDir.suspect.tree', { name: escapeForDisplay(source.dataDir.suspectSource) })"
  />
</template>

<style scoped>
.time-line {
  display: flex;
  flex: none;
  align-items: center;
  border-bottom: 1px solid var(--line);
  background: var(--bg-sheet);
}

.clock {
  display: grid;
  flex: none;
  gap: var(--s-1);
  min-width: 281px;
  padding: var(--s-2) var(--s-3);
  border-right: 1px solid var(--line);
}

p {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  color: var(--text-muted);
}

strong {
  color: var(--text);
  font-weight: var(--weight-strong);
}

input {
  height: var(--control-small);
  padding: 0 var(--s-2);
  border: 1px solid var(--line-field);
  border-radius: var(--radius-m);
  background: var(--bg-field);
  color: var(--text);
  font-size: var(--text-sm);
}

.steps {
  display: flex;
  justify-content: space-between;
}

.note {
  padding: 0 var(--s-6);
}

/* Beside another editor group, the histogram needs a row of its own. */
@container group (max-width: 720px) {
  .time-line {
    flex-wrap: wrap;
  }

  .clock {
    width: 100%;
    border-right: 0;
  }

  .steps > :last-child {
    margin-inline-start: auto;
  }
}
</style>
