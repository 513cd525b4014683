<script setup lang="ts">
/** The History tab: the known points in time, and below them either the znode's versions or its subtree's changes. */
import { Ellipsis, FilePlus, RefreshCw } from '@lucide/vue';
import { computed, defineAsyncComponent, ref, watch } from 'vue';
import '#app/compare/view/changes/messages.ts';
import type { HistoryMode } from '#app/compare/view/changes/open-history.ts';
import { useChangesPlan, type ChosenTime } from '#app/compare/view/changes/use-changes-plan.ts';
import type { HistoryPoint } from '#app/history/contract/points.ts';
import '#app/history/view/timeline-messages.ts';
import { isViewer } from '#app/shared/view/base/viewer.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { joinMenuGroups } from '#app/shared/view/components/base/menu-item.ts';
import SegmentedSwitch from '#app/shared/view/components/base/SegmentedSwitch.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useTreeStore } from '#app/tree/view/stores/tree.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { historyButtonExtensions } from '#app/znodes/view/extensions.ts';
import NodeTabToolbar from '#app/znodes/view/NodeTabToolbar.vue';
import { chooseHistoryMode } from '../node-tabs.ts';
import ZnodeTimeline from '../timeline/ZnodeTimeline.vue';
import type { ZnodeTab } from '../znode-tab.ts';
import { listPointActions } from './point-actions.ts';
import SubtreeChanges from './SubtreeChanges.vue';
import TimeChoice from './TimeChoice.vue';
import TimeStrip from './TimeStrip.vue';
import { usePoints } from './use-points.ts';

const AddSourceDialog = defineAsyncComponent(() => import('./AddSourceDialog.vue'));
const MODES: readonly HistoryMode[] = ['versions', 'changes'];

const { tab } = defineProps<{ tab: ZnodeTab }>();
const { connectionId, path } = tab;
const { t } = useText();
const known = isViewer() ? null : usePoints(tab);
const changes = useChangesPlan(connectionId, path);
const isAddingSource = ref<boolean>(false);

// Only the first stat chooses the mode, so that another client's write never switches it.
watch(
  () => tab.isLoading,
  (isLoading) => {
    const stat = tab.doc.base?.stat ?? useTreeStore().of(connectionId).getStat(path);
    if (tab.historyMode === null && (stat !== null || !isLoading)) tab.selectHistoryMode(chooseHistoryMode(stat));
  },
  { immediate: true },
);
const showsChanges = computed(() => isViewer() || tab.historyMode === 'changes');
const since = computed(() => (showsChanges.value ? changes.since.value : null));
const plan = computed(() => (showsChanges.value ? changes.plan.value : null));
const points = computed(() => known?.points.value ?? []);

function choose(time: ChosenTime): void {
  useWorkbenchStore().pinTab(connectionId, path);
  tab.selectHistoryMode('changes');
  changes.choose(time);
}

const choosePoint = ({ id, atMs }: HistoryPoint): void => choose({ time: atMs, pointId: id });

/** Logs have many times, so they serve the one that the user has chosen. */
function onAdded(point: HistoryPoint): void {
  if (point.kind !== 'logs') choosePoint(point);
  else if (showsChanges.value) changes.refresh();
}

watch(
  () => tab.refreshCount,
  () => showsChanges.value && changes.refresh(),
);

// A result must not offer to restore from a source that has been deleted or forgotten.
watch(points, (now, before) => {
  const id = changes.plan.value?.evidence?.pointId;
  const isBase = (point: HistoryPoint): boolean => point.id === id && point.kind !== 'logs';
  if (known?.isComplete.value && before.some(isBase) && !now.some(isBase)) changes.choose(null);
});

const pointMenu = computed(() => {
  const evidence = plan.value?.evidence ?? undefined;
  const shown = points.value.filter(
    ({ id, kind }) => id === evidence?.pointId || (id === since.value?.pointId && (kind === 'own' || !evidence)),
  );
  return joinMenuGroups(
    shown.map((point) =>
      listPointActions({ connectionId, path, point, evidence: point.id === evidence?.pointId ? evidence : undefined }),
    ),
  );
});
</script>

<template>
  <div class="history-tab">
    <NodeTabToolbar v-if="known">
      <Button class="tool" size="small" variant="ghost" :icon="FilePlus" @click="isAddingSource = true">{{
        t('changesSince.addSource')
      }}</Button>
      <Button
        v-for="{ label, icon, run } in historyButtonExtensions.items"
        :key="label"
        class="tool"
        size="small"
        variant="ghost"
        :icon="icon"
        :disabled="tab.isMissing || tab.doc.gone"
        @click="run({ connectionId, path })"
        >{{ t(label) }}</Button
      >
    </NodeTabToolbar>
    <div class="top stack gap-1">
      <ErrorNote v-if="known?.failure.value" :failure="known.failure.value" :title="t('timeline.strip.failed')">
        <Button size="small" @click="known.reload">{{ t('common.retry') }}</Button>
      </ErrorNote>
      <TimeStrip
        v-if="known"
        :points="points"
        :is-complete="known.isComplete.value && known.notes.value.length === 0"
        :chosen-ms="plan?.sinceMs ?? null"
        :chosen-id="since?.pointId"
        :base-id="plan?.evidence?.pointId"
        @choose="choosePoint"
      />
      <div class="choices hstack wrap">
        <SegmentedSwitch
          v-if="known"
          :model-value="tab.historyMode ?? 'versions'"
          :label="t('timeline.modes.label')"
          :options="MODES.map((value) => ({ value, label: t(`timeline.modes.${value}`) }))"
          @update:model-value="tab.selectHistoryMode"
        />
        <TimeChoice :time="typeof since?.time === 'string' ? since.time : ''" @choose="choose({ time: $event })" />
      </div>
    </div>
    <KeepAlive>
      <SubtreeChanges
        v-if="showsChanges"
        class="answer"
        :connection-id="connectionId"
        :path="path"
        :state="changes"
        :has-points="points.length > 0"
        @choose="choose({ time: $event })"
        @add-source="isAddingSource = true"
      >
        <template #actions>
          <DropdownMenu v-if="pointMenu.length > 0" :items="pointMenu">
            <IconButton size="small" :icon="Ellipsis" :label="t('timeline.point.actions')" />
          </DropdownMenu>
          <IconButton size="small" :icon="RefreshCw" :label="t('compare.refresh')" @click="changes.refresh" />
        </template>
      </SubtreeChanges>
      <ZnodeTimeline v-else-if="tab.historyMode !== null" class="answer" :tab="tab" />
    </KeepAlive>
    <AddSourceDialog
      v-if="isAddingSource"
      :connection-id="connectionId"
      :path="path"
      @added="onAdded"
      @close="isAddingSource = false"
    />
  </div>
</template>

<style scoped>
.history-tab {
  display: flex;
  flex-direction: column;
  overflow: auto;
  container: history / inline-size;
}

.top {
  flex: none;
  padding: 6px var(--s-6);
  border-bottom: 1px solid var(--line);
  background: var(--bg-sunken);
}

.choices {
  row-gap: var(--s-1);
}

.answer {
  flex: 1 1 0;
  min-height: 0;
}

/* Without their icons, the buttons still fit on one line. */
@container znode (width < 480px) {
  .tool :deep(.icon) {
    display: none;
  }
}
</style>
