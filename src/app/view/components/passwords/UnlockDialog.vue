<script setup lang="ts">
/**
 * Prompts for the passphrase of the saved passwords, once per app run. If the user closes the dialog, the app continues
 * without them.
 */
import { ref } from 'vue';
import type { Failure } from '../../../contract/shapes.ts';
import { useText } from '../../i18n/use-text.ts';
import { failureOf } from '../../stores/backend.ts';
import { useKeepingStore } from '../../stores/keeping.ts';
import Button from '../base/Button.vue';
import Dialog from '../base/Dialog.vue';
import ErrorNote from '../base/ErrorNote.vue';
import TextField from '../base/TextField.vue';

const { t } = useText();
const keeping = useKeepingStore();
const typed = ref<string>('');
const busy = ref<boolean>(false);
const failure = ref<Failure | null>(null);
const wrong = ref<boolean>(false);

async function answer(passphrase: string | null): Promise<void> {
  if (busy.value || passphrase === '') return;
  busy.value = true;
  failure.value = null;
  wrong.value = false;
  try {
    await keeping.unlock(passphrase);
  } catch (thrown) {
    const found = failureOf(thrown);
    if (found.code === 'WrongPassphrase') wrong.value = true;
    else failure.value = found;
  } finally {
    busy.value = false;
  }
}

function forgotten(): void {
  keeping.deciding = true;
  void answer(null);
}
</script>

<template>
  <Dialog
    open
    persistent
    :width="420"
    :title="t('passwords.unlockTitle')"
    :description="t('passwords.unlockText')"
    @update:open="answer(null)"
  >
    <form id="unlock-secrets" @submit.prevent="answer(typed)">
      <TextField
        v-model="typed"
        type="password"
        :label="t('passwords.passphrase')"
        :problem="wrong ? t('passwords.wrong') : undefined"
      />
    </form>
    <ErrorNote v-if="failure" class="failure" :failure="failure" :title="t('passwords.unlockFailed')" />
    <template #footer>
      <Button class="left" variant="ghost" @click="forgotten">{{ t('passwords.forgotten') }}</Button>
      <Button :disabled="busy" @click="answer(null)">{{ t('passwords.notNow') }}</Button>
      <Button variant="primary" type="submit" form="unlock-secrets" :busy="busy" :disabled="typed === ''">{{
        t('passwords.unlock')
      }}</Button>
    </template>
  </Dialog>
</template>

<style scoped>
.left {
  margin-inline-end: auto;
}

.failure {
  margin-top: var(--s-3);
}
</style>
