/** Tests custom formats in the editor, its saves, comparisons and dialogs, on the real stores and services. */

import { flushPromises } from '@vue/test-utils';
import { describe, expect, test, vi } from 'vitest';
import { h, KeepAlive, shallowRef } from 'vue';
import { createZnodeRow } from '#app/compare/view/compare-rows.ts';
import { IgnoredFieldMatcher } from '#core/model/ignored-field-matcher.ts';
import DifferenceTable from '#app/compare/view/DifferenceTable.vue';
import { useStoredDraftsStore } from '#app/explorer/view/stores/stored-drafts.ts';
import NodeDiff from '#app/jobs/view/NodeDiff.vue';
import { useJobsStore, type TransferZnodeResult } from '#app/jobs/view/stores/jobs.ts';
import { useConnectionsStore } from '#app/connections/view/stores/connections.ts';
import { useAppStore } from '#app/shared/view/stores/app.ts';
import { useCommandsStore } from '#app/shared/view/stores/commands.ts';
import { useDialogsStore } from '#app/shared/view/stores/dialogs.ts';
import type { EditorDocument } from '#app/values/view/editor/editor-models.ts';
import { useCustomFormatsStore } from '#app/values/view/stores/custom-formats.ts';
import ValueDiff from '#app/watches/view/ValueDiff.vue';
import WatchEventRow from '#app/watches/view/WatchEventRow.vue';
import { useWorkbenchStore } from '#app/workbench/view/stores/workbench.ts';
import { useNodeStore } from '#app/znodes/view/stores/node.ts';
import { toConfigTableId } from '#features/configuration/view/configuration-state.ts';
import { useConfigurationStore } from '#features/configuration/view/store.ts';
import RegisterServiceDialog from '#features/coordination/view/services/RegisterServiceDialog.vue';
import NodeHistoryTab from '#features/data-dir/view/NodeHistoryTab.vue';
import { mount } from '../unit/app/shared/view/connected-stores.ts';
import { createApiError, toUtf8Bytes } from '../unit/app/shared/view/fake-api.ts';
import { click, fill, isDisabled, waitFor, waitForText } from './support/controls.ts';
import { openFormatWindow, seal, unseal } from './support/custom-format.ts';
import { stubComponents } from './support/stubs.ts';

interface EditorProps {
  readonly modelValue: string;
  readonly readOnly?: boolean;
  readonly document?: EditorDocument | null;
}

stubComponents({
  MonacoEditor: {
    inheritAttrs: false,
    props: ['modelValue', 'readOnly', 'document'],
    methods: { flush: () => undefined },
    render(this: EditorProps & { $emit: (event: string, text: string) => void }) {
      const onEdit = this.document?.onEdit ?? ((text: string) => this.$emit('update:modelValue', text));
      const onInput = ({ target }: Event) => onEdit((target as HTMLTextAreaElement).value);
      const state = { value: this.modelValue, readonly: this.readOnly, 'data-undo-stack': this.document?.slot };
      return h('textarea', { 'aria-label': 'Editor', ...state, onInput });
    },
  },
  MonacoDiff: {
    inheritAttrs: false,
    props: ['original', 'modified'],
    render: ({ original, modified }: Record<string, string>) => h('p', `${original} => ${modified}`),
  },
});

const getEditor = () => document.querySelector('textarea[aria-label=Editor]') as HTMLTextAreaElement;
const waitForEditor = (value: string, readOnly = false) =>
  waitFor(() => expect({ value: getEditor().value, readOnly: getEditor().readOnly }).toEqual({ value, readOnly }));

async function run(command: 'save' | 'showAclTab' | 'showHistoryTab'): Promise<void> {
  useCommandsStore().run(command);
  await flushPromises();
}

