<script setup lang="ts">
/** Lets the user delete without an undo. If saving would read many large values, neither option is preselected. */
import { computed, ref, watchEffect } from 'vue';
import { needsSavingChoice } from '#core/model/saving.ts';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import SegmentedField from '#app/shared/view/components/base/SegmentedField.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { SavingChoice } from './saving-choice.ts';

const { largeValueBytes = 0, disabled = false } = defineProps<{
  /** The size of the large values in the current preview. */
  largeValueBytes?: number | undefined;
  /** Whether to offer the checkbox, although there are not many large values. */
  offersNoArchive: boolean;
  disabled?: boolean;
}>();
const choice = defineModel<SavingChoice>({ required: true });
const { t } = useText();
const { bytes } = useFormat();

/** A choice starts another preview, during which the question must stay. */
const askedBytes = ref<number>(0);
watchEffect(() => {
  if (choice.value === 'default' || needsSavingChoice(largeValueBytes)) askedBytes.value = largeValueBytes;
});

const options = computed(() =>
  (['saveLarge', 'noArchive'] as const).map((value) => ({ value, label: t(`jobs.saving.${value}`) })),
);
</script>

<template>
  <div v-if="needsSavingChoice(askedBytes)" class="stack gap-2">
    <p class="text-warning selectable">{{ t('jobs.saving.readsLargeValues', { bytes: bytes(askedBytes) }) }}</p>
    <SegmentedField v-model="choice" :label="t('jobs.saving.label')" :options="options" :disabled="disabled" />
  </div>
  <Checkbox
    v-else-if="offersNoArchive || choice !== 'default'"
    :model-value="choice === 'noArchive'"
    :label="t('jobs.saving.noArchive')"
    :hint="t('jobs.saving.noArchiveHint')"
    :disabled="disabled"
    @update:model-value="choice = $event ? 'noArchive' : 'default'"
  />
</template>
