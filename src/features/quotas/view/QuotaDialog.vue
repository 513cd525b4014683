<script setup lang="ts">
/**
 * Edits the quota of one znode: the soft and hard limits on the znode count and the bytes of its subtree. It also shows
 * the current usage.
 */
import { computed, reactive, ref, watch } from 'vue';
import type { QuotaLimits } from '../contract.ts';
import { COUNTS, readAmount, SIZES } from '../../../core/filter/amounts.ts';
import { isTyped, visible } from '../../../core/model/visible-text.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import { useFormat } from '../../../app/view/i18n/use-format.ts';
import { useText } from '../../../app/view/i18n/use-text.ts';
import { useDialogsStore } from '../../../app/view/stores/dialogs.ts';
import { useQuotas } from './store.ts';
import { useToastsStore } from '../../../app/view/stores/toasts.ts';
import Button from '../../../app/view/components/base/Button.vue';
import Dialog from '../../../app/view/components/base/Dialog.vue';
import ErrorNote from '../../../app/view/components/base/ErrorNote.vue';
import TextField from '../../../app/view/components/base/TextField.vue';
import { useAttempt } from '../../../app/view/components/base/use-attempt.ts';
import { useNodeAccess } from '../../../app/view/components/node/use-node-access.ts';
import FindingRow from '../../../app/view/components/patterns/FindingRow.vue';

const FIELDS = { count: 'count', countHardLimit: 'count', bytes: 'bytes', byteHardLimit: 'bytes' } as const;
type Key = keyof QuotaLimits;
const KEYS = Object.keys(FIELDS) as Key[];
const each = <T,>(of: (key: Key) => T): Record<Key, T> =>
  Object.fromEntries(KEYS.map((key) => [key, of(key)])) as Record<Key, T>;

const { connectionId, path } = defineProps<{ connectionId: string; path: string }>();
const emit = defineEmits<{ close: [] }>();
const { t, count } = useText();
const { bytes } = useFormat();
const dialogs = useDialogsStore();
const toasts = useToastsStore();
const access = useNodeAccess(
  () => connectionId,
  () => path,
);
const { state, reachable, write, countNodes } = useQuotas(connectionId, () => path);
const open = computed({ get: () => true, set: (next) => next || emit('close') });
const typed = reactive(each(() => ''));
const name = ref<string>('');
const { busy, failure, attempt } = useAttempt();

const own = computed(() => state.quotas?.find((quota) => quota.path === path));
const other = computed(() => (own.value === undefined ? state.quotas?.[0] : undefined));
watch(
  () => own.value?.mzxid,
  () =>
    Object.assign(
      typed,
      each((key) => String(own.value?.limits[key] ?? '')),
    ),
);

const nodes = ref<number | null>(null);
watch(
  () => state.quotas?.length === 0,
  async (isNew) => (nodes.value = isNew ? await countNodes() : null),
);
const used = computed(() => own.value?.used ?? { count: nodes.value, bytes: null });

/** The parsed limits. An empty field gives null, and invalid input gives NaN. */
const limits = computed(() =>
  each((key) => {
    if (typed[key].trim() === '') return null;
    const amount = Math.round(readAmount(typed[key], FIELDS[key] === 'bytes' ? SIZES : COUNTS) ?? NaN);
    return Number.isSafeInteger(amount) && amount >= 0 ? amount : NaN;
  }),
);
const allowed = computed(
  () => access.value.canWrite && !busy.value && (!access.value.production || isTyped(name.value, nodeName(path))),
);
const may = computed(
  () =>
    allowed.value &&
    !KEYS.some((key) => Number.isNaN(limits.value[key])) &&
    KEYS.some((key) => limits.value[key] !== (own.value?.limits[key] ?? null)),
);

async function save(next: QuotaLimits): Promise<void> {
  await attempt(async () => {
    await write(next, own.value);
    toasts.say(
      t(KEYS.every((key) => next[key] === null) ? 'quotas.removed' : 'quotas.saved', { path }),
      'success',
      undefined,
      connectionId,
    );
    emit('close');
  });
}
</script>

<template>
  <Dialog v-model:open="open" :width="520" :title="t('quotas.title', { path })" :description="t('quotas.text')">
    <p v-if="!reachable">{{ t('quotas.chroot') }}</p>
    <ErrorNote v-else-if="state.failure" :failure="state.failure" :title="t('quotas.notRead')" />
    <ul v-else-if="other">
      <FindingRow
        tone="note"
        :title="t('quotas.other', { path: other.path })"
        :text="t('quotas.otherText')"
        :repair="t('quotas.show')"
        @repair="dialogs.open({ kind: 'quota', connectionId, path: other.path })"
      />
    </ul>
    <div v-else class="form" @keydown.enter="may && save(limits)">
      <p v-if="used.count !== null" class="wide">
        {{ count(own ? 'quotas.used' : 'quotas.usedNodes', used.count, { size: bytes(used.bytes ?? 0) }) }}
      </p>
      <TextField
        v-for="key in KEYS"
        :key="key"
        v-model="typed[key]"
        :label="t(`quotas.limits.${key}`)"
        :placeholder="t('quotas.noLimit')"
        :disabled="access.readOnly"
        :problem="Number.isNaN(limits[key]) ? t(`quotas.bad.${FIELDS[key]}`) : undefined"
        :hint="(limits[key] ?? Infinity) < (used[FIELDS[key]] ?? 0) ? t('quotas.exceeded') : undefined"
      />
      <p class="wide muted">{{ access.whyReadOnly || t('quotas.effect') }}</p>
      <div v-if="access.production && !access.readOnly" class="wide">
        <TextField
          v-model="name"
          mono
          :label="t('common.typeName', { name: visible(nodeName(path)), connection: access.connectionName })"
        />
      </div>
      <ErrorNote v-if="failure" class="wide" :failure="failure" :title="t('quotas.failed')" />
    </div>
    <template #footer>
      <Button v-if="own" class="remove" :disabled="!allowed" @click="save(each(() => null))">{{
        t('quotas.remove')
      }}</Button>
      <Button @click="emit('close')">{{ t('common.cancel') }}</Button>
      <Button variant="primary" :disabled="!may" :busy="busy" @click="save(limits)">{{ t('common.save') }}</Button>
    </template>
  </Dialog>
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

.muted {
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.remove {
  margin-inline-end: auto;
}
</style>
