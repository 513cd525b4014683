<script setup lang="ts">
/**
 * A dialog with a main action. It owns the footer, the Enter key, the busy state, the failure, the production
 * prompt and the question before input is discarded, and emits `close` after the action has succeeded. Other
 * attributes, such as `width`, go to `Dialog`.
 */
import { computed, nextTick, onBeforeUnmount, ref, useId, useTemplateRef, watch } from 'vue';
import type { Failure } from '#app/shared/contract/shapes.ts';
import { useRequest } from '../../base/use-request.ts';
import { useText } from '../../i18n/use-text.ts';
import { toUiFailure } from '../../stores/backend.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import Button from './Button.vue';
import Dialog from './Dialog.vue';
import DiscardChangesDialog from './DiscardChangesDialog.vue';
import ErrorNote from './ErrorNote.vue';
import TypedConfirmation from './TypedConfirmation.vue';
import { useTypedConfirmation, type NameToConfirm } from './use-typed-confirmation.ts';
import type { WriteUnlock } from './write-unlock.ts';

/**
 * Returns false to keep the dialog open, or `'incomplete'` if the dialog itself shows why a write has not succeeded.
 * `signal` is aborted when the dialog closes, so pass it only to reads.
 */
type Action = (signal: AbortSignal) => unknown;

