/** Tests saves that the user does not wait for, with the real stores, backend and client. */
// @module-tag slow

import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { useAclStore } from '#app/acl/view/stores/acl.ts';
import { listValueEditors, saveValues } from '#app/explorer/view/stores/save-all.ts';
import { useUnsavedEditsStore } from '#app/explorer/view/stores/unsaved.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useToastsStore } from '#app/shared/view/stores/toasts.ts';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { toEditRef } from '#app/znodes/core/save-state.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { useSavesStore } from '#app/znodes/view/stores/saves.ts';
import { OPEN_ACL, Perms, READ_ACL } from '#core/model/acl.ts';
import { toConfigTableId } from '#features/configuration/view/configuration-state.ts';
import { useConfigurationStore } from '#features/configuration/view/store.ts';
import { toUtf8Bytes } from '../../unit/app/shared/view/fake-api.ts';
import '../../unit/app/shared/view/load-features.ts';
import { SubscriptionWorld, toText } from './world.ts';

const KINDS = ['Data', 'ACL', 'Key/value'] as const;
const EDITED_ACL = [{ perms: Perms.READ | Perms.ADMIN, id: { scheme: 'world', id: 'anyone' } }];
const listToasts = (): string[] => useToastsStore().toasts.map(({ text }) => text);

function saveAll(id: string) {
  const rows = listValueEditors(id).flatMap((editor) => editor.list().map((edit) => ({ editor, edit })));
  return saveValues(id, rows, () => false);
}

/** Opens /a with an edit. Its saves behave as if the user had moved on. */
async function startEditing(kind: (typeof KINDS)[number]) {
  vi.stubGlobal('localStorage', { getItem: () => null, setItem: () => undefined });
  onTestFinished(() => void vi.unstubAllGlobals());
  const world = await SubscriptionWorld.start(['/a']);
  const id = world.connectionId;
  useWorkbenchStore().show(id);
  useWorkbenchStore().openNode(id, '/a', true);
  const editor = world.openEditor('/a');
  await world.advance(100);
  const base = editor.getDoc().base!;
  const getStatus = () => useUnsavedEditsStore().list(id)[0]?.status;
  function edit(text: string): void {
    if (kind === 'Data') editor.type(text);
    else if (kind === 'ACL') useAclStore().edit(id, '/a', text === 'one' ? OPEN_ACL : EDITED_ACL);
    else useConfigurationStore().edit(toConfigTableId(id, '/a'), '/a', base, toUtf8Bytes(text));
  }
  function save(): void {
    if (kind === 'Data') void useNodeStore().save(id, '/a', { isShown: () => false });
    else void (kind === 'ACL' ? useAclStore().save(id, '/a', false, () => false) : saveAll(id));
  }
  edit('mine');
  return {
    world,
    editor,
    edit,
    save,
    getStatus,
    /** Saves, and stalls the link in this state. Returns a function that ends the stall. */
    async saveUntil(status: string) {
      let release = world.network.holdReplies();
      save();
      await world.advance(20);
      for (let trips = 0; getStatus() !== status && trips < 5; trips++) {
        release();
        release = world.network.holdReplies();
        await world.advance(20);
      }
      expect(getStatus()).toBe(status);
      return () => (release(), world.advance(300));
    },
    async closeTab() {
      editor.close();
      useWorkbenchStore().closeTab(id, '/a');
      await world.advance(20);
    },
    async readServer() {
      const { data, stat } = await world.run(world.other.getData('/a'));
      return { text: toText(data), writes: stat.version + stat.aversion };
    },
  };
}

