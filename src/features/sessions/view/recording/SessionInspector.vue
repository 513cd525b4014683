<script setup lang="ts">
/**
 * The pane below the sessions of a local ensemble: the timeline, the watches and the details of one session, and its
 * controls. Give it a key that changes with the session.
 */
import { X } from '@lucide/vue';
import { computed, ref } from 'vue';
import { formatHexId } from '#core/model/zxid.ts';
import { formatZnodeLabel } from '#core/values/readable-names.ts';
import { useRegionLabel } from '#app/shared/view/base/editor-group-context.ts';
import Badge from '#app/shared/view/components/base/Badge.vue';
import EmptyState from '#app/shared/view/components/base/EmptyState.vue';
import IconButton from '#app/shared/view/components/base/IconButton.vue';
import Tabs from '#app/shared/view/components/base/Tabs.vue';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { ClientSession } from '../../contract.ts';
import type { SessionRecording } from '../../contract/recording.ts';
import SessionFacts from '../SessionFacts.vue';
import CurrentSessionWatches from './CurrentSessionWatches.vue';
import SessionControls from './SessionControls.vue';
import SessionTimeline from './SessionTimeline.vue';
import { useOpenServerPath } from './use-open-server-path.ts';

const TABS = ['timeline', 'watches', 'details'] as const;

const {
  connectionId,
  session,
  client,
  recording,
  opensAtMs = null,
} = defineProps<{
  connectionId: string;
  session: bigint;
  /** The session's details, or null if no server lists the session. */
  client: ClientSession | null;
  recording: SessionRecording;
  opensAtMs?: number | null;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const toRegionLabel = useRegionLabel();
const open = useOpenServerPath(connectionId, () => recording.chroot);

const tab = ref<(typeof TABS)[number]>('timeline');
const recorded = computed(() => recording.sessions.find((each) => each.session === session));
const end = computed(() => recorded.value?.end ?? null);
const isConnected = computed(() => recorded.value?.connection?.isOpen === true);
/** The client may be connected to a server that does not respond. */
const isConnectionUnknown = computed(() => !isConnected.value && recording.downServers.length > 0);
const name = computed(() =>
  client?.own ? t('sessions.thisWindow') : formatZnodeLabel(client?.who ?? recorded.value?.who ?? formatHexId(session)),
);
const isNameInferred = computed(() => (client ? client.whoFromPath : Boolean(recorded.value?.who)));
const tabs = computed(() => TABS.map((value) => ({ value, label: t(`sessions.recording.${value}`) })));
</script>

<template>
  <section class="inspector" :aria-label="toRegionLabel(name)">
    <header class="hstack wrap">
      <h3 class="truncate selectable">{{ name }}</h3>
      <ConfidenceBadge v-if="isNameInferred" confidence="inferred" />
      <Badge v-if="recorded?.isZooscope && !client?.own">{{ t('sessions.zooscope') }}</Badge>
      <span class="mono muted selectable">{{ recorded?.connection?.address }}</span>
      <Badge v-if="end" :variant="end.reason === 'closed' ? 'neutral' : 'danger'">{{
        t(`sessions.recording.endReasons.${end.reason}`)
      }}</Badge>
      <Badge v-else-if="recorded && isConnectionUnknown">{{ t('sessions.recording.connectionUnknown') }}</Badge>
      <Badge v-else-if="recorded && !isConnected" variant="warning">{{ t('sessions.gone') }}</Badge>
      <div class="hstack push-end">
        <SessionControls
          v-if="recorded && !end && !client?.own"
          :connection-id="connectionId"
          :session="session"
          :name="name"
          :is-connected="isConnected"
        />
        <IconButton :icon="X" size="small" :label="t('common.close')" @click="emit('close')" />
      </div>
    </header>
    <Tabs v-model="tab" class="tabs" :label="name" :tabs="tabs">
      <KeepAlive>
        <SessionTimeline
          v-if="tab === 'timeline'"
          :connection-id="connectionId"
          :session="session"
          :opens-at-ms="opensAtMs"
          @open="open"
        />
      </KeepAlive>
      <template v-if="tab === 'watches'">
        <EmptyState v-if="end" compact :text="t('sessions.recording.watchesEnded')" />
        <CurrentSessionWatches v-else :connection-id="connectionId" :session="session" @open="open" />
      </template>
      <div v-if="tab === 'details'" class="details stack gap-4">
        <SessionFacts :connection-id="connectionId" :session="session" :client="end ? null : client" :end="end" />
      </div>
    </Tabs>
  </section>
</template>

<style scoped>
.inspector {
  display: flex;
  flex-direction: column;
  height: 100%;
}

header {
  flex: none;
  padding: var(--s-2) var(--s-2) var(--s-1) var(--s-4);
}

h3 {
  min-width: 0;
  font-size: inherit;
  font-weight: var(--weight-strong);
}

.inspector > .tabs {
  flex: 1;
  height: auto;
}

.details {
  max-width: 640px;
  padding: var(--s-3) var(--s-4);
}
</style>
