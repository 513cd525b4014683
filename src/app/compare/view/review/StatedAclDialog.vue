<script setup lang="ts">
/** Asks for the ACL of the new znodes whose parent's ACL is hidden, in the syntax of `--acl`. */
import { ref, watch } from 'vue';
import { joinAclEntries, parseStatedAcl } from '#core/model/acl-argument.ts';
import type { Acl } from '#core/model/acl.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

const EXAMPLE_ACL = 'world:anyone:r,auth::cdrwa';

const { acl } = defineProps<{ acl: readonly Acl[] | undefined }>();
const emit = defineEmits<{ stated: [acl: Acl[]] }>();
const { t } = useText();

const text = ref<string>(acl ? joinAclEntries(acl) : '');
const problem = ref<string>();
watch(text, () => (problem.value = undefined));

function submit(): boolean {
  const parsed = parseStatedAcl(text.value);
  if ('problem' in parsed) problem.value = t(`jobReview.newAcl.${parsed.problem}`, { entry: parsed.entry });
  else emit('stated', parsed);
  return problem.value === undefined;
}
</script>

<template>
  <FormDialog
    :title="t('jobReview.newAcl.title')"
    :submit="t('jobReview.newAcl.submit')"
    :disabled="text.trim() === ''"
    :action="submit"
  >
    <TextField
      v-model="text"
      mono
      :placeholder="EXAMPLE_ACL"
      :label="t('jobReview.newAcl.label')"
      :hint="t('jobReview.newAcl.hint')"
      :problem="problem"
    />
  </FormDialog>
</template>
