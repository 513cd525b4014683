<script setup lang="ts">
/**
 * Compares two versions of a znode. The data appears in a diff editor, together with the kind and ACL of each version.
 */
import { computed } from 'vue';
import { matchAcls, widensAccess } from '#core/model/acl-comparison.ts';
import { formatAcl, hasMaskedDigest } from '#core/model/acl.ts';
import { getSequenceCounter } from '#core/model/sequence-counters.ts';
import { isPropertiesName } from '#core/values/properties-text.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { TransferZnodeDetails } from './stores/jobs.ts';
import CustomFormatStatus from '../../values/view/CustomFormatStatus.vue';
import { useDecodedValues, type ValueOrigin } from '../../values/view/use-decoded-values.ts';
import Button from '../../shared/view/components/base/Button.vue';
import type { SettingToReveal } from '../../values/view/editor/find-setting.ts';
import { useValueDiff } from '../../values/view/use-value-diff.ts';
import DiffFrame from '../../values/view/DiffFrame.vue';
import { isSecretZnode } from '../../values/view/hidden-secrets.ts';

const {
  path,
  a,
  b,
  labelA,
  labelB,
  sourceAcl,
  origins = undefined,
  setting = undefined,
  showsCounters,
} = defineProps<{
  path: string;
  a: TransferZnodeDetails | null;
  b: TransferZnodeDetails | null;
  labelA: string;
  labelB: string;
  /** The ACL of the znode that `b` is written from. It is shown if `b` does not get it. */
  sourceAcl?: TransferZnodeDetails['acl'] | undefined;
  /** The znodes whose custom formats decode `a` and `b`. */
  origins?: readonly (ValueOrigin | undefined)[] | undefined;
  setting?: SettingToReveal | undefined;
  showsCounters?: boolean | undefined;
  /** Whether the data was not read, because only the ACL changes. */
  isAclOnly?: boolean | undefined;
}>();
const { t } = useText();
const { bytes, milliseconds } = useFormat();

const custom = useDecodedValues(() => [a, b].map((node, at) => ({ origin: origins?.[at], data: node?.data ?? null })));
const diff = useValueDiff(
  // The root of a job has an empty path, so only its origin has a name.
  () => origins?.find((each) => each && isPropertiesName(each.path))?.path ?? path,
  () => ({ values: custom.values.value }),
  () =>
    [{ connectionId: undefined, path }, ...(origins ?? [])].some(
      (each) => each && isSecretZnode(each.connectionId, each.path),
    ),
);

const { present: hasSecrets, hidden: hidesSecrets, revealed } = diff.secrets;

const secretsLabel = computed(() => {
  if (!hidesSecrets.value) return 'value.secrets.hide';
  return diff.hasChangedSecret.value ? 'jobs.compare.showChangedSecrets' : 'value.secrets.show';
});

function formatSideLabel(label: string, node: TransferZnodeDetails | null, at: 0 | 1): string {
  if (node === null) return `${label}${t('common.colon')}${t('jobs.compare.absent')}`;
  const { data, ttlMs, stat } = node;
  const size =
    data === null ? t('jobs.compare.noData') : data.length === 0 ? t('jobs.compare.empty') : bytes(data.length);
  const kind = t(`jobs.nodeKinds.${node.kind}`);
  const parts = [
    ttlMs === null ? kind : `${kind} ${milliseconds(ttlMs)}`,
    size,
    ...(stat === null ? [] : [t('jobs.compare.version', { version: stat.version })]),
    ...(stat !== null && showsCounters ? [t('jobs.compare.counter', { counter: getSequenceCounter(stat) })] : []),
    custom.sides.value[at]?.label,
    diff.difference.value.sides[at].chain,
  ];
  return `${label}${t('common.colon')}${parts.filter(Boolean).join(t('common.comma'))}`;
}
const labels = computed(() => ({
  a: formatSideLabel(labelA, a, 0),
  b: formatSideLabel(labelB, b, 1),
}));

