<script setup lang="ts">
/** Selects what a subtree is compared with: a live subtree, a file, or one of its snapshots. */
import { computed } from 'vue';
import { storedSideProviders, type StoredComparisonSide } from '#app/compare/view/extensions.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { TransferForm } from './transfer-form.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const against = defineModel<TransferForm['against']>({ required: true });
const { t } = useText();

const { result: stored, failure, load } = useRequest<StoredComparisonSide[]>();
if (useConnectionsStore().byId.get(connectionId)?.source === undefined)
  void load(async () => (await Promise.all(storedSideProviders.items.map((list) => list(connectionId, path)))).flat());

const options = computed(() => [
  ...(['live', 'file'] as const).map((value) => ({ value: value as string, label: t(`transferForm.sides.${value}`) })),
  ...(stored.value ?? []).map(({ id, label }) => ({ value: id, label })),
]);
const selected = computed({
  get: () => (typeof against.value === 'object' ? against.value.id : against.value),
  set: (id) => (against.value = stored.value?.find((each) => each.id === id) ?? (id === 'file' ? 'file' : 'live')),
});
</script>

<template>
  <Select v-model="selected" :label="t('transferForm.against')" :options="options" />
  <ErrorNote v-if="failure" :failure="failure" />
</template>