describe.each(KINDS)('a save in %s', (kind) => {
  test('is withdrawn if its tab is closed before it is sent', async () => {
    const { saveUntil, closeTab, readServer } = await startEditing(kind);
    const endStall = await saveUntil('waiting');
    await closeTab();
    await endStall();
    expect(await readServer()).toMatchObject({ writes: 0 });
    expect(listToasts()).toEqual([expect.stringContaining('Withdrew')]);
  });

  test('says that it is too late if its tab is closed after it was sent', async () => {
    const { saveUntil, closeTab, readServer } = await startEditing(kind);
    const endStall = await saveUntil('sent');
    await closeTab();
    expect(listToasts()).toEqual([expect.stringContaining('It is too late')]);
    await endStall();
    expect(await readServer()).toMatchObject({ writes: 1 });
    expect(listToasts()).toEqual([expect.stringContaining('It was too late')]);
  });

  test('that fails replaces an earlier confirmation, and is reported until the edit ends', async () => {
    const { world, save, edit, getStatus } = await startEditing(kind);
    useToastsStore().show('Saved /b', 'success', undefined, world.connectionId);
    await world.setAcl('/a', READ_ACL);
    save();
    await world.advance(300);
    expect(listToasts()).toEqual([expect.stringContaining('not save')]);
    await world.advance(30_000);
    expect([getStatus(), listToasts().length]).toEqual([kind === 'ACL' ? 'conflict' : 'failed', 1]);
    edit('one');
    await world.advance(20);
    expect([getStatus(), listToasts()]).toEqual([undefined, []]);
  });

  test('without a connection fails at once, and is not written later', async () => {
    const { world, save, getStatus, readServer } = await startEditing(kind);
    world.network.setDown(true);
    await world.advance(1_000);
    save();
    await world.advance(20);
    expect([getStatus(), listToasts()]).toEqual(['failed', [expect.stringContaining('Could not save')]]);
    world.network.setDown(false);
    await world.advance(5_000);
    expect([await readServer(), getStatus()]).toEqual([{ text: 'one', writes: 0 }, 'failed']);
  });

  test('that was sent is still reported after its connection was closed', async () => {
    const { world, saveUntil } = await startEditing(kind);
    const endStall = await saveUntil('sent');
    const closing = useConnectionsStore().close(world.connectionId);
    await world.advance(20);
    await endStall();
    await world.run(closing);
    await world.advance(16_000);
    // The window hides the other notifications of a connection that it does not show.
    const shown = useToastsStore().toasts.filter(({ connectionId, failure }) => !connectionId || failure);
    expect(shown.map(({ text, action }) => [text, action])).toEqual([
      [expect.stringMatching(/It was too late|may have been applied/), undefined],
    ]);
  });

  test('removes the mark of a tab that has no view', async () => {
    const { world, save } = await startEditing(kind);
    expect(useUnsavedEditsStore().isUnsaved(world.connectionId, '/a')).toBe(true);
    save();
    await world.advance(300);
    expect(useUnsavedEditsStore().count).toBe(0);
  });

  test('leaves an undo during the save as an unsaved edit', async () => {
    const { saveUntil, edit, getStatus } = await startEditing(kind);
    const endStall = await saveUntil('sent');
    edit('one');
    await endStall();
    expect(getStatus()).toBe('edited');
  });

  test.each(['mine', 'one'])('is unknown after a lost reply, and saving "%s" then tells the truth', async (text) => {
    const { world, saveUntil, edit, save, getStatus, editor, readServer } = await startEditing(kind);
    const endStall = await saveUntil('sent');
    editor.close();
    world.network.setDown(true);
    await endStall();
    await world.advance(16_000);
    expect(getStatus()).toBe('unknown');
    edit(text);
    world.network.setDown(false);
    await world.advance(20_000);
    for (let attempt = 0; attempt < 2; attempt++) {
      useNodeStore().keepEditing(world.connectionId, '/a');
      if (getStatus() !== undefined) save();
      await world.advance(500);
    }
    expect(await readServer()).toMatchObject({ writes: 1 });
    expect(getStatus()).toBe(text === 'one' ? 'conflict' : undefined);
  });
});

test.each([
  ['Data', 'waiting', 0],
  ['Data', 'sent', 2],
  ['ACL', 'waiting', 0],
  ['ACL', 'sent', 2],
] as const)('in %s, an undo and a save while the first save is %s leave the original', async (kind, status, writes) => {
  const { saveUntil, edit, save, getStatus, readServer } = await startEditing(kind);
  const endStall = await saveUntil(status);
  edit('one');
  save();
  await endStall();
  expect([await readServer(), getStatus()]).toEqual([{ text: 'one', writes }, undefined]);
});

test('a queued save writes the text at the time of its request', async () => {
  const { saveUntil, edit, save, editor, readServer } = await startEditing('Data');
  const endStall = await saveUntil('sent');
  edit('second');
  save();
  edit('mine');
  await endStall();
  expect([await readServer(), editor.getText()]).toEqual([{ text: 'second', writes: 2 }, 'mine']);
});

test('the undo of Take theirs does not replace a newer edit', async () => {
  const { world, edit, editor } = await startEditing('Data');
  useNodeStore().takeTheirs(world.connectionId, '/a');
  edit('newer');
  useToastsStore().toasts[0]!.action!.run();
  expect(editor.getText()).toBe('newer');
});

test('a repeated request does not restart the save of the same draft', async () => {
  const { world, saveUntil, save } = await startEditing('Data');
  await saveUntil('waiting');
  save();
  expect(useSavesStore().hasNextSave(toEditRef('data', world.connectionId, '/a'))).toBe(false);
});

test('an unknown save outlasts a failed one, and its dismissal leaves no edit that changes nothing', async () => {
  const { world, saveUntil, edit, save, editor, getStatus } = await startEditing('Data');
  const endStall = await saveUntil('sent');
  editor.close();
  world.network.setDown(true);
  await endStall();
  await world.advance(16_000);
  edit('one');
  save();
  await world.advance(20);
  expect(getStatus()).toBe('unknown');
  useSavesStore().dismiss(toEditRef('data', world.connectionId, '/a'));
  await world.advance(20);
  expect(getStatus()).toBeUndefined();
});
