<script setup lang="ts">
/** Adds, removes, replaces or promotes a member. It shows the next step, and follows the ensemble as that step is done. */
import { CircleCheck, CircleX, Hand, Hourglass } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import Button from '#app/shared/view/components/base/Button.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import Dialog from '#app/shared/view/components/base/Dialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useClusterStore } from '#app/ensemble/view/stores/cluster.ts';
import {
  getProductionConfirmation,
  getWriteUnlock,
  toWriteLabel,
  useConnectionsStore,
} from '#app/connections/view/stores/connections.ts';
import TypedConfirmation from '#app/shared/view/components/base/TypedConfirmation.vue';
import { useTypedConfirmation } from '#app/shared/view/components/base/use-typed-confirmation.ts';
import { splitAddress } from '#core/model/server-address.ts';
import type { MemberChange } from '../../contract/members.ts';
import { parseMemberConfiguration, type ConfiguredMember } from '../../core/members/configuration.ts';
import { useStopChecksStore } from '../stop-checks-store.ts';
import MemberChangeForm from './MemberChangeForm.vue';
import MemberChangePreview from './MemberChangePreview.vue';
import MemberLines from './MemberLines.vue';
import { useMemberPlan } from './use-member-plan.ts';

const { connectionId } = defineProps<{ connectionId: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, translateBackend } = useText();
const cluster = useClusterStore();
const stopChecks = useStopChecksStore();
const connections = useConnectionsStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => '/',
);
const change = shallowRef<MemberChange | null>(null);
const useRestarts = ref<boolean>(false);
const offersRestarts = ref<boolean>(false);
const confirmation = computed(() => getProductionConfirmation(connectionId));
const { typedName, isConfirmed } = useTypedConfirmation(() => confirmation.value);
const request = computed(() => change.value && { change: change.value, useRestarts: useRestarts.value });
const { plan, failure, busy, rejection, preview, apply } = useMemberPlan(connectionId, () => request.value);

/** The members that the form offers. They are kept during a change, so that a removed server stays selected. */
const members = shallowRef<readonly ConfiguredMember[]>([]);
/** The leader's members. Without `reconfig`, they can differ from those of the server that the session uses. */
const leaderMemberIds = shallowRef<readonly bigint[]>([]);
const reachedHosts = shallowRef<ReadonlyMap<bigint, string | undefined>>(new Map());
watch(
  [() => cluster.of(connectionId).status?.config, () => stopChecks.of(connectionId).checks],
  ([config, checks]) => {
    if (plan.value !== null || busy.value !== null) return;
    members.value = parseMemberConfiguration(config ?? '')?.members ?? members.value;
    const reached = cluster.of(connectionId).status?.members ?? [];
    reachedHosts.value = new Map(reached.map(({ id, server }) => [id, splitAddress(server ?? '')?.host]));
    leaderMemberIds.value = checks?.members.map(({ verdict }) => verdict.serverId) ?? leaderMemberIds.value;
  },
  { immediate: true },
);
watch(request, () => (typedName.value = ''));
watch(rejection, (step) => {
  if (step?.message.key === 'maintenanceMembers.reconfigDisabled') offersRestarts.value = true;
});

const knownClientPort = computed(
  () =>
    cluster
      .of(connectionId)
      .status?.servers.at(-1)
      ?.server.match(/:(\d+)$/)?.[1],
);
const isLocal = computed(() => connections.byId.get(connectionId)?.environment === 'local');
const next = computed(() => plan.value?.next);
const isReady = computed(() => next.value?.kind === 'reconfig' || next.value?.kind === 'commit');
const status = computed(() => {
  const step = rejection.value ?? next.value;
  if (step === undefined) return null;
  const text = t('maintenanceMembers.sentence', { text: translateBackend(step.message) });
  if (step === rejection.value || step.kind === 'refused') return { variant: 'danger', icon: CircleX, text };
  if (step.kind === 'done') return { variant: 'success', icon: CircleCheck, text };
  if (step.kind === 'wait') return { variant: 'warning', icon: Hourglass, text };
  if ('host' in step)
    return { variant: 'accent', icon: Hand, text, lines: step.configuration, hint: t('maintenanceMembers.yourStep') };
  const hint = (!access.value.canSubmit && access.value.readOnlyReason) || t('maintenanceMembers.noUndo');
  return { variant: 'accent', icon: CircleCheck, text: t('maintenanceMembers.ready'), hint };
});

