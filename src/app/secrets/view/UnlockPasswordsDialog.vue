<script setup lang="ts">
/**
 * Prompts for the passphrase of the saved passwords, once per app run. If the user closes the dialog, the app continues
 * without them.
 */
import { ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { toUiFailure } from '../../shared/view/stores/backend.ts';
import { usePasswordStorageStore } from './stores/password-storage.ts';
import Button from '../../shared/view/components/base/Button.vue';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import TextField from '../../shared/view/components/base/TextField.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';

const { t } = useText();
const passwordStorage = usePasswordStorageStore();
const enteredPassphrase = ref<string>('');
const isWrongPassphrase = ref<boolean>(false);
const { failure, attempt } = useRequest();

/** Returns false, because the store closes the dialog. Its `close` event means "Not now". */
async function unlock(): Promise<false> {
  isWrongPassphrase.value = false;
  await passwordStorage.unlock(enteredPassphrase.value).catch((thrown: unknown) => {
    if (toUiFailure(thrown).code !== 'WrongPassphrase') throw thrown;
    isWrongPassphrase.value = true;
  });
  return false;
}

const stayLocked = (): Promise<boolean> => attempt(() => passwordStorage.unlock(null));

function onPassphraseForgotten(): void {
  passwordStorage.isChoosingStorage = true;
  void stayLocked();
}
</script>

<template>
  <FormDialog
    :width="420"
    :title="t('passwords.unlockTitle')"
    :description="t('passwords.unlockText')"
    :submit="t('passwords.unlock')"
    :cancel="t('passwords.notNow')"
    :action="unlock"
    :disabled="enteredPassphrase === ''"
    :failure="failure"
    stays-open-while-busy
    :failure-title="t('passwords.unlockFailed')"
    @close="stayLocked"
  >
    <TextField
      v-model="enteredPassphrase"
      type="password"
      :label="t('passwords.passphrase')"
      :problem="isWrongPassphrase ? t('passwords.wrong') : undefined"
    />
    <template #aside="{ blocked }">
      <Button variant="ghost" :disabled="blocked" @click="onPassphraseForgotten">{{ t('passwords.forgotten') }}</Button>
    </template>
  </FormDialog>
</template>
