<script setup lang="ts">
/** Previews a recursive ACL change, with one row for each distinct pair of old and new ACL. */
import { TriangleAlert } from '@lucide/vue';
import { computed, ref } from 'vue';
import { useText } from '../../shared/view/i18n/use-text.ts';
import type { AclChangeGroup, AclPreview } from './stores/acl-preview.ts';
import Badge from '../../shared/view/components/base/Badge.vue';
import Button from '../../shared/view/components/base/Button.vue';
import Checkbox from '../../shared/view/components/base/Checkbox.vue';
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
  <div class="frame">
    <table :aria-label="t('aclEditor.preview')">
      <thead class="table-head">
        <tr>
          <th scope="col" class="narrow">
            <span class="sr-only">{{ t('aclEditor.columns.include') }}</span>
          </th>
          <th scope="col" class="narrow">{{ t('aclEditor.columns.count') }}</th>
          <th scope="col" class="acl">{{ t('aclEditor.columns.before') }}</th>
          <th scope="col" class="acl">{{ t('aclEditor.columns.after') }}</th>
          <th scope="col">{{ t('aclEditor.columns.effect') }}</th>
          <th scope="col" class="narrow">
            <span class="sr-only">{{ t('aclEditor.columns.paths') }}</span>
          </th>
        </tr>
      </thead>
      <tbody>
        <AclPreviewRow
          v-for="group in preview.groups.slice(0, limit)"
          :key="group.key"
          v-bind="rowProps"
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
        <tr v-if="preview.groups.length > limit">
          <td colspan="6" class="more">
            <Button size="small" @click="limit += PAGE_SIZE">
              {{ count('common.moreRows', preview.groups.length - limit) }}
            </Button>
          </td>
        </tr>
        <AclPreviewRow v-for="row in skippedRows" :key="row.text" v-bind="rowProps" :sample="row.sample">
          <template #before
            ><span class="muted break-anywhere">{{ row.label }}</span></template
          >
          <template #effect>
            <Badge variant="warning">{{ t('aclEditor.badges.skipped') }}</Badge>
            <p class="muted break-anywhere">{{ row.text }}</p>
          </template>
        </AclPreviewRow>
        <AclPreviewRow v-if="preview.unchanged.count > 0" v-bind="rowProps" :sample="preview.unchanged">
          <template #before
            ><span class="muted break-anywhere">{{ t('aclEditor.sameAcl') }}</span></template
          >
          <template #effect
            ><Badge>{{ t('aclEditor.badges.unchanged') }}</Badge></template
          >
        </AclPreviewRow>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.frame {
  position: relative;
  overflow-x: auto;
  border: 1px solid var(--line);
  border-radius: var(--radius-m);
}

table {
  width: 100%;
  min-width: 680px;
}

th {
  padding: var(--s-1) var(--s-2);
  background: var(--bg-sunken);
  white-space: nowrap;
}

.narrow {
  width: 1%;
}

.acl {
  width: 24%;
}

.badges {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-1);
  margin-bottom: 2px;
}

.more {
  padding: var(--s-2);
  border-top: 1px solid var(--line);
  text-align: center;
}
</style>
