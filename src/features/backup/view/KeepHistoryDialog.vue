<script setup lang="ts">
/** Sets up a backup by exports of one subtree. A connection has one backup, so an existing one is only named. */
import { computed } from 'vue';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { toHistorySetup } from '../core/setup.ts';
import BackupSetupDialog from './BackupSetupDialog.vue';
import { useBackupStore } from './store.ts';

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const store = useBackupStore();
const profileId = useConnectionsStore().byId.get(connectionId)?.profileId ?? '';

const { result: setups, failure, load } = useRequest<CommandResult<'backup.getSetup'>>();
const { result: znodes, load: loadCount } = useRequest<number | null>();
void load(async (signal) => {
  const loaded = await store.call('backup.getSetup', { profileId }, signal);
  if (loaded.saved === null) void loadCount((counting) => store.countZnodes(connectionId, path, counting));
  return loaded;
});

const existingText = computed(() => {
  const { archive, subtree = '/' } = setups.value?.saved ?? { archive: '' };
  if (isInSubtree(path, subtree)) return t('backup.history.covered', { path, archive });
  return t('backup.history.otherSubtree', { path: subtree });
});

const showBackups = (): void => useWorkbenchStore().openView(connectionId, 'backups');

function reportStart(): void {
  const action = { label: t('backup.view.backups.show'), run: showBackups };
  useToastsStore().show(t('backup.history.started', { path }), 'info', action, connectionId);
}
</script>

<template>
  <BackupSetupDialog
    v-if="setups && !setups.saved"
    is-history
    :profile-id="profileId"
    :saved="null"
    :suggested="toHistorySetup(setups.suggested, path)"
    @started="reportStart"
    @close="emit('close')"
  >
    <p>
      {{ znodes === null ? t('backup.history.readsAll', { path }) : count('backup.history.reads', znodes, { path }) }}
    </p>
    <p class="text-note">{{ t('backup.history.runs') }}</p>
  </BackupSetupDialog>
  <FormDialog
    v-else-if="setups || failure"
    is-default
    :title="t('backup.history.title', { path })"
    :submit="t('backup.view.backups.show')"
    :action="showBackups"
    :failure="failure"
    :failure-title="t('backup.loadFailed')"
    @close="emit('close')"
  >
    <p v-if="setups" class="break-anywhere">{{ existingText }}</p>
  </FormDialog>
</template>
