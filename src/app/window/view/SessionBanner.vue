<script setup lang="ts">
/** A banner at the top of a connection that reports a lost, expired or degraded session, with actions to recover. */
import { CirclePause, FolderX, KeyRound, Settings2, TimerOff, TriangleAlert, Unplug, Vote } from '@lucide/vue';
import { computed, watch, type Component } from 'vue';
import type { Severity } from '#core/model/severity.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useClusterStore } from '../../ensemble/view/stores/cluster.ts';
import {
  getConnectionHealth,
  getWriteUnlock,
  toWriteLabel,
  useConnectionsStore,
} from '../../connections/view/stores/connections.ts';
import { useEnsembleStatusStore } from '../../ensemble/view/stores/status-store.ts';
import { editProfile, useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import Banner from '../../shared/view/components/base/Banner.vue';
import Button from '../../shared/view/components/base/Button.vue';
import { useHealthTextFormatter } from '../../ensemble/view/status/use-health-text-formatter.ts';
import { managedServerProviders } from '../../workbench/view/extensions.ts';
import { areServerZxidsOlderThanSession } from './servers-behind-session.ts';
import { useEndSession } from './use-end-session.ts';
import { useHasLasted } from '../../shared/view/base/use-has-lasted.ts';
import { useRequest } from '../../shared/view/base/use-request.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';
import { isSaslMechanismRefusal } from '#core/model/sasl-refusal.ts';

/**
 * How long a disconnection must last before the banner appears. The banner shifts the whole layout, so it is not shown
 * for brief disconnections.
 */
const SHOW_LOST_AFTER_MS = 1_000;
const MAX_LOST_PATHS_SHOWN = 3;

const { connection } = defineProps<{ connection: ConnectionState }>();
const emit = defineEmits<{ edit: [] }>();
const { t, translateBackend, count } = useText();
const { time } = useFormat();
const connections = useConnectionsStore();
const profiles = useProfilesStore();
const toasts = useToastsStore();
const healthStore = useEnsembleStatusStore();
const cluster = useClusterStore();
const { formatLine: formatHealthLine } = useHealthTextFormatter();
const endSession = useEndSession();
/**
 * The local ensemble that this connection uses, if there is one. The app runs those servers itself, so it can tell the
 * user why they do not respond.
 */
const managed = computed(() =>
  managedServerProviders.items.flatMap((findServers) => findServers(connection) ?? []).at(0),
);
const areServersBehind = computed(() =>
  areServerZxidsOlderThanSession(connection, cluster.of(connection.connectionId).status?.servers ?? []),
);
const { busy, attempt } = useRequest();
const showsConnectionLost = useHasLasted(() => connection.state === 'connecting', SHOW_LOST_AFTER_MS);

/**
 * Whether the client was in read-only mode when it was last connected. The state `connecting` does not reset this flag,
 * because the client may disconnect briefly when it moves to a writable server.
 */
let wasReadOnly = false;
watch(
  () => connection.state,
  (state) => {
    if (state === 'connected' && wasReadOnly) toasts.show(t('workbench.writesAgain', { name: connection.name }));
    if (state !== 'connecting') wasReadOnly = state === 'connectedReadOnly';
  },
  { immediate: true },
);

/**
 * A sentence that lists the ephemeral znodes that were lost when the session expired. It is empty if none were lost, in
 * which case the app opens a new session automatically.
 */
const lostEphemeralsText = computed(() => {
  const { count: total, first } = connection.lostEphemerals ?? { count: 0, first: [] };
  if (total === 0) return '';
  const more = total > MAX_LOST_PATHS_SHOWN ? [count('common.andMore', total - MAX_LOST_PATHS_SHOWN)] : [];
  return (
    count('workbench.expiredLost', total, {
      paths: [...first.slice(0, MAX_LOST_PATHS_SHOWN).map(formatZnodePath), ...more].join(t('common.list')),
    }) + t('common.sentences')
  );
});

/** Capitalises the first word, unless it is a host name or an address. */
const toSentenceStart = (text: string): string => text.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());

interface BannerContent {
  icon: Component;
  severity: Severity;
  title: string;
  text: string;
}

