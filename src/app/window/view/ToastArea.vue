<script setup lang="ts">
/**
 * Shows notifications in one line at the end of the status bar, where they cover nothing. Their full text and the
 * earlier ones open on request. They stay usable while a dialog is open.
 */
import { Bell, X } from '@lucide/vue';
import { useEventListener, useWindowSize } from '@vueuse/core';
import { computed, defineAsyncComponent, nextTick, ref, shallowRef, useTemplateRef, watch, watchEffect } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { findCommandForKeyPress } from '../../shared/view/base/key-bindings.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useCommandHandler } from '../../shared/view/components/base/use-command-handler.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { isMac, useCommandsStore } from '../../shared/view/stores/commands.ts';
import { useToastsStore, type Toast } from '../../shared/view/stores/toasts.ts';
import {
  hasUnreadableToast,
  placeBesidePointer,
  selectOneToast,
  selectShownToasts,
  TOAST_ICONS,
} from './toast-layout.ts';

const ToastListDialog = defineAsyncComponent(() => import('./ToastListDialog.vue'));
const { t } = useText();
const store = useToastsStore();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const list = useTemplateRef<HTMLElement>('list');

const isAboutShownConnection = ({ connectionId }: Toast): boolean =>
  connectionId === undefined || workbench.visibleIds.includes(connectionId);

/** An old notification is only counted beside the bell, unless it holds work or is an error about what is on screen. */
function isRetired(toast: Toast): boolean {
  const mustStay = toast.action?.holdsWork === true || (toast.severity === 'error' && isAboutShownConnection(toast));
  return toast.id <= store.lastOldId && !mustStay;
}

const current = computed(() =>
  store.toasts.filter((toast) => isAboutShownConnection(toast) || toast.failure !== undefined),
);
const candidates = computed(() => selectShownToasts(current.value.filter((toast) => !isRetired(toast))));

// If two notifications leave each other too little room, one of them waits at the bell. They are measured before the
// browser paints them.
const isCrowded = ref<boolean>(false);
const { width: windowWidth } = useWindowSize();
watch(
  [() => candidates.value.map(({ id }) => id).join(), () => workbench.shown?.connectionId, windowWidth],
  async () => {
    isCrowded.value = false;
    await nextTick();
    isCrowded.value = list.value !== null && hasUnreadableToast(list.value);
  },
);

const shown = computed(() => (isCrowded.value ? selectOneToast(candidates.value) : candidates.value));
const hidden = computed(() => current.value.filter((toast) => !shown.value.includes(toast)));
const countClass = computed(() => {
  if (hidden.value.some(({ severity }) => severity === 'error')) return 'text-danger';
  return hidden.value.some(({ severity }) => severity === 'warning') ? 'text-warning' : undefined;
});
const getConnectionName = ({ connectionId }: Toast): string | undefined =>
  connectionId === undefined || connections.list.length < 2 ? undefined : connections.byId.get(connectionId)?.name;

const isListOpen = ref<boolean>(false);
const isHovered = ref<boolean>(false);
const isFocused = ref<boolean>(false);
watchEffect(() => (store.isPaused = isListOpen.value || isHovered.value || isFocused.value));
useCommandHandler('showNotifications', () => (isListOpen.value = true));
// Unlike other shortcuts, this one also works while a dialog is open.
useEventListener('keydown', (event) => {
  if (findCommandForKeyPress(event, isMac, ['global']) === 'showNotifications') isListOpen.value = true;
});

let pointer: PointerEvent | null = null;
useEventListener('pointermove', (event) => (pointer = event), { capture: true, passive: true });
useEventListener(document.documentElement, 'pointerleave', () => (pointer = null));

// The second click of a double click on Undo must not reach the next notification.
const placement = shallowRef<ReturnType<typeof placeBesidePointer>>();
watch(
  () => shown.value.map(({ id }) => id).join(),
  () => {
    // A removed element reports neither that the pointer nor that the focus has left it.
    isHovered.value = isFocused.value = false;
    const area = list.value?.parentElement?.getBoundingClientRect();
    placement.value =
      pointer !== null && area !== undefined && pointer.clientY >= area.top && shown.value.length > 0
        ? placeBesidePointer(area.right - pointer.clientX)
        : undefined;
  },
);
</script>

