<script setup lang="ts">
/** Says which subtree of an export is imported or compared, and lets the user choose another. */
import { nextTick, ref, useTemplateRef } from 'vue';
import { formatZnodePath } from '#core/values/readable-names.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';

/** The path of the subtree, starting at the root of the export. */
const subpath = defineModel<string>({ required: true });
const { t } = useText();
const getPathProblem = usePathValidator();
const field = useTemplateRef<InstanceType<typeof TextField>>('field');
const isChoosing = ref<boolean>(false);

async function choose(): Promise<void> {
  isChoosing.value = true;
  await nextTick();
  field.value?.focusEnd();
}
</script>

<template>
  <TextField
    v-if="isChoosing"
    ref="field"
    v-model="subpath"
    mono
    :label="t('transferForm.subtree.label')"
    :hint="t('transferForm.subtree.hint')"
    :problem="getPathProblem(subpath) ?? undefined"
  />
  <div v-else class="hstack wrap">
    <span class="break-anywhere" role="status">{{
      subpath === '/'
        ? t('transferForm.subtree.whole')
        : t('transferForm.subtree.only', { path: formatZnodePath(subpath) })
    }}</span>
    <Button size="small" @click="choose">{{ t('transferForm.subtree.choose') }}</Button>
  </div>
</template>
