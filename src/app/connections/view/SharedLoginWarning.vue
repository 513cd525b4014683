<script setup lang="ts">
/** Says that viewers get a shared connection's saved login. Every form that can change that login shows it. */
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useSharingStore } from './stores/sharing.ts';

const { profileId } = defineProps<{ profileId: string }>();
const { t } = useText();
const sharing = useSharingStore();
sharing.loadStoredChoice();
</script>

<template>
  <p v-if="sharing.profileIds.includes(profileId)" class="text-warning">{{ t('start.sharing.loginWarning') }}</p>
</template>
