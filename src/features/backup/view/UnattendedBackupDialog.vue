<script setup lang="ts">
/** Shows the systemd unit and the cron line that run a connection's backup without the app. */
import { computed, ref, shallowRef } from 'vue';
import type { CommandResult } from '#app/shared/contract/contract.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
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
const { busy, failure, attempt } = useRequest();
const texts = shallowRef<CommandResult<'backup.unattended'> | null>(null);
const scheduler = ref<'systemd' | 'cron'>(app.info?.platform === 'darwin' ? 'cron' : 'systemd');
const options = computed(() =>
  (['systemd', 'cron'] as const).map((value) => ({ value, label: t(`backup.unattended.${value}`) })),
);

void attempt(async () => void (texts.value = await useBackupStore().call('backup.unattended', { profileId })));
</script>

<template>
  <Dialog
    open
    :title="t('backup.unattended.title')"
    :description="t('backup.unattended.text')"
    :width="680"
    @update:open="emit('close')"
  >
    <div class="form">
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
      <ErrorNote v-if="failure" :failure="failure" />
      <pre v-if="texts" class="mono selectable">{{ texts[scheduler].trimEnd() }}</pre>
      <p>{{ t('backup.unattended.passwords') }}</p>
    </div>
    <template #footer>
      <Button @click="emit('close')">{{ t('common.close') }}</Button>
      <Button variant="primary" :disabled="!texts" @click="copyText(texts?.[scheduler] ?? '')">{{
        t('common.copy')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.form {
  display: grid;
  gap: var(--s-3);
}

pre {
  margin: 0;
  padding: var(--s-2) var(--s-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
  background: var(--bg-sunken);
  font-size: var(--text-sm);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

p {
  color: var(--text-muted);
  font-size: var(--text-sm);
}
</style>
