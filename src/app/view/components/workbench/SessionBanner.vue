<script setup lang="ts">
/** A banner at the top of a connection that reports a lost, expired or degraded session, with actions to recover. */
import { FolderX, KeyRound, Settings2, TimerOff, TriangleAlert, Unplug } from '@lucide/vue';
import { computed, onBeforeUnmount, ref, watch, type Component } from 'vue';
import type { ConnectionState } from '../../../contract/connections.ts';
import { visible } from '../../../../core/model/visible-text.ts';
import { useFormat } from '../../i18n/use-format.ts';
import { useText } from '../../i18n/use-text.ts';
import { useClusterStore } from '../../stores/cluster.ts';
import { healthOf, useConnectionsStore } from '../../stores/connections.ts';
import { useHealthStore } from '../../stores/status-store.ts';
import { useProfilesStore } from '../../stores/profiles.ts';
import { useToastsStore } from '../../stores/toasts.ts';
import Banner from '../base/Banner.vue';
import Button from '../base/Button.vue';
import { useCommand } from '../base/use-command.ts';
import { useHealthText } from '../status/use-health-text.ts';
import { serverManagers } from './extensions.ts';
import { areBehind } from './left-behind.ts';
import { useEndSession } from './use-end-session.ts';

/** The banner shifts the whole layout, so it is not shown for a shorter disconnection. */
const SHOW_LOST_AFTER_MS = 1_000;
const LOST_SHOWN_MAX = 3;

const { connection } = defineProps<{ connection: ConnectionState }>();
const emit = defineEmits<{ edit: [] }>();
const { t, cause, count } = useText();
const { time } = useFormat();
const connections = useConnectionsStore();
const profiles = useProfilesStore();
const toasts = useToastsStore();
const ensembles = useHealthStore();
const cluster = useClusterStore();
const { line } = useHealthText();
const endSession = useEndSession();
/** The local ensemble behind this connection, if any. The app then knows why its servers do not respond. */
const managed = computed(() => serverManagers.items.flatMap((findServers) => findServers(connection) ?? []).at(0));
const behind = computed(() => areBehind(connection, cluster.of(connection.connectionId).status?.servers ?? []));
const busy = ref<boolean>(false);

const lost = ref<boolean>(false);
let timer: ReturnType<typeof setTimeout> | undefined;
watch(
  () => connection.state === 'connecting',
  (now) => {
    clearTimeout(timer);
    lost.value = false;
    if (!now) return;
    timer = setTimeout(() => {
      lost.value = true;
    }, SHOW_LOST_AFTER_MS);
  },
  { immediate: true },
);
onBeforeUnmount(() => clearTimeout(timer));

/**
 * Remembers the read-only state across `connecting`, because the client may disconnect briefly before writes work
 * again.
 */
let onlyRead = false;
watch(
  () => connection.state,
  (state) => {
    if (state === 'connected' && onlyRead) toasts.say(t('workbench.writesAgain', { name: connection.name }));
    if (state !== 'connecting') onlyRead = state === 'connectedReadOnly';
  },
  { immediate: true },
);

/**
 * Lists the ephemeral znodes that were lost with the session. Without such a loss, the app would already have opened a
 * new session.
 */
const lostText = computed(() => {
  const { count: all, first } = connection.lostEphemerals ?? { count: 0, first: [] };
  if (all === 0) return '';
  const more = all > LOST_SHOWN_MAX ? [count('common.andMore', all - LOST_SHOWN_MAX)] : [];
  return (
    count('workbench.expiredLost', all, {
      paths: [...first.slice(0, LOST_SHOWN_MAX).map(visible), ...more].join(t('common.list')),
    }) + t('common.sentences')
  );
});

