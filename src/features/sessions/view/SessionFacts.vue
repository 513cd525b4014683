<script setup lang="ts">
/** What is known about one session: its connection, and its ephemeral znodes. Each path is a link. */
import { computed } from 'vue';
import type { RecordedSession } from '#core/model/session-timeline.ts';
import type { ClientSession } from '../contract.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useSessionsStore } from './store.ts';
import NodeName from '#app/shared/view/components/base/NodeName.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import SessionPathList from './SessionPathList.vue';

const {
  connectionId,
  session,
  client,
  end = null,
} = defineProps<{
  connectionId: string;
  session: bigint;
  /** The session's details, or null if no server lists the session any more. */
  client: ClientSession | null;
  /** The end of the session, if a local ensemble has recorded it. */
  end?: RecordedSession['end'];
}>();
const { t, count } = useText();
const { number, duration, dateTime } = useFormat();
const sessions = useSessionsStore();

const state = computed(() => sessions.of(connectionId));
const lastSeen = computed(() => client?.last ?? state.value.last);
const hasEnded = computed(() => end !== null || state.value.report?.listsAllSessions === true);
/**
 * Whether the client's name is a guess. A name from the session history is always treated as a guess, because the
 * history does not record where the name came from.
 */
const isNameInferred = computed(() => (client === null ? lastSeen.value?.who != null : client.whoFromPath));
const rows = computed(() => {
  const all: [label: string, text: string | null | undefined, mono?: boolean][] = [
    [t('sessions.detail.session'), formatHexId(session), true],
    [t('sessions.recording.columns.ended'), end && dateTime(end.atMs)],
    [t('sessions.recording.columns.reason'), end && t(`sessions.recording.ends.${end.reason}`)],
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
  <p v-if="!client && !hasEnded" class="text-note">{{ t('sessions.detail.endedUnknown') }}</p>
  <p v-if="isNameInferred" class="text-note">{{ t('sessions.detail.nameInferred') }}</p>
  <DetailSection :fields="rows" />
  <DetailSection
    v-if="client"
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
  <DetailSection
    v-if="end?.ephemerals.length"
    :title="t('sessions.recording.columns.deleted')"
    :note="number(end.ephemerals.length + end.omitted)"
  >
    <p v-for="path in end.ephemerals" :key="path" class="truncate"><NodeName :path="path" /></p>
    <p v-if="end.omitted > 0" class="text-note">{{ count('common.andMore', end.omitted) }}</p>
  </DetailSection>
</template>
