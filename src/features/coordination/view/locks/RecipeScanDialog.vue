<script setup lang="ts">
/** Prompts for the path and the rate limit of a subtree scan, and shows how many znodes the scan will visit. */
import { computed, ref, watch } from 'vue';
import { unescapeDisplayText } from '#core/model/display-escape.ts';
import { describeInvalidPath } from '#core/model/znode-path.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCoordinationStore } from '../store.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';

const { connectionId } = defineProps<{ connectionId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const store = useCoordinationStore();

const pathInput = ref<string>('/');
const rate = ref<string>('');
const path = computed(() => unescapeDisplayText(pathInput.value.trim()));
const isValidPath = computed(() => describeInvalidPath(path.value) === null);
const { result: cost, loadDebounced, clear } = useRequest<string>();

async function describeCost(): Promise<string> {
  const nodeCount = await store.countNodes(connectionId, path.value).catch(() => null);
  return nodeCount === null
    ? t('coordination.locks.search.costUnknown')
    : count('coordination.locks.search.cost', nodeCount);
}
watch(path, () => (isValidPath.value ? loadDebounced(describeCost) : clear()), { immediate: true });

/** The view shows the scan's progress, so the dialog does not wait for it. */
function start(): void {
  const perSecond = Number(rate.value);
  void store.search(connectionId, path.value, perSecond > 0 ? perSecond : null);
}
</script>

<template>
  <FormDialog
    :title="t('coordination.locks.search.title')"
    :width="460"
    :persistent="false"
    :submit="t('coordination.locks.search.start')"
    :action="start"
    :disabled="!isValidPath"
    @close="emit('close')"
  >
    <TextField v-model="pathInput" :label="t('coordination.locks.search.path')" mono :hint="cost ?? ''" />
    <TextField v-model="rate" :label="t('jobs.form.rate')" type="number" :hint="t('jobs.form.rateHint')" />
  </FormDialog>
</template>
