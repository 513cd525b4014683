<script setup lang="ts">
/**
 * Shows toast notifications at the bottom right, in a region with `aria-live="polite"`. The toast of a failed action
 * stays until the user dismisses it.
 */
import { CircleCheck, CircleX, Info, TriangleAlert, X } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useToastsStore, type Toast } from '../../shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';

const store = useToastsStore();
const connections = useConnectionsStore();
const workbench = useWorkbenchStore();
const toasts = computed(() =>
  store.toasts.filter(
    ({ connectionId, failure }) =>
      connectionId === undefined || failure !== undefined || workbench.visibleIds.includes(connectionId),
  ),
);
const getConnectionName = ({ connectionId }: Toast): string | undefined =>
  connectionId === undefined || connections.list.length < 2 ? undefined : connections.byId.get(connectionId)?.name;
const { t } = useText();
const icons = { info: Info, success: CircleCheck, warning: TriangleAlert, error: CircleX } as const;
</script>

<template>
  <ol
    class="toasts"
    aria-live="polite"
    :aria-label="t('common.notifications')"
    @pointerenter="store.isPaused = true"
    @pointerleave="store.isPaused = false"
    @focusin="store.isPaused = true"
    @focusout="store.isPaused = false"
  >
    <li v-for="toast in toasts" :key="toast.id" class="toast" :class="toast.severity">
      <div v-if="toast.failure" class="note">
        <p v-if="getConnectionName(toast)" class="of truncate">{{ getConnectionName(toast) }}</p>
        <ErrorNote :failure="toast.failure" :title="toast.text" />
      </div>
      <template v-else>
        <component :is="icons[toast.severity]" class="icon" :size="15" aria-hidden="true" />
        <div class="said">
          <p class="selectable">
            <span v-if="getConnectionName(toast)" class="of truncate">{{ getConnectionName(toast) }}</span>
            {{ toast.text }}
          </p>
          <button v-if="toast.action" type="button" class="link" @click="store.runAction(toast.id)">
            {{ toast.action.label }}
          </button>
        </div>
      </template>
      <button type="button" class="dismiss" :aria-label="t('common.dismiss')" @click="store.dismiss(toast.id)">
        <X :size="14" aria-hidden="true" />
      </button>
    </li>
  </ol>
</template>

<style scoped>
.toasts {
  position: fixed;
  right: 0;
  /* Leaves the status bar and the collapsed panel uncovered. */
  bottom: 36px;
  z-index: var(--layer-toast);
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
  width: 380px;
  max-width: calc(100vw - 16px);
  max-height: 60%;
  overflow: auto;
  pointer-events: none;
}

.toasts:not(:empty) {
  padding: var(--s-4) var(--s-3) var(--s-6) var(--s-5);
}

.toast {
  display: flex;
  align-items: flex-start;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-2) var(--s-2) var(--s-3);
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-m);
  background: var(--bg-raised);
  box-shadow: var(--shadow-raised);
  pointer-events: auto;
}

.toast:has(.note) {
  padding: 0 var(--s-1) 0 0;
  border-color: var(--danger);
  background: var(--danger-soft);
}

.said,
.note {
  flex: 1;
  min-width: 0;
  overflow-wrap: anywhere;
}

/* A long action label wraps onto a line below the text. */
.said {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-1) var(--s-2);
}

.said p {
  flex: 1 1 160px;
  min-width: 0;
}

.of {
  display: block;
  color: var(--text-muted);
  font-size: var(--text-xs);
}

.note .of {
  padding: var(--s-2) var(--s-3) 0;
}

.icon {
  margin-top: 2px;
  color: var(--text-muted);
}

.success .icon {
  color: var(--success);
}

.warning .icon {
  color: var(--warning);
}

.error .icon {
  color: var(--danger);
}

.dismiss {
  display: flex;
  align-items: center;
  justify-content: center;
  width: 20px;
  height: 20px;
  border-radius: var(--radius-s);
  color: var(--text-muted);
}

.toast:has(.note) .dismiss {
  margin-top: var(--s-2);
}

.dismiss:hover {
  background: var(--bg-hover);
}
</style>
