<script setup lang="ts">
/** The connections that were open before a restart, and that wait in the title bar for a click. */
import { Plug, X } from '@lucide/vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { usePreviousConnectionsStore } from './stores/previous-connections.ts';
import Button from '../../shared/view/components/base/Button.vue';
import IconButton from '../../shared/view/components/base/IconButton.vue';

const { t } = useText();
const previous = usePreviousConnectionsStore();
</script>

<template>
  <div v-if="previous.waiting.length > 0" class="waiting-connections">
    <span v-for="profile in previous.waiting" :key="profile.id" class="connection">
      <Button
        size="small"
        variant="ghost"
        :icon="Plug"
        :busy="previous.openingIds.has(profile.id)"
        :title="t('workbench.reconnectTo', { name: profile.name })"
        :aria-label="t('workbench.reconnectTo', { name: profile.name })"
        @click="previous.reopen(profile)"
        >{{ profile.name }}</Button
      >
      <IconButton
        size="small"
        :icon="X"
        :label="t('workbench.closeConnection', { name: profile.name })"
        :disabled="previous.openingIds.has(profile.id)"
        @click="previous.dismiss(profile.id)"
      />
    </span>
  </div>
</template>

<style scoped>
.waiting-connections {
  display: flex;
  height: 100%;
  overflow: auto hidden;
  scrollbar-width: thin;
}

.connection {
  display: flex;
  flex: none;
  align-items: center;
  padding-inline: var(--s-1);
  border-inline-end: 1px dashed var(--line-strong);
}
</style>
