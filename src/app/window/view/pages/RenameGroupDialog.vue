<script setup lang="ts">
/** Renames a group of saved connections. */
import { computed, ref, useTemplateRef } from 'vue';
import { useConnectionListStore } from '#app/connections/view/stores/connection-list.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

const { group } = defineProps<{ group: string }>();
const emit = defineEmits<{ close: []; renamed: [name: string] }>();
const { t } = useText();
const profiles = useProfilesStore();
const list = useConnectionListStore();
const field = useTemplateRef<InstanceType<typeof TextField>>('field');

const typed = ref<string>(group);
const name = computed(() => typed.value.trim());
/** Merging two groups could not be undone, and could give two connections the same GROUP/NAME. */
const isTaken = computed(() => name.value !== group && profiles.groups.includes(name.value));

async function rename(): Promise<void> {
  await list.renameGroup(group, name.value);
  emit('renamed', name.value);
}
</script>

<template>
  <FormDialog
    v-slot="{ busy }"
    stays-open-while-busy
    :title="t('start.group.renameTitle', { name: group })"
    :submit="t('rename.submit')"
    :disabled="name === '' || name === group || isTaken"
    :action="rename"
    :failure-title="t('start.group.renameFailed')"
    @close="emit('close')"
  >
    <p class="break-anywhere">{{ t('start.group.renameNote', { name: group }) }}</p>
    <TextField
      ref="field"
      v-model="typed"
      :readonly="busy"
      :label="t('common.name')"
      :problem="isTaken && !busy ? t('start.group.taken') : undefined"
      @focusin.once="field?.select()"
    />
  </FormDialog>
</template>