/** Shows /a, which holds `old` in the format, and types `mine`. */
async function openEdited(options?: Parameters<typeof openFormatWindow>[0], old = 'old', mine = 'mine') {
  const window = await openFormatWindow(options);
  const stored = seal(old);
  await window.showZnode(stored);
  await waitForEditor(old);
  await fill('Editor', mine);
  const getDraft = () => useNodeStore().doc(window.connectionId, '/a')?.draft;
  const waitForSaved = (text: string) =>
    waitFor(() => expect([unseal(window.readStored()), getDraft()]).toEqual([text, null]));
  const expectUnsaved = () => expect([window.readStored(), getEditor().value]).toEqual([stored, mine]);
  return { ...window, getDraft, waitForSaved, expectUnsaved };
}

describe('reading', () => {
  test('a value appears only when it is decoded, and leaving cancels the command', async () => {
    const { showZnode, commands, listSignals, writeTheirs } = await openFormatWindow();
    commands.isHeld = true;
    await showZnode(seal('old'));
    await waitForText('Decoding with Vault…');
    expect(getEditor().value).toBe('');
    await run('showAclTab');
    await writeTheirs(seal('new'));
    expect(listSignals('customFormats.decode').map(({ aborted }) => aborted)).toEqual([true]);
  });

  test('a failure shows the error and the raw bytes, which are read-only until the format is switched off', async () => {
    const { showZnode, tab, readStored } = await openFormatWindow();
    await showZnode('plain');
    await waitForText('bad decrypt');
    await waitForEditor('plain', true);
    useNodeStore().edit(tab.connectionId, '/a', toUtf8Bytes('plain!'));
    expect(useNodeStore().doc(tab.connectionId, '/a')?.draft).toBeNull();
    await click('Show without custom format');
    await waitForEditor('plain');
    await fill('Editor', 'raw');
    await run('save');
    await waitForText('Save without encoding?');
    expect(readStored()).toBe('plain');
    await click('Save unencoded');
    await waitFor(() => expect(readStored()).toBe('raw'));
  });

  test('a format without an encoder is read-only, and says why', async () => {
    const { showZnode } = await openFormatWindow({ format: { encoder: null } });
    await showZnode(seal('old'));
    await waitForEditor('old', true);
    await waitForText('has no encode command');
  });

  test('a value that changes during a decode is locked, and only its latest version is decoded next', async () => {
    const { showZnode, commands, writeTheirs } = await openFormatWindow();
    await showZnode(seal('v0'));
    await waitForEditor('v0');
    commands.isHeld = true;
    await writeTheirs(seal('v1'));
    await waitFor(() => expect(commands.started).toHaveLength(2));
    for (const text of ['v2', 'v3', 'v4']) await writeTheirs(seal(text));
    await waitForEditor('v0', true);
    commands.release();
    await flushPromises();
    expect(commands.started).toHaveLength(2);
    await waitForEditor('v4');
    expect(commands.started).toHaveLength(3);
  });

  test('a value that changes faster than it is decoded still appears, and is locked', async () => {
    const { showZnode, commands, writeTheirs } = await openFormatWindow();
    commands.isHeld = true;
    await showZnode(seal('v0'));
    for (const version of [0, 1]) {
      await waitFor(() => expect(commands.started).toHaveLength(version + 1));
      await writeTheirs(seal(`v${version + 1}`));
      commands.release();
      commands.isHeld = true;
      await waitForEditor(`v${version}`, true);
    }
  });

  test('undo cannot restore raw bytes that were shown before a format applied', async () => {
    const { showZnode, define } = await openFormatWindow({ format: null });
    const stored = seal('old');
    await showZnode(stored);
    await waitForEditor(stored);
    const before = getEditor().dataset['undoStack'];
    await define({});
    await waitForEditor('old');
    await define({ paths: [] });
    await waitForEditor(stored);
    expect(getEditor().dataset['undoStack']).not.toBe(before);
  });

  test('undo cannot put the raw bytes of a failure, or the output of another decoder, into the text to encode', async () => {
    const { showZnode, define } = await openFormatWindow({ format: { decoder: 'cat' } });
    const stored = seal('old');
    const getUndoStack = () => getEditor().dataset['undoStack'];
    await showZnode(stored);
    await waitForEditor(stored);
    const ofOtherDecoder = getUndoStack();
    await define({ decoder: 'fail' });
    await waitForEditor(stored, true);
    const ofFailure = getUndoStack();
    await define({});
    await waitForEditor('old');
    expect([ofOtherDecoder, ofFailure]).not.toContain(getUndoStack());
    expect(ofFailure).not.toContain('vault');
  });
});

