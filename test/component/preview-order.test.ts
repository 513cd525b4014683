import { config } from '@vue/test-utils';
import { expect, onTestFinished, test } from 'vitest';
import { defineComponent, h } from 'vue';
import UndoPreviewList from '#app/activity/view/UndoPreviewList.vue';
import type { UndoPreview } from '#app/history/view/stores/history.ts';
import BulkValueDialog from '#features/bulk-edit/view/BulkValueDialog.vue';
import '#features/bulk-edit/view/register.ts';
import { waitFor } from './support/controls.ts';
import { openWindow } from './support/window.ts';

const SHUFFLED = ['/n10', '/n9', '/n2'];
const TREE_ORDER = ['/n2', '/n9', '/n10'];

const readPaths = (): string[] =>
  [...document.querySelectorAll('.table-row')].flatMap((row) => /\/n\d+/.exec(row.textContent) ?? []);

test("an undo's preview sorts like the tree", async () => {
  const { show } = await openWindow();
  const items = SHUFFLED.map((path, index) => ({ index, path, action: 'create', reason: null }));
  await show(() => h(UndoPreviewList, { preview: { items, total: items.length } as unknown as UndoPreview }));

  expect(readPaths()).toEqual(TREE_ORDER);
});

test("a bulk edit's preview sorts like the tree", async () => {
  const { show, create, connectionId } = await openWindow();
  for (const path of SHUFFLED) create(path, 'world:anyone:cdrwa');
  // The virtual list has no height here, so it would render no row.
  config.global.stubs['BulkEditPreview'] = defineComponent(
    (props: { nodes: { path: string }[] }) => () =>
      h(
        'div',
        props.nodes.map(({ path }) => h('p', { class: 'table-row' }, path)),
      ),
    { props: ['nodes'] },
  );
  onTestFinished(() => void delete config.global.stubs['BulkEditPreview']);
  await show(() => h(BulkValueDialog, { connectionId, paths: SHUFFLED }));

  await waitFor(() => expect(readPaths()).toEqual(TREE_ORDER));
});
