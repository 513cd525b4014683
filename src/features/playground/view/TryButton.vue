<script setup lang="ts">
/** Opens the playground with the recipe that the current view shows. The button appears only for local ensembles. */
import { computed } from 'vue';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useConnectionsStore } from '../../../app/view/stores/connections.ts';
import { usePracticeStore } from './store.ts';
import { useWorkbenchStore } from '../../../app/view/stores/workbench.ts';
import Button from '../../../app/view/components/base/Button.vue';
import { mayPractise } from './may-practise.ts';

const { connectionId, recipe } = defineProps<{ connectionId: string; recipe: 'lock' | 'service' }>();
const { t } = useText();
const connections = useConnectionsStore();
const practice = usePracticeStore();
const workbench = useWorkbenchStore();

const isThere = computed(() => {
  const connection = connections.byId.get(connectionId);
  return connection !== undefined && mayPractise(connection);
});
const label = computed(() => t(recipe === 'lock' ? 'playground.tryLock' : 'playground.tryService'));

function show(): void {
  practice.choose(connectionId, recipe);
  workbench.showPanel(connectionId, 'practice');
}
</script>

<template>
  <Button v-if="isThere" size="small" @click="show">{{ label }}</Button>
</template>
