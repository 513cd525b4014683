<script setup lang="ts">
/**
 * Edits the quota of one znode: the soft and hard limits on the znode count and the bytes of its subtree. It also shows
 * the current usage.
 */
import { computed, reactive, ref, watch } from 'vue';
import { COUNT_UNITS, parseAmountWithUnit, SIZE_UNITS } from '#core/base/units.ts';
import type { QuotaLimits } from '../contract.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { useQuotas } from './store.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import Button from '#app/shared/view/components/base/Button.vue';
import FormDialog from '#app/shared/view/components/base/FormDialog.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useZnodeEditRestrictions } from '#app/znodes/view/use-znode-edit-restrictions.ts';
import FindingRow from '#app/shared/view/components/patterns/FindingRow.vue';
import { getProductionConfirmation, getWriteUnlock, toWriteLabel } from '#app/connections/view/stores/connections.ts';

const MEASURE_BY_LIMIT = { count: 'count', countHardLimit: 'count', bytes: 'bytes', byteHardLimit: 'bytes' } as const;
type LimitKey = keyof QuotaLimits;
const LIMIT_KEYS = Object.keys(MEASURE_BY_LIMIT) as LimitKey[];
const mapLimits = <T,>(getValue: (key: LimitKey) => T): Record<LimitKey, T> =>
  Object.fromEntries(LIMIT_KEYS.map((key) => [key, getValue(key)])) as Record<LimitKey, T>;

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const { bytes } = useFormat();
const dialogs = useDialogsStore();
const toasts = useToastsStore();
const access = useZnodeEditRestrictions(
  () => connectionId,
  () => path,
);
const { quotas, failure, reachable, write, countNodes } = useQuotas(connectionId, () => path);
const inputs = reactive(mapLimits(() => ''));

const ownQuota = computed(() => quotas.value?.find((quota) => quota.path === path));
const conflictingQuota = computed(() => (ownQuota.value === undefined ? quotas.value?.[0] : undefined));
watch(
  () => ownQuota.value?.mzxid,
  () =>
    Object.assign(
      inputs,
      mapLimits((key) => String(ownQuota.value?.limits[key] ?? '')),
    ),
);

const nodeCount = ref<number | null>(null);
watch(
  () => quotas.value?.length === 0,
  async (isNew) => (nodeCount.value = isNew ? await countNodes() : null),
);
const used = computed(() => ownQuota.value?.used ?? { count: nodeCount.value, bytes: null });

/** The parsed limits. An empty field gives null, and invalid input gives NaN. */
const limits = computed(() =>
  mapLimits((key) => {
    if (inputs[key].trim() === '') return null;
    const amount = Math.round(
      parseAmountWithUnit(inputs[key], MEASURE_BY_LIMIT[key] === 'bytes' ? SIZE_UNITS : COUNT_UNITS) ?? NaN,
    );
    return Number.isSafeInteger(amount) && amount >= 0 ? amount : NaN;
  }),
);
const showsForm = computed(() => reachable && failure.value === null && conflictingQuota.value === undefined);
const canEdit = computed(() => showsForm.value && access.value.canSubmit);
const confirmation = computed(() =>
  showsForm.value ? getProductionConfirmation(connectionId, getZnodeName(path)) : undefined,
);
const canSave = computed(
  () =>
    canEdit.value &&
    !LIMIT_KEYS.some((key) => Number.isNaN(limits.value[key])) &&
    LIMIT_KEYS.some((key) => limits.value[key] !== (ownQuota.value?.limits[key] ?? null)),
);

async function save(next: QuotaLimits): Promise<void> {
  await write(next, ownQuota.value);
  toasts.show(
    t(LIMIT_KEYS.every((key) => next[key] === null) ? 'quotas.removed' : 'quotas.saved', { path }),
    'success',
    undefined,
    connectionId,
  );
}

async function remove(): Promise<void> {
  await getWriteUnlock(connectionId)?.run();
  await save(mapLimits(() => null));
}
</script>

<template>
  <FormDialog
    :persistent="false"
    :width="520"
    :title="t('quotas.title', { path })"
    :description="t('quotas.text')"
    :submit="t('common.save')"
    :unlock="getWriteUnlock(connectionId)"
    :action="() => save(limits)"
    :disabled="!canSave"
    :confirmation="confirmation"
    :failure-title="({ retrySafe }) => t(retrySafe ? 'quotas.failed' : 'quotas.unconfirmed')"
    @close="emit('close')"
  >
    <p v-if="!reachable">{{ t('quotas.chroot') }}</p>
    <ErrorNote v-else-if="failure" :failure="failure" :title="t('quotas.notRead')" />
    <ul v-else-if="conflictingQuota">
      <FindingRow
        severity="info"
        :title="t('quotas.other', { path: conflictingQuota.path })"
        :text="t('quotas.otherText')"
        :repair="t('quotas.show')"
        @repair="dialogs.open({ kind: 'quota', connectionId, path: conflictingQuota.path })"
      />
    </ul>
    <div v-else class="form">
      <p v-if="used.count !== null" class="wide">
        {{ count(ownQuota ? 'quotas.used' : 'quotas.usedNodes', used.count, { size: bytes(used.bytes ?? 0) }) }}
      </p>
      <TextField
        v-for="key in LIMIT_KEYS"
        :key="key"
        v-model="inputs[key]"
        :label="t(`quotas.limits.${key}`)"
        :placeholder="t('quotas.noLimit')"
        :disabled="access.readOnly && !access.canSubmit"
        :problem="Number.isNaN(limits[key]) ? t(`quotas.bad.${MEASURE_BY_LIMIT[key]}`) : undefined"
        :hint="(limits[key] ?? Infinity) < (used[MEASURE_BY_LIMIT[key]] ?? 0) ? t('quotas.exceeded') : undefined"
      />
      <p class="wide text-note">{{ (!access.canSubmit && access.readOnlyReason) || t('quotas.effect') }}</p>
    </div>
    <template v-if="ownQuota" #aside="{ run, blocked }">
      <Button :disabled="blocked || !canEdit" @click="run(remove)">
        {{ toWriteLabel(connectionId, t('quotas.remove')) }}
      </Button>
    </template>
  </FormDialog>
</template>

<style scoped>
.form {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: var(--s-3);
  align-items: start;
}

.wide {
  grid-column: 1 / -1;
}
</style>
