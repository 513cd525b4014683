<script setup lang="ts">
/** Compares two ACLs, with a row for each identity and a column for each permission. Only wider access is coloured. */
import { computed, shallowRef, useTemplateRef } from 'vue';
import { widensAccess } from '#core/model/acl-comparison.ts';
import { equalIds, Perms, type Acl, type Id } from '#core/model/acl.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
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
      sides: [listLetters(old, next, 'del'), listLetters(next, old, 'ins')],
    };
  });
});
const changedRows = computed(() => rows.value.flatMap(({ isChanged }, at) => (isChanged ? [at] : [])));
const body = useTemplateRef<HTMLElement>('body');
const selectedRow = shallowRef<number>();
useChangeSource({
  getElement: () => body.value,
  count: () => changedRows.value.length,
  select(index) {
    selectedRow.value = changedRows.value[index ?? -1];
    body.value?.children[selectedRow.value ?? -1]?.scrollIntoView({ block: 'nearest' });
  },
});
</script>

<template>
  <table class="plain-table">
    <thead>
      <tr>
        <th scope="col">{{ t('review.aclIdentity') }}</th>
        <th scope="col">{{ t('review.aclNow') }}</th>
        <th scope="col">{{ t('review.aclAfter') }}</th>
      </tr>
    </thead>
    <tbody ref="body">
      <tr
        v-for="({ name, fullName, isChanged, sides }, at) in rows"
        :key="fullName"
        :class="{ muted: !isChanged }"
        :aria-current="at === selectedRow || undefined"
      >
        <td class="mono selectable break-anywhere" :title="fullName">{{ name }}</td>
        <td v-for="(letters, side) in sides" :key="side" class="permissions">
          <span v-if="letters" class="letters mono">
            <component :is="tag" v-for="({ text, tag, widens }, index) in letters" :key="index" :class="{ widens }">{{
              text
            }}</component>
          </span>
          <span v-else class="muted">{{ t('review.aclNoEntry') }}</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
tr[aria-current] {
  outline: 1px solid var(--accent);
  outline-offset: -1px;
}

.permissions {
  width: 25%;
}

.letters {
  display: inline-grid;
  grid-template-columns: repeat(5, 2ch);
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