describe('the list of formats', () => {
  test('until it has arrived, the editor shows no value', async () => {
    const { harness, holdCalls, showZnode, vault } = await openFormatWindow({ format: null });
    await harness.call('customFormats.save', vault);
    const listing = holdCalls('customFormats.list');
    await showZnode(seal('old'));
    expect([listing.count(), getEditor().value]).toEqual([1, '']);
    listing.release();
    await waitForEditor('old');
  });

  test('if it cannot be loaded, the editor says so, a save asks first, and a retry applies the format', async () => {
    const { harness, showZnode, stubCalls, readStored, vault } = await openFormatWindow({ format: null });
    await harness.call('customFormats.save', vault);
    const restore = stubCalls({ 'customFormats.list': () => Promise.reject(createApiError('StoreFailed')) });
    const stored = seal('old');
    await showZnode(stored);
    await waitForText('Could not load the custom formats');
    await fill('Editor', 'mine');
    await run('save');
    await waitForText('it is unknown whether one applies');
    await click('Keep editing');
    expect(readStored()).toBe(stored);
    await click(/^Revert/);
    restore();
    await click('Try again');
    await waitForEditor('old');
  });
});

describe('saving', () => {
  test('a slow encoder is named, and cancelling it keeps the edit', async () => {
    const { commands, listSignals, expectUnsaved, waitForSaved } = await openEdited();
    commands.isHeld = true;
    await run('save');
    await waitForText('Encoding /a with Vault');
    await click('Cancel save');
    expect(listSignals('customFormats.encode').map(({ aborted }) => aborted)).toEqual([true]);
    commands.release();
    await waitForText('Withdrew the save');
    expectUnsaved();
    expect(document.body.textContent).not.toContain('Encoding /a');
    await run('save');
    await waitForSaved('mine');
  });

  test('a save fails, and does not wait, if the connection is lost while it is encoded', async () => {
    const { commands, listSignals, expectUnsaved } = await openEdited();
    commands.isHeld = true;
    await run('save');
    await waitForText('Encoding /a with Vault');
    useAppStore().link = { ...useAppStore().link, kind: 'lost' };
    commands.release();
    await waitForText('The data was not saved');
    expect(listSignals('node.write')).toEqual([]);
    expectUnsaved();
  });

  test('a plain value is converted by one save, after a question', async () => {
    const { showZnode, readStored } = await openFormatWindow();
    await showZnode('plain');
    await click('Convert to Vault');
    await waitForEditor('plain');
    await run('save');
    await waitForText('Replace a value that cannot be decoded?');
    expect(readStored()).toBe('plain');
    await click('Save anyway');
    await waitFor(() => expect(unseal(readStored())).toBe('plain'));
    await waitForEditor('plain');
  });

  test('a format without an encoder offers no conversion', async () => {
    const { showZnode } = await openFormatWindow({ format: { encoder: null } });
    await showZnode('plain');
    await waitForText('bad decrypt');
    expect(document.body.textContent).not.toContain('Convert');
  });

  test('an edit is reviewed as text on production, written encoded, and not decoded once more', async () => {
    const { waitForSaved, commands } = await openEdited({ profile: { environment: 'production', readOnly: false } });
    await run('save');
    await waitForText('old => mine');
    await click(/^Save/);
    await waitForSaved('mine');
    await waitForEditor('mine');
    expect(commands.started).toEqual(['unseal', 'seal', 'unseal']);
  });

  test('typing the old text again ends the edit', async () => {
    const { getDraft } = await openEdited();
    await fill('Editor', 'old');
    expect(getDraft()).toBeNull();
  });

  test.each([
    ['fail', 'bad decrypt'],
    ['cat', 'bad decrypt'],
    ['seal-huge', 'exceeds jute.maxbuffer'],
    [null, 'The format Vault has no encode command'],
  ])('the encoder %s writes nothing, and the edit can be saved after it is corrected', async (encoder, message) => {
    const { define, expectUnsaved, waitForSaved } = await openEdited();
    await define({ encoder });
    await run('save');
    await waitFor(() => expect(document.querySelector('.error-note')?.textContent).toContain(message));
    expectUnsaved();
    await define({});
    await run('save');
    await waitForSaved('mine');
  });

  test('a different result is shown first, and becomes the value only if the user accepts it', async () => {
    const { expectUnsaved, waitForSaved } = await openEdited({ format: { encoder: 'seal-upper' } });
    await run('save');
    await waitForText('mine => MINE');
    await click('Keep editing');
    expectUnsaved();
    await run('save');
    await click('Save anyway');
    await waitForSaved('MINE');
    await waitForEditor('MINE');
  });

  test('the edit of a removed format is not saved as plain text', async () => {
    const { expectUnsaved } = await openEdited();
    await useCustomFormatsStore().remove('vault');
    await fill('Editor', 'mine');
    await run('save');
    await waitFor(() => expect(document.querySelector('.error-note')?.textContent).toContain('no longer exists'));
    expectUnsaved();
  });

  test('a format that changes while it encodes writes nothing', async () => {
    const { commands, define, expectUnsaved } = await openEdited();
    commands.isHeld = true;
    await run('save');
    await waitFor(() => expect(commands.started).toContain('seal'));
    await define({ encoder: 'seal-upper' });
    commands.release();
    await waitForText('was changed during the save');
    expectUnsaved();
  });

  test('a new decoder that cannot read the stored value needs a confirmation', async () => {
    const { define, expectUnsaved } = await openEdited();
    await define({ decoder: 'other-key', encoder: 'seal-other-key' });
    await run('save');
    await waitForText('Replace a value that cannot be decoded?');
    expectUnsaved();
  });

  test('reverting the edit while it is encoded withdraws the save', async () => {
    const { commands, readStored, listSignals } = await openEdited();
    commands.isHeld = true;
    await run('save');
    await waitFor(() => expect(commands.started).toContain('seal'));
    await click(/^Revert/);
    commands.release();
    await waitForText('Withdrew the save');
    await waitForEditor('old');
    expect([unseal(readStored()), listSignals('node.write')]).toEqual(['old', []]);
  });

  test('an edit that began before the format existed stays raw, and its save asks first', async () => {
    const { showZnode, define, commands } = await openFormatWindow({ format: null });
    await showZnode('plain');
    await fill('Editor', 'mine');
    await define({});
    await waitForText('will not encode your edits');
    await run('save');
    await waitForText('Save without encoding?');
    expect(commands.started).toEqual([]);
  });

  test('a pasted mask in decoded text needs a confirmation', async () => {
    await openEdited({}, 'password=x', 'password=••••••');
    await run('save');
    await waitForText('Save •••••• as text?');
  });

  test('an edit is not stored as a draft, so that closing the window warns about it', async () => {
    const { harness, tab } = await openEdited();
    const drafts = useStoredDraftsStore();
    await drafts.flush();
    expect(JSON.stringify(harness.stores.drafts.stored)).not.toContain('storedAtMs');
    expect([drafts.isTabStored(tab), drafts.unstoredCount]).toEqual([false, 1]);
  });

  test('the edit of a renamed znode is still encoded', async () => {
    const { harness, tab, readStored } = await openEdited();
    harness.ensemble.put('/b', readStored());
    useWorkbenchStore().addDirtyTab(tab.connectionId, '/b');
    useNodeStore().moveDraft(tab, { ...tab, path: '/b' });
    await useNodeStore().refresh(tab.connectionId, '/b');
    useNodeStore().edit(tab.connectionId, '/b', toUtf8Bytes('moved'));
    await useNodeStore().save(tab.connectionId, '/b');
    expect(unseal(readStored('/b'))).toBe('moved');
  });

  test('a format that was chosen for a tab moves with its edit', async () => {
    const { tab } = await openEdited();
    const nodes = useNodeStore();
    nodes.change(tab.connectionId, '/a', (doc) => ({ ...doc, chosenFormatId: 'vault' }));
    nodes.moveDraft(tab, { ...tab, path: '/b' });
    expect(nodes.doc(tab.connectionId, '/b')?.chosenFormatId).toBe('vault');
  });

  test('an edit that is encoded as an empty value ends with its save', async () => {
    const format = { decoder: 'add-defaults', encoder: 'omit-defaults' };
    const { readStored, getDraft } = await openEdited({ format }, 'old', '{}');
    await run('save');
    await waitFor(() => expect([readStored(), getDraft()]).toEqual(['', null]));
  });

  test('cancelling while the edit is encoded does not recreate a deleted znode', async () => {
    const { harness, connectionId, commands } = await openEdited();
    await harness.client.delete('/a', -1);
    await useNodeStore().refresh(connectionId, '/a');
    const recreate = vi.spyOn(useNodeStore(), 'recreate');
    commands.isHeld = true;
    await click(/^Recreate/);
    await click('Create');
    await waitFor(() => expect(commands.started).toContain('seal'));
    await click('Cancel');
    commands.release();
    expect(await recreate.mock.results[0]?.value).toBeNull();
  });

  test('a deleted znode is recreated with the encoded edit', async () => {
    const { harness, connectionId, waitForSaved } = await openEdited();
    await harness.client.delete('/a', -1);
    await useNodeStore().refresh(connectionId, '/a');
    await click(/^Recreate/);
    await click('Create');
    await waitForSaved('mine');
  });
});

