<script setup lang="ts">
/** Says why some large reads are withheld after a lost connection, and lets the user resume them. */
import { CirclePause } from '@lucide/vue';
import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { useConnectionsStore } from '../../connections/view/stores/connections.ts';
import Banner from '../../shared/view/components/base/Banner.vue';
import Button from '../../shared/view/components/base/Button.vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const { connectionId } = defineProps<{ connectionId: string; atMs: number; reason: KeyedMessage }>();
const { t, translateBackend } = useText();
const { time } = useFormat();
const connections = useConnectionsStore();
const toasts = useToastsStore();

const resume = () =>
  connections
    .resumeLargeReads(connectionId)
    .catch((thrown: unknown) => toasts.showError(t('workbench.largeReads.resumeFailed'), thrown, connectionId));
</script>

<template>
  <Banner :icon="CirclePause" severity="warning">
    <strong>{{ t('workbench.largeReads.paused') }}{{ t('common.sentences') }}</strong>
    {{ t('workbench.largeReads.reason', { cause: translateBackend(reason), time: time(atMs) }) }}
    <template v-if="!isViewer()" #actions>
      <Button size="small" @click="resume">{{ t('workbench.largeReads.resume') }}</Button>
    </template>
  </Banner>
</template>
