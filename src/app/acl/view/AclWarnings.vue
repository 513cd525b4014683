<script setup lang="ts" generic="Change extends AssessedAclChange">
/** Shows a warning if an ACL change widens access, locks this session out, or leaves nobody with ADMIN. */
import { CircleAlert, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { WORLD_ANYONE_ID, equalIds } from '#core/model/acl.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { sumZnodeCounts, type AssessedAclChange } from './stores/acl-preview.ts';
import Button from '../../shared/view/components/base/Button.vue';
import { describeAclChange, formatAclIdentity, formatConjunctionList } from './acl-text.ts';

const { changes } = defineProps<{
  changes: readonly Change[];
  /** Whether each warning has an action that excludes the affected znodes from the ACL change. */
  excludable?: boolean | undefined;
}>();
const emit = defineEmits<{ exclude: [changes: readonly Change[]] }>();
const { t, count } = useText();
const { number } = useFormat();

const MAX_NAMED_IDS = 3;

interface Warning {
  readonly severity: 'warning' | 'error';
  readonly title: string;
  readonly text: string;
  readonly affected: readonly Change[];
}

function describeGains(affected: readonly Change[]): string {
  const gained = affected.flatMap(({ assessment }) => assessment.gained);
  const path = affected[0]?.paths[0] ?? '';
  const total = sumZnodeCounts(affected);
  if (sumZnodeCounts(changes) === 1) return describeAclChange({ gained, lost: [] });
  const names = gained.some(({ id }) => equalIds(id, WORLD_ANYONE_ID))
    ? [t('aclEditor.everyone')]
    : [...new Set(gained.map(({ id }) => formatAclIdentity(id)))];
  const more = names.length > MAX_NAMED_IDS ? [count('aclEditor.moreIds', names.length - MAX_NAMED_IDS)] : [];
  const ids = formatConjunctionList([...names.slice(0, MAX_NAMED_IDS), ...more]);
  return count('aclEditor.wouldGain', total, { ids, path, others: number(total - 1) });
}

function findWidening(): Warning[] {
  const affected = changes.filter(({ assessment }) => assessment.gained.length > 0);
  if (affected.length === 0) return [];
  const title = count('aclEditor.widens', sumZnodeCounts(affected));
  return [{ severity: 'warning', title, text: describeGains(affected), affected }];
}

function findLastAdminLoss(): Warning[] {
  const affected = changes.filter(({ assessment }) => assessment.losesLastAdmin);
  if (affected.length === 0) return [];
  const title = count('aclEditor.lastAdmin.title', sumZnodeCounts(affected));
  return [{ severity: 'error', title, text: t('aclEditor.lastAdmin.text'), affected }];
}

function findLoss(right: 'admin' | 'read', loss: 'certain' | 'possible'): Warning[] {
  const affected = changes.filter(
    ({ assessment }) => assessment[`${right}Loss`] === loss && !(right === 'admin' && assessment.losesLastAdmin),
  );
  if (affected.length === 0) return [];
  const title = count(`aclEditor.loss.${right}.${loss}`, sumZnodeCounts(affected));
  const sentences = [...(loss === 'possible' ? [t('aclEditor.loss.unknown')] : []), t(`aclEditor.loss.${right}.text`)];
  const text = sentences.join(t('aclEditor.effect.separator'));
  return [{ severity: 'warning', title, text, affected }];
}

const warnings = computed(() => [
  ...findLastAdminLoss(),
  ...findWidening(),
  ...findLoss('admin', 'certain'),
  ...findLoss('read', 'certain'),
  ...findLoss('admin', 'possible'),
  ...findLoss('read', 'possible'),
]);
</script>

<template>
  <div v-if="warnings.length > 0" class="stack">
    <div v-for="warning in warnings" :key="warning.title" class="callout" :class="warning.severity" role="status">
      <component :is="warning.severity === 'error' ? CircleAlert : TriangleAlert" :size="15" aria-hidden="true" />
      <p class="selectable grow break-anywhere">
        <strong class="text-strong">{{ warning.title }}</strong> {{ warning.text }}
      </p>
      <Button v-if="excludable" size="small" @click="emit('exclude', warning.affected)">
        {{ count('aclEditor.exclude', sumZnodeCounts(warning.affected)) }}
      </Button>
    </div>
  </div>
</template>

<style scoped>
.callout {
  display: flex;
  align-items: center;
  gap: var(--s-2);
  padding: var(--s-2) var(--s-3);
  border-radius: var(--radius-m);
  background: var(--warning-soft);
  font-size: var(--text-sm);
}

.callout > svg {
  flex: none;
  color: var(--warning);
}

.callout.error {
  background: var(--danger-soft);
}

.callout.error > svg {
  color: var(--danger);
}
</style>