const {
  title,
  submit = undefined,
  action = undefined,
  disabled = false,
  busy = false,
  danger = false,
  isQuiet = false,
  isDefault = false,
  cancel = undefined,
  confirmation = undefined,
  unlock = undefined,
  failure = null,
  failureTitle = undefined,
  persistent = true,
  ignoresEnter = false,
  staysOpenWhileBusy = false,
  hasUnsavedInput = undefined,
} = defineProps<{
  title: string;
  /** The label of the main button. Without it, the dialog can only be closed. */
  submit?: string | undefined;
  action?: Action | undefined;
  disabled?: boolean | undefined;
  /** Whether other work than the action keeps the main button busy. */
  busy?: boolean | undefined;
  danger?: boolean | undefined;
  /** Whether the main button looks like the others. Set this if its action is not the recommended one. */
  isQuiet?: boolean | undefined;
  /** Whether the main button has the initial focus, unless there is a warning. */
  isDefault?: boolean | undefined;
  /** The label of the button that closes the dialog. */
  cancel?: string | undefined;
  /** The name that the user must type first. `getJobConfirmation` or `getProductionConfirmation` returns it. */
  confirmation?: NameToConfirm | undefined;
  /** The result of `getWriteUnlock`. The main button then allows writes first, and Enter in a field does not press it. */
  unlock?: WriteUnlock | undefined;
  /** The failure of other work than the action, such as a preview. */
  failure?: Failure | null | undefined;
  /** Names the operation that failed. */
  failureTitle?: string | ((failure: Failure) => string) | undefined;
  persistent?: boolean | undefined;
  /** Whether Enter in a field of the body does nothing. Set this if the fields shape a preview that must be read. */
  ignoresEnter?: boolean | undefined;
  /** Whether the user must wait for the action. Set this only for local work, which no slow server can delay. */
  staysOpenWhileBusy?: boolean | undefined;
  /** Returns whether closing would lose input, so that the user must confirm it. */
  hasUnsavedInput?: (() => boolean) | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const toasts = useToastsStore();
const formId = `form-${useId()}`;
const request = useRequest();
const closing = new AbortController();
const { typedName, isConfirmed } = useTypedConfirmation(() => confirmation);
const isBusy = computed(() => busy || request.busy.value);
const isBlocked = computed(() => isBusy.value || !isConfirmed.value);
const canClose = computed(() => !staysOpenWhileBusy || !request.busy.value);
const shownFailure = computed(() => request.failure.value ?? failure);
const isConfirmingDiscard = ref<boolean>(false);
const failureNote = useTemplateRef<HTMLElement>('failureNote');
const prompt = useTemplateRef<HTMLElement>('prompt');

const getFailureTitle = (cause: Failure): string | undefined =>
  typeof failureTitle === 'function' ? failureTitle(cause) : failureTitle;

/** Runs the main action or that of another button, unless one is running or the name has not been typed. */
async function run(work: Action | undefined): Promise<void> {
  if (isBlocked.value || work === undefined) return;
  // Fields with their own buttons, such as a new digest user's, must not be dropped silently.
  const unfinished = document.getElementById(formId)?.querySelector<HTMLElement>('[data-unfinished]');
  if (unfinished) return unfinished.focus();
  const focused = document.activeElement as HTMLElement | null;
  // A write continues after its dialog has closed, and its failure must not go unnoticed.
  await request.attempt(async () => {
    try {
      const outcome = await work(closing.signal);
      if (outcome !== false && outcome !== 'incomplete') emit('close');
      else if (outcome === 'incomplete' && closing.signal.aborted) toasts.showSticky(t('common.incomplete', { title }));
    } catch (error) {
      if (closing.signal.aborted) toasts.showError(getFailureTitle(toUiFailure(error)) ?? title, error);
      throw error;
    }
  });
  // A button loses the focus while it is busy.
  await nextTick();
  if (!closing.signal.aborted && document.activeElement === document.body) focused?.focus();
}

/** Input that is being written cannot be discarded any more, so the dialog then closes without a question. */
function requestClose(): void {
  if (!request.busy.value && hasUnsavedInput?.() === true) isConfirmingDiscard.value = true;
  else if (canClose.value) emit('close');
}

function submitForm(): void {
  if (submit !== undefined && !disabled && unlock === undefined) void run(action);
}

async function unlockAndAct(signal: AbortSignal): Promise<unknown> {
  await unlock?.run();
  return !signal.aborted && !disabled && action?.(signal);
}

/**
 * An Enter key that is still held from opening the dialog must not submit it. While the production prompt is
 * unanswered, Enter moves the focus there.
 */
function filterEnter(event: KeyboardEvent, isIgnored = false): void {
  if (!(event.target instanceof HTMLInputElement) || event.defaultPrevented) return;
  if (isIgnored || event.repeat) event.preventDefault();
  else if (!isConfirmed.value) prompt.value?.querySelector<HTMLElement>('.text-input')?.focus();
}

watch(failureNote, (note) => note?.scrollIntoView({ block: 'nearest' }));
onBeforeUnmount(() => closing.abort());
defineExpose({ submit: submitForm, clearFailure: request.clear });
</script>

<template>
  <Dialog :title="title" :persistent="persistent" :note="submit && unlock?.note" @close="requestClose">
    <template #header><slot name="header" /></template>
    <form
      :id="formId"
      class="stack gap-3"
      novalidate
      @submit.prevent="submitForm"
      @keydown.enter="filterEnter($event, ignoresEnter)"
    >
      <slot :busy="isBusy" />
      <div v-if="shownFailure" ref="failureNote">
        <ErrorNote :failure="shownFailure" :title="getFailureTitle(shownFailure)">
          <template v-if="$slots['failure']" #default><slot name="failure" :failure="shownFailure" /></template>
        </ErrorNote>
      </div>
    </form>
    <DiscardChangesDialog v-if="hasUnsavedInput" v-model:open="isConfirmingDiscard" @discard="emit('close')" />
    <template v-if="confirmation || $slots['confirm']" #confirm>
      <form ref="prompt" class="stack" @submit.prevent="submitForm" @keydown.enter="filterEnter">
        <slot name="confirm" />
        <TypedConfirmation v-if="confirmation" v-model="typedName" :of="confirmation" />
      </form>
    </template>
    <template #footer>
      <div v-if="$slots['aside']" class="aside hstack"><slot name="aside" :run="run" :blocked="isBlocked" /></div>
      <Button data-cancel :disabled="!canClose" @click="requestClose">
        {{ cancel ?? t(submit ? 'common.cancel' : 'common.close') }}
      </Button>
      <slot name="buttons" :run="run" :blocked="isBlocked" />
      <!-- The key replaces a button that becomes destructive or would allow writes, so that it loses the focus. -->
      <Button
        v-if="submit"
        :key="`${danger} ${!unlock}`"
        :type="unlock ? 'button' : 'submit'"
        :form="formId"
        :variant="isQuiet ? 'secondary' : danger ? 'danger' : 'primary'"
        :disabled="disabled || !isConfirmed"
        :busy="isBusy"
        :data-first="isDefault && !unlock ? '' : undefined"
        :data-unlocks="unlock && ''"
        @click="unlock && run(unlockAndAct)"
      >
        {{ unlock?.extendLabel(submit) ?? submit }}
      </Button>
    </template>
  </Dialog>
</template>

<style scoped>
.aside {
  margin-inline-end: auto;
}
</style>
