/** Tests the dialog that takes single changes into a draft. */

import { expect, test } from 'vitest';
import { h, shallowRef } from 'vue';
import TakeChangesDialog from '#app/compare/view/TakeChangesDialog.vue';
import { editorFocusRequest } from '#app/workbench/view/editor-focus.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { click, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

async function openDialog(source: string, target: string): Promise<void> {
  const { harness, connectionId, show } = await openWindow();
  harness.ensemble.put('/test', target);

  const props = { connectionId, path: '/test', targetName: '/test', sourceName: '/dev', isSecret: false };
  const isOpen = shallowRef(true);
  const onClose = () => (isOpen.value = false);
  await show(() => (isOpen.value ? h(TakeChangesDialog, { ...props, source: toUtf8Bytes(source), onClose }) : h('p')));
  await waitForText('db-old');
}

test.each([
  ['host=db-new\npool=5\n', 'host=db-old\r\npool=5\r\n'],
  ['host=db-new\npool=5\n', '\ufeffhost=db-old\npool=5\n'],
])('taking from %j into %j announces no change of the format, which the target keeps', async (source, target) => {
  await openDialog(source, target);
  expect(document.body.textContent).not.toMatch(/line endings|byte order mark|BOM/i);
});

test('the dialog still says that one-line JSON is shown formatted', async () => {
  await openDialog('{"host":"db-new"}', '{"host":"db-old"}');
  expect(document.body.textContent).toMatch(/formatted/i);
});

test('the editor of the draft gets the focus, so that Ctrl+S saves it', async () => {
  await openDialog('host=db-new', 'host=db-old');
  const request = editorFocusRequest.value;
  await click(/host=db-new/);
  await click(/^Open draft with/);

  await waitFor(() => expect(editorFocusRequest.value).not.toBe(request));
  expect(useWorkbenchStore().groups.focus).toBe('right');
});
