<script setup lang="ts">
/** Compares two ACLs, with a row for each identity and a column for each permission. Only wider access is coloured. */
import { computed, shallowRef, useTemplateRef } from 'vue';
import { widensAccess } from '#core/model/acl-comparison.ts';
import { equalIds, Perms, type Acl, type Id } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import DataTable from '#app/shared/view/components/patterns/DataTable.vue';
import type { TableColumn } from '#app/shared/view/components/patterns/table-rows.ts';
import { useText } from '#app/shared/view/i18n/use-text.ts';
import { useChangeSource } from '#app/values/view/change-navigation.ts';
import { formatAclIdentity } from './acl-text.ts';

const LETTERS = { c: Perms.CREATE, d: Perms.DELETE, r: Perms.READ, w: Perms.WRITE, a: Perms.ADMIN };

const { before, after } = defineProps<{ before: readonly Acl[]; after: readonly Acl[] }>();
const { t } = useText();

/** Returns null if the identity has no entry. It can also have several. */
const sumPermissions = (acl: readonly Acl[], id: Id): number | null =>
  acl.reduce<number | null>((sum, entry) => (equalIds(entry.id, id) ? (sum ?? 0) | entry.perms : sum), null);

const rows = computed(() => {
  const entries = [...before, ...after];
  const ids = entries.map(({ id }) => id).filter((id, at, all) => all.findIndex((each) => equalIds(each, id)) === at);
  return ids.map((id) => {
    const old = sumPermissions(before, id);
    const next = sumPermissions(after, id);
    const listLetters = (own: number | null, other: number | null, changedTag: 'del' | 'ins') =>
      own === null
        ? null
        : Object.entries(LETTERS).map(([letter, perms]) => ({
            text: own & perms ? letter : '-',
            tag: own & perms & ~(other ?? 0) ? changedTag : 'span',
            widens: (own & perms) !== 0 && changedTag === 'ins' && widensAccess(before, [{ id, perms }]),
          }));
    return {
      name: formatAclIdentity(id, entries),
      fullName: escapeForDisplay(`${id.scheme}:${id.id}`),
      isChanged: old !== next,
      before: listLetters(old, next, 'del'),
      after: listLetters(next, old, 'ins'),
    };
  });
});
type Row = (typeof rows.value)[number];

const columns = computed((): TableColumn<Row>[] => [
  {
    key: 'identity',
    label: t('review.aclIdentity'),
    mono: true,
    wraps: true,
    text: ({ name }) => name,
    title: ({ fullName }) => fullName,
  },
  { key: 'before', kind: 'whole', label: t('review.aclNow') },
  { key: 'after', kind: 'whole', label: t('review.aclAfter') },
]);

const changedRows = computed(() => rows.value.flatMap(({ isChanged }, at) => (isChanged ? [at] : [])));
const table = useTemplateRef<{ $el: HTMLElement }>('table');
const selectedRow = shallowRef<number>();
useChangeSource({
  getElement: () => table.value?.$el ?? null,
  count: () => changedRows.value.length,
  select(index) {
    selectedRow.value = changedRows.value[index ?? -1];
    const elements = table.value?.$el.querySelectorAll('.table-row:not(.table-head)');
    elements?.[selectedRow.value ?? -1]?.scrollIntoView({ block: 'nearest' });
  },
});

function getVariant(row: Row): 'current' | 'faint' | null {
  if (row === rows.value[selectedRow.value ?? -1]) return 'current';
  return row.isChanged ? null : 'faint';
}
</script>

<template>
  <DataTable
    ref="table"
    table-id="aclChange"
    class="text-sm"
    boxed
    inert-rows
    :label="t('jobs.compare.acl')"
    :columns="columns"
    :rows="rows"
    :rows-at-first="Infinity"
    :key-of="({ fullName }) => fullName"
    :variant-of="getVariant"
  >
    <template v-for="side in ['before', 'after'] as const" :key="side" #[side]="{ row }">
      <span v-if="row[side]" class="letters mono">
        <component :is="tag" v-for="({ text, tag, widens }, index) in row[side]" :key="index" :class="{ widens }">{{
          text
        }}</component>
      </span>
      <span v-else class="muted">{{ t('review.aclNoEntry') }}</span>
    </template>
  </DataTable>
</template>

<style scoped>
.letters > * {
  display: inline-block;
  width: 2ch;
  text-align: center;
}

ins {
  font-weight: var(--weight-strong);
  text-decoration: none;
}

.widens {
  background: var(--warning-soft);
  color: var(--warning);
}
</style>
