<script setup lang="ts">
/**
 * The toolbar above the tree of a data directory. It shows the current point in time and the controls to move to
 * another one.
 */
import { ChevronLast, ChevronLeft, ChevronRight } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import type { StillSource } from '../../../app/contract/sources.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { formatId } from '../../../core/model/zxid.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useDataDirStore } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import IconButton from '../../../app/view/components/base/IconButton.vue';
import Spinner from '../../../app/view/components/base/Spinner.vue';
import Switch from '../../../app/view/components/base/Switch.vue';
import NoteBar from '../../../app/view/components/node/NoteBar.vue';
import TimeBars from './TimeBars.vue';
import { typedMoment } from './typed-moment.ts';

const { connectionId, source } = defineProps<{ connectionId: string; source: StillSource }>();
const { t } = useText();
const { time, date } = useFormat();
const dataDirs = useDataDirStore();
const workbench = useWorkbenchStore();
const toasts = useToastsStore();
const desk = dataDirs.of(connectionId);

const MINUTE_MS = 60_000;
const STEPS = ['change', 'minute', 'node'] as const;
const by = ref<(typeof STEPS)[number]>('change');
const atMs = computed(() => source.atMs ?? 0);
const isAbout = computed(() => source.dataDir?.precision === 'about' || source.dataDir?.logs === 0);
const typed = ref<string>('');
watch(
  () => source,
  ({ zxid }) => (typed.value = formatId(zxid ?? 0n)),
  { immediate: true },
);
const say = (text: string): void => toasts.say(text, 'info', undefined, connectionId);

async function step(back: boolean): Promise<void> {
  if (desk.moving !== null) return;
  const path = workbench.activePath(connectionId);
  const { zxid } = source;
  if (by.value === 'node')
    return path === null ? say(t('dataDir.time.noNode')) : dataDirs.move(connectionId, { to: 'step', back, path });
  if (by.value === 'minute')
    await dataDirs.move(connectionId, {
      to: 'time',
      atMs: Math.max(atMs.value + (back ? -MINUTE_MS : MINUTE_MS), desk.summary.value?.spans[0]?.firstMs ?? 0),
    });
  // Step by one transaction. This is also the fallback when there was no transaction in that minute.
  if (source.zxid === zxid) await dataDirs.move(connectionId, { to: 'step', back });
}

function goToTyped(): void {
  const wish = typedMoment(typed.value);
  if (wish === null) say(t('dataDir.time.forms'));
  else void dataDirs.move(connectionId, wish);
}
</script>

<template>
  <section class="time-line" :aria-label="t('dataDir.time.label')">
    <div class="clock">
      <p role="status">
        <strong v-if="atMs === 0">{{ t('dataDir.time.beginning') }}</strong>
        <template v-else>
          <strong class="numeric">{{
            isAbout ? t('dataDir.time.about', { time: time(atMs).slice(0, 5) }) : time(atMs)
          }}</strong>
          {{ date(atMs) }}
        </template>
        <template v-if="desk.moving"
          ><Spinner /><button type="button" class="link" @click="desk.moving?.abort()">
            {{ t('common.cancel') }}
          </button></template
        >
      </p>
      <input
        v-model="typed"
        class="mono"
        :aria-label="t('dataDir.time.goTo')"
        :title="t('dataDir.time.forms')"
        spellcheck="false"
        @keydown.enter="goToTyped"
      />
      <div class="steps">
        <IconButton size="small" :icon="ChevronLeft" :label="t('dataDir.time.back')" @click="step(true)" />
        <IconButton size="small" :icon="ChevronRight" :label="t('dataDir.time.forward')" @click="step(false)" />
        <IconButton
          size="small"
          :icon="ChevronLast"
          :label="t('dataDir.time.newest')"
          @click="dataDirs.move(connectionId, { to: 'newest' })"
        />
        <Switch
          v-model="by"
          :label="t('dataDir.time.stepBy')"
          :options="STEPS.map((value) => ({ value, label: t(`dataDir.time.steps.${value}`) }))"
        />
      </div>
    </div>
    <p v-if="desk.summary.failure" class="note selectable">{{ visible(desk.summary.failure.message) }}</p>
    <p v-else-if="!desk.summary.value" class="note numeric">
      <Spinner />{{ t('dataDir.indexing', { part: Math.floor(100 * desk.part) }) }}
    </p>
    <p v-else-if="desk.summary.value.spans.length === 0" class="note">{{ t('dataDir.health.problems.noLogs') }}</p>
    <TimeBars v-else :connection-id="connectionId" :summary="desk.summary.value" :at-ms="atMs" @step="step" />
  </section>
  <NoteBar
    v-if="source.dataDir && source.dataDir.precision !== 'exact'"
    tone="warning"
    :text="t(`dataDir.precision.${source.dataDir.precision}`)"
  />
  <NoteBar
    v-if="source.dataDir?.suspectSource"
    tone="warning"
    :text="t('dataDir.suspect.tree', { name: visible(source.dataDir.suspectSource) })"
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
</style>
