<script setup lang="ts">
/**
 * Says that the children of a znode keep their ACLs, and offers to include the descendants that have the znode's old
 * ACL. The subtree is read only after the user has asked for that.
 */
import { computed, ref, watch } from 'vue';
import { toCanonicalAclKey } from '#core/model/acl-change.ts';
import type { Acl } from '#core/model/acl.ts';
import { estimateUndoBytes } from '#core/model/undo-size.ts';
import HistorySpaceWarning from '#app/history/view/HistorySpaceWarning.vue';
import Checkbox from '#app/shared/view/components/base/Checkbox.vue';
import ErrorNote from '#app/shared/view/components/base/ErrorNote.vue';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { joinText } from '#app/shared/view/i18n/join-text.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { MAX_ACL_SCAN_GROUPS, MAX_ACL_SCAN_NODES, useAclScan } from './stores/acl-scan.ts';

const { connectionId, path, oldAcl } = defineProps<{
  connectionId: string;
  path: string;
  oldAcl: readonly Acl[];
  childCount: number;
}>();
/** The number of descendants to include, or null while the user has included them but their number is unknown. */
const emit = defineEmits<{ change: [count: number | null] }>();
const { t, count } = useText();
const { number } = useFormat();
const { state: scan, start, stop } = useAclScan(connectionId, path);
const isChecked = ref<boolean>(false);

const matchCount = computed(() => {
  if (!isChecked.value) return 0;
  if (scan.running || scan.outdated || scan.result?.exceeded !== null) return null;
  const key = toCanonicalAclKey(oldAcl);
  const group = scan.result.groups.find(({ acl }) => toCanonicalAclKey(acl) === key);
  return group === undefined ? 0 : group.count - Number(group.paths.includes(path));
});

const status = computed(() => {
  if (!isChecked.value) return undefined;
  if (scan.running) return count('aclEditor.scanning', scan.scanned);
  const { result } = scan;
  if (result?.exceeded) {
    const limit = number(result.exceeded === 'nodes' ? MAX_ACL_SCAN_NODES : MAX_ACL_SCAN_GROUPS);
    return t(`aclEditor.exceeded.${result.exceeded}`, { limit });
  }
  if (result === null || matchCount.value === null) return undefined;
  const others = result.scanned - 1 - matchCount.value;
  return joinText(
    count('aclEditor.children.included', matchCount.value),
    others > 0 ? count('aclEditor.children.others', others) : '',
    result.unreadable.count > 0 ? t('aclEditor.children.unreadable') : '',
    matchCount.value > 0 ? t('aclEditor.children.notAtomic') : '',
  );
});

watch(isChecked, (checked) => (checked ? void start([]) : stop()));
watch(
  () => isChecked.value && scan.outdated,
  (isOutdated) => isOutdated && void start([]),
);
watch(matchCount, (value) => emit('change', value));
</script>

<template>
  <div class="descendants stack gap-1">
    <p :class="isChecked ? undefined : 'text-warning'">
      {{ isChecked ? t('aclEditor.children.notInherited') : count('aclEditor.children.keep', childCount) }}
    </p>
    <Checkbox v-model="isChecked" :label="t('aclEditor.children.include')" :hint="status" />
    <ErrorNote v-if="isChecked && scan.failure" :failure="scan.failure" :title="t('aclEditor.scanFailed', { path })" />
    <HistorySpaceWarning v-if="matchCount" :bytes="estimateUndoBytes(matchCount + 1)" />
  </div>
</template>

<style scoped>
.descendants {
  margin-block: var(--s-1);
}
</style>
