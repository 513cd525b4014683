/** Tests the choice between saving for an undo and deleting without one, in both delete dialogs. */

import { describe, expect, test } from 'vitest';
import { h } from 'vue';
import DeleteNodeDialog from '#app/explorer/view/dialogs/DeleteNodeDialog.vue';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import DeleteJobDialog from '#features/transfer/view/DeleteJobDialog.vue';
import { click, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

describe.each([
  ['the dialog', DeleteNodeDialog],
  ['the dialog of a job', DeleteJobDialog],
])('%s', (_title, dialog) => {
  async function openDialog(largeValues: number, acl?: string) {
    const { harness, connectionId, create, show } = await openWindow();
    create('/t', 'world:anyone:cdrwa');
    create('/t/open', 'world:anyone:cdrwa');
    if (acl !== undefined) create('/t/other', acl);
    for (let at = 0; at < largeValues; at++) harness.ensemble.put(`/t/blob${at}`, 'x'.repeat(900_000));
    let isClosed = false;
    await show(() =>
      h(dialog as typeof DeleteJobDialog, { connectionId, path: '/t', onClose: () => (isClosed = true) }),
    );

    const query = { profileId: null, path: null, below: false, from: 0, count: 10 };
    const expectResult = (left: string[], operations: number) =>
      waitFor(async () => {
        expect([...harness.ensemble.nodes.keys()].filter((path) => path.startsWith('/t'))).toEqual(left);
        expect((await harness.call('history.list', query)).operations).toHaveLength(operations);
        // The dialog without a job stays open to list the skipped znodes.
        expect(isClosed).toBe(dialog === DeleteJobDialog || left.length === 0);
      });
    return { harness, expectResult };
  }

  test('saves up to 4 MB of large values without a question', async () => {
    const { expectResult } = await openDialog(4);
    await waitForText('Delete 6 znodes');

    await click('Delete 6 znodes');

    await expectResult([], 1);
  });

  test.each([
    ['Save large values', 'You can undo', 1],
    ['Delete without undo', 'cannot be undone', 0],
  ])('deletes more only after the choice "%s"', async (choice, note, operations) => {
    const { harness, expectResult } = await openDialog(5);
    await waitForText('heap is almost full');
    expect([await isDisabled('Delete 7 znodes'), harness.client.count('getData')]).toEqual([true, 0]);

    await click(choice);
    await waitForText(note);
    await click('Delete 7 znodes');

    await expectResult([], operations);
  });

  test('skips an unreadable znode', async () => {
    const { expectResult } = await openDialog(0, 'digest:app:x:cdrwa');

    await click('Delete 1 znode');

    await expectResult(['/t', '/t/other'], 1);
  });

  test('deletes an unreadable znode if the checkbox is selected', async () => {
    const { expectResult } = await openDialog(0, 'digest:app:x:cdrwa');
    await waitForText('Delete 1 znode');

    await click('Delete without undo');
    await waitForText('cannot be undone');
    await click('Delete 3 znodes');

    await expectResult([], 0);
  });
});

const LOCK = { lock: '/lock', who: 'worker' };

test.each([
  ['before the preview', LOCK, 'worker had already released lock. Nothing was deleted.'],
  ['after the preview', LOCK, 'worker had already released lock. Nothing was deleted.'],
  ['after the preview', undefined, '/lock/holder no longer existed. Nothing was deleted.'],
  ['never', LOCK, 'Deleted /lock/holder'],
])('if a znode disappears %s, with the lock %j, the notification is "%s"', async (when, breaks, text) => {
  const { harness, connectionId, create, show } = await openWindow();
  const path = '/lock/holder';
  create('/lock', 'world:anyone:cdrwa');
  if (when !== 'before the preview') create(path, 'world:anyone:cdrwa');
  await show(() => h(DeleteNodeDialog, { connectionId, path, breaks }));

  if (when !== 'before the preview') {
    await waitForText('Delete 1 znode');
    if (when === 'after the preview') harness.ensemble.nodes.delete(path);
    await click('Delete 1 znode');
  }
  await waitFor(() => expect(useToastsStore().toasts.map((toast) => toast.text)).toEqual([text]));
});
