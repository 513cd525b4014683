<script setup lang="ts">
/**
 * Lists the operations made from this app, newest first, with the previous state of their znodes and an undo button. It
 * covers either all znodes or a single one.
 */
import { History as HistoryIcon, Trash2 } from '@lucide/vue';
import { computed, onBeforeUnmount, reactive, ref, shallowRef, watch } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { unescapeDisplayText } from '../../../../core/model/display-escape.ts';
import { usePathValidator } from '../../i18n/use-path-problem.ts';
import { useText } from '../../i18n/use-text.ts';
import { toUiFailure } from '../../stores/backend.ts';
import { useHistoryStore, type HistoryOperation, type HistoryPage } from '../../stores/history.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import Button from '../base/Button.vue';
import ConfirmDialog from '../base/ConfirmDialog.vue';
import EmptyState from '../base/EmptyState.vue';
import ErrorNote from '../base/ErrorNote.vue';
import { useIsOnScreen } from '../base/use-is-on-screen.ts';
import LoadingIndicator from '../base/LoadingIndicator.vue';
import FilterField from '../patterns/FilterField.vue';
import HistoryOperationDetail from './HistoryOperationDetail.vue';
import HistoryOperationRow from './HistoryOperationRow.vue';

const { of = undefined } = defineProps<{
  /**
   * Shows only the history of this znode. The znode's own tab uses this mode. The path filter is then hidden, and the
   * selection on the History page does not change.
   */
  of?: { readonly profileId: string; readonly path: string } | undefined;
}>();
const { t, count } = useText();
const { bytes } = useFormat();
const getPathProblem = usePathValidator();
const history = useHistoryStore();
const activity = reactive({ path: '', operationId: null as string | null });
const toasts = useToastsStore();

const MAX_OPERATIONS_SHOWN = 500;
const RELOAD_DELAY_MS = 150;
const onScreen = useIsOnScreen();
const page = shallowRef<HistoryPage | null>(null);
const failure = shallowRef<Failure | null>(null);
const isConfirmingClear = ref<boolean>(false);
const path = computed(() => of?.path ?? unescapeDisplayText(activity.path.trim()));
const problem = computed(() => {
  const why = path.value === '' ? null : getPathProblem(path.value);
  return why === null ? undefined : t('workbench.pathInvalid', { why });
});
const localSelectedId = ref<string | null>(null);
const selectedId = computed({
  get: () => (of === undefined ? activity.operationId : localSelectedId.value),
  set: (id) => {
    if (of === undefined) activity.operationId = id;
    else localSelectedId.value = id;
  },
});
const selectedOperation = computed<HistoryOperation | undefined>(() =>
  page.value?.operations.find(({ operationId }) => operationId === selectedId.value),
);
const emptyState = computed(() => {
  if (of !== undefined) return { title: t('history.noneOfNode'), text: t('history.noneText') };
  return path.value === ''
    ? { title: t('history.none'), text: t('history.noneText') }
    : { title: t('history.noMatch', { path: path.value }), text: undefined };
});

let timer: ReturnType<typeof setTimeout> | undefined;
async function load(): Promise<void> {
  if (problem.value !== undefined) return;
  try {
    page.value = await history.list(path.value === '' ? null : path.value, 0, MAX_OPERATIONS_SHOWN, of ?? null);
    failure.value = null;
    if (selectedOperation.value === undefined) selectedId.value = page.value.operations[0]?.operationId ?? null;
  } catch (thrown) {
    failure.value = toUiFailure(thrown);
  }
}
watch([path, () => of?.profileId, () => history.version, onScreen], () => {
  clearTimeout(timer);
  if (onScreen.value) timer = setTimeout(() => void load(), RELOAD_DELAY_MS);
});
void load();
onBeforeUnmount(() => clearTimeout(timer));

async function clearHistory(): Promise<void> {
  isConfirmingClear.value = false;
  try {
    await history.forget(null);
  } catch (thrown) {
    toasts.showError(t('history.failed'), thrown);
  }
}
</script>

<template>
  <EmptyState
    v-if="of && !failure && page?.operations.length === 0"
    :icon="HistoryIcon"
    :title="emptyState.title"
    :text="emptyState.text"
  />
  <div v-else class="history">
    <div class="side">
      <div v-if="!of" class="bar">
        <FilterField v-model="activity.path" :label="t('panels.filterPath')" />
        <p v-if="problem" class="problem" role="alert">{{ problem }}</p>
      </div>
      <ErrorNote v-if="failure" class="note" :failure="failure" :title="t('history.failed')" />
      <EmptyState
        v-else-if="page && page.operations.length === 0"
        :icon="HistoryIcon"
        :title="emptyState.title"
        :text="emptyState.text"
      />
      <LoadingIndicator v-else-if="page === null" />
      <ul v-else class="list">
        <li v-for="operation in page?.operations ?? []" :key="operation.operationId">
          <HistoryOperationRow
            :operation="operation"
            :chosen="operation.operationId === selectedId"
            @click="selectedId = operation.operationId"
          />
        </li>
      </ul>
      <footer v-if="!of && page && page.total > 0">
        <span class="numeric">{{ count('history.onDisk', page.total, { size: bytes(page.bytesOnDisk) }) }}</span>
        <span class="fill" />
        <Button size="small" variant="ghost" :icon="Trash2" @click="isConfirmingClear = true">{{
          t('history.forgetAll')
        }}</Button>
      </footer>
    </div>
    <HistoryOperationDetail
      v-if="selectedOperation"
      :key="selectedOperation.operationId"
      class="detail"
      :operation="selectedOperation"
    />
    <EmptyState v-else-if="page && page.operations.length > 0" class="detail" :title="t('history.choose')" />
    <ConfirmDialog
      v-if="isConfirmingClear"
      open
      :title="t('history.forgetTitle')"
      :text="t('history.forgetText')"
      :confirm="t('history.forget')"
      @update:open="isConfirmingClear = false"
      @confirm="clearHistory"
    />
  </div>
</template>

<style scoped>
.history {
  display: grid;
  grid-template-columns: clamp(240px, 27vw, 380px) minmax(0, 1fr);
  height: 100%;
  min-height: 0;
}

.side {
  display: flex;
  flex-direction: column;
  min-height: 0;
  border-inline-end: 1px solid var(--line);
  background: var(--bg-sunken);
}

.bar {
  flex: none;
  padding: 5px var(--s-2);
  border-bottom: 1px solid var(--line);
}

.list {
  flex: 1;
  margin: 0;
  padding: 0;
  overflow: auto;
  list-style: none;
}

.note {
  margin: var(--s-2);
}

footer {
  display: flex;
  flex: none;
  align-items: center;
  min-height: 30px;
  padding: 0 var(--s-2) 0 var(--s-3);
  border-top: 1px solid var(--line);
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.fill {
  flex: 1;
}

.detail {
  min-width: 0;
  min-height: 0;
}

.problem {
  margin-top: var(--s-1);
  color: var(--danger);
  font-size: var(--text-sm);
}
</style>
