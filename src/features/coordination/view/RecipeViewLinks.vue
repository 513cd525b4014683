<script setup lang="ts">
/** Opens the Locks and Services views, which find what the detection of applications has missed. */
import Button from '#app/shared/view/components/base/Button.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

defineProps<{ connectionId: string }>();
const { t } = useText();
const workbench = useWorkbenchStore();
</script>

<template>
  <p class="text">{{ t('coordination.otherPaths') }}</p>
  <div class="hstack">
    <Button @click="workbench.openView(connectionId, 'locks')">{{ t('coordination.openLocks') }}</Button>
    <Button @click="workbench.openView(connectionId, 'services')">{{ t('coordination.openServices') }}</Button>
  </div>
</template>

<style scoped>
.text {
  margin: var(--s-4) 0 var(--s-2);
}
</style>
