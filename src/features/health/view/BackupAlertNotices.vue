<script setup lang="ts">
/** Shows in the Backups view the alerts that need a threshold or the ensemble. That view reports the others itself. */
import { computed } from 'vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import BackupNotice from '../../backup/view/BackupNotice.vue';
import { localizeHealthFinding } from './finding-text.ts';
import { useHealthStore } from './store.ts';

const CODES: readonly string[] = ['backupStale', 'backupBehind', 'backupOtherEnsemble'];

const { connectionId, archive } = defineProps<{ connectionId: string; archive: string }>();
const { t } = useText();
const healthStore = useHealthStore();
const alerts = computed(() =>
  (healthStore.of(connectionId)?.alerts ?? [])
    .filter(({ code, facts }) => CODES.includes(code) && facts['archive'] === archive)
    .map((alert) => ({ key: alert.key, ...localizeHealthFinding(connectionId, alert, []) })),
);
</script>

<template>
  <BackupNotice
    v-for="{ key, title, why, next } in alerts"
    :key="key"
    severity="error"
    :title="t('health.backupAlert', { title })"
  >
    {{ why }} {{ next }}
  </BackupNotice>
</template>
