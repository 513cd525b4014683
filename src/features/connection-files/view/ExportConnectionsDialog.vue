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
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { saveBytesToLocalFile } from '#app/shared/view/base/local-files.ts';
import ConnectionChecklist from './ConnectionChecklist.vue';
import { useRestartableRequest } from '#app/connections/view/use-restartable-request.ts';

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

const { run, busy, failure } = useRestartableRequest(async () => {
  const text = await connectionImportExportApi.export(
    checkedIndexes.value.flatMap((index) => profiles[index]?.id ?? []),
  );
  const name = await saveBytesToLocalFile(FILE_NAME, new TextEncoder().encode(text));
  if (name === null) return;
  toasts.show(t('connectionFiles.exported', { name }));
  emit('close');
});
</script>

<template>
  <Dialog
    open
    :width="720"
    :title="t('connectionFiles.exportTitle')"
    :description="t('connectionFiles.exportText')"
    @update:open="emit('close')"
  >
    <EmptyState v-if="entries.length === 0" compact :title="t('start.emptyTitle')" />
    <ConnectionChecklist v-else v-model="checkedIndexes" :entries="entries" :label="t('connectionFiles.all')" />
    <ErrorNote v-if="failure" :failure="failure" />
    <template #footer>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="checkedIndexes.length === 0" :busy="busy" @click="run">{{
        count('connectionFiles.export', checkedIndexes.length)
      }}</Button>
    </template>
  </Dialog>
</template>
