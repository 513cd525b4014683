<script setup lang="ts">
/** Offers the merged text of a conflict, if there is one. It shows no text itself, so it cannot reveal a secret. */
import { computed } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { getLayerNames, type LayeredValueEdit } from '#app/values/view/layered-value.ts';
import { mergeValues, type MergedValue, type MergeSides } from '#app/values/view/merge-values.ts';

const { sides, within } = defineProps<{ sides: MergeSides; within: LayeredValueEdit | undefined }>();
const emit = defineEmits<{ merge: [merged: MergedValue] }>();
const { t } = useText();
const merged = computed(() => (within?.unwritable ? null : mergeValues(sides, within && getLayerNames(within))));
</script>

<template>
  <NoticeBar v-if="merged" :text="t('edits.mergeable')">
    <Button size="small" variant="primary" @click="emit('merge', merged)">{{ t('edits.merge') }}</Button>
  </NoticeBar>
</template>
