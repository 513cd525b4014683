<script setup lang="ts">
/** What has changed in a subtree since the chosen time, with the evidence for it. */
import { FileClock, History } from '@lucide/vue';
import {
  describeCost,
  describeEvidence,
  describeSkipped,
  formatChangeTime,
} from '#app/compare/view/changes/change-text.ts';
import ChangesComparison from '#app/compare/view/changes/ChangesComparison.vue';
import { liveChangesSlot } from '#app/compare/view/changes/open-changes.ts';
import type { ChangesPlanState } from '#app/compare/view/changes/use-changes-plan.ts';
import { useRegionLabel } from '#app/shared/view/base/editor-group-context.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import Spinner from '#app/shared/view/components/base/Spinner.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { unlockBackupSlot } from '#app/znodes/view/extensions.ts';

const { state } = defineProps<{ connectionId: string; path: string; state: ChangesPlanState; hasPoints: boolean }>();
const emit = defineEmits<{ choose: [atMs: number]; addSource: [] }>();
const { t } = useText();
const { bytes } = useFormat();
const toRegionLabel = useRegionLabel();
const { since, plan, failure, busy, needsConsent, accept, refresh, skipEvidence } = state;
</script>

<template>
  <section class="changes-view" tabindex="0" :aria-label="toRegionLabel(t('changesSince.title', { path }))">
    <EmptyState
      v-if="since === null"
      class="placeholder"
      :icon="History"
      :title="t('timeline.start.title')"
      :text="t(`timeline.start.${isViewer() ? 'viewer' : hasPoints ? 'withPoints' : 'withoutPoints'}`)"
    />
    <ErrorNote v-else-if="failure" :failure="failure" :title="t('changesSince.failed')">
      <Button size="small" @click="refresh">{{ t('common.retry') }}</Button>
    </ErrorNote>
    <LoadingIndicator v-else-if="busy && !plan" class="placeholder" :text="t('changesSince.finding')" />
    <template v-else-if="plan">
      <div class="evidence hstack">
        <p class="text-note selectable" role="status" :title="plan.evidence?.file">{{ describeEvidence(plan) }}</p>
        <slot name="actions" />
        <Spinner v-if="busy" />
      </div>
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
        <Button v-if="plan.laterMs !== null" size="small" @click="emit('choose', plan.laterMs)">{{
          t('changesSince.useLater', { time: formatChangeTime(plan.laterMs) })
        }}</Button>
        <Button v-if="!isViewer()" size="small" @click="emit('addSource')">{{ t('changesSince.addSource') }}</Button>
      </NoticeBar>
      <EmptyState
        v-if="needsConsent"
        class="placeholder cost"
        :icon="FileClock"
        :title="plan.valueBytes ? t('timeline.valueSize', { size: bytes(plan.valueBytes) }) : undefined"
        :text="describeCost(plan)"
      >
        <Button variant="primary" @click="accept">{{ t('changesSince.show') }}</Button>
      </EmptyState>
      <ChangesComparison
        v-else-if="plan.evidence"
        :key="`${plan.evidence.file} ${plan.evidence.below} ${plan.evidence.zxid}`"
        :connection-id="connectionId"
        :path="path"
        :since-ms="plan.sinceMs"
        :evidence="plan.evidence"
        @unusable="skipEvidence"
        @add-source="emit('addSource')"
      />
      <SlotOutlet
        v-else
        :key="`live ${plan.sinceMs}`"
        :of="liveChangesSlot"
        :props="{ connectionId, path, sinceMs: plan.sinceMs }"
      />
    </template>
  </section>
</template>

<style scoped>
.changes-view {
  display: flex;
  flex-direction: column;
  padding: var(--s-1) var(--s-6) 0;
  overflow: auto;
  outline-offset: -2px;
  container: page / inline-size;
}

.changes-view > :deep(*) {
  flex: none;
}

.changes-view > :deep(.fills) {
  /* The strip and the notes are high, and the button must stay in a small window. */
  flex: 1;
  min-height: 180px;
}

.changes-view > :deep(.note) {
  margin-bottom: var(--s-2);
}

.changes-view > .placeholder {
  flex: 0 1 240px;
}

.evidence {
  min-height: var(--control-small);
  margin-bottom: var(--s-1);
  overflow-wrap: anywhere;
}
</style>
