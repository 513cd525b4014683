<script setup lang="ts">
/** Previews a point of an archive, writes it as a data directory, and lists the steps that remain. */
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { ArchiveRestorePlan, RestorePreviewRequest } from '../contract.ts';
import BackupNotice from './BackupNotice.vue';
import BackupProgress from './BackupProgress.vue';
import { useBackupStore } from './store.ts';

const { archive, at } = defineProps<{
  archive: string;
  at: RestorePreviewRequest['at'];
  /** The time of the latest recovery point, or null if that point is the one to restore. */
  newerAtMs: number | null;
}>();
const emit = defineEmits<{ close: [] }>();
const { t, count, translateBackend } = useText();
const format = useFormat();
const copyText = useCopyToClipboard();
const store = useBackupStore();
const { result: plan, busy: isPlanning, failure, load } = useRequest<ArchiveRestorePlan>();
const result = shallowRef<CommandResult<'backup.restore'> | null>(null);
const progress = ref<number | null>(null);
const folder = ref<string>('');
const dropsSessions = ref<boolean>(true);
const acceptsIncomplete = ref<boolean>(false);
const epoch = ref<string>('');

onBeforeUnmount(store.onRestoreProgress(archive, (fraction) => (progress.value = fraction)));

const isEpochValid = computed(() => /^\d{1,10}$/.test(epoch.value.trim()));
const isAccepted = computed(() => plan.value !== null && (!plan.value.isIncomplete || acceptsIncomplete.value));
const canRestore = computed(() => isAccepted.value && folder.value.trim() !== '' && isEpochValid.value);
const steps = computed(() => result.value?.steps.map(translateBackend) ?? []);

watch(plan, (loaded) => (epoch.value = String(loaded?.epoch ?? '')));
void load((signal) => store.call('backup.planRestore', { ...store.withIdentity(archive), at }, signal));

/** The restore writes only a new local folder, so closing the dialog cancels it. The dialog stays open for the steps. */
async function restore(signal: AbortSignal): Promise<false> {
  const zxid = plan.value?.zxid;
  if (zxid === undefined) return false;
  progress.value = null;
  const options = { to: folder.value, keepSessions: !dropsSessions.value, epoch: Number(epoch.value) };
  // The zxid of the preview is restored, even if the archive has grown since.
  result.value = await store.call(
    'backup.restore',
    { ...store.withIdentity(archive), at: { zxid }, acceptsIncomplete: acceptsIncomplete.value, ...options },
    signal,
  );
  return false;
}
</script>

<template>
  <FormDialog
    :title="t(result ? 'backup.restore.done' : 'backup.restore.title')"
    :description="result ? t('backup.restore.written', { folder: result.directory }) : t('backup.restore.text')"
    :width="640"
    :submit="result ? undefined : t('backup.restore.write')"
    :action="restore"
    :disabled="!canRestore"
    :failure="failure"
    :failure-title="t('backup.restore.failed')"
    @close="emit('close')"
  >
    <p v-if="plan" class="selectable">
      <strong class="text-strong">{{ format.dateTime(plan.atMs) }}</strong> ·
      <span class="mono">{{ `zxid ${formatHexId(plan.zxid)}` }}</span> ·
      {{ count('backup.restore.znodes', plan.znodes) }}
    </p>
    <BackupNotice
      v-for="{ name, root, warning } in plan?.products"
      :key="name + root"
      severity="warning"
      :title="t('backup.restore.product', { name, path: root })"
      >{{ translateBackend(warning) }}</BackupNotice
    >
    <section v-if="result" role="status">
      <h3 class="part-title">{{ t('backup.restore.steps') }}</h3>
      <ol class="selectable">
        <li v-for="step in steps" :key="step">{{ step }}</li>
      </ol>
    </section>
    <template v-else>
      <BackupNotice v-if="newerAtMs !== null" severity="warning">{{
        t('backup.restore.notLatest', { time: format.dateTime(newerAtMs) })
      }}</BackupNotice>
      <BackupNotice
        v-for="(warning, index) in plan?.warnings"
        :key="index"
        severity="warning"
        :title="t('backup.warning')"
        >{{ translateBackend(warning) }}</BackupNotice
      >
      <Checkbox v-if="plan?.isIncomplete" v-model="acceptsIncomplete" :label="t('backup.restore.acceptIncomplete')" />
      <LocalPathField
        v-model="folder"
        kind="folder"
        :label="t('backup.restore.folder')"
        :hint="t('backup.restore.folderHint')"
      />
      <template v-if="plan">
        <Checkbox
          v-model="dropsSessions"
          :label="t('backup.restore.dropSessions')"
          :hint="
            t('backup.restore.sessionCounts', {
              sessions: format.number(plan.sessions),
              ephemerals: format.number(plan.ephemerals),
            })
          "
        />
        <BackupNotice v-if="!dropsSessions" severity="error">{{ t('backup.restore.keptSessions') }}</BackupNotice>
        <TextField
          v-model="epoch"
          class="epoch"
          :label="t('backup.restore.epoch')"
          :hint="t('backup.restore.epochHint', { highest: plan.highestEpoch })"
          :problem="isEpochValid ? undefined : t('backup.setup.notWhole')"
        />
      </template>
    </template>
    <template #aside="{ blocked }">
      <BackupProgress
        v-if="isPlanning || blocked"
        :label="t(plan ? 'backup.working.restore' : 'backup.working.plan')"
        :progress="progress"
      />
      <Button
        v-else-if="result"
        class="push-end"
        @click="copyText(steps.map((step, index) => `${index + 1}. ${step}`).join('\n'))"
        >{{ t('backup.restore.copySteps') }}</Button
      >
    </template>
  </FormDialog>
</template>

<style scoped>
.epoch :deep(input) {
  width: 140px;
}

ol {
  display: grid;
  gap: var(--s-2);
  margin: var(--s-2) 0 0;
  padding-inline-start: var(--s-5);
  list-style: decimal;
  overflow-wrap: anywhere;
}
</style>
