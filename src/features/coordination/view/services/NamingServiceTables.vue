<script setup lang="ts">
/**
 * Shows two kinds of naming recipe: name tables and ID sequences. A name table maps names to addresses, and a sequence
 * generates unique numbers. Clicking a row opens its znode.
 */
import { computed } from 'vue';
import { getZnodeName, getParentPath } from '#core/model/znode-path.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { formatZnodePath } from '#core/values/readable-names.ts';
import type { DetectedRecipe, RecipeParticipantDetails } from '../store.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import DetailSection from '#app/shared/view/components/patterns/DetailSection.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';

const { found } = defineProps<{ found: readonly DetectedRecipe[] }>();
const emit = defineEmits<{ open: [path: string] }>();
const { t } = useText();
const { number, dateTime } = useFormat();

const tables = computed(() => found.filter(({ kind }) => kind === 'nameTable'));
const names = computed(() => tables.value.flatMap(({ holders }) => holders));
const total = computed(() => tables.value.reduce((sum, { holdersTotal }) => sum + holdersTotal, 0));
const sequences = computed(() => found.filter(({ kind }) => kind === 'sequence'));
const nameColumns = computed((): TableColumn<RecipeParticipantDetails>[] => [
  {
    key: 'name',
    label: t('coordination.services.names.name'),
    mono: true,
    path: ({ node }) => getZnodeName(node),
  },
  {
    key: 'addresses',
    label: t('coordination.services.names.addresses'),
    mono: true,
    text: ({ instance }) => instance?.address ?? '',
  },
]);
const sequenceColumns = computed((): TableColumn<DetectedRecipe>[] => [
  {
    key: 'path',
    label: t('coordination.locks.column.path'),
    mono: true,
    path: ({ path }) => path,
  },
  {
    key: 'newest',
    label: t('coordination.services.sequences.newest'),
    mono: true,
    text: ({ holders: [newest] }) => (newest ? formatZnodePath(getZnodeName(newest.node)) : ''),
  },
  {
    key: 'given',
    kind: 'whole',
    label: t('coordination.services.sequences.given'),
    spare: true,
    text: ({ holders: [newest] }) => (newest?.sinceMs == null ? '' : dateTime(newest.sinceMs)),
  },
  {
    key: 'kept',
    label: t('coordination.services.sequences.kept'),
    numeric: true,
    text: ({ holdersTotal }) => number(holdersTotal),
  },
  {
    key: 'next',
    label: t('coordination.services.sequences.next'),
    numeric: true,
    text: ({ nextNumber }) => (nextNumber === undefined ? t('common.unknown') : number(nextNumber)),
  },
]);
const folderOf = ({ node }: RecipeParticipantDetails): string => formatZnodePath(getParentPath(node) ?? '/');

function open(path: string | null): void {
  if (path !== null) emit('open', path);
}
</script>

<template>
  <DetailSection
    v-if="names.length > 0"
    class="part"
    :note="
      total > names.length
        ? t('coordination.services.partly', { shown: number(names.length), total: number(total) })
        : undefined
    "
    :title="t('coordination.services.names.title')"
  >
    <DataTable
      table-id="serviceNames"
      :selected="null"
      :label="t('coordination.services.names.title')"
      :columns="nameColumns"
      :rows="names"
      :key-of="({ node }) => node"
      :group-of="folderOf"
      @update:selected="open"
    />
  </DetailSection>
  <DetailSection v-if="sequences.length > 0" class="part" :title="t('coordination.services.sequences.title')">
    <DataTable
      table-id="sequences"
      :selected="null"
      :label="t('coordination.services.sequences.title')"
      :columns="sequenceColumns"
      :rows="sequences"
      :key-of="({ path }) => path"
      @update:selected="open"
    />
  </DetailSection>
</template>

<style scoped>
.part {
  margin-top: var(--s-6);
}
</style>
