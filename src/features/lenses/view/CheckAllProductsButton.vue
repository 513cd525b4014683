<script setup lang="ts">
/**
 * A button that scans the whole tree for the znodes of known products, such as Kafka. It then checks each product that
 * it found, one at a time.
 */
import { shallowRef } from 'vue';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useLensesStore } from './store.ts';
import Button from '../../../app/view/components/base/Button.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t } = useText();
const lenses = useLensesStore();
const running = shallowRef<symbol | null>(null);

async function check(): Promise<void> {
  const runId = Symbol('check');
  running.value = runId;
  await lenses.find(connectionId, '/');
  for (const product of lenses.of(connectionId).products) {
    if (running.value === runId) await lenses.read(connectionId, product, false);
  }
  if (running.value === runId) running.value = null;
}

function cancel(): void {
  running.value = null;
  for (const product of lenses.of(connectionId).products) lenses.getReportState(connectionId, product).running?.abort();
}
</script>

<template>
  <Button size="small" :title="t('lenses.checkAllCost')" @click="running ? cancel() : check()">{{
    t(running ? 'common.cancel' : 'lenses.checkAll')
  }}</Button>
</template>
