<script setup lang="ts">
/**
 * The side panel for one lock. It shows the current wait queue, the typical hold time, and the available actions with
 * their consequences.
 */
import { computed } from 'vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodeLabel, formatZnodePath } from '#core/values/readable-names.ts';
import { subscribeToLock } from '../recipe-subscriptions.ts';
import { useCoordinationStore, type DetectedRecipe } from '../store.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useLensesStore } from '#features/lenses/view/store.ts';
import { useSessionsStore } from '#features/sessions/view/store.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useIsOnScreen } from '#app/shared/view/components/base/use-is-on-screen.ts';
import StaleBadge from '#app/shared/view/components/patterns/StaleBadge.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import ConfidenceBadge from '#app/shared/view/components/patterns/ConfidenceBadge.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import DetailPane from '#app/shared/view/components/patterns/DetailPane.vue';
import { getLockTableGroup, canOfferToBreakLock, getLockDisplayName, getParticipantName } from './lock-rows.ts';
import LockQueueList from './LockQueueList.vue';

const { connectionId, listed, scannedPaths, nowMs } = defineProps<{
  connectionId: string;
  /** The lock's entry in the locks table. The entry includes only the first few waiters. */
  listed: DetectedRecipe;
  scannedPaths: readonly string[];
  nowMs: number;
}>();
const emit = defineEmits<{ close: [] }>();
const { t } = useText();
const { span, dateTime } = useFormat();
const dialogs = useDialogsStore();
const lenses = useLensesStore();
const sessions = useSessionsStore();
const workbench = useWorkbenchStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => listed.path,
);
const store = useCoordinationStore();
const onScreen = useIsOnScreen();
const {
  value: latest,
  status,
  failure,
} = subscribeToLock(
  connectionId,
  listed.path,
  () => onScreen.value,
  () => store.of(connectionId).report,
);

const lock = computed((): DetectedRecipe => {
  if (status.value === 'loading') return listed;
  return latest.value?.report?.found[0] ?? { ...listed, holders: [], holdersTotal: 0, waiting: [], waitingTotal: 0 };
});
const holder = computed(() => lock.value.holders[0] ?? null);
const heading = computed(() =>
  t(
    lock.value.kind === 'queue'
      ? 'coordination.locks.detail.items'
      : getLockTableGroup(lock.value) === 'others'
        ? 'coordination.locks.detail.members'
        : 'coordination.locks.detail.queue',
  ),
);
const metadata = computed(() => [
  ...(lock.value.usualMs === null
    ? []
    : [
        {
          label: t('coordination.locks.detail.usually'),
          text: t('coordination.locks.detail.usual', { time: span(lock.value.usualMs) }),
        },
      ]),
  ...(lock.value.untilMs === null
    ? []
    : [{ label: t('coordination.locks.detail.until'), text: dateTime(lock.value.untilMs) }]),
  ...(lock.value.madeBy === null ? [] : [{ label: t('coordination.locks.detail.madeBy'), text: lock.value.madeBy }]),
]);
const canBreak = computed(() => access.value.capabilities.write && canOfferToBreakLock(lock.value));
const consequence = computed(() => {
  const [next] = lock.value.waiting;
  const holderName = holder.value === null ? '' : getParticipantName(holder.value);
  if (lock.value.kind === 'readWriteLock' && lock.value.holdersTotal > 1)
    return t('coordination.locks.detail.breakReader', { who: holderName });
  return next === undefined
    ? t('coordination.locks.detail.breakNone', { who: holderName })
    : t('coordination.locks.detail.breakNext', { who: holderName, next: getParticipantName(next) });
});

const open = (path: string): void => workbench.openNode(connectionId, path);
function breakLock(): void {
  if (holder.value !== null)
    dialogs.open({
      kind: 'deleteNode',
      connectionId,
      path: holder.value.node,
      breaks: { lock: listed.path, who: getParticipantName(holder.value) },
    });
}
</script>

<template>
  <DetailPane
    :title="formatZnodeLabel(getLockDisplayName(listed.path, scannedPaths))"
    :address="formatZnodePath(listed.path)"
    @close="emit('close')"
  >
    <template #address
      ><button type="button" class="link open" @click="open(listed.path)">{{ t('common.openNode') }}</button></template
    >
    <DetailSection :title="heading">
      <p v-if="status === 'stale'" class="consequence"><StaleBadge /></p>
      <p v-if="failure?.code === 'NoNode'" class="consequence">{{ t('coordination.locks.detail.missing') }}</p>
      <ErrorNote v-else-if="failure" compact :failure="failure" />
      <p v-else-if="latest?.report === null" class="consequence">{{ t('coordination.locks.detail.empty') }}</p>
      <LockQueueList
        :lock="lock"
        :now-ms="nowMs"
        :has-servers="access.capabilities.servers"
        @open="open"
        @client="sessions.show(connectionId, $event)"
      />
    </DetailSection>
    <DetailSection v-if="metadata.length > 0" :title="t('coordination.locks.detail.about')" :fields="metadata" />
    <DetailSection v-if="lock.product" :title="t('coordination.locks.detail.product', { name: lock.product.name })">
      <p class="consequence">{{ t('coordination.locks.detail.productText') }}</p>
      <Button size="small" @click="lenses.show(connectionId, lock.product)">{{
        t('lenses.open', { name: lock.product.name })
      }}</Button>
    </DetailSection>
    <DetailSection v-else-if="lock.confidence !== 'confirmed'" :title="t('coordination.locks.column.kind')">
      <p>{{ t(`coordination.locks.kind.${lock.kind}`) }}<ConfidenceBadge :confidence="lock.confidence" /></p>
      <p class="consequence">{{ t('coordination.locks.detail.inferred') }}</p>
    </DetailSection>
    <DetailSection v-if="canBreak" :title="t('coordination.locks.detail.ifUrgent')">
      <p class="consequence">{{ consequence }}</p>
      <div class="hstack wrap">
        <Button
          class="harmful"
          size="small"
          :disabled="!access.canSubmit"
          :title="access.canSubmit ? undefined : access.readOnlyReason"
          @click="breakLock"
          >{{ t('coordination.locks.detail.break') }}</Button
        >
      </div>
    </DetailSection>
  </DetailPane>
</template>

<style scoped>
.open {
  flex: none;
}

.consequence {
  margin-bottom: var(--s-2);
  color: var(--text-muted);
}

.harmful {
  color: var(--danger);
}
</style>
