<script setup lang="ts">
/**
 * Exports saved connections to a file for sharing with a team. Local ensembles are excluded, because other users cannot
 * reach them.
 */
import { ref } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { connectionImportExportApi } from './api.ts';
import { toProfileDraft, useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import { saveBytesToLocalFile } from '#app/shared/view/base/local-files.ts';
import ConnectionChecklist from './ConnectionChecklist.vue';

const FILE_NAME = 'zooscope-connections.json';

const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const toasts = useToastsStore();

const profiles = useProfilesStore().profiles.filter(({ labId }) => labId === null);
const entries = profiles.map((profile) => ({
  name: profile.name,
  state: 'new' as const,
  draft: toProfileDraft(profile),
  notes: [],
}));
const checkedIndexes = ref<number[]>([...profiles.keys()]);

async function exportChecked(): Promise<boolean> {
  const text = await connectionImportExportApi.export(
    checkedIndexes.value.flatMap((index) => profiles[index]?.id ?? []),
  );
  const name = await saveBytesToLocalFile(FILE_NAME, new TextEncoder().encode(text));
  if (name !== null) toasts.show(t('connectionFiles.exported', { name }));
  return name !== null;
}
</script>

<template>
  <FormDialog
    :width="720"
    :title="t('connectionFiles.exportTitle')"
    :description="t('connectionFiles.exportText')"
    :persistent="false"
    :submit="count('connectionFiles.export', checkedIndexes.length)"
    :action="exportChecked"
    :disabled="checkedIndexes.length === 0"
    @close="emit('close')"
  >
    <EmptyState v-if="entries.length === 0" compact :title="t('start.emptyTitle')" />
    <ConnectionChecklist v-else v-model="checkedIndexes" :entries="entries" :label="t('connectionFiles.all')" />
  </FormDialog>
</template>
