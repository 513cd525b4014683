<script setup lang="ts">
/** Switches the desktop notifications of watch events on and off. */
import { BellRing } from '@lucide/vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';

const { t } = useText();
const app = useAppStore();
const toasts = useToastsStore();

async function toggle(): Promise<void> {
  const notifyOfWatchEvents = !app.settings.notifyOfWatchEvents;
  if (notifyOfWatchEvents && (await globalThis.Notification?.requestPermission()) !== 'granted')
    return toasts.show(t('watches.notification.denied'), 'warning');
  await app
    .updateSettings({ notifyOfWatchEvents })
    .catch((error: unknown) => toasts.showError(t('settings.failed'), error));
}
</script>

<template>
  <IconButton
    :icon="BellRing"
    :label="t('watches.notification.toggle')"
    :pressed="app.settings.notifyOfWatchEvents"
    @click="toggle"
  />
</template>