describe('conflicts and Save all', () => {
  test('a conflict is merged as text, and the merge is written encoded', async () => {
    const { writeTheirs, waitForSaved } = await openEdited({}, 'a\nb\nc\nd', 'A\nb\nc\nd');
    await writeTheirs(seal('a\nb\nc\nD'));
    await run('save');
    await click(/^Merge/);
    await waitForEditor('A\nb\nc\nD');
    await run('save');
    await waitForSaved('A\nb\nc\nD');
  });

  test('a conflicting value that cannot be decoded is not merged, and is overwritten encoded', async () => {
    const { writeTheirs, waitForSaved } = await openEdited({}, 'a\nb\nc\nd', 'A\nb\nc\nd');
    await writeTheirs('a\nb\nc\nD');
    await run('save');
    await waitForText('so the raw bytes are shown');
    expect(document.body.textContent).not.toContain('Merge');
    await click(/^Overwrite/);
    await waitForSaved('A\nb\nc\nd');
  });

  test('Save all merges a conflict as text, and writes it encoded', async () => {
    const { connectionId, writeTheirs, waitForSaved } = await openEdited({}, 'a\nb\nc\nd', 'A\nb\nc\nd');
    await writeTheirs(seal('a\nb\nc\nD'));
    useDialogsStore().open({ kind: 'saveAll', connectionId });
    await click(/^Merge/);
    await click('Change 1 value');
    await waitForSaved('A\nb\nc\nD');
  });

  test.each([
    ['fail', 'bad decrypt'],
    ['seal-padded', 'Save them one by one'],
  ])('Save all writes no value with the encoder %s', async (encoder, message) => {
    const { harness, connectionId, expectUnsaved, readStored } = await openEdited({ format: { encoder } });
    const nodes = useNodeStore();
    harness.ensemble.put('/b', 'old');
    useWorkbenchStore().addDirtyTab(connectionId, '/b');
    mount(() => nodes.use(connectionId, '/b', () => false));
    await nodes.refresh(connectionId, '/b');
    nodes.edit(connectionId, '/b', toUtf8Bytes('new'));
    useDialogsStore().open({ kind: 'saveAll', connectionId });
    await click('Change 2 values');
    await waitForText(message);
    expectUnsaved();
    expect(readStored('/b')).toBe('old');
  });

  test('Save all names the value that it is encoding', async () => {
    const { connectionId, commands } = await openEdited();
    useDialogsStore().open({ kind: 'saveAll', connectionId });
    commands.isHeld = true;
    await click('Change 1 value');
    await waitFor(() =>
      expect(document.querySelector('[role=dialog]')?.textContent).toContain('Encoding /a with Vault'),
    );
  });

  test('Save all warns of a Key/value edit on a path of the format', async () => {
    const { harness, connectionId, showDialog, readStored } = await openFormatWindow();
    for (const path of ['/a', '/a/b']) harness.ensemble.put(path, 'old');
    useWorkbenchStore().openNode(connectionId, '/a', true);
    const shown = await harness.call('node.read', { connectionId, path: '/a/b' });
    useConfigurationStore().edit(toConfigTableId(connectionId, '/a'), '/a/b', shown, toUtf8Bytes('new'));
    await showDialog({ kind: 'saveAll', connectionId });
    await waitForText('this value would be stored as it is');
    expect(readStored('/a/b')).toBe('old');
  });
});

