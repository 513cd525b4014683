<script setup lang="ts">
/** Explains the ensemble that the first launch has opened, until the user saves another connection or restarts. */
import { Info, X } from '@lucide/vue';
import { useSessionStorage } from '@vueuse/core';
import { computed } from 'vue';
import { useProfilesStore } from '#app/connections/view/stores/profiles.ts';
import Banner from '#app/shared/view/components/base/Banner.vue';
import Button from '#app/shared/view/components/base/Button.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';

const { profileId } = defineProps<{ profileId: string }>();
const { t } = useText();
const app = useAppStore();
const commands = useCommandsStore();
const profiles = useProfilesStore();
const isDismissed = useSessionStorage('zooscope.sampleBannerDismissed', false, { writeDefaults: false });
const isShown = computed(
  () =>
    app.info?.isFirstRun === true &&
    app.info.startProfileId === profileId &&
    profiles.profiles.every(({ id }) => id === profileId) &&
    !isDismissed.value,
);
</script>

<template>
  <Banner v-if="isShown" class="sample" :icon="Info" severity="info">
    {{ t('localEnsemble.sampleBanner') }}
    <template #actions>
      <Button size="small" @click="commands.run('newConnection')">{{ t('localEnsemble.connectOwn') }}</Button>
      <IconButton size="small" :icon="X" :label="t('localEnsemble.hideSampleBanner')" @click="isDismissed = true" />
    </template>
  </Banner>
</template>

<style scoped>
.sample {
  border: 0;
  border-radius: var(--radius-l);
}
</style>
