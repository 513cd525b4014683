import { expect, test } from 'vitest';
import { useActivityEntryText } from '#app/activity/view/activity-actions.ts';
import { useActivityListStore } from '#app/activity/view/stores/activity-list.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import { click, waitFor, waitForText } from './support/controls.ts';
import { openWindow } from './support/window.ts';

test('each label in a chain of undos says whether it undoes or redoes the original change', async () => {
  const { harness, connectionId, create, show } = await openWindow();
  create('/a', 'world:anyone:cdrwa');
  await show();
  const { czxid, ctime, version } = harness.ensemble.node('/a').stat;
  await harness.call('node.write', {
    connectionId,
    path: '/a',
    data: new Uint8Array([1]),
    version,
    shown: { czxid, ctime },
  });
  const list = useActivityListStore();
  const describeEntry = useActivityEntryText(() => undefined);
  const findOperation = (index: number) => [...list.operations.values()][index] ?? expect.unreachable();

  for (const [count, verb] of ['Undo', 'Redo', 'Undo', 'Redo'].entries()) {
    const operation = await waitFor(() => findOperation(count));
    useDialogsStore().open({ kind: 'undo', connectionId, operation, indexes: null });
    await waitForText(`${verb}: Set data /a`);
    await waitForText('Restores 1 znode');
    await click(new RegExp(`^${verb} 1 change`));
    await waitFor(() => expect(document.querySelector('[role=dialog]')).toBeNull());

    const { operationId } = await waitFor(() => findOperation(count + 1));
    const entry = list.entries.find(({ operations }) => operations[0]?.operationId === operationId);
    expect(describeEntry(entry!).action).toBe(`${verb}: Set data`);
  }
});
