<script setup lang="ts">
/** Says where passwords are stored, with a button to change that. */
import { computed } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { usePasswordStorageStore } from './stores/password-storage.ts';

const { t } = useText();
const passwordStorage = usePasswordStorageStore();
const location = computed(() => passwordStorage.state?.location);
</script>

<template>
  <p v-if="location" class="text-note">
    {{ t(`passwords.kept.${location}`) }}
    <button type="button" @click="passwordStorage.isChoosingStorage = true">{{ t('passwords.change') }}</button>
  </p>
</template>

<style scoped>
button {
  color: var(--accent);
}

button:hover {
  text-decoration: underline;
}
</style>
