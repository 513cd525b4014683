<script setup lang="ts">
/** The Log analysis view. It needs no connection, and accepts dropped files and pasted text. */
import {
  CircleCheck,
  CircleHelp,
  ClipboardPaste,
  Download,
  FileSearch,
  FileText,
  FolderOpen,
  Plus,
  TriangleAlert,
} from '@lucide/vue';
import { computed, ref, useTemplateRef, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import DropdownMenu from '#app/shared/view/components/base/DropdownMenu.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { runWhileOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { MAX_PASTED_CHARACTERS } from '../contract.ts';
import { getDiagnosisStatus, hasReadAllLogs } from '../core/summary.ts';
import { takeDroppedItems } from './dropped-logs.ts';
import { formatClockOffset } from './format-offset.ts';
import { pickLocalLogs } from './local-logs.ts';
import LogFindings from './LogFindings.vue';
import LogInputList from './LogInputList.vue';
import LogTaskProgress from './LogTaskProgress.vue';
import './messages.ts';
import PasteLogsDialog from './PasteLogsDialog.vue';
import { useLogAnalysisStore } from './store.ts';
import SupportBundleDialog from './SupportBundleDialog.vue';
import { formatLogDateTime } from './time-range.ts';
import { useLaneName } from './use-lane-name.ts';

// The workbench passes a connectionId, which this view does not need.
defineOptions({ inheritAttrs: false });
const { t, count, translateBackend } = useText();
const formatLaneName = useLaneName();
const app = useAppStore();
const toasts = useToastsStore();
const store = useLogAnalysisStore();
const root = useTemplateRef<HTMLElement>('root');
const isPasting = ref<boolean>(false);
const isExporting = ref<boolean>(false);
const isDragOver = ref<boolean>(false);
const hasDialog = (): boolean => document.querySelector('[role="dialog"]') !== null;

const isRecognized = computed(() => store.result !== null && getDiagnosisStatus(store.result) !== 'unrecognized');
const adjustedLanes = computed(() => store.result?.lanes.filter(({ clockOffsetMs }) => clockOffsetMs !== 0) ?? []);
const pasteRoom = computed(() =>
  store.logs.reduce(
    (room, { source }) => room - (source?.kind === 'text' ? source.text.length : 0),
    MAX_PASTED_CHARACTERS,
  ),
);

const status = computed(() => {
  if (store.result === null) return null;
  if (!isRecognized.value) return { icon: CircleHelp, variant: 'unknown', text: t('logAnalysis.status.unrecognized') };
  const { incidents, omittedIncidents } = store.result;
  const [first] = incidents;
  if (first === undefined && !hasReadAllLogs(store.result))
    return { icon: CircleHelp, variant: 'unknown', text: t('logAnalysis.status.noneInPart') };
  if (first === undefined) return { icon: CircleCheck, variant: 'text-success', text: t('logAnalysis.status.none') };
  const total = incidents.length + omittedIncidents;
  const impact = translateBackend(first.impactText);
  const start = first.outage?.start ?? first.start;
  const text =
    total > 1 || first.impact === 'unknown'
      ? count('logAnalysis.status.several', total)
      : start === null
        ? t('logAnalysis.status.one', { impact })
        : t('logAnalysis.status.oneAt', { impact, time: formatLogDateTime(start) });
  return { icon: TriangleAlert, variant: 'text-warning', text };
});

async function addFiles(): Promise<void> {
  store.addItems((await pickLocalLogs(false)).map((file) => ({ file, folder: null })));
}

async function addFolder(): Promise<void> {
  if (app.info?.host !== 'electron') return store.addPickedFolder(await pickLocalLogs(true));
  const title = t('logAnalysis.add.folderTitle');
  try {
    const path = await app.choosePath({ kind: 'folder', title, current: '' });
    if (path !== null) store.addPath(path);
  } catch (thrown) {
    toasts.showError(title, thrown);
  }
}

const addActions = computed(() => [
  { id: 'files', label: t('logAnalysis.add.files'), icon: FileText, run: () => void addFiles() },
  { id: 'folder', label: t('logAnalysis.add.folder'), icon: FolderOpen, run: () => void addFolder() },
  { id: 'paste', label: t('logAnalysis.add.paste'), icon: ClipboardPaste, run: () => void (isPasting.value = true) },
]);

function addText(text: string): void {
  if (text.length > pasteRoom.value) toasts.show(t('logAnalysis.paste.tooLong'), 'info');
  else if (text.trim() !== '') store.addText(text);
}

/** Calling `preventDefault` stops the window's drop handler from also opening the files. */
function onDrag(event: DragEvent): void {
  if (event.dataTransfer?.types.includes('Files') !== true) return;
  event.preventDefault();
  isDragOver.value = event.type === 'dragover';
  if (event.type === 'drop') store.addItems(takeDroppedItems(event));
}

/** A browser sends the event to the body unless a field has the focus, so the listener is on the document. */
function onPaste(event: ClipboardEvent): void {
  const focused = document.activeElement;
  if (hasDialog() || (focused !== document.body && root.value?.contains(focused) !== true)) return;
  addText(event.clipboardData?.getData('text/plain') ?? '');
}

runWhileOnScreen(
  () => document.addEventListener('paste', onPaste),
  () => document.removeEventListener('paste', onPaste),
);

// Adding or removing a log may remove the button that had the focus.
watch(
  () => store.logs,
  () => document.activeElement === document.body && root.value?.querySelector<HTMLElement>('[tabindex="0"]')?.focus(),
  { flush: 'post' },
);
</script>

<template>
  <div
    ref="root"
    class="log-analysis"
    :class="{ over: isDragOver }"
    @dragover="onDrag"
    @drop="onDrag"
    @dragleave="isDragOver = false"
  >
    <ViewPage
      :label="t('logAnalysisEntry.name')"
      :failure="store.failure"
      :failed="t('logAnalysis.failed')"
      :refresh="store.analyse"
    >
      <template v-if="store.logs.length > 0" #tools>
        <DropdownMenu :items="addActions" align="end">
          <Button :icon="Plus">{{ t('logAnalysis.add.open') }}</Button>
        </DropdownMenu>
        <Button :icon="Download" :disabled="!isRecognized" @click="isExporting = true">{{
          t('logAnalysis.bundle.open')
        }}</Button>
      </template>
      <template #status>
        <strong class="status selectable" role="status">
          <template v-if="status"
            ><component :is="status.icon" :class="status.variant" :size="14" aria-hidden="true" />{{
              status.text
            }}</template
          >
        </strong>
      </template>
      <template v-if="store.result" #about>
        <span
          >{{ count('logAnalysis.status.files', store.result.inputs.length) }}{{ t('common.list')
          }}{{ count('logAnalysis.status.lines', store.result.lines) }}</span
        >
        <span v-if="store.result.unrecognizedLines > 0">{{
          count('logAnalysis.status.unrecognizedLines', store.result.unrecognizedLines)
        }}</span>
        <span v-if="adjustedLanes.length > 2">{{ count('logAnalysis.status.clocks', adjustedLanes.length) }}</span>
        <template v-else>
          <span v-for="lane in adjustedLanes" :key="lane.name">{{
            t('logAnalysis.status.clock', {
              name: formatLaneName(lane.name),
              offset: formatClockOffset(lane.clockOffsetMs),
            })
          }}</span>
        </template>
      </template>

      <EmptyState
        v-if="store.logs.length === 0"
        class="drop-zone"
        :icon="FileSearch"
        :title="t('logAnalysis.empty.title')"
        :text="t('logAnalysis.empty.text')"
      >
        <Button
          v-for="{ id, label, icon, run } in addActions"
          :key="id"
          :variant="id === 'files' ? 'primary' : undefined"
          :icon="icon"
          @click="run"
          >{{ label }}</Button
        >
      </EmptyState>
      <div v-else class="stack gap-4">
        <LogTaskProgress v-if="store.progress !== null" :label="t('logAnalysis.reading')" :share="store.progress">
          <Button size="small" @click="store.cancel">{{ t('common.cancel') }}</Button>
        </LogTaskProgress>
        <LogFindings v-else-if="store.result && isRecognized" :report="store.result" />
        <p v-else-if="store.result" class="note">{{ t('logAnalysis.unrecognizedText') }}</p>
        <p v-else-if="!store.failure" class="note">
          {{ t('logAnalysis.cancelled') }}
          <button type="button" class="link" @click="store.analyse">{{ t('logAnalysis.analyseAgain') }}</button>
        </p>
        <LogInputList />
      </div>
    </ViewPage>
    <PasteLogsDialog v-if="isPasting" :max-length="pasteRoom" @add="addText" @close="isPasting = false" />
    <SupportBundleDialog v-if="isExporting && store.result" :report="store.result" @close="isExporting = false" />
  </div>
</template>

<style scoped>
.log-analysis {
  height: 100%;
}

.over {
  outline: 2px dashed var(--accent);
  outline-offset: -6px;
}

.status {
  display: flex;
  align-items: center;
  gap: 6px;
  font-weight: var(--weight-strong);
}

.log-analysis .drop-zone {
  height: auto;
  min-height: 340px;
  border: 1px dashed var(--line-strong);
  border-radius: var(--radius-l);
}

.note {
  padding: var(--s-3) var(--s-4);
  border: 1px solid var(--line);
  border-radius: var(--radius-l);
  color: var(--text-muted);
}
</style>