describe('comparisons', () => {
  const toColumn = (stored: string) => ({ title: '', data: toUtf8Bytes(stored), stat: undefined, note: null });
  const toNode = (text: string) =>
    ({ data: toUtf8Bytes(text), kind: 'persistent', ttlMs: null, stat: null, acl: null, aclMasked: false }) as const;

  test('History decodes each version, marks one that fails as raw, and never shows an earlier selection', async () => {
    const { show, tab, commands } = await openFormatWindow();
    const before = toColumn('plain');
    const after = shallowRef(toColumn(seal('first')));
    await show(() => h(ValueDiff, { ...tab, before, after: after.value }));
    await waitForText('first');
    expect([...document.querySelectorAll('.about')].map((each) => each.textContent)).toEqual([
      'raw bytes',
      'decoded with Vault',
    ]);
    commands.isHeld = true;
    after.value = toColumn(seal('second'));
    await waitForText('Decoding with Vault…');
    expect(document.body.textContent).not.toMatch(/first|sealed/);
  });

  test('the History tab does not decode the versions that arrive while it is open', async () => {
    const { showZnode, writeTheirs, commands } = await openFormatWindow();
    const listRows = () => [...document.querySelectorAll('[role=listitem]')];
    await showZnode(seal('first'));
    await waitForEditor('first');
    await run('showHistoryTab');
    await waitForText('decoded with Vault');
    const rowCount = listRows().length;
    const runCount = commands.started.length;
    await writeTheirs(seal('second'));
    await waitFor(() => expect(listRows().length).toBeGreaterThan(rowCount));
    await flushPromises();
    expect(commands.started).toHaveLength(runCount);
  });

  test('a summary in History is labelled as raw, and marks trailing whitespace', async () => {
    const { showZnode, writeTheirs } = await openFormatWindow();
    await showZnode('one');
    await writeTheirs('one ');
    await run('showHistoryTab');
    await waitFor(() =>
      expect(document.querySelector('[role=listitem] .change')?.textContent).toBe('raw bytesoneone·'),
    );
  });

  test.each([
    ['/a', 'raw bytesonetwo'],
    ['/b', 'onetwo'],
  ])('the summary of a watch event on %s reads "%s"', async (path, text) => {
    const { show, connectionId } = await openFormatWindow();
    const values = { before: toUtf8Bytes('one'), after: toUtf8Bytes('two') };
    const fields = { connectionId, path, seq: 1, atMs: 0, zxid: 1n, server: null, detail: null, watchId: 'w' };
    const entry = { ...fields, ...values, kind: 'watch', type: 'NodeDataChanged' } as const;
    await show(() => h(WatchEventRow, { entry, expanded: false, cells: {} }));
    expect(document.querySelector('.change')?.textContent).toBe(text);
  });

  test('the table of differences labels the side that has a format as raw, and runs no command', async () => {
    const { show, connectionId, commands } = await openFormatWindow();
    vi.spyOn(useJobsStore(), 'difference').mockResolvedValue({ a: toNode('one'), b: toNode('one\n') });
    const toSide = (key: 'a' | 'b') =>
      ({ key, name: key, badgeId: undefined, source: { kind: 'live', connectionId, path: `/${key}` } }) as const;
    const item = {
      path: 'db',
      action: 'change',
      differences: ['data'],
      reason: null,
    } as unknown as TransferZnodeResult;
    const row = createZnodeRow(item, {
      expected: new IgnoredFieldMatcher([]),
      hasCustomFormat: () => true,
      isMasked: () => false,
    });
    const props = {
      tableId: 'compare',
      readValues: () => useJobsStore().difference('j', 'db'),
      rows: [row],
      notes: [],
      checkStateOf: () => undefined,
      active: 0,
    };
    await show(() => h(DifferenceTable, { ...props, sides: [toSide('a'), toSide('b')] }));
    const listCells = () => [...document.querySelectorAll('.side.value')].map((cell) => cell.textContent);
    await waitFor(() => expect(listCells()).toEqual(['raw bytesone', 'one↵']));
    expect(commands.started).toEqual([]);
  });

  test("a data directory's history decodes both sides of the selected change", async () => {
    const { show, tab, stubCalls } = await openFormatWindow();
    const connection = useConnectionsStore().byId.get(tab.connectionId)!;
    vi.spyOn(useConnectionsStore().byId, 'get').mockReturnValue({
      ...connection,
      source: { dataDir: { openedMs: 1 } },
    } as never);
    const event = { zxid: 2n, atMs: 0, session: 0n, kind: 'setData', fields: [], deletion: null };
    stubCalls({
      'dataDir.nodeHistory': () => ({ events: [event], more: false }),
      'dataDir.difference': () => ({ before: toNode(seal('old')), after: toNode(seal('new')) }),
    });
    await show(() => h(NodeHistoryTab, tab));
    await waitForText('old => new');
    await waitForText('Decoded with Vault');
  });

  test('hiding a comparison cancels its commands', async () => {
    const { show, tab, commands, listSignals } = await openFormatWindow();
    const isShown = shallowRef(true);
    const columns = { before: toColumn(seal('a')), after: toColumn(seal('b')) };
    commands.isHeld = true;
    await show(() => h(KeepAlive, () => (isShown.value ? h(ValueDiff, { ...tab, ...columns }) : null)));
    isShown.value = false;
    await flushPromises();
    expect(listSignals('customFormats.decode').map(({ aborted }) => aborted)).toEqual([true, true]);
  });

  test('a watch event runs no command, and says that it shows the raw bytes', async () => {
    const { show, tab, commands } = await openFormatWindow();
    const before = toColumn(seal('a'));
    const after = toColumn(seal('b'));
    await show(() => h(ValueDiff, { ...tab, before, after, skipsFormat: true }));
    await waitForText('not decoded with Vault');
    expect(commands.started).toEqual([]);
  });

  test('each side of a comparison uses the format of its own path', async () => {
    const { show, tab } = await openFormatWindow();
    const sides = { a: toNode(seal('left')), b: toNode('right'), origins: [tab, { ...tab, path: '/b' }] };
    await show(() => h(NodeDiff, { ...sides, path: '/a', labelA: 'A', labelB: 'B' }));
    await waitForText('left => right');
  });
});

