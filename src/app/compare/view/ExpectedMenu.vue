<script setup lang="ts">
/** Marks the selected rows as expected to differ, and removes such marks. */
import { ChevronDown } from '@lucide/vue';
import { computed } from 'vue';
import { ANY_KEY, ANY_ZNODES, type IgnoredField } from '#core/model/ignored-fields.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import Button from '../../shared/view/components/base/Button.vue';
import DropdownMenu from '../../shared/view/components/base/DropdownMenu.vue';
import { joinMenuGroups, type MenuAction } from '../../shared/view/components/base/menu-item.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import { listMarks, toMark, type CompareRow } from './compare-rows.ts';
import type { useExpectedKeys } from './use-expected-keys.ts';

const { rows, expected } = defineProps<{
  rows: readonly CompareRow[];
  expected: ReturnType<typeof useExpectedKeys>;
}>();
const emit = defineEmits<{ changed: [] }>();
const { t, count } = useText();

const markable = computed(() => rows.flatMap((row) => toMark(row) ?? []));

function createItem(id: string, label: string, add: readonly IgnoredField[], remove: readonly IgnoredField[]) {
  const run = (): void => {
    void expected.change(add, remove);
    emit('changed');
  };
  return { id, label, disabled: add.length + remove.length === 0, run } satisfies MenuAction;
}

function listItems() {
  const all = expected.keys.value;
  const inZnode = t(
    new Set(rows.map(({ path }) => path)).size > 1 ? 'compare.expected.inThese' : 'compare.expected.inThis',
  );
  // A whole value has no key, so it is recognised by the name of its znode.
  const everywhere = markable.value.map((mark) => {
    if (mark.key !== ANY_KEY) return { ...mark, znode: null };
    return mark.znode === '' ? mark : { ...mark, znode: `${ANY_ZNODES}/${getZnodeName(`/${mark.znode}`)}` };
  });
  const marks = rows.flatMap((row) => listMarks(row, expected.matcher.value));

  return joinMenuGroups([
    [createItem('znode', inZnode, markable.value, []), createItem('all', t('compare.expected.inAll'), everywhere, [])],
    [
      ...(marks.length > 0 ? [createItem('unmark', t('compare.expected.unmark'), [], marks)] : []),
      ...(all.length > 0 ? [createItem('clear', count('compare.expected.clear', all.length), [], all)] : []),
    ],
  ]);
}
</script>

<template>
  <DropdownMenu :items="listItems">
    <Button
      variant="ghost"
      :icon="ChevronDown"
      :disabled="markable.length === 0 && expected.keys.value.length === 0"
      :title="t('compare.expected.hint')"
      >{{ t('compare.expected.mark') }}</Button
    >
  </DropdownMenu>
</template>
