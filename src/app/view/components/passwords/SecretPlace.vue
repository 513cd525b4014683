<script setup lang="ts">
/** Says where passwords are stored, with a button to change that. */
import { computed } from 'vue';
import { useText } from '../../i18n/use-text.ts';
import { useKeepingStore } from '../../stores/keeping.ts';

const { t } = useText();
const keeping = useKeepingStore();
const place = computed(() => keeping.state?.place);
</script>

<template>
  <p v-if="place" class="place">
    {{ t(`passwords.kept.${place}`) }}
    <button type="button" @click="keeping.deciding = true">{{ t('passwords.change') }}</button>
  </p>
</template>

<style scoped>
.place {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

button {
  color: var(--accent);
}

button:hover {
  text-decoration: underline;
}
</style>
