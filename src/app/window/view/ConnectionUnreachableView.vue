<script setup lang="ts">
/**
 * Replaces the content of a connection that cannot reach its servers. It shows which connection step fails and what the
 * user can do.
 */
import { Pencil, Plug, RotateCw, Square } from '@lucide/vue';
import { computed, defineAsyncComponent, onBeforeUnmount, onMounted, ref } from 'vue';
import type { ConnectionState } from '../../connections/contract/connections.ts';
import { listStandaloneViews } from '../../shared/view/base/views.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { useClusterStore } from '../../ensemble/view/stores/cluster.ts';
import { hasQuorumOutage, useEnsembleStatusStore } from '../../ensemble/view/stores/status-store.ts';
import { editProfile, toProfileDraft, useProfilesStore } from '../../connections/view/stores/profiles.ts';
import { useToastsStore } from '../../shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '../../workbench/view/stores/workbench.ts';
import Button from '../../shared/view/components/base/Button.vue';
import StateIllustration from '../../shared/view/components/base/StateIllustration.vue';
import { useHealthTextFormatter } from '../../ensemble/view/status/use-health-text-formatter.ts';
import { useRegionLabel } from '../../shared/view/base/editor-group-context.ts';
import { isConnectionSafeToAutoTest } from '../../connections/view/auto-test-rules.ts';
import ConnectionTestSteps from '../../connections/view/ConnectionTestSteps.vue';
import { useConnectionTest } from '../../connections/view/use-connection-test.ts';
import { isViewer } from '../../shared/view/base/viewer.ts';

const QuorumOutageSummary = defineAsyncComponent(() => import('../../ensemble/view/QuorumOutageSummary.vue'));

const { connection } = defineProps<{ connection: ConnectionState }>();
const emit = defineEmits<{ edit: [] }>();
const { t, translateBackend } = useText();
const toRegionLabel = useRegionLabel();
const { time } = useFormat();
const cluster = useClusterStore();
const healthStore = useEnsembleStatusStore();
const profiles = useProfilesStore();
const toasts = useToastsStore();
const workbench = useWorkbenchStore();
const { formatLine: formatHealthLine } = useHealthTextFormatter();
const test = useConnectionTest();
const busy = ref<boolean>(false);

const profile = computed(() => profiles.byId(connection.profileId));
const hasOutage = computed(() => !connection.needsUserAction && hasQuorumOutage(connection.connectionId));
/**
 * The heading. It describes the ensemble's health problem if there is one, unless the connection is waiting for input
 * from the user.
 */
const title = computed(() => {
  const view = connection.needsUserAction ? null : healthStore.of(connection.connectionId);
  return view !== null && (view.health.severity === 'error' || hasOutage.value)
    ? formatHealthLine(view)
    : t('workbench.waitingTitle');
});
const reason = computed(() =>
  connection.reason === null
    ? t('workbench.noAnswerYet')
    : translateBackend(connection.reasonKeyed ?? connection.reason),
);

async function runTest(): Promise<void> {
  if (profile.value !== undefined) await test.run(toProfileDraft(profile.value));
}

/**
 * Starts the connection test automatically, unless the test could prompt the user or send a password. The connection is
 * already retrying the same steps. The test only adds a report that shows which step fails.
 */
function runTestIfSafe(): void {
  if (!isViewer() && !hasOutage.value && profile.value !== undefined && isConnectionSafeToAutoTest(profile.value))
    void runTest();
}

/** Reopens the connection without a confirmation, because there is no session to lose yet. */
async function reconnectNow(): Promise<void> {
  busy.value = true;
  try {
    await workbench.reopen(connection.connectionId);
    runTestIfSafe();
  } catch (thrown) {
    toasts.showError(t('workbench.reopenFailed'), thrown, connection.connectionId);
  } finally {
    busy.value = false;
  }
}

/**
 * Opens the connection dialog with the certificate marked as trusted. The user then saves it together with the other
 * settings.
 */
function trustCertificate(server: string, fingerprint: string): void {
  const { tls = null } = profile.value?.access ?? {};
  if (profile.value === undefined || tls === null) return;
  const accepted = [...tls.accepted.filter((entry) => entry.server !== server), { server, fingerprint }];
  editProfile(profile.value, { access: { ...profile.value.access, tls: { ...tls, accepted } } });
}

onMounted(() => {
  cluster.subscribe(connection.connectionId);
  runTestIfSafe();
});
onBeforeUnmount(() => cluster.unsubscribe(connection.connectionId));
</script>

<template>
  <section class="unreached" tabindex="0" :aria-label="toRegionLabel(t('workbench.waitingTitle'))">
    <div class="content">
      <StateIllustration state="lost" />
      <div role="alert">
        <h2>{{ title }}</h2>
        <p v-if="!hasOutage" class="selectable">
          {{ t('workbench.waitingSince', { reason, time: time(connection.sinceMs) }) }}
        </p>
      </div>
      <QuorumOutageSummary v-if="hasOutage" class="actions" :connection-id="connection.connectionId" />
      <div v-else class="actions hstack wrap">
        <Button variant="primary" :icon="RotateCw" :busy="busy" @click="reconnectNow">{{
          t('workbench.reconnectNow')
        }}</Button>
        <template v-if="!isViewer()">
          <Button :icon="Pencil" @click="emit('edit')">{{ t('command.editConnection') }}</Button>
          <Button v-if="test.running.value" :icon="Square" @click="test.stop">{{ t('connection.testStop') }}</Button>
          <Button v-else :icon="Plug" @click="runTest">{{
            t(test.ran.value ? 'connection.testAgain' : 'connection.test')
          }}</Button>
          <Button
            v-for="{ name, icon, label } in listStandaloneViews()"
            :key="name"
            :icon="icon"
            @click="workbench.openView(connection.connectionId, name)"
            >{{ t(label) }}</Button
          >
        </template>
      </div>
      <ConnectionTestSteps
        v-if="test.ran.value && !hasOutage"
        class="steps"
        :steps="test.steps.value"
        :running="test.running.value"
        :failure="test.failure.value"
        @accept="trustCertificate"
      />
    </div>
  </section>
</template>

<style scoped>
.unreached {
  display: flex;
  height: 100%;
  padding: var(--s-6);
  overflow: auto;
  background: var(--bg-sheet);
}

.unreached:focus-visible {
  outline-offset: -2px;
}

/* Centres the content, or aligns it to the top if it overflows. */
.content {
  width: 100%;
  max-width: 560px;
  margin: auto;
}

h2 {
  font-size: var(--text-lg);
  font-weight: var(--weight-strong);
  line-height: 26px;
}

p {
  color: var(--text-muted);
  overflow-wrap: anywhere;
}

.steps {
  margin-top: var(--s-6);
}

.actions {
  margin-top: var(--s-4);
}
</style>
