<script setup lang="ts">
/** The znodes of an access report, with one row for each ACL. */
import { computed } from 'vue';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import type { AccessGroup, AccessReport } from '../../contract/access-report.ts';
import AccessPathList from './AccessPathList.vue';

const { report } = defineProps<{ report: AccessReport }>();
const emit = defineEmits<{ open: [path: string] }>();
const { t, count } = useText();
const { number } = useFormat();

const columns = computed(() => {
  const all: TableColumn<AccessGroup>[] = [
    { key: 'acl', label: t('accessReport.columns.acl') },
    {
      key: 'userPerms',
      label: t('accessReport.columns.userPerms'),
      kind: 'whole',
      mono: true,
      text: ({ userPerms = '' }) => userPerms,
    },
    {
      key: 'count',
      label: t('accessReport.columns.count'),
      numeric: true,
      text: (group) => number(group.count),
      compare: (a, b) => b.count - a.count,
    },
    { key: 'topmost', label: t('accessReport.columns.topmost') },
  ];
  return all.filter(({ key }) => key !== 'userPerms' || report.user !== undefined);
});
</script>

<template>
  <DataTable
    table-id="accessGroups"
    boxed
    inert-rows
    :label="t('accessReport.groups')"
    :columns="columns"
    :rows="report.groups"
    :key-of="({ topmost }) => topmost.paths[0] ?? ''"
  >
    <template #acl="{ row }">
      <div class="lines">
        <div v-for="({ user, perms, password }, at) in row.acl" :key="at" class="truncate">
          <span class="mono">{{ `${escapeForDisplay(user)}:${perms}` }}</span>
          <span v-if="password" class="text-note remark">{{ count('accessReport.password', password) }}</span>
        </div>
        <div v-if="row.hashesHidden" class="text-note">{{ t('accessReport.hashesHidden') }}</div>
      </div>
    </template>
    <template #topmost="{ row }">
      <AccessPathList class="lines" :sample="row.topmost" @open="emit('open', $event)" />
    </template>
  </DataTable>
</template>

<style scoped>
.lines {
  padding-block: var(--s-1);
}

.remark {
  margin-inline-start: var(--s-2);
}
</style>