function describeSettingsProblem(): BannerContent | null {
  if (connection.replaced === true)
    return {
      icon: TriangleAlert,
      severity: 'error',
      title: t('workbench.replacedTitle'),
      text: t('workbench.replacedText'),
    };
  if (connection.chrootMissing === true) {
    const text = t('workbench.chrootMissingText');
    return {
      icon: FolderX,
      severity: 'warning',
      title: t('workbench.chrootMissingTitle', { chroot: escapeForDisplay(connection.chroot) }),
      text,
    };
  }
  if (connection.retargeted === true) {
    const text = t('workbench.retargetedText', { servers: connection.servers.join(', ') + connection.chroot });
    return { icon: Settings2, severity: 'warning', title: t('workbench.outdatedTitle'), text };
  }
  return connection.outdated
    ? { icon: Settings2, severity: 'warning', title: t('workbench.outdatedTitle'), text: t('workbench.outdatedText') }
    : null;
}

const lacksLogin = computed(() => connection.lacksLogin === true && !connection.outdated);
/** Opens the connection dialog with a SASL login. Null unless the servers have refused a digest user. */
const switchToSasl = computed(() => {
  const profile = profiles.ofConnection(connection);
  const user = profile?.auth.find(({ scheme }) => scheme === 'digest')?.user;
  if (!lacksLogin.value || profile === undefined || user === undefined) return null;
  return (profile.access.sasl ?? profile.access.kerberos) ? null : () => editProfile(profile, {}, false, { user });
});

const isElecting = computed(
  () =>
    !connection.needsUserAction &&
    !areServersBehind.value &&
    healthStore.of(connection.connectionId)?.health.verdict === 'electing',
);

/** A viewer cannot edit. */
const addEditsKept = (text: string): string => (isViewer() ? text : t('workbench.withEditsKept', { text }));

function explainDisconnection(wasConnected: boolean): string {
  if (areServersBehind.value) return addEditsKept(t('workbench.behindText'));

  const cause = connection.reasonKeyed ?? connection.reason;
  const reason = toSentenceStart(cause === null ? t('workbench.noAnswerYet') : translateBackend(cause));
  return wasConnected ? addEditsKept(t('workbench.lostText', { reason })) : t('workbench.waitingText', { reason });
}

function describeDisconnection(): BannerContent | null {
  if (!showsConnectionLost.value) return null;
  if (managed.value?.stoppedTitle)
    return {
      icon: CirclePause,
      severity: 'info',
      title: managed.value.stoppedTitle,
      text: managed.value.downReason ?? '',
    };
  if (isElecting.value)
    return {
      icon: Vote,
      severity: 'warning',
      title: t('workbench.electingTitle'),
      text: addEditsKept(t('workbench.electingText')),
    };
  const wasConnected = getConnectionHealth(connection) === 'lost';
  return {
    icon: Unplug,
    severity: 'warning',
    title: t(wasConnected ? 'workbench.lostTitle' : 'workbench.waitingTitle'),
    text: managed.value?.downReason ?? explainDisconnection(wasConnected),
  };
}

const banner = computed<BannerContent | null>(() => {
  if (lacksLogin.value) {
    const text = t(switchToSasl.value ? 'login.digestRefused' : 'login.requiredText');
    return { icon: KeyRound, severity: 'error', title: t('login.required'), text };
  }
  switch (connection.state) {
    case 'connecting':
      return describeDisconnection();
    case 'expired':
      return {
        icon: TimerOff,
        severity: 'error',
        title: t('workbench.expiredTitle'),
        text: `${lostEphemeralsText.value}${addEditsKept(t('workbench.expiredText'))}`,
      };
    case 'authFailed':
      if (profiles.ofConnection(connection)?.access.kerberos !== undefined) {
        return {
          icon: KeyRound,
          severity: 'error',
          title: t('error.KerberosFailed'),
          text: translateBackend(connection.reasonKeyed ?? connection.reason ?? ''),
        };
      }
      return {
        icon: KeyRound,
        severity: 'error',
        title: t('workbench.authFailedTitle'),
        text: isSaslMechanismRefusal(connection.reasonKeyed)
          ? translateBackend(connection.reasonKeyed ?? '')
          : t('workbench.authFailedText'),
      };
    case 'closed':
      return { icon: Unplug, severity: 'error', title: t('workbench.closedTitle'), text: '' };
    case 'connectedReadOnly':
      return {
        icon: TriangleAlert,
        severity: 'warning',
        title: t('workbench.readOnlyServerTitle'),
        text: t('workbench.readOnlyServerText'),
      };
    default:
      return describeSettingsProblem();
  }
});
/**
 * A line about the health of the whole ensemble, which may explain why the connection fails. It is null for a local
 * ensemble, because the banner already says why those servers do not respond.
 */