function previewOnEnter({ target }: KeyboardEvent): void {
  if (target instanceof HTMLInputElement && request.value !== null && busy.value === null) void preview();
}
</script>

<template>
  <Dialog :width="760" :title="t('maintenanceMembers.title')" persistent @close="emit('close')">
    <div class="stack gap-4">
      <p v-if="isLocal" class="text-note">{{ t('maintenanceMembers.local') }}</p>
      <MemberChangeForm
        v-model="change"
        :members="members"
        :leader-member-ids="leaderMemberIds"
        :reached-hosts="reachedHosts"
        :known-client-port="knownClientPort"
        :disabled="busy === 'apply'"
        @keydown.enter="previewOnEnter"
      />
      <Checkbox v-if="offersRestarts" v-model="useRestarts" :label="t('maintenanceMembers.useRestarts')" />
      <ErrorNote v-if="failure" :failure="failure.error" :title="t(`maintenanceMembers.${failure.of}Failed`)" />
      <div role="status">
        <div v-if="status" class="status" :class="status.variant">
          <component :is="status.icon" :size="16" aria-hidden="true" />
          <div class="stack grow break-anywhere selectable">
            <p>{{ status.text }}</p>
            <MemberLines v-if="status.lines" :text="status.lines" />
            <p v-if="status.hint" class="text-note">{{ status.hint }}</p>
          </div>
        </div>
        <p v-else-if="!failure" class="text-note">{{ t('maintenanceMembers.previewHint') }}</p>
      </div>
      <MemberChangePreview v-if="plan?.preview" :preview="plan.preview" :clients="plan.clients" />
    </div>
    <template v-if="isReady && confirmation" #confirm>
      <TypedConfirmation v-model="typedName" :of="confirmation" />
    </template>
    <template #footer>
      <Button @click="emit('close')">{{ t(plan ? 'common.close' : 'common.cancel') }}</Button>
      <Button
        :variant="plan ? 'secondary' : 'primary'"
        :disabled="request === null || busy === 'apply'"
        :busy="busy === 'preview'"
        @click="preview"
        >{{ t('maintenanceMembers.preview') }}</Button
      >
      <Button
        v-if="plan?.preview?.method === 'reconfig' && next?.kind !== 'done'"
        :variant="change?.kind === 'remove' || change?.kind === 'replace' ? 'danger' : 'primary'"
        :disabled="!isReady || !access.canSubmit || !isConfirmed || busy === 'preview'"
        :busy="busy === 'apply'"
        :title="getWriteUnlock(connectionId)?.note"
        @click="apply"
        >{{ toWriteLabel(connectionId, t('maintenanceMembers.apply')) }}</Button
      >
    </template>
  </Dialog>
</template>

<style scoped>
.status {
  display: flex;
  gap: var(--s-2);
  padding: var(--s-3);
  border-radius: var(--radius-m);
  background: var(--badge-background);
}

.status > svg {
  margin-block-start: 1px;
  color: var(--variant);
}

.accent {
  --variant: var(--accent);
  --badge-background: var(--accent-soft);
}

.success {
  --variant: var(--success);
  --badge-background: var(--success-soft);
}

.warning {
  --variant: var(--warning);
  --badge-background: var(--warning-soft);
}

.danger {
  --variant: var(--danger);
  --badge-background: var(--danger-soft);
}
</style>
