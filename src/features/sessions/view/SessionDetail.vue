<script setup lang="ts">
/** The side pane for one client session, on an ensemble that does not record its sessions. */
import { computed } from 'vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { ClientSession } from '../contract.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useSessionsStore } from './store.ts';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import SessionFacts from './SessionFacts.vue';
import SessionWatches from './SessionWatches.vue';

const { connectionId, session, client } = defineProps<{
  connectionId: string;
  session: bigint;
  /** The session's details, or null if no server lists the session any more. */
  client: ClientSession | null;
}>();
const { t } = useText();
const sessions = useSessionsStore();

const title = computed(() => {
  if (client?.isZooscope && !client.own) return client.who ?? t('sessions.zooscope');
  if (client !== null) return client.who ?? t(client.own ? 'sessions.thisWindow' : 'sessions.unknownWho');
  const { last, report } = sessions.of(connectionId);
  return last?.who ?? t(report?.listsAllSessions ? 'sessions.detail.ended' : 'sessions.detail.unlisted');
});
</script>

<template>
  <DetailPane
    :title="formatPathsInText(title)"
    :address="client?.address ?? undefined"
    @close="sessions.select(connectionId, null)"
  >
    <SessionFacts :connection-id="connectionId" :session="session" :client="client" />
    <template v-if="client">
      <SessionWatches :connection-id="connectionId" :client="client" />
      <p v-if="!client.own" class="text-note">{{ t('sessions.detail.cannotEnd') }}</p>
    </template>
  </DetailPane>
</template>
