<script setup lang="ts">
/** Previews a recursive ACL change, with one row for each distinct pair of old and new ACL. */
import { TriangleAlert } from '@lucide/vue';
import { computed, ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { AclChangeGroup, AclPreview } from './stores/acl-preview.ts';
import Badge from '../../shared/view/components/base/Badge.vue';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
import { CHECK_COLUMN_KEY, type Column } from '../../shared/view/components/columns/column.ts';
import TableFrame from '../../shared/view/components/columns/TableFrame.vue';
import { describeAclChange } from './acl-text.ts';
import AclEntryList from './AclEntryList.vue';
import AclPreviewRow from './AclPreviewRow.vue';

const { root, preview, disabled } = defineProps<{
  root: string;
  preview: AclPreview;
  isIncluded: (group: AclChangeGroup) => boolean;
  disabled: boolean;
}>();
const emit = defineEmits<{ include: [group: AclChangeGroup, included: boolean]; excludePath: [path: string] }>();
const { t, count } = useText();

const PAGE_SIZE = 50;
const limit = ref<number>(PAGE_SIZE);

/** The new ACL and its effect count as names, so that they cannot be hidden. */
const columns = computed((): Column<never>[] => [
  { key: CHECK_COLUMN_KEY, kind: 'buttons', label: t('aclEditor.columns.include'), hidesLabel: true },
  { key: 'count', numeric: true, label: t('aclEditor.columns.count') },
  { key: 'before', wraps: true, label: t('aclEditor.columns.before') },
  { key: 'after', kind: 'name', wraps: true, label: t('aclEditor.columns.after') },
  { key: 'effect', kind: 'name', wraps: true, label: t('aclEditor.columns.effect') },
  { key: 'paths', kind: 'buttons', label: t('aclEditor.columns.paths'), hidesLabel: true },
]);

const rowProps = computed(() => ({ root, disabled, onExclude: (path: string) => emit('excludePath', path) }));

const skippedRows = computed(() =>
  [
    { sample: preview.masked, label: t('aclEditor.skipped.masked'), text: t('aclEditor.skipped.maskedText') },
    {
      sample: preview.unreadable,
      label: t('aclEditor.skipped.unreadable'),
      text: t('aclEditor.skipped.unreadableText'),
    },
    { sample: preview.emptied, label: '', text: t('aclEditor.skipped.emptyText') },
  ].filter(({ sample }) => sample.count > 0),
);

function listBadges({ assessment, denied }: AclChangeGroup) {
  const badges: { variant: 'neutral' | 'success' | 'warning' | 'danger'; text: string }[] = [];
  if (assessment.gained.length > 0) badges.push({ variant: 'warning', text: t('aclEditor.badges.widens') });
  else if (assessment.lost.length > 0) badges.push({ variant: 'success', text: t('aclEditor.badges.narrows') });
  else badges.push({ variant: 'neutral', text: t('aclEditor.badges.equivalent') });
  for (const right of ['admin', 'read'] as const) {
    const loss = assessment[`${right}Loss`];
    if (loss === 'none') continue;
    badges.push({ variant: loss === 'certain' ? 'danger' : 'warning', text: t(`aclEditor.badges.${right}.${loss}`) });
  }
  if (denied) badges.push({ variant: 'danger', text: t('aclEditor.badges.denied') });
  return badges.map((badge) => ({ ...badge, icon: badge.variant === 'warning' ? TriangleAlert : undefined }));
}
</script>

<template>
  <TableFrame
    v-slot="{ cells }"
    table-id="aclPreview"
    class="frame text-sm"
    boxed
    :label="t('aclEditor.preview')"
    :columns="columns"
  >
    <AclPreviewRow
      v-for="group in preview.groups.slice(0, limit)"
      :key="group.key"
      v-bind="rowProps"
      :cells="cells"
      :sample="group"
    >
      <template #include>
        <Checkbox
          hide-label
          :label="count('aclEditor.includeGroup', group.count, { path: group.paths[0] ?? '' })"
          :disabled="disabled"
          :model-value="isIncluded(group)"
          @update:model-value="emit('include', group, $event)"
        />
      </template>
      <template #before><AclEntryList side="before" :before="group.before" :after="group.after" /></template>
      <template #after><AclEntryList side="after" :before="group.before" :after="group.after" /></template>
      <template #effect>
        <div class="badges">
          <Badge v-for="{ variant, icon, text } in listBadges(group)" :key="text" :variant="variant" :icon="icon">
            {{ text }}
          </Badge>
        </div>
        <p class="muted break-anywhere selectable">{{ describeAclChange(group.assessment) }}</p>
        <p v-if="group.denied" class="muted break-anywhere">{{ t('aclEditor.deniedText') }}</p>
      </template>
    </AclPreviewRow>
    <div v-if="preview.groups.length > limit" class="table-note more" role="row">
      <div role="cell">
        <Button size="small" @click="limit += PAGE_SIZE">
          {{ count('common.moreRows', preview.groups.length - limit) }}
        </Button>
      </div>
    </div>
    <AclPreviewRow v-for="row in skippedRows" :key="row.text" v-bind="rowProps" :cells="cells" :sample="row.sample">
      <template #before
        ><span class="muted break-anywhere">{{ row.label }}</span></template
      >
      <template #effect>
        <Badge variant="warning">{{ t('aclEditor.badges.skipped') }}</Badge>
        <p class="muted break-anywhere">{{ row.text }}</p>
      </template>
    </AclPreviewRow>
    <AclPreviewRow v-if="preview.unchanged.count > 0" v-bind="rowProps" :cells="cells" :sample="preview.unchanged">
      <template #before
        ><span class="muted break-anywhere">{{ t('aclEditor.sameAcl') }}</span></template
      >
      <template #effect
        ><Badge>{{ t('aclEditor.badges.unchanged') }}</Badge></template
      >
    </AclPreviewRow>
  </TableFrame>
</template>

<style scoped>
.frame {
  overflow: hidden;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

.frame :deep(.table-head) {
  border-bottom: 0;
}

.badges {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-1);
  margin-bottom: 2px;
}

.more {
  border-top: 1px solid var(--line);
  text-align: center;
}
</style>