const banner = computed<{ icon: Component; tone: 'warning' | 'danger'; title: string; text: string } | null>(() => {
  switch (connection.state) {
    case 'connecting': {
      if (!lost.value) return null;
      const wasThere = healthOf(connection) === 'lost';
      const reason = connection.reason === null ? t('workbench.noAnswerYet') : cause(connection.reason);
      const said = behind.value
        ? t('workbench.behindText')
        : t(wasThere ? 'workbench.lostText' : 'workbench.waitingText', { reason });
      return {
        icon: Unplug,
        tone: 'warning',
        title: t(wasThere ? 'workbench.lostTitle' : 'workbench.waitingTitle'),
        text: managed.value?.downReason ?? said,
      };
    }
    case 'expired':
      return {
        icon: TimerOff,
        tone: 'danger',
        title: t('workbench.expiredTitle'),
        text: `${lostText.value}${t('workbench.expiredText')}`,
      };
    case 'authFailed':
      if (profiles.byId(connection.profileId)?.access.kerberos !== undefined) {
        return {
          icon: KeyRound,
          tone: 'danger',
          title: t('error.KerberosFailed'),
          text: cause(connection.reason ?? ''),
        };
      }
      return {
        icon: KeyRound,
        tone: 'danger',
        title: t('workbench.authFailedTitle'),
        text: t('workbench.authFailedText'),
      };
    case 'closed':
      return { icon: Unplug, tone: 'danger', title: t('workbench.closedTitle'), text: '' };
    case 'connectedReadOnly':
      return {
        icon: TriangleAlert,
        tone: 'warning',
        title: t('workbench.readOnlyServerTitle'),
        text: t('workbench.readOnlyServerText'),
      };
    default:
      if (connection.chrootMissing === true) {
        const text = t(connection.readOnly ? 'workbench.chrootMissingReadOnly' : 'workbench.chrootMissingText');
        return {
          icon: FolderX,
          tone: 'warning',
          title: t('workbench.chrootMissingTitle', { chroot: visible(connection.chroot) }),
          text,
        };
      }
      return connection.outdated
        ? { icon: Settings2, tone: 'warning', title: t('workbench.outdatedTitle'), text: t('workbench.outdatedText') }
        : null;
  }
});
/**
 * The health of the whole ensemble, which may explain why connections fail. For a local ensemble, the banner text
 * already gives the reason.
 */
const ensemble = computed(() => {
  const view =
    connection.state === 'connecting' && !connection.needsPerson && managed.value === undefined
      ? ensembles.of(connection.connectionId)
      : null;
  return view?.health.tone === 'bad' ? line(view) : null;
});
const ended = computed(() => banner.value?.tone === 'danger');
const outdated = computed(() => connection.state === 'connected' && connection.outdated);

const chrootMissing = computed(() => connection.state === 'connected' && connection.chrootMissing === true);

async function makeChroot(): Promise<void> {
  busy.value = true;
  try {
    await connections.makeChroot(connection.connectionId);
  } catch (thrown) {
    toasts.fail(t('workbench.chrootFailed', { chroot: visible(connection.chroot) }), thrown, connection.connectionId);
  } finally {
    busy.value = false;
  }
}

async function reopen(): Promise<void> {
  if (!ended.value) return endSession.renew(connection.connectionId, behind.value);
  busy.value = true;
  try {
    await connections.reopen(connection.connectionId);
  } catch (thrown) {
    toasts.fail(t('workbench.reopenFailed'), thrown, connection.connectionId);
  } finally {
    busy.value = false;
  }
}

const mayReopen = computed(() => ended.value || outdated.value || connection.needsPerson || behind.value);
useCommand(
  'reopenConnection',
  () => void reopen(),
  () => mayReopen.value,
);
</script>

<template>
  <Banner v-if="banner" :icon="banner.icon" :tone="banner.tone">
    <strong>{{ banner.title }}{{ outdated || chrootMissing ? t('common.sentences') : '' }}</strong>
    {{ ' ' }}
    <span v-if="!outdated && !chrootMissing" class="aside">{{
      t('workbench.since', { time: time(connection.sinceMs) })
    }}</span>
    <!-- This text is hidden from screen readers, because the health announcer already reads it out. --><strong v-if="ensemble" aria-hidden="true">{{ ensemble }}{{ t('common.sentences') }}</strong
    >{{ banner.text }}
    <template #actions>
      <Button
        v-if="connection.state === 'authFailed' || connection.needsPerson || chrootMissing"
        size="small"
        @click="emit('edit')"
        >{{ t('command.editConnection') }}</Button
      >
      <Button
        v-if="!ended && connection.state === 'connecting' && managed?.downReason"
        size="small"
        variant="primary"
        :busy="managed.isStarting"
        @click="managed.start"
      >
        {{ managed.startLabel }}
      </Button>
      <Button
        v-if="chrootMissing && !connection.readOnly"
        size="small"
        variant="primary"
        :busy="busy"
        @click="makeChroot"
        >{{ t('workbench.makeChroot') }}</Button
      >
      <Button v-if="mayReopen" size="small" variant="primary" :busy="busy" @click="reopen">{{
        t('workbench.reopen')
      }}</Button>
    </template>
  </Banner>
</template>