const formatNodeAcl = (node: TransferZnodeDetails | null): string => {
  if (node === null) return '';
  return node.acl === null ? t('jobs.compare.unknown') : node.acl.map(formatAcl).join('\n');
};
const acls = computed(() => ({ a: formatNodeAcl(a), b: formatNodeAcl(b) }));
/** An ACL that is fully known and the same on both sides says nothing about the difference. */
const showsAcls = computed(() => (a !== null || b !== null) && matchAcls(a?.acl ?? null, b?.acl ?? null) !== 'same');
/** An administrator's export has the digest hashes that the server hides from this session. That is no change. */
const onlyHidesHashes = computed(
  () => a?.acl != null && b?.acl != null && hasMaskedDigest(b.acl) && matchAcls(a.acl, b.acl) === 'unknown',
);
const aclsDiffer = computed(() => acls.value.a !== acls.value.b && !onlyHidesHashes.value);
/** A new znode is compared with its source. An unknown ACL may have been stricter. */
const mayWidenAccess = computed(() => {
  if (onlyHidesHashes.value) return false;
  const before = a ? a.acl : sourceAcl;
  return b?.acl != null && before !== undefined && (before === null || widensAccess(before, b.acl));
});
const leadsWithAcls = computed(() => (a && b ? aclsDiffer.value : mayWidenAccess.value));
const omittedAcl = computed(() =>
  sourceAcl && b?.acl && matchAcls(sourceAcl, b.acl) === 'different' ? sourceAcl.map(formatAcl).join(', ') : null,
);
</script>

<template>
  <div class="sides">
    <CustomFormatStatus v-if="custom.status.value" v-bind="custom.status.value" />
    <p v-if="diff.remark.value" class="text-note">{{ diff.remark.value }}</p>
    <DiffFrame
      v-if="!isAclOnly"
      :class="{ filled: diff.difference.value.texts.some(Boolean) }"
      :diff="diff"
      :before-label="labels.a"
      :after-label="labels.b"
      :setting="setting"
    >
      <Button v-if="hasSecrets" size="small" variant="ghost" @click="revealed = hidesSecrets">{{
        t(secretsLabel)
      }}</Button>
      <slot />
    </DiffFrame>
    <div v-if="showsAcls" class="acls" :class="{ differ: aclsDiffer, leading: leadsWithAcls }">
      <template v-if="isAclOnly">
        <p>{{ labelA }}</p>
        <p>{{ labelB }}</p>
      </template>
      <p v-else class="caption">{{ t('jobs.compare.acl') }}</p>
      <pre class="mono">{{ acls.a }}</pre>
      <pre class="mono" :class="{ widens: mayWidenAccess }">{{ acls.b }}</pre>
    </div>
    <p v-if="omittedAcl" class="text-note omitted selectable">
      {{ t('jobs.compare.omittedAcl', { acl: omittedAcl }) }}
    </p>
  </div>
</template>

<style scoped>
.sides {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
  min-height: 0;
  height: 100%;
}

.acls {
  display: grid;
  flex: none;
  grid-template-columns: 1fr 1fr;
  gap: 0 var(--s-3);
  color: var(--text-muted);
  font-size: var(--text-sm);
}

.filled {
  flex: 1;
  min-height: 100px;
}

.caption {
  grid-column: 1 / -1;
  color: var(--text-faint);
  font-size: var(--text-xs);
}

.acls {
  max-height: 92px;
  overflow: auto;
}

.acls pre {
  margin: 0;
  font-size: var(--text-xs);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

/* On a laptop screen, the pane scrolls, and a change of the ACL would be out of sight below the data. */
.acls.leading,
.acls.leading ~ .omitted {
  order: -1;
}

.acls.differ pre {
  color: var(--text);
}

.acls pre.widens {
  color: var(--warning);
}
</style>
