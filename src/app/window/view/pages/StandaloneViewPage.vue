<script setup lang="ts">
/** Shows a view that needs no connection while no connection is shown. */
import { ArrowLeft } from '@lucide/vue';
import { getView, type ViewName } from '#app/shared/view/base/views.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';

defineProps<{ name: ViewName }>();
const { t } = useText();
const workbench = useWorkbenchStore();
</script>

<template>
  <div class="standalone">
    <Button class="back" size="small" variant="ghost" :icon="ArrowLeft" @click="workbench.show(null)">{{
      t('workbench.home')
    }}</Button>
    <div class="content"><component :is="getView(name).component" /></div>
  </div>
</template>

<style scoped>
.standalone {
  display: flex;
  flex-direction: column;
  height: 100%;
  padding-inline: max(0px, 50% - var(--content-max) / 2 - var(--s-6));
  background: var(--bg-sheet);
}

.back {
  align-self: start;
  margin: var(--s-2) var(--s-4) 0;
}

.content {
  flex: 1;
  min-height: 0;
  container: group / inline-size;
}
</style>