const ensembleHealthText = computed(() => {
  const view =
    connection.state === 'connecting' && !connection.needsUserAction && managed.value === undefined
      ? healthStore.of(connection.connectionId)
      : null;
  // Servers that are behind may belong to another ensemble, to which the known member list does not apply.
  return view?.health.severity === 'error' && !areServersBehind.value && !isElecting.value
    ? formatHealthLine(view)
    : null;
});
/** The members that are serving, if every server in the connection string is known not to be. */
const unlistedServingMembers = computed(() => {
  const states = healthStore.of(connection.connectionId)?.states;
  if (states === undefined || connection.state !== 'connecting' || connection.needsUserAction) return [];
  const mayServe = (server: string): boolean => ['up', 'unknown', 'pending'].includes(states.get(server) ?? 'unknown');
  if (managed.value !== undefined || connection.servers.some(mayServe)) return [];
  return [...states].flatMap(([server, state]) => (state === 'up' ? server : []));
});
const ended = computed(() => banner.value?.severity === 'error');
const outdated = computed(() => connection.state === 'connected' && connection.outdated);

const chrootMissing = computed(() => connection.state === 'connected' && connection.chrootMissing === true);
/** A read-only session begins when the user asks for it, which says nothing about when the quorum was lost. */
const showsSince = computed(() => !outdated.value && !chrootMissing.value && connection.state !== 'connectedReadOnly');
/** Whether the title names an event instead of a lasting state. */
const isEvent = computed(() => connection.state === 'expired' || connection.state === 'authFailed');

async function createChroot(): Promise<void> {
  const { connectionId, chroot } = connection;
  const title = t('workbench.chrootFailed', { chroot: escapeForDisplay(chroot) });
  await attempt(async () => {
    try {
      await getWriteUnlock(connectionId)?.run();
      await connections.createChroot(connectionId);
    } catch (error) {
      toasts.showError(title, error, connectionId);
    }
  });
}

const reopen = (): Promise<boolean> =>
  attempt(() =>
    endSession.renew(connection.connectionId, { isForced: areServersBehind.value || connection.replaced === true }),
  );

const canReopen = computed(() => ended.value || outdated.value || connection.needsUserAction || areServersBehind.value);
</script>

<template>
  <Banner v-if="banner" :icon="banner.icon" :severity="banner.severity">
    <strong>{{ banner.title }}{{ showsSince ? '' : t('common.sentences') }}</strong
    >{{ t('common.sentences').endsWith(' ') ? ' ' : ''
    }}<span v-if="showsSince" class="aside">{{
      t(isEvent ? 'workbench.at' : 'workbench.since', { time: time(connection.sinceMs) }) + t('common.sentences')
    }}</span>
    <!-- This text is hidden from screen readers, because another component already announces the ensemble's health. --><strong
      v-if="ensembleHealthText"
      aria-hidden="true"
      >{{ ensembleHealthText }}{{ t('common.sentences') }}</strong
    >{{ banner.text }}
    <template v-if="unlistedServingMembers.length > 0">{{
      t('workbench.addServingMembers', { servers: unlistedServingMembers.join(',') })
    }}</template>
    <template #actions>
      <Button v-if="switchToSasl" size="small" variant="primary" @click="switchToSasl">{{
        t('login.offerSasl')
      }}</Button>
      <Button
        v-if="
          !isViewer() &&
          (connection.state === 'authFailed' ||
            lacksLogin ||
            connection.needsUserAction ||
            chrootMissing ||
            unlistedServingMembers.length > 0)
        "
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
      <Button v-if="chrootMissing && !isViewer()" size="small" variant="primary" :busy="busy" @click="createChroot">{{
        toWriteLabel(connection.connectionId, t('workbench.makeChroot'))
      }}</Button>
      <Button v-if="canReopen && !switchToSasl" size="small" variant="primary" :busy="busy" @click="reopen">{{
        t('command.reopenConnection')
      }}</Button>
    </template>
  </Banner>
</template>
