<script setup lang="ts">
/** Answers what has changed in a subtree since a time, from the best evidence that there is. */
import { FileClock, RefreshCw } from '@lucide/vue';
import { computed, ref } from 'vue';
import { getCommandDefinition } from '#app/shared/view/base/commands.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { unlockBackupSlot } from '#app/znodes/view/extensions.ts';
import { describeCost, describeEvidence, describeSkipped, formatChangeTime } from './change-text.ts';
import ChangesComparison from './ChangesComparison.vue';
import { liveChangesSlot } from './open-changes.ts';
import { findTimeProblem, TIME_PRESETS, useChangesPlan } from './use-changes-plan.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const { t } = useText();
const { since, plan, failure, busy, needsConsent, accept, refresh, skipEvidence } = useChangesPlan(connectionId, path);
const keepHistory = isViewer() ? undefined : getCommandDefinition('keepHistory');

const typed = ref<string>('');
const timeProblem = ref<ReturnType<typeof findTimeProblem>>(null);
const presets = computed(() =>
  TIME_PRESETS.map((value) => ({ value: value as string, label: t(`changesSince.presets.${value}`) })),
);

function choose(time: string | number): void {
  typed.value = '';
  timeProblem.value = null;
  since.value = time;
}

function applyTyped(): void {
  timeProblem.value = typed.value.trim() === '' ? null : findTimeProblem(typed.value);
  if (timeProblem.value === null && typed.value.trim() !== '') since.value = typed.value;
}
</script>

<template>
  <ViewPage
    class="changes-view"
    :label="t('changesSince.title', { path })"
    :title="busy ? t('changesSince.finding') : undefined"
    :waiting="busy"
    :failure="failure"
    :failed="t('changesSince.failed')"
    :refresh="refresh"
  >
    <template #tools>
      <SegmentedSwitch
        :model-value="String(since)"
        :label="t('changesSince.since')"
        :options="presets"
        @update:model-value="choose"
      />
      <TextField
        v-model="typed"
        class="time"
        hide-label
        :label="t('changesSince.otherTime')"
        :placeholder="t('changesSince.timeExample')"
        @keydown.enter="applyTyped"
        @focusout="applyTyped"
      />
      <IconButton :icon="RefreshCw" :label="t('compare.refresh')" @click="refresh" />
    </template>
    <template v-if="plan" #about>
      <span class="selectable" :title="plan.evidence?.file">{{ describeEvidence(plan) }}</span>
    </template>
    <NoticeBar v-if="timeProblem" class="note" severity="error" :text="t(`changesSince.timeProblems.${timeProblem}`)" />
    <template v-if="plan">
      <NoticeBar
        v-for="(note, at) in plan.skipped"
        :key="at"
        class="note"
        :title="note.origin.name"
        :text="describeSkipped(note)"
      >
        <SlotOutlet
          v-if="note.kind === 'locked'"
          :of="unlockBackupSlot"
          :props="{ archive: note.origin.name ?? '', onUnlocked: refresh }"
        />
      </NoticeBar>
      <NoticeBar v-if="!plan.evidence" class="note" severity="warning" :text="t('changesSince.statsLimits')">
        <Button v-if="plan.laterMs !== null" size="small" @click="choose(plan.laterMs)">{{
          t('changesSince.useLater', { time: formatChangeTime(plan.laterMs) })
        }}</Button>
        <Button v-if="keepHistory" size="small" @click="keepHistory.run?.({ connectionId, path })">{{
          t(keepHistory.title)
        }}</Button>
      </NoticeBar>
      <EmptyState v-if="needsConsent" class="cost" :icon="FileClock" :text="describeCost(plan)">
        <Button variant="primary" @click="accept">{{ t('changesSince.show') }}</Button>
      </EmptyState>
      <ChangesComparison
        v-else-if="plan.evidence"
        :key="plan.sinceMs"
        :connection-id="connectionId"
        :path="path"
        :since-ms="plan.sinceMs"
        :evidence="plan.evidence"
        @unusable="skipEvidence"
      />
      <SlotOutlet
        v-else
        :key="`live ${plan.sinceMs}`"
        :of="liveChangesSlot"
        :props="{ connectionId, path, sinceMs: plan.sinceMs }"
      />
    </template>
  </ViewPage>
</template>

<style scoped>
.changes-view > :deep(.page) {
  display: flex;
  flex-direction: column;
  padding-bottom: 0;
}

.changes-view > :deep(.page > *) {
  flex: none;
  max-width: none;
}

.changes-view > :deep(.page > .fills) {
  /* The header and its notes are high, and the button must stay in a small window. */
  flex: 1;
  min-height: 220px;
}

.changes-view > :deep(.page > header) {
  margin: -6px 0 6px;
  overflow-wrap: anywhere;
}

.changes-view > :deep(.page > .note) {
  margin-bottom: var(--s-2);
}

.changes-view > :deep(.page > .cost) {
  height: 240px;
}

.time {
  width: 170px;
}
</style>
