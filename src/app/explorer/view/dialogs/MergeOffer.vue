<script setup lang="ts">
/** Offers the merged text of a conflict, if there is one. It shows no text itself, so it cannot reveal a secret. */
import { watchDebounced } from '@vueuse/core';
import { ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getLayerNames, type LayeredValueEdit } from '#app/values/view/layered-value.ts';
import { mergeValues, type MergedValue, type MergeSides } from '#app/values/view/merge-values.ts';

/** The user may still be typing, and a merge of a large value is too slow for each keystroke. */
const CHECK_DELAY_MS = 300;

const { sides, within } = defineProps<{
  sides: MergeSides;
  within: LayeredValueEdit | undefined;
  buttonOnly?: boolean;
}>();
const emit = defineEmits<{ merge: [merged: MergedValue] }>();
const { t } = useText();
const tryMerge = () => (within?.unwritable ? null : mergeValues(sides, within && getLayerNames(within)));
const canMerge = ref(tryMerge() !== null);
watchDebounced(
  () => sides,
  () => (canMerge.value = tryMerge() !== null),
  { debounce: CHECK_DELAY_MS },
);

function merge(): void {
  const merged = tryMerge();
  if (merged !== null) emit('merge', merged);
}
</script>

<template>
  <Button v-if="canMerge && buttonOnly" size="small" variant="primary" @click="merge">{{ t('edits.merge') }}</Button>
  <NoticeBar v-else-if="canMerge" :text="t('edits.mergeable')">
    <Button size="small" variant="primary" @click="merge">{{ t('edits.merge') }}</Button>
  </NoticeBar>
</template>
