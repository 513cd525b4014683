<script setup lang="ts">
/** The Backups view. It reads only the archive, so it also works while the ensemble is down. */
import { DatabaseBackup, Play, Settings2, ShieldCheck, Square } from '@lucide/vue';
import { computed, ref, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import SlotOutlet from '#app/shared/view/components/base/SlotOutlet.vue';
import ViewPage from '#app/shared/view/components/patterns/ViewPage.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import ArchiveContents from './ArchiveContents.vue';
import BackupNotices from './BackupNotices.vue';
import BackupSetupDialog from './BackupSetupDialog.vue';
import BackupStatusLine from './BackupStatusLine.vue';
import UnattendedBackupDialog from './UnattendedBackupDialog.vue';
import { backupNoticeSlot, backupSectionSlot } from './extensions.ts';
import { useBackupStore } from './store.ts';
import { useArchive } from './use-archive.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const { t, count } = useText();
const format = useFormat();
const commands = useCommandsStore();
const connections = useConnectionsStore();
const store = useBackupStore();
const toasts = useToastsStore();
const connection = computed(() => connections.byId.get(connectionId));
const profileId = computed(() => connection.value?.profileId ?? '');
const { loaded, failure, tasks, refresh } = useArchive(() => connection.value);
const dialog = ref<'setup' | 'unattended' | null>(null);

const archive = computed(() => loaded.value?.archive ?? null);
const overview = computed(() => loaded.value?.overview ?? null);
const setup = computed(() => loaded.value?.setups?.saved ?? null);
const canBackUp = computed(() => setup.value !== null && setup.value.kind !== 'external');
const running = computed(() => tasks.value.filter(({ isRunning }) => isRunning));
const ownRun = computed(() => running.value.find(({ kind }) => kind !== 'verify')?.kind);
const isVerifying = computed(() => running.value.some(({ kind }) => kind === 'verify'));
const isLocked = computed(() => ownRun.value !== undefined || overview.value?.isBeingWritten === true);

const report = (call: Promise<unknown>): void =>
  void call.catch((thrown: unknown) => toasts.showError(t('backup.actionFailed'), thrown, connectionId));
const start = (follow: boolean): void => report(store.call('backup.start', { profileId: profileId.value, follow }));
const stop = (): void => report(store.call('backup.stop', { archive: archive.value ?? '', kind: 'follow' }));
const verify = (): void => report(store.call('backup.verify', store.withIdentity(archive.value ?? '')));

// A verification can end without a visible change, so announce the result of the one that the user started.
let verifiedBeforeMs: number | undefined | null = null;
watch(isVerifying, (now) => now && (verifiedBeforeMs = overview.value?.verifications.at(-1)?.atMs));
watch(overview, (current) => {
  const last = current?.verifications.at(-1);
  if (verifiedBeforeMs === null || last === undefined || last.atMs === verifiedBeforeMs) return;
  verifiedBeforeMs = null;
  if (last.outcome !== 'failed')
    toasts.show(
      t(`backup.verified.${last.outcome}`),
      last.outcome === 'restored' ? 'success' : 'info',
      undefined,
      connectionId,
    );
});
</script>

<template>
  <ViewPage
    :label="t('backup.view.backups.name')"
    :failure="failure"
    :failed="t('backup.loadFailed')"
    :refresh="refresh"
  >
    <template v-if="archive" #tools>
      <Button v-if="setup" :icon="Settings2" @click="dialog = 'setup'">{{ t('backup.settings') }}</Button>
      <Button :icon="ShieldCheck" :disabled="!overview" :busy="isVerifying" @click="verify">{{
        t('backup.verifyNow')
      }}</Button>
      <template v-if="canBackUp">
        <Button
          :icon="ownRun === 'follow' ? Square : Play"
          :disabled="isLocked && ownRun !== 'follow'"
          @click="ownRun === 'follow' ? stop() : start(true)"
          >{{ t(ownRun === 'follow' ? 'backup.stopFollowing' : 'backup.startFollowing') }}</Button
        >
        <Button variant="primary" :icon="DatabaseBackup" :disabled="isLocked" @click="start(false)">{{
          t('backup.backUpNow')
        }}</Button>
      </template>
    </template>
    <template v-if="archive" #status>
      <BackupStatusLine :overview="overview" :own-run="ownRun" :is-unreadable="failure !== null" />
    </template>
    <template v-if="archive" #about>
      <span v-if="overview" class="break-anywhere selectable">{{
        t('backup.source', { source: overview.source })
      }}</span>
      <span v-if="overview?.syncedMs && !isLocked">{{
        t('backup.lastBackup', { time: format.shortTime(overview.syncedMs, loaded?.atMs ?? 0) })
      }}</span>
      <template v-if="setup && canBackUp">
        <span>{{ count('backup.retention', setup.keepDays) }}</span>
        <span
          ><button type="button" class="link" @click="dialog = 'unattended'">
            {{ t('backup.unattended.open') }}
          </button></span
        >
      </template>
    </template>
    <!-- Snapshots need no backup, so they must not look like a part of the empty state below. -->
    <SlotOutlet v-if="loaded && !archive && !failure" :of="backupSectionSlot" :props="{ connectionId }" />
    <LoadingIndicator v-if="!loaded && !failure" />
    <EmptyState v-else-if="loaded && !archive" drawing="empty" :title="t('backup.none')" :text="t('backup.noneText')">
      <Button variant="primary" @click="dialog = 'setup'">{{ t('backup.setUp') }}</Button>
      <Button @click="commands.run('openBackupArchive')">{{ t('backup.command.openBackupArchive') }}</Button>
    </EmptyState>
    <template v-else-if="loaded && archive">
      <BackupNotices :overview="overview" :tasks="tasks"
        ><SlotOutlet :of="backupNoticeSlot" :props="{ connectionId, archive }"
      /></BackupNotices>
      <ArchiveContents
        v-if="overview?.ranges.length"
        :key="archive"
        :connection-id="connectionId"
        :archive="archive"
        :overview="overview"
        :now-ms="loaded.atMs"
      />
      <!-- After a failure, such as a missing volume, the advice to create the archive could be wrong. -->
      <EmptyState
        v-else-if="!failure && !tasks.some((task) => task.failure)"
        drawing="empty"
        :title="t('backup.empty')"
        :text="
          t(isLocked ? 'backup.emptyCopying' : canBackUp ? 'backup.emptyText' : 'backup.emptyExternal', { archive })
        "
      />
    </template>
    <SlotOutlet v-if="archive || failure" :of="backupSectionSlot" :props="{ connectionId }" />
    <BackupSetupDialog
      v-if="dialog === 'setup' && loaded?.setups"
      :profile-id="profileId"
      :saved="loaded.setups.saved"
      :suggested="loaded.setups.suggested"
      @close="dialog = null"
    />
    <UnattendedBackupDialog v-if="dialog === 'unattended'" :profile-id="profileId" @close="dialog = null" />
  </ViewPage>
</template>

<style scoped>
/* Other sections follow, so the full height would hide them. */
.page > .empty {
  height: auto;
  min-height: 40%;
}
</style>
