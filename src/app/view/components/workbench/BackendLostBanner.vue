<script setup lang="ts">
/** Warns that the UI has lost its connection to the backend, so that everything on screen may be outdated. */
import { CloudOff } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useAppStore } from '../../stores/app.ts';
import Banner from '../base/Banner.vue';
import Button from '../base/Button.vue';

const { t, cause } = useText();
const app = useAppStore();
const isVisible = computed(() => app.link.kind === 'lost' || app.link.kind === 'closed');
</script>

<template>
  <Banner v-if="isVisible" :icon="CloudOff" tone="warning">
    <strong>{{ t('workbench.hostLostTitle') }}</strong>
    {{ app.link.kind === 'closed' ? t('workbench.hostClosedText') : t('workbench.hostLostRetry') }}
    <span v-if="app.link.reason" class="aside">{{ cause(app.link.reason) }}</span>
    <template #actions>
      <Button v-if="app.link.kind === 'lost'" size="small" @click="app.reconnect">{{
        t('workbench.reconnectNow')
      }}</Button>
    </template>
  </Banner>
</template>
