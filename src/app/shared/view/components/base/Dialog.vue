<script setup lang="ts">
/**
 * A modal dialog with a title, a scrolling body and a `footer` slot for buttons. Escape or a click on the backdrop
 * emits `close`. Most dialogs use `FormDialog` instead.
 */
import { X } from '@lucide/vue';
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui';
import { onUnmounted, provide, ref, useTemplateRef, watch } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { dialogTitleSlot } from '../../stores/dialogs.ts';
import { DIALOG_WARNING_KEY } from './dialog-warning.ts';
import SlotOutlet from './SlotOutlet.vue';
import { useModal } from './use-modal.ts';

const {
  width = 480,
  description = undefined,
  note = undefined,
  persistent = false,
  canConfirm = false,
  hasWarning = false,
} = defineProps<{
  title: string;
  description?: string | undefined;
  width?: number | undefined;
  /** Whether the dialog stays open on a click outside it. Use this for forms, so that typed text is not lost. */
  persistent?: boolean | undefined;
  /**
   * Set this once a preview is ready. The focus then moves to the confirmation field or the main button, so that Enter
   * confirms, unless the user has moved the focus meanwhile.
   */
  canConfirm?: boolean | undefined;
  /** Set this once a warning is shown. The focus then moves to Cancel, unless the user has moved it meanwhile. */
  hasWarning?: boolean | undefined;
  /** A short remark beside the buttons. */
  note?: string | undefined;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const buttonGuards = useModal();
const body = useTemplateRef<HTMLElement>('body');
const footer = useTemplateRef<HTMLElement>('footer');
const CONTROL_SELECTOR = ['input', 'textarea', 'select', '[role=combobox]', '[role=radio][tabindex="0"]']
  .map((name) => `${name}:not(:disabled)`)
  .join(', ');

let initialFocus: Element | null = null;
const hasContentWarning = ref<boolean>(false);

function moveFocusOffMainButton(): void {
  if (hasContentWarning.value && footer.value?.querySelector('.primary:focus'))
    footer.value.querySelector<HTMLElement>('[data-cancel]')?.focus();
}

provide(DIALOG_WARNING_KEY, () => {
  hasContentWarning.value = true;
  moveFocusOffMainButton();
});

/**
 * Focuses the element marked `data-first` (or the control inside it), otherwise the first form control, otherwise the
 * Cancel button. The close icon never gets the initial focus.
 */
function setInitialFocus(event: Event): void {
  event.preventDefault();
  const dialog = event.target as HTMLElement;
  const first =
    dialog.querySelector<HTMLElement>(hasWarning ? '[data-cancel]' : '[data-first]') ??
    body.value?.querySelector<HTMLElement>(CONTROL_SELECTOR) ??
    dialog.querySelector<HTMLElement>('.consent input');
  (
    first?.querySelector<HTMLElement>(CONTROL_SELECTOR) ??
    first ??
    footer.value?.querySelector<HTMLElement>('[data-cancel]') ??
    footer.value?.querySelector<HTMLElement>('.secondary:not(:disabled)') ??
    dialog
  ).focus();
  moveFocusOffMainButton();
  initialFocus = document.activeElement;
}

watch(
  [() => canConfirm, () => hasWarning],
  () => {
    const dialog = footer.value?.parentElement;
    // The dialog itself has the focus after the focused button has disappeared.
    if (!(canConfirm || hasWarning) || ![initialFocus, dialog].includes(document.activeElement)) return;
    const target = hasWarning ? '[data-cancel]' : '.consent input, footer > .primary:last-child:not([data-unlocks])';
    dialog?.querySelector<HTMLElement>(target)?.focus();
    moveFocusOffMainButton();
  },
  { flush: 'post' },
);

// The library does not return the focus if a question on top of the dialog closes together with it.
const opener = document.activeElement as HTMLElement | null;
onUnmounted(() => setTimeout(() => document.activeElement === document.body && opener?.focus()));

function preventCloseIfPersistent(event: Event): void {
  if (persistent) event.preventDefault();
}
</script>

<template>
  <DialogRoot open @update:open="emit('close')">
    <DialogPortal>
      <DialogOverlay class="scrim" />
      <DialogContent
        class="dialog dialog-surface"
        :style="{ width: `${width}px` }"
        :aria-describedby="description ? undefined : ''"
        @pointer-down-outside="preventCloseIfPersistent"
        @open-auto-focus="setInitialFocus"
      >
        <header>
          <DialogTitle class="heading">{{ title }}</DialogTitle>
          <SlotOutlet :of="dialogTitleSlot" :props="{}" />
          <slot name="header" />
          <DialogClose class="close" :aria-label="t('common.close')"><X :size="16" aria-hidden="true" /></DialogClose>
        </header>
        <div ref="body" class="body">
          <DialogDescription v-if="description" class="description">{{ description }}</DialogDescription>
          <slot />
        </div>
        <!-- The confirmation controls are outside the scrolling body, so that they are always visible. -->
        <div v-if="$slots['confirm']" class="consent"><slot name="confirm" /></div>
        <footer v-if="$slots['footer']" ref="footer" v-bind="buttonGuards">
          <span v-if="note" class="footer-note text-note grow">{{ note }}</span>
          <slot name="footer" />
        </footer>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.dialog {
  top: 50%;
  display: flex;
  flex-direction: column;
  max-height: calc(100vh - 64px);
  transform: translate(-50%, -50%);
}

header {
  display: flex;
  flex: none;
  align-items: center;
  gap: var(--s-2);
  padding: var(--s-3) var(--s-3) var(--s-2) var(--s-4);
}

.heading {
  flex: 1;
  max-height: 3lh;
  overflow: hidden;
  overflow-wrap: anywhere;
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
}

.close {
  display: flex;
  align-items: center;
  justify-content: center;
  width: 24px;
  height: 24px;
  border-radius: var(--radius-m);
  color: var(--text-muted);
}

.close:hover {
  background: var(--bg-hover);
  color: var(--text);
}

.body {
  flex: 1;
  min-height: 0;
  padding: var(--s-1) var(--s-4) var(--s-4);
  overflow: auto;
}

.description {
  margin-bottom: var(--s-3);
  color: var(--text-muted);
}

footer {
  display: flex;
  flex: none;
  align-items: center;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: var(--s-2);
  padding: var(--s-3) var(--s-4);
  border-top: 1px solid var(--line);
}

.consent:not(:empty) {
  flex: none;
  padding: var(--s-2) var(--s-4) var(--s-3);
}

.footer-note {
  align-self: center;
}
</style>
