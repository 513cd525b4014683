<script setup lang="ts">
/** Shown while the system keychain does not respond. It closes when the keychain responds or the user cancels. */
import { useText } from '../../shared/view/i18n/use-text.ts';
import { usePasswordStorageStore } from './stores/password-storage.ts';
import FormDialog from '../../shared/view/components/base/FormDialog.vue';
import { useRequest } from '../../shared/view/base/use-request.ts';

const { t } = useText();
const passwordStorage = usePasswordStorageStore();
const { failure, attempt } = useRequest();
</script>

<template>
  <FormDialog
    :width="420"
    :title="t('passwords.keychainWaitTitle')"
    :cancel="t('common.cancel')"
    :failure="failure"
    @close="attempt(() => passwordStorage.unlock(null))"
  >
    <p>{{ t('passwords.keychainWaitText') }}</p>
  </FormDialog>
</template>
