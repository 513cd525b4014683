<script setup lang="ts">
/** Says that a list from the recording may be incomplete, because some servers do not respond. */
import NoticeBar from '#app/shared/view/components/base/NoticeBar.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';

defineProps<{ servers: readonly number[] }>();
const { t, count } = useText();
</script>

<template>
  <NoticeBar
    v-if="servers.length > 0"
    severity="warning"
    :text="count('sessions.recording.downServers', servers.length, { ids: servers.join(t('common.list')) })"
  />
</template>
