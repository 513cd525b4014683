<script setup lang="ts">
/**
 * A note that explains which information the servers do not report, and shows the zoo.cfg line that would make them
 * report it. If the user dismisses the note, the missing setting is mentioned only in the connection's health checks.
 */
import { X } from '@lucide/vue';
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import EnableCommandHint from '#app/ensemble/view/EnableCommandHint.vue';

const { connectionId } = defineProps<{ connectionId: string; title: string; text: string; setting: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
const workspace = computed(() => workbench.getWorkspace(connectionId));
</script>

<template>
  <div v-if="workspace && !workspace.knowsWhitelist" class="setting-note">
    <EnableCommandHint :title="title" :text="text" :line="setting" />
    <IconButton size="small" :icon="X" :label="t('common.dismiss')" @click="workspace.knowsWhitelist = true" />
  </div>
</template>

<style scoped>
.setting-note {
  display: flex;
  align-items: start;
  justify-content: space-between;
  margin-bottom: var(--s-2);
}
</style>
