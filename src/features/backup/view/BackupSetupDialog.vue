<script setup lang="ts">
/** Edits the backup set-up of a saved connection. With `isHistory`, it creates one of exports, and starts it. */
import { computed, reactive, ref, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ConfirmDialog from '#app/shared/view/components/base/ConfirmDialog.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { usePathValidator } from '#app/shared/view/i18n/use-path-validator.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { escapeForDisplay, unescapeDisplayText } from '#core/model/display-escape.ts';
import type { BackupSetup } from '../contract.ts';
import { MIN_SNAPSHOT_INTERVAL_MS } from '../core/admin-server.ts';
import { suggestSourceHost } from '../core/setup.ts';
import BackupEncryptionFields from './BackupEncryptionFields.vue';
import BackupNotice from './BackupNotice.vue';
import BackupSourceChoice from './BackupSourceChoice.vue';
import { useBackupStore } from './store.ts';

const { profileId, saved, suggested, isHistory } = defineProps<{
  profileId: string;
  saved: BackupSetup | null;
  suggested: BackupSetup;
  isHistory?: boolean;
}>();
const emit = defineEmits<{ close: []; started: [] }>();
const { t, translateBackend } = useText();
const format = useFormat();
const findPathProblem = usePathValidator();
const profiles = useProfilesStore();
const toasts = useToastsStore();
const store = useBackupStore();

const initial = saved ?? suggested;
const form = reactive({
  ...initial,
  subtree: escapeForDisplay(initial.subtree ?? '/'),
  keepDays: String(initial.keepDays),
  intervalMinutes: String(initial.intervalMinutes),
});
const encrypts = ref<boolean>(initial.recipient !== '');
const isRemoving = ref<boolean>(false);

const readsFiles = computed(() => ['local', 'ssh', 'kubectl'].includes(form.kind));
const writesArchive = computed(() => form.kind !== 'external');
const hostKind = computed(() => (['ssh', 'kubectl', 'admin'] as const).find((kind) => kind === form.kind));
const findNumberProblem = (text: string): string | undefined =>
  /^[1-9]\d{0,4}$/.test(text.trim()) ? undefined : t('backup.setup.notWhole');
const intervalProblem = computed(() => {
  const min = MIN_SNAPSHOT_INTERVAL_MS / 60_000;
  const isTooShort = form.kind === 'admin' && Number(form.intervalMinutes) < min;
  return findNumberProblem(form.intervalMinutes) ?? (isTooShort ? t('backup.setup.tooOften', { min }) : undefined);
});
const subtree = computed(() => (form.kind === 'export' && unescapeDisplayText(form.subtree.trim())) || '/');
const subtreeProblem = computed(() => findPathProblem(subtree.value) ?? undefined);
const toNumber = (text: string, fallback: number): number => (findNumberProblem(text) ? fallback : Number(text));

const canSave = computed(() => {
  const required = [form.archive, hostKind.value && form.host, readsFiles.value ? form.path : undefined];
  if (required.some((text) => text?.trim() === '')) return false;
  if (!writesArchive.value) return true;
  if (subtreeProblem.value !== undefined) return false;
  if (!readsFiles.value && intervalProblem.value !== undefined) return false;
  return findNumberProblem(form.keepDays) === undefined && !(encrypts.value && form.recipient.trim() === '');
});

watch(
  () => form.kind,
  (kind) => {
    const profile = profiles.byId(profileId);
    form.host = kind === initial.kind || profile === undefined ? initial.host : suggestSourceHost(kind, profile);
  },
);

/** The earliest recovery point of the archive that the folder already holds. */
const { result: earliestMs, load } = useRequest<number | undefined>();
watch(
  () => form.archive,
  (archive) => load(async () => (await store.call('backup.describe', { archive }))?.ranges[0]?.from.atMs),
  { immediate: true },
);
const removesPoints = computed(() => {
  const keepDays = toNumber(form.keepDays, Infinity);
  const isAlreadyApplied = saved?.kind !== 'external' && saved?.archive === form.archive && keepDays >= saved.keepDays;
  return !isAlreadyApplied && (earliestMs.value ?? Infinity) < Date.now() - keepDays * 86_400_000;
});

function remove(): Promise<unknown> {
  isRemoving.value = false;
  return store.call('backup.setSetup', { profileId, setup: null });
}

async function save(closing: AbortSignal): Promise<void> {
  const setup = {
    ...form,
    subtree: subtree.value,
    keepDays: toNumber(form.keepDays, initial.keepDays),
    intervalMinutes: toNumber(form.intervalMinutes, initial.intervalMinutes),
    recipient: encrypts.value ? form.recipient : '',
  };
  const warning = await store.call('backup.setSetup', { profileId, setup, isNew: saved === null }, closing);
  if (warning !== null) toasts.showSticky(translateBackend(warning), undefined, undefined, 'warning');
  if (!isHistory) return;

  await store.call('backup.start', { profileId, follow: true });
  emit('started');
}
</script>

<template>
  <FormDialog
    :title="isHistory ? t('backup.history.title', { path: subtree }) : t('backup.setup.title')"
    :width="720"
    :submit="t(isHistory ? 'backup.history.start' : 'common.save')"
    :action="save"
    :disabled="!canSave"
    :failure-title="t('backup.setup.failed')"
    @close="emit('close')"
  >
    <div class="setup">
      <div v-if="isHistory" class="wide stack"><slot /></div>
      <BackupSourceChoice v-else v-model="form.kind" class="wide" />
      <template v-if="hostKind">
        <TextField
          v-model="form.host"
          mono
          :label="t(`backup.setup.host.${hostKind}`)"
          :hint="t(`backup.setup.hostHint.${hostKind}`)"
        />
        <TextField
          v-if="hostKind === 'ssh'"
          v-model="form.sudoUser"
          mono
          :label="t('backup.setup.sudo')"
          :hint="t('backup.setup.sudoHint')"
        />
        <TextField v-if="hostKind === 'kubectl'" v-model="form.container" mono :label="t('backup.setup.container')" />
      </template>
      <template v-if="readsFiles">
        <component
          :is="form.kind === 'local' ? LocalPathField : TextField"
          v-for="field in ['path', 'logDir'] as const"
          :key="field"
          v-model="form[field]"
          v-bind="form.kind === 'local' ? { kind: 'folder' } : { mono: true }"
          :label="t(`backup.setup.${field}`)"
          :hint="t(`backup.setup.${field}Hint`)"
        />
      </template>
      <TextField
        v-else-if="writesArchive"
        v-model="form.intervalMinutes"
        :label="t('backup.setup.interval')"
        :hint="t('backup.setup.intervalHint')"
        :problem="intervalProblem"
      />
      <TextField
        v-if="form.kind === 'export' && !isHistory"
        v-model="form.subtree"
        mono
        :label="t('backup.setup.subtree')"
        :hint="t('backup.setup.subtreeHint')"
        :problem="subtreeProblem"
      />
      <LocalPathField
        v-model="form.archive"
        class="first"
        :class="{ wide: !writesArchive }"
        kind="folder"
        :label="t('backup.setup.archive')"
        :hint="writesArchive ? t('backup.setup.archiveHint') : undefined"
      />
      <template v-if="writesArchive">
        <TextField
          v-model="form.keepDays"
          :label="t('backup.setup.keep')"
          :hint="t('backup.setup.keepHint')"
          :problem="findNumberProblem(form.keepDays)"
        />
        <BackupNotice v-if="removesPoints" class="wide" severity="warning">{{
          t('backup.setup.removesPoints', { time: format.dateTime(earliestMs ?? 0) })
        }}</BackupNotice>
        <TextField
          v-model="form.hook"
          class="wide"
          mono
          :label="t('backup.setup.hook')"
          :hint="t('backup.setup.hookHint')"
        />
        <Checkbox
          v-model="encrypts"
          class="wide"
          :label="t('backup.setup.encrypt')"
          :hint="t('backup.setup.encryptHint')"
        />
        <template v-if="encrypts">
          <BackupEncryptionFields v-model="form.recipient" class="wide" :archive="form.archive" />
          <BackupNotice class="wide" severity="warning" :title="t('backup.setup.keyWarning')">{{
            t('backup.setup.keyAdvice')
          }}</BackupNotice>
        </template>
      </template>
    </div>
    <template v-if="saved" #aside="{ run }">
      <Button variant="ghost" @click="isRemoving = true">{{ t('backup.setup.remove') }}</Button>
      <ConfirmDialog
        v-model:open="isRemoving"
        :title="t('backup.setup.removeTitle')"
        :text="t('backup.setup.removeText')"
        :confirm="t('common.remove')"
        @confirm="run(remove)"
      />
    </template>
  </FormDialog>
</template>

<style scoped>
.setup {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  align-items: start;
  gap: var(--s-3);
}

.first {
  grid-column-start: 1;
}

.wide {
  grid-column: 1 / -1;
}
</style>
