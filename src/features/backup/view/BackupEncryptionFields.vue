<script setup lang="ts">
/** Takes an existing public key, or generates a key pair whose private key goes to a file. */
import { KeyRound } from '@lucide/vue';
import { ref } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import LocalPathField from '#app/shared/view/components/base/LocalPathField.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useRequest } from '#app/shared/view/base/use-request.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useBackupStore } from './store.ts';

const { archive } = defineProps<{ archive: string }>();
const recipient = defineModel<string>({ required: true });
const { t } = useText();
const store = useBackupStore();
const { busy, failure, attempt } = useRequest();
const identityFile = ref<string>('');
const writtenFile = ref<string | null>(null);

const generate = (): Promise<boolean> =>
  attempt(async () => {
    const request = { archive, identityFile: identityFile.value.trim() };
    recipient.value = (await store.call('backup.generateKey', request)).recipient;
    writtenFile.value = request.identityFile;
  });
</script>

<template>
  <div class="stack gap-3 break-anywhere">
    <TextField v-model="recipient" mono :label="t('backup.setup.recipient')" :hint="t('backup.setup.recipientHint')" />
    <div v-if="recipient.trim() === ''" class="generate">
      <LocalPathField v-model="identityFile" :label="t('backup.setup.newKeyFile')" />
      <Button :icon="KeyRound" :disabled="identityFile.trim() === ''" :busy="busy" @click="generate">{{
        t('backup.setup.generate')
      }}</Button>
    </div>
    <p v-else-if="writtenFile" class="selectable" role="status">
      {{ t('backup.setup.generated', { file: writtenFile }) }}
    </p>
    <ErrorNote v-if="failure" :failure="failure" />
  </div>
</template>

<style scoped>
.generate {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: end;
  gap: var(--s-2);
}
</style>
