<script setup lang="ts">
/** Renders the dialogs that unlock and configure password storage, on top of any other dialog. */
import { defineAsyncComponent } from 'vue';
import { usePasswordStorageStore } from './stores/password-storage.ts';
import UnlockPasswordsDialog from './UnlockPasswordsDialog.vue';

const KeychainWaitDialog = defineAsyncComponent(() => import('./KeychainWaitDialog.vue'));
const PasswordStorageDialog = defineAsyncComponent(() => import('./PasswordStorageDialog.vue'));
const passwordStorage = usePasswordStorageStore();
</script>

<template>
  <UnlockPasswordsDialog v-if="passwordStorage.state?.isPromptOpen || passwordStorage.isUnlockRequested" />
  <PasswordStorageDialog
    v-else-if="passwordStorage.isChoosingStorage && passwordStorage.state"
    :state="passwordStorage.state"
    @close="passwordStorage.isChoosingStorage = false"
  />
  <KeychainWaitDialog v-if="passwordStorage.state?.isWaitingForKeychain" />
</template>
