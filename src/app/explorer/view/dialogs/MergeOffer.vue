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
const canMerge = ref(false);

async function tryMerge(isRequested = false): Promise<void> {
  const used = sides;
  const merged = within?.unwritable ? null : await mergeValues(used, within && getLayerNames(within));
  // A side may have changed during the syntax check.
  if (used.some((data, at) => data !== sides[at])) return;
  canMerge.value = merged !== null;
  if (merged !== null && isRequested) emit('merge', merged);
}

const merge = () => tryMerge(true);
void tryMerge();
watchDebounced(
  () => sides,
  () => tryMerge(),
  { debounce: CHECK_DELAY_MS },
);
</script>

<template>
  <Button v-if="canMerge && buttonOnly" size="small" variant="primary" @click="merge">{{ t('edits.merge') }}</Button>
  <NoticeBar v-else-if="canMerge" :text="t('edits.mergeable')">
    <Button size="small" variant="primary" @click="merge">{{ t('edits.merge') }}</Button>
  </NoticeBar>
</template>
