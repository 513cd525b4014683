<script setup lang="ts">
/** Shows the systemd unit and the cron line that run a connection's backup without the app. */
import { computed, ref } from 'vue';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import LoadingIndicator from '#app/shared/view/components/base/LoadingIndicator.vue';
import SegmentedField from '#app/shared/view/components/base/SegmentedField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useCopyToClipboard } from '#app/shared/view/components/base/use-copy-to-clipboard.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import BackupNotice from './BackupNotice.vue';
import { useBackupStore } from './store.ts';

const { profileId } = defineProps<{ profileId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const app = useAppStore();
const copyText = useCopyToClipboard();
const { result: texts, busy, failure, load } = useRequest<CommandResult<'backup.unattended'>>();
const scheduler = ref<'systemd' | 'cron'>(app.info?.platform === 'darwin' ? 'cron' : 'systemd');
const options = computed(() =>
  (['systemd', 'cron'] as const).map((value) => ({ value, label: t(`backup.unattended.${value}`) })),
);

void load(() => useBackupStore().call('backup.unattended', { profileId }));

const copy = (): Promise<false> => copyText(texts.value?.[scheduler.value] ?? '').then(() => false);
</script>

<template>
  <FormDialog
    :title="t('backup.unattended.title')"
    :description="t('backup.unattended.text')"
    :width="680"
    :submit="t('common.copy')"
    :action="copy"
    :disabled="!texts"
    :cancel="t('common.close')"
    :failure="failure"
    :persistent="false"
    @close="emit('close')"
  >
    <BackupNotice v-if="app.info?.platform === 'win32'" severity="info">{{
      t('backup.unattended.windows')
    }}</BackupNotice>
    <SegmentedField
      v-model="scheduler"
      :label="t('backup.unattended.scheduler')"
      :options="options"
      :hint="t(`backup.unattended.${scheduler}Hint`)"
    />
    <LoadingIndicator v-if="busy" />
    <pre v-if="texts" class="mono selectable">{{ texts[scheduler].trimEnd() }}</pre>
    <p class="text-note">{{ t('backup.unattended.passwords') }}</p>
  </FormDialog>
</template>

<style scoped>
pre {
  margin: 0;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
