<script setup lang="ts">
/** Says which ACL a new znode below a protected parent gets, and offers the other ones. */
import { computed, ref } from 'vue';
import type { Acl } from '#core/model/acl.ts';
import type { NewAclAnswers } from '#app/jobs/contract/review.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ReviewRow } from './review-selection.ts';
import StatedAclDialog from './StatedAclDialog.vue';

const { planned } = defineProps<{ planned: ReviewRow | undefined; disabled: boolean }>();
const answers = defineModel<NewAclAnswers | undefined>({ required: true });
const { t } = useText();

const choice = computed(() => (planned?.reason === 'parentAclUnknown' ? 'unknown' : planned?.review?.aclChoice));
const isStating = ref<boolean>(false);

function chooseSource(isChosen: boolean): void {
  if (planned === undefined) return;

  const others = (answers.value?.fromSource ?? []).filter((path) => path !== planned.path);
  answers.value = { ...answers.value, fromSource: isChosen ? [...others, planned.path] : others };
}

function state(stated: Acl[]): void {
  answers.value = { ...answers.value, stated };
}
</script>

<template>
  <NoticeBar
    v-if="choice"
    :severity="choice === 'parent' || choice === 'stated' ? 'info' : 'warning'"
    :text="t(`jobReview.newAcl.${choice}`)"
  >
    <Button
      v-if="choice === 'parent' || choice === 'source'"
      size="small"
      :disabled="disabled"
      @click="chooseSource(choice === 'parent')"
      >{{ t(choice === 'parent' ? 'jobReview.newAcl.useSource' : 'jobReview.newAcl.useParent') }}</Button
    >
    <Button v-else size="small" :disabled="disabled" @click="isStating = true">{{
      t('jobReview.newAcl.state')
    }}</Button>
  </NoticeBar>
  <StatedAclDialog v-if="isStating" :acl="answers?.stated" @stated="state" @close="isStating = false" />
</template>
