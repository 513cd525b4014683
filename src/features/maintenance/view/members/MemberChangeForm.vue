<script setup lang="ts">
/** The fields of a membership change. The model is the change, or null while the fields are incomplete. */
import { computed, reactive, ref, watchEffect } from 'vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import SegmentedField from '#app/shared/view/components/base/SegmentedField.vue';
import Select from '#app/shared/view/components/base/Select.vue';
import TextField from '#app/shared/view/components/base/TextField.vue';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatAddress, normalizeHost, WILDCARD_HOSTS } from '#core/model/server-address.ts';
import type { MemberChange } from '../../contract/members.ts';
import type { ConfiguredMember } from '../../core/members/configuration.ts';

const KINDS = ['add', 'remove', 'replace', 'promote'] as const;
const JOINER_FIELDS = ['id', 'host', 'quorumPort', 'electionPort', 'clientPort'] as const;
const PLACEMENT_FIELDS = ['group', 'weight'] as const;
type FieldName = (typeof JOINER_FIELDS)[number] | (typeof PLACEMENT_FIELDS)[number];

const { members, leaderMemberIds, reachedHosts, knownClientPort } = defineProps<{
  members: readonly ConfiguredMember[];
  leaderMemberIds: readonly bigint[];
  /** The host at which each member is reached. */
  reachedHosts: ReadonlyMap<bigint, string | undefined>;
  /** The client port of a listed server, for a configuration that has none. */
  knownClientPort: string | undefined;
  disabled: boolean;
}>();
const change = defineModel<MemberChange | null>({ required: true });
const { t } = useText();

const kind = ref<MemberChange['kind']>('add');
const serverId = ref<string>('');
const isObserver = ref<boolean>(false);
const model = members.at(-1);
const inputs = reactive<Record<FieldName, string>>({
  id: String((model?.id ?? 0n) + 1n),
  host: '',
  quorumPort: String(model?.peerAddresses[0]?.quorumPort ?? 2888),
  electionPort: String(model?.peerAddresses[0]?.electionPort ?? 3888),
  clientPort: String(model?.clientAddresses[0]?.port ?? knownClientPort ?? 2181),
  group: '',
  weight: '',
});

const kindOptions = computed(() => KINDS.map((value) => ({ value, label: t(`maintenanceMembers.kinds.${value}`) })));
const serverOptions = computed(() =>
  [...new Set([...members.map(({ id }) => id), ...leaderMemberIds])].flatMap((id) => {
    const member = members.find((each) => each.id === id);
    const name = t('maintenanceMembers.serverOption', { id: String(id) });
    if (kind.value === 'promote' && member?.votes === true) return [];
    // In a Docker-style list, a server has 0.0.0.0 as its own host, which does not identify it.
    const host = [member?.host, reachedHosts.get(id)].find((each) => each && !WILDCARD_HOSTS.has(each));
    return { value: String(id), label: host === undefined ? name : `${name} · ${host}` };
  }),
);
const hasJoiner = computed(() => kind.value === 'add' || kind.value === 'replace');
const fields = computed((): FieldName[] => [
  ...(hasJoiner.value ? JOINER_FIELDS : []),
  ...(kind.value !== 'remove' && members.some(({ group }) => group !== null) ? PLACEMENT_FIELDS : []),
]);
const read = (name: FieldName): string => (fields.value.includes(name) ? inputs[name].trim() : '');
const isInvalid = (name: FieldName): boolean => name !== 'host' && !/^\d{0,18}$/.test(read(name));

function toChange(): MemberChange | null {
  if (fields.value.some(isInvalid) || (hasJoiner.value && JOINER_FIELDS.some((name) => read(name) === ''))) return null;
  const placement = Object.fromEntries(
    PLACEMENT_FIELDS.filter((name) => read(name) !== '').map((name) => [name, BigInt(read(name))]),
  );
  const peer = formatAddress({ host: normalizeHost(read('host')), port: Number(read('quorumPort')) });
  const role = isObserver.value ? 'observer' : 'participant';
  const line = `server.${read('id')}=${peer}:${read('electionPort')}:${role};${read('clientPort')}`;
  if (kind.value === 'add') return { kind: 'add', line, ...placement };
  if (!serverOptions.value.some(({ value }) => value === serverId.value)) return null;
  const id = BigInt(serverId.value);
  if (kind.value === 'replace') return { kind: 'replace', id, line, ...placement };
  return kind.value === 'remove' ? { kind: 'remove', id } : { kind: 'promote', id, ...placement };
}

// The change must not depend on the language, or switching it would discard the preview.
let lastKey = '';
watchEffect(() => {
  const next = toChange();
  const key = Object.entries(next ?? {}).join();
  if (key !== lastKey) change.value = next;
  lastKey = key;
});
</script>

<template>
  <div class="stack gap-3">
    <div class="row">
      <SegmentedField
        v-model="kind"
        :label="t('maintenanceMembers.action')"
        :options="kindOptions"
        :disabled="disabled"
      />
      <Select
        v-if="kind !== 'add'"
        v-model="serverId"
        class="server"
        :label="t(`maintenanceMembers.server.${kind}`)"
        :options="serverOptions"
        :disabled="disabled || serverOptions.length === 0"
        :hint="
          serverOptions.length > 0
            ? undefined
            : t(members.length === 0 ? 'maintenanceMembers.noMembers' : 'maintenanceMembers.noObservers')
        "
      />
    </div>
    <div v-if="fields.length > 0" class="row">
      <TextField
        v-for="name in fields"
        :key="name"
        v-model="inputs[name]"
        mono
        :class="name === 'host' ? 'host' : 'number'"
        :label="t(`maintenanceMembers.fields.${name}`)"
        :disabled="disabled"
        :problem="isInvalid(name) ? t('maintenanceMembers.notNumber') : undefined"
      />
    </div>
    <Checkbox v-if="hasJoiner" v-model="isObserver" :label="t('maintenanceMembers.observer')" :disabled="disabled" />
  </div>
</template>

<style scoped>
.row {
  display: flex;
  gap: var(--s-3);
  flex-wrap: wrap;
  align-items: start;
}

.host,
.server {
  flex: 1 1 180px;
}

.number {
  flex: 0 0 96px;
}
</style>
