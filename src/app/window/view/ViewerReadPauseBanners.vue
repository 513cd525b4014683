<script setup lang="ts">
/**
 * Tells the owner which reads of viewers are withheld, and resumes them. The banners are above every page, because the
 * owner need not have that connection open.
 */
import { CirclePause } from '@lucide/vue';
import { computed } from 'vue';
import { useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useSharingStore } from '../../connections/view/stores/sharing.ts';
import Banner from '../../shared/view/components/base/Banner.vue';
import Button from '../../shared/view/components/base/Button.vue';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';

const { t, translateBackend } = useText();
const { time } = useFormat();
const profiles = useProfilesStore();
const sharing = useSharingStore();

const pauses = computed(() =>
  sharing.readPauses.flatMap((pause) => {
    const profile = profiles.profiles.find(({ id }) => id === pause.profileId);
    const isShared = profile !== undefined && sharing.profileIds.includes(profile.id);
    return isShared ? [{ ...pause, name: profile.name }] : [];
  }),
);
</script>

<template>
  <Banner v-for="{ profileId, name, atMs, reason } in pauses" :key="profileId" :icon="CirclePause" severity="warning">
    <strong>{{ t('workbench.largeReads.pausedForViewers', { name }) }}{{ t('common.sentences') }}</strong>
    {{ t('workbench.largeReads.reason', { cause: translateBackend(reason), time: time(atMs) }) }}
    <template #actions>
      <Button size="small" @click="sharing.resumeLargeReads(profileId)">{{ t('workbench.largeReads.resume') }}</Button>
    </template>
  </Banner>
</template>
