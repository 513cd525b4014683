<script setup lang="ts">
/**
 * The side panel for one client session. It shows the address, the ephemeral znodes and the watches. Each path is a
 * link.
 */
import { computed } from 'vue';
import { formatPathsInText } from '#core/values/readable-names.ts';
import type { ClientSession } from '../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useSessionsStore } from './store.ts';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import SessionPathList from './SessionPathList.vue';
import SessionWatches from './SessionWatches.vue';

const { connectionId, session, client } = defineProps<{
  connectionId: string;
  session: bigint;
  /** The session's details, or null if no server lists the session any more. */
  client: ClientSession | null;
}>();
const { t, count } = useText();
const { number, duration, dateTime } = useFormat();
const sessions = useSessionsStore();

const state = computed(() => sessions.of(connectionId));
const lastSeen = computed(() => client?.last ?? state.value.last);
const hasEnded = computed(() => state.value.report?.listsAllSessions === true);
const title = computed(() => {
  if (client === null)
    return lastSeen.value?.who ?? t(hasEnded.value ? 'sessions.detail.ended' : 'sessions.detail.unlisted');
  return client.who ?? t(client.own ? 'sessions.thisWindow' : 'sessions.unknownWho');
});
/**
 * Whether the client's name is a guess. A name from the session history is always treated as a guess, because the
 * history does not record where the name came from.
 */
const isNameInferred = computed(() => (client === null ? lastSeen.value?.who != null : client.whoFromPath));
const rows = computed(() => {
  const all: [label: string, text: string | null | undefined, mono?: boolean][] = [
    [t('sessions.detail.session'), formatHexId(session), true],
    [t('sessions.detail.connected'), formatConnection(client)],
    [
      t('sessions.detail.was'),
      lastSeen.value &&
        t('sessions.detail.wasAt', {
          address: lastSeen.value.address,
          server: lastSeen.value.server,
          time: dateTime(lastSeen.value.atMs),
        }),
    ],
    [t('sessions.detail.began'), client?.server === null ? client.originServer : null],
    [t('sessions.detail.hostFromData'), client?.hostFromData, true],
    [t('sessions.detail.timeout'), client?.timeoutMs == null ? null : duration(client.timeoutMs)],
    [t('sessions.detail.last'), client?.lastOperation, true],
    [t('sessions.detail.requests'), client?.requests == null ? null : number(client.requests)],
  ];
  return all.flatMap(([label, text, mono]) => (text ? [{ label, text, mono }] : []));
});

function formatConnection(clientSession: ClientSession | null): string | null {
  if (clientSession === null) return null;
  if (clientSession.server === null) return t(clientSession.connected === false ? 'sessions.gone' : 'common.unknown');
  return clientSession.sinceMs === null
    ? clientSession.server
    : t('sessions.detail.since', { server: clientSession.server, time: dateTime(clientSession.sinceMs) });
}
</script>

<template>
  <DetailPane
    :title="formatPathsInText(title)"
    :address="client?.address ?? undefined"
    @close="sessions.select(connectionId, null)"
  >
    <p v-if="!client && !hasEnded" class="text-note">{{ t('sessions.detail.endedUnknown') }}</p>
    <p v-if="isNameInferred" class="text-note">{{ t('sessions.detail.nameInferred') }}</p>
    <DetailSection :fields="rows" />
    <template v-if="client">
      <DetailSection
        :title="t('sessions.detail.nodes')"
        :note="client.ephemerals === null ? undefined : number(client.ephemerals)"
      >
        <SessionPathList
          v-if="state.paths?.nodes.length"
          :connection-id="connectionId"
          :rows="state.paths.nodes.map((path) => ({ path }))"
        />
        <p v-else class="text-note">
          {{ t(client.ephemerals === null ? 'sessions.detail.nodesUnknown' : 'sessions.detail.noNodes') }}
        </p>
        <p v-if="state.paths && (client.ephemerals ?? 0) > state.paths.nodes.length" class="text-note">
          {{ count('common.andMore', (client.ephemerals ?? 0) - state.paths.nodes.length) }}
        </p>
        <p v-if="client.ephemerals !== null && !client.countsAllEphemerals" class="text-note">
          {{ t('sessions.detail.nodesPartial') }}
        </p>
      </DetailSection>
      <SessionWatches :connection-id="connectionId" :client="client" />
      <p v-if="!client.own" class="text-note">{{ t('sessions.detail.cannotEnd') }}</p>
    </template>
  </DetailPane>
</template>