describe('dialogs', () => {
  test('a format is tried, defined and removed, and the open znode follows', async () => {
    const { showZnode, tab } = await openFormatWindow({ format: null });
    const stored = seal('password=hunter2');
    await showZnode(stored);
    const request = { kind: 'customFormats', ...tab, data: toUtf8Bytes(stored) } as const;
    useDialogsStore().open(request);
    await fill('Name', 'Mine');
    await fill('Decode command', 'fail');
    await click('Try decoding');
    await waitForText('bad decrypt');
    await fill('Decode command', 'unseal');
    await click('Try decoding');
    await waitForText('password=••••••');
    await click('Save');
    await waitForEditor('password=hunter2', true);
    await click('Edit format…');
    await click('Remove…');
    await click('Remove format');
    await waitForEditor(stored);
  });

  test('a bulk edit on paths of the format writes nothing until the user confirms it', async () => {
    const { harness, connectionId, showDialog, readStored } = await openFormatWindow();
    const paths = ['/a', '/a/b', '/c'];
    for (const path of paths) harness.ensemble.put(path, 'old');
    await showDialog({ kind: 'changeValues', connectionId, paths });
    await fill('Find', 'old');
    await fill('Replace with', 'new');
    await click(/^Change 3/);
    await waitForText('2 znodes, including /a, use a custom format');
    await click('Keep editing');
    expect(paths.map((path) => readStored(path))).toEqual(['old', 'old', 'old']);
    await click(/^Change 3/);
    await click('Save unencoded');
    await waitFor(() => expect(paths.map((path) => readStored(path))).toEqual(['new', 'new', 'new']));
  });

  test('a service instance on a path of the format is registered only after a question', async () => {
    const { harness, connectionId, show } = await openFormatWindow();
    harness.ensemble.put('/a', '');
    const countInstances = () => [...harness.ensemble.nodes.keys()].filter((path) => path.startsWith('/a/')).length;
    await show(() => h(RegisterServiceDialog, { connectionId, services: [], first: '/a' }));
    await fill('Address', 'shop.example:8443');
    await click('Register');
    await click('Keep editing');
    expect(countInstances()).toBe(0);
    await click('Register');
    await click('Save unencoded');
    await waitFor(() => expect(countInstances()).toBe(1));
  });

  test('an invalid path pattern prevents the save', async () => {
    const { showDialog, tab } = await openFormatWindow();
    await showDialog({ kind: 'customFormats', ...tab, data: null, formatId: 'vault' });
    await fill(/^Paths/, '/a/[z-a]');
    await waitForText('is not a valid path pattern');
    expect(await isDisabled('Save')).toBe(true);
  });

  test('a browser is told that it cannot define formats', async () => {
    const { showDialog, tab } = await openFormatWindow({ format: null, host: 'web' });
    await showDialog({ kind: 'customFormats', ...tab, data: null });
    await waitForText('cannot be defined in a browser');
    expect(document.querySelector('[role=dialog] input')).toBeNull();
    expect(document.body.textContent).not.toContain('on this computer');
  });

  test.each([
    ['seal', (stored: string) => unseal(stored)],
    [null, (stored: string) => stored],
  ])('a new znode is encoded, or needs a confirmation if the encoder is %s', async (encoder, read) => {
    const { harness, connectionId, showDialog, readStored } = await openFormatWindow({ format: { encoder } });
    harness.ensemble.put('/a', '');
    await showDialog({ kind: 'createNode', connectionId, parent: '/a', name: 'new' });
    await fill('Editor', 'text');
    await click('Create');
    if (encoder === null) await click('Save unencoded');
    await waitFor(() => expect(read(readStored('/a/new'))).toBe('text'));
  });

  test('New znode names the value that it is encoding', async () => {
    const { harness, connectionId, showDialog, commands } = await openFormatWindow();
    harness.ensemble.put('/a', '');
    await showDialog({ kind: 'createNode', connectionId, parent: '/a', name: 'new' });
    await fill('Editor', 'text');
    commands.isHeld = true;
    await click('Create');
    await waitForText('Encoding /a/new with Vault');
  });
});