<template>
  <!-- A click here neither closes an open dialog nor takes the focus from it. -->
  <div class="toast-area" @pointerdown.stop @mousedown.prevent>
    <div class="room">
      <ol
        ref="list"
        aria-live="polite"
        :aria-label="t('common.notifications')"
        :style="placement"
        @pointerenter="isHovered = true"
        @pointerleave="isHovered = false"
        @focusin="isFocused = true"
        @focusout="isFocused = false"
      >
        <li v-for="toast in shown" :key="toast.id" class="toast" :class="toast.severity">
          <component :is="TOAST_ICONS[toast.severity]" class="icon" :size="14" aria-hidden="true" />
          <div class="text truncate" @click="isListOpen = true">
            <span v-if="getConnectionName(toast)" class="muted">{{ getConnectionName(toast) }} · </span>
            <ErrorNote v-if="toast.failure" :failure="toast.failure" :title="toast.text" />
            <span v-else>{{ toast.text }}</span>
          </div>
          <button v-if="toast.failure" type="button" class="link" @click="isListOpen = true">
            {{ t('common.readMore') }}
          </button>
          <button
            v-if="toast.action"
            type="button"
            class="link truncate"
            :disabled="toast.action.isDisabled?.()"
            @click="store.runAction(toast.id)"
          >
            {{ toast.action.label }}
          </button>
          <button type="button" class="dismiss" :aria-label="t('common.dismiss')" @click="store.dismiss(toast.id)">
            <X :size="14" aria-hidden="true" />
          </button>
        </li>
      </ol>
    </div>
    <span class="count numeric" :class="countClass">
      {{ hidden.length > 0 ? `+${hidden.length}` : '' }}
    </span>
    <IconButton
      size="small"
      :icon="Bell"
      :label="t('common.notifications')"
      :keys="commands.getShortcutLabel('showNotifications')"
      @click="isListOpen = true"
    />
  </div>
  <ToastListDialog v-if="isListOpen" :get-connection-name="getConnectionName" @close="isListOpen = false" />
</template>

<style scoped>
.toast-area {
  display: flex;
  align-items: center;
  min-width: 0;
  margin-inline-start: auto;
  padding-inline-end: var(--s-1);
  font-size: var(--text-sm);
  white-space: nowrap;
}

.toast-area:has(.toast) {
  z-index: var(--layer-toast);
  background: var(--bg-chrome);
  pointer-events: auto;
}

/* Two notifications share the room equally, unless one needs less. */
.room,
ol {
  display: grid;
  grid-auto-columns: minmax(0, max-content);
  grid-auto-flow: column;
  gap: var(--s-1);
  min-width: 0;
  height: 100%;
}

.toast {
  --colour: var(--info);
  display: flex;
  align-items: center;
  gap: var(--s-2);
  min-width: 0;
  padding-inline-start: var(--s-2);
  background: var(--info-soft);
  box-shadow: inset 2px 0 var(--colour);
}

.success {
  --colour: var(--success);
  background: var(--success-soft);
}

.warning {
  --colour: var(--warning);
  background: var(--warning-soft);
}

.error {
  --colour: var(--danger);
  background: var(--danger-soft);
  box-shadow: inset 0 0 0 1px var(--colour);
}

.icon {
  color: var(--colour);
}

.icon,
.dismiss {
  flex: none;
}

.link:disabled {
  color: var(--text-faint);
  cursor: default;
}

.link {
  flex: none;
  max-width: 50%;
}

.text {
  cursor: pointer;
}

/* The lines of an error follow each other. */
.text :deep(:is(.error-note, .error-note div, p)) {
  display: inline;
  padding: 0;
  background: none;
}

.text :deep(p + p::before) {
  content: ' · ';
}

.text :deep(.error-note > :not(div)) {
  display: none;
}

.dismiss {
  display: grid;
  place-items: center;
  width: 24px;
  height: 100%;
  color: var(--text-muted);
}

.dismiss:hover {
  background: var(--bg-hover);
}

button:focus-visible {
  outline-offset: -2px;
}

.count {
  flex: none;
  width: 20px;
  text-align: end;
}
</style>
