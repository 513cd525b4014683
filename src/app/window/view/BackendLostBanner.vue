<script setup lang="ts">
/** Warns that the UI has lost its connection to the backend, so that everything on screen may be outdated. */
import { CloudOff } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useAppStore } from '../../shared/view/stores/app.ts';
import Banner from '../../shared/view/components/base/Banner.vue';
import Button from '../../shared/view/components/base/Button.vue';

const { t, translateBackend } = useText();
const app = useAppStore();
const isVisible = computed(() => app.link.kind === 'lost' || app.link.kind === 'closed');
</script>

<template>
  <Banner v-if="isVisible" :icon="CloudOff" severity="warning">
    <strong>{{ t('workbench.hostLostTitle') }}</strong>
    {{ app.link.kind === 'closed' ? t('workbench.hostClosedText') : t('workbench.hostLostRetry') }}
    <span v-if="app.link.reason" class="aside">{{ translateBackend(app.link.reason) }}</span>
    <template #actions>
      <Button v-if="app.link.kind === 'lost'" size="small" @click="app.reconnect">{{
        t('workbench.reconnectNow')
      }}</Button>
    </template>
  </Banner>
</template>
