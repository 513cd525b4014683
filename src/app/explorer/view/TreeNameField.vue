<script setup lang="ts">
/**
 * Asks in the tree for a znode's new name, or for the name of its copy. The field lies over the rows instead of in one,
 * because rows are reused while the tree scrolls or changes, which would end an IME composition.
 */
import { computed, onBeforeUnmount, onDeactivated, onMounted, ref, useId, useTemplateRef, watch } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import Spinner from '../../shared/view/components/base/Spinner.vue';
import { usePathValidator } from '../../shared/view/i18n/use-path-validator.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { findFreeCopyPath } from '../../tree/view/paste-plan.ts';
import {
  describeLostConnection,
  describeTransferFailure,
  startTransfer,
  type NameRequest,
} from '../../tree/view/stores/paste.ts';
import type { ZnodeTreeController } from '../../tree/view/stores/tree.ts';
import { resolveRenameTarget, unescapePathInput } from './dialogs/new-node-form.ts';

const { request, tree, locateRow } = defineProps<{
  request: NameRequest;
  tree: ZnodeTreeController;
  /** Returns the position of a row in the tree's viewport, in pixels. */
  locateRow: (row: number) => { top: number; height: number } | undefined;
}>();
const emit = defineEmits<{ close: [returnsFocus: boolean] }>();
const { t } = useText();
const getPathProblem = usePathValidator();
const { busy, failure, attempt, clear } = useRequest();
const field = useTemplateRef<HTMLInputElement>('field');
const noteId = useId();
const { kind, connectionId, path } = request;

function isListed(each: string): boolean {
  void tree.version.value;
  return tree.model.locate(each) !== null;
}
const text = ref<string>(escapeForDisplay(getZnodeName(kind === 'copy' ? findFreeCopyPath(path, isListed) : path)));
/** A name that the server has, although the tree does not list it. */
const takenPath = ref<string | undefined>();
const target = computed(() => resolveRenameTarget(path, text.value));
const problem = computed(() => {
  // The write itself makes the old row disappear and the new one appear.
  if (busy.value) return null;
  const { kind: result, path: to } = target.value;
  if (!isListed(path)) return t('tree.gone');
  if (unescapePathInput(text.value) === '') return t('tree.name.empty');
  if (result === 'slash') return t(kind === 'copy' ? 'tree.name.slash' : 'rename.slash');
  if (result === 'bad') return t('node.create.problemPath', { why: getPathProblem(to) ?? '' });
  if (result === 'same' && kind === 'rename') return null;
  return isListed(to) || to === takenPath.value ? t('tree.name.taken') : describeLostConnection(connectionId);
});

/** The field stays where it is if its row disappears. */
const box = computed<{ top: number; height: number; depth: number } | undefined>((previous) => {
  void tree.version.value;
  const row = tree.rowOf(path);
  const found = row < 0 ? undefined : locateRow(row);
  if (found === undefined) return previous;
  const top = found.top + (kind === 'copy' ? found.height : 0);
  return { top, height: found.height, depth: tree.model.at(row).listing.depth };
});
const isNearBottom = computed(() => {
  const { first, last } = tree.visibleRange.value;
  const { top = 0, height = 1 } = box.value ?? {};
  return top > 8 * height && top > (last - first - 4) * height;
});

let isClosed = false;
function close(returnsFocus: boolean): void {
  if (!isClosed) emit('close', returnsFocus);
  isClosed = true;
}

const cancellation = new AbortController();
function cancel(): void {
  cancellation.abort();
  close(true);
}

function reportFailure(error: unknown): void {
  const toasts = useToastsStore();
  const failed = toUiFailure(error);
  if (failed.kind !== 'cancelled') toasts.showError(describeTransferFailure(kind, failed), error, connectionId);
  else if (failed.retrySafe) toasts.show(t('tree.name.cancelled'), 'info', undefined, connectionId);
  else toasts.showSticky(t('tree.name.tooLate', { path: target.value.path }), undefined, connectionId, 'warning');
}

async function submit(event: KeyboardEvent): Promise<void> {
  // An Enter key that is still held from a menu must not accept the suggested name.
  if (event.repeat || busy.value || problem.value !== null) return;
  if (target.value.kind === 'same') return close(true);
  const mappings = [{ from: path, to: target.value.path }];
  const transfer = { kind, connectionId, sourceConnectionId: connectionId, mappings, isDragged: false };
  await attempt(async () => {
    try {
      // A dialog or review returns the focus to the element that had it, so the tree must get it first.
      takenPath.value = await startTransfer(transfer, {
        signal: cancellation.signal,
        onAccepted: () => close(document.activeElement === field.value),
      });
      if (isClosed && takenPath.value !== undefined)
        useToastsStore().show(t('tree.paste.nameTaken', { path: takenPath.value }), 'info');
    } catch (error) {
      if (isClosed) reportFailure(error);
      throw error;
    }
  });
}

/** Leaving the field cancels, so that a stray click never writes. Switching to another window does not. */
function onBlur(): void {
  if (document.hasFocus()) close(false);
}

watch(text, () => busy.value || clear());
onMounted(() => {
  tree.select(path);
  field.value?.focus({ preventScroll: true });
  field.value?.select();
});
onDeactivated(() => close(false));
onBeforeUnmount(() => (isClosed = true));
</script>

<template>
  <div
    class="name-field"
    :style="{ '--top': `${box?.top ?? 0}px`, '--height': `${box?.height ?? 22}px`, '--depth': box?.depth ?? 0 }"
    @contextmenu.stop
  >
    <input
      ref="field"
      v-model="text"
      type="text"
      spellcheck="false"
      autocomplete="off"
      :readonly="busy"
      :aria-label="t(`tree.name.labels.${kind}`)"
      :aria-invalid="problem !== null"
      :aria-describedby="noteId"
      @keydown.enter.prevent="submit"
      @keydown.escape.stop.prevent="cancel"
      @blur="onBlur"
    />
    <Spinner v-if="busy" class="busy" :size="12" />
    <div :id="noteId" class="note text-sm" :class="{ above: isNearBottom }" aria-live="polite" @mousedown.prevent>
      <ErrorNote v-if="failure" :failure="failure" :title="describeTransferFailure(kind, failure)" />
      <span v-else-if="problem" class="text-danger">{{ problem }}</span>
      <span v-else class="muted">{{ t(busy ? 'tree.name.busy' : `tree.name.hints.${kind}`) }}</span>
    </div>
  </div>
</template>

<style scoped>
.name-field {
  position: absolute;
  top: clamp(0px, var(--top), 100% - var(--height));
  right: var(--s-3);
  left: min(var(--depth) * 10px + 18px, 40%);
  z-index: var(--layer-sticky);
  height: var(--height);
}

input {
  display: block;
  width: 100%;
  height: 100%;
  padding: 0 20px 0 3px;
  border: 1px solid var(--focus);
  background: var(--bg-field);
  color: var(--text);
}

input:focus-visible {
  outline: none;
}

input[aria-invalid='true'] {
  border-color: var(--danger);
}

.busy {
  position: absolute;
  top: calc(50% - 6px);
  right: var(--s-1);
}

.note {
  position: absolute;
  inset: 100% 0 auto;
  padding: var(--s-1) var(--s-2);
  border: 1px solid var(--line-strong);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
  overflow-wrap: anywhere;
}

.note.above {
  inset: auto 0 100%;
}
</style>
