<script setup lang="ts">
/** Prompts for the path and the rate limit of a subtree scan, and shows how many znodes the scan will visit. */
import { computed, ref, watch } from 'vue';
import { readVisible } from '../../../../core/model/visible-text.ts';
import { pathProblem } from '../../../../core/model/zpath.ts';
import { useText } from '../../../../app/view/i18n/use-text.ts';
import { useCoordinationStore } from '../store.ts';
import Button from '../../../../app/view/components/base/Button.vue';
import Dialog from '../../../../app/view/components/base/Dialog.vue';
import TextField from '../../../../app/view/components/base/TextField.vue';

const ASK_AFTER_MS = 300;

const { connectionId } = defineProps<{ connectionId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const store = useCoordinationStore();
const open = computed({ get: () => true, set: (next) => next || emit('close') });

const typed = ref<string>('/');
const rate = ref<string>('');
const path = computed(() => readVisible(typed.value.trim()));
const isPath = computed(() => pathProblem(path.value) === null);
/** The number of znodes in the subtree. It is undefined while loading, and null if the count is not available. */
const nodes = ref<number | null | undefined>(undefined);
const cost = computed(() =>
  nodes.value === undefined
    ? ''
    : nodes.value === null
      ? t('coordination.locks.search.costUnknown')
      : count('coordination.locks.search.cost', nodes.value),
);

watch(
  path,
  (wanted, _before, onCleanup) => {
    nodes.value = undefined;
    if (!isPath.value) return;
    const timer = setTimeout(() => {
      void store
        .costOf(connectionId, wanted)
        .catch(() => null)
        .then((answer) => {
          if (path.value === wanted) nodes.value = answer;
        });
    }, ASK_AFTER_MS);
    onCleanup(() => clearTimeout(timer));
  },
  { immediate: true },
);

function start(): void {
  if (!isPath.value) return;
  const perSecond = Number(rate.value);
  void store.search(connectionId, path.value, perSecond > 0 ? perSecond : null);
  emit('close');
}
</script>

<template>
  <Dialog v-model:open="open" :title="t('coordination.locks.search.title')" :width="460">
    <form class="form" @submit.prevent="start">
      <TextField v-model="typed" :label="t('coordination.locks.search.path')" mono :hint="cost" />
      <TextField v-model="rate" :label="t('jobs.form.rate')" type="number" :hint="t('jobs.form.rateHint')" />
    </form>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="!isPath" @click="start">{{ t('coordination.locks.search.start') }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.form {
  display: flex;
  flex-direction: column;
  gap: var(--s-3);
}
</style>
