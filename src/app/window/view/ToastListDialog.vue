<script setup lang="ts">
/** Lists the recent notifications in full, newest first. It opens above any other dialog. */
import { computed } from 'vue';
import Button from '../../shared/view/components/base/Button.vue';
import Dialog from '../../shared/view/components/base/Dialog.vue';
import ErrorNote from '../../shared/view/components/base/ErrorNote.vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore, type Toast } from '../../shared/view/stores/toasts.ts';
import { TOAST_ICONS } from './toast-layout.ts';

defineProps<{ getConnectionName: (toast: Toast) => string | undefined }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { time } = useFormat();
const store = useToastsStore();
const currentIds = computed(() => new Set(store.toasts.map(({ id }) => id)));

function runAction({ id }: Toast): void {
  emit('close');
  store.runAction(id);
}

function dismissAll(): void {
  for (const { id, action } of store.toasts) if (action?.holdsWork !== true) store.dismiss(id);
  emit('close');
}
</script>

<template>
  <Dialog :title="t('common.notifications')" :width="600" @close="emit('close')">
    <p v-if="store.recent.length === 0" class="muted">{{ t('common.noNotifications') }}</p>
    <ol v-else class="stack gap-3" tabindex="0">
      <li v-for="(toast, index) in store.recent" :key="toast.id">
        <p class="text-note">{{ [time(toast.atMs), getConnectionName(toast) ?? []].flat().join(' · ') }}</p>
        <ErrorNote v-if="toast.failure" :failure="toast.failure" :title="toast.text" />
        <div v-else class="hstack">
          <component :is="TOAST_ICONS[toast.severity]" :class="toast.severity" :size="15" aria-hidden="true" />
          <p class="grow break-anywhere selectable">{{ toast.text }}</p>
          <Button
            v-if="toast.action && currentIds.has(toast.id)"
            :disabled="toast.action.isDisabled?.()"
            size="small"
            :data-first="index === 0 ? '' : undefined"
            @click="runAction(toast)"
          >
            {{ toast.action.label }}
          </Button>
        </div>
      </li>
    </ol>
    <template #footer>
      <Button v-if="currentIds.size > 0" @click="dismissAll">{{ t('common.dismissAll') }}</Button>
      <Button data-cancel @click="emit('close')">{{ t('common.close') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
svg {
  flex: none;
}

.success {
  color: var(--success);
}

.warning {
  color: var(--warning);
}

.error {
  color: var(--danger);
}
</style>
