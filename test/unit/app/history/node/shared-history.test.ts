/** Tests the history that the window and the commands share, on a real data folder. Each journal stands for a process. */

import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { getUndoId } from '#app/history/contract/history.ts';
import { createArchivedChanges } from '#app/history/node/archived-changes.ts';
import { createHistoryLocks, openCommandHistory, openWindowHistory } from '#app/history/node/history-folders.ts';
import { UndoJournal, type NewHistoryOperationFields } from '#app/history/service/journal.ts';
import { createPlaceholderBeforeImage, UNKNOWN_STAT } from '#app/history/service/read-before-image.ts';
import { silentLogger } from '#core/base/logger.ts';
import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { hashNodeData } from '#core/transfer/hashes.ts';
import { createEntryName } from '#platform/files/trash.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '../../../../support/process-guard.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';

const MAX_BYTES = 10_000;
/** It exceeds the limit even after compression. */
const LARGE = Array.from({ length: MAX_BYTES / 16 }, (_, at) => hashNodeData(tools, encodeUtf8(`${at}`))).join('');

let home: string;
let clock: ReturnType<typeof createFakeClock>;
beforeEach(() => {
  home = createTemporaryDirectory('history');
  clock = createFakeClock();
});
afterEach(() => removeTemporaryDirectory(home));

function startProcess(kind: 'window' | 'command') {
  const [own, other] =
    kind === 'window' ? [openWindowHistory, openCommandHistory] : [openCommandHistory, openWindowHistory];
  const listOtherFolders = vi.fn(() => Promise.resolve([other(home)]));
  const journal = new UndoJournal({
    folder: own(home),
    listOtherFolders,
    hashData: (data) => hashNodeData(tools, data),
    clock,
    random: cryptoRandomGenerator,
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
    bytesMax: MAX_BYTES,
  });

  async function begin(
    path: string,
    [before, after] = ['old', 'new'],
    fields: Partial<NewHistoryOperationFields> = {},
  ) {
    await clock.advance(1);
    const writer = await journal.beginOperation({
      ensemble: 'orders',
      profileId: kind,
      kind: 'setData',
      path,
      ...fields,
    });
    const image = createPlaceholderBeforeImage(path, 'setData', UNKNOWN_STAT);
    await writer.save([{ ...image, data: encodeUtf8(before), after: hashNodeData(tools, encodeUtf8(after)) }]);
    return writer;
  }
  async function record(...args: Parameters<typeof begin>): Promise<string> {
    const writer = await begin(...args);
    await writer.end();
    return writer.operationId;
  }
  const list = async (): Promise<string[]> =>
    (await journal.listAll()).map(({ path, state, origin = 'window' }) => `${path} ${state} ${origin}`);
  return { journal, begin, record, list, listOtherFolders };
}

test('large records are compressed, and a damaged block costs only its own entries', async () => {
  const window = startProcess('window');
  const writer = await window.begin('/first');
  const image = {
    ...createPlaceholderBeforeImage('/', 'delete', UNKNOWN_STAT),
    data: encodeUtf8('value'),
    after: null,
  };
  for (const name of ['a', 'b'])
    await writer.save(Array.from({ length: 500 }, (_, at) => ({ ...image, path: `/${name}${at}` })));
  await writer.end();

  const file = join(home, 'history', `${writer.operationId}.log`);
  const text = readFileSync(file, 'utf8');
  expect([await window.journal.bytesOnDisk(), text.length < 1_001 * 20]).toEqual([text.length, true]);
  expect(readFileSync(join(home, 'history/index.log'), 'utf8')).toContain('{"version":2}');

  writeFileSync(file, text.replace(/(?<=z500:.{100}).{4}/, '////'));
  const found: string[] = [];
  for await (const { index, path } of startProcess('command').journal.entries(writer.operationId))
    found.push(`${index} ${path}`);
  expect([found.length, found[0], found[1]]).toEqual([501, '0 /first', '501 /b0']);
});

const UNDO = () => Promise.resolve('undone');

test('the window and a command list the changes of both, newest first, and see each other’s undos', async () => {
  const window = startProcess('window');
  const command = startProcess('command');
  const first = await window.record('/a');
  const second = await command.record('/b');
  await window.record('/c');
  expect(await window.list()).toEqual(['/c done window', '/b done command', '/a done window']);

  await command.journal.markUndone(first, [0], true);
  await window.journal.markUndone(second, [0], true);
  await window.record('/d');
  const expected = ['/d done window', '/c done window', '/b undone command', '/a undone window'];
  for (const each of [window, command, startProcess('window')]) expect(await each.list()).toEqual(expected);
});

test('a command that only writes does not open the window’s store', async () => {
  const command = startProcess('command');
  await command.journal.get(await command.record('/a'));
  expect(command.listOtherFolders).not.toHaveBeenCalled();
});

test('an undo belongs to the connection of its original, and its redo reopens that in the other store', async () => {
  const window = startProcess('window');
  const command = startProcess('command');
  const original = await window.record('/a');
  const undo = await command.record('/a', ['new', 'old'], { kind: 'undo', undoes: original });
  await command.journal.markUndone(original, [0], true);
  expect((await command.journal.get(undo)).operation.profileId).toBe('window');

  await window.list();
  await window.journal.markUndone(undo, [0], true);
  expect(await command.list()).toEqual(['/a undone command', '/a done window']);
});

test('a running change is neither undone nor cleared by another process until it has ended', async () => {
  const window = startProcess('window');
  const command = startProcess('command');
  const running = await command.begin('/a');
  await expect(window.journal.withPinned(running.operationId, UNDO)).rejects.toMatchObject({ code: 'AlreadyRunning' });
  await window.journal.forget(null);
  expect(await window.list()).toEqual(['/a kept command']);

  await running.end();
  expect(await window.journal.withPinned(running.operationId, UNDO)).toBe('undone');
  await window.journal.forget(null);
  expect(await command.list()).toEqual([]);
});

test('a change whose process was killed is counted, and can be undone', async () => {
  const id = await startProcess('command').record('/a');
  const index = join(home, 'console/history/index.log');
  writeFileSync(index, readFileSync(index, 'utf8').replace(/^\{"end".*$/m, ''));
  mkdirSync(join(home, 'running', getUndoId({ operationId: id })));

  const { journal } = startProcess('window');
  expect((await journal.get(id)).operation).toMatchObject({ state: 'kept', nodes: 1 });
  expect(await journal.withPinned(id, UNDO)).toBe('undone');

  // The next process must know its size too, or it would refuse to finish the undo.
  await journal.markUndone(id, [], false);
  expect((await startProcess('command').journal.get(id)).operation).toMatchObject({ state: 'partly', nodes: 1 });
});

test('a change that is being undone is not undone again, cleared or evicted by another process', async () => {
  const window = startProcess('window');
  const command = startProcess('command');
  const id = await window.record('/a');
  await command.journal.withPinned(id, async () => {
    await expect(window.journal.withPinned(id, UNDO)).rejects.toMatchObject({ code: 'AlreadyRunning' });
    await window.journal.forget(null);
    await window.record('/large', [LARGE, '']);
  });
  expect(await window.list()).toEqual(['/large done window', '/a done window']);

  await window.record('/last', [LARGE, '']);
  expect(await window.list()).toEqual(['/last done window']);
});

test('a command evicts the ended changes of commands, but no running one and none of the window', async () => {
  await startProcess('window').record('/window');
  await startProcess('command').record('/ended');
  const running = await startProcess('command').begin('/running');
  const command = startProcess('command');
  await command.list();
  await command.record('/large', [LARGE, '']);
  expect(await command.list()).toEqual(['/large done command', '/running kept command', '/window done window']);
  await running.end();
});

test('the window’s compaction keeps what a command has appended to its index', async () => {
  const window = startProcess('window');
  const command = startProcess('command');
  const first = await window.record('/a');
  const second = await window.record('/b');
  const index = join(home, 'history/index.log');
  appendFileSync(index, '{"cleaned":[]}\n'.repeat(1_000));
  await window.list();

  await command.journal.markUndone(first, [0], true);
  expect(readFileSync(index, 'utf8')).toContain('cleaned');
  await window.journal.markUndone(second, [], false);
  expect(readFileSync(index, 'utf8')).not.toContain('cleaned');
  expect(await startProcess('window').list()).toEqual(['/b partly window', '/a undone window']);
});

test('an unreadable store of the commands is reported, and leaves the window’s history usable', async () => {
  await startProcess('command').record('/b');
  appendFileSync(join(home, 'console/history/index.log'), '{"version":3}\n');
  const window = startProcess('window');
  await window.record('/a');
  expect([await window.list(), window.journal.problems.map(({ code }) => code)]).toEqual([
    ['/a done window'],
    ['StoreFailed'],
  ]);
});

describe('a resumed job', () => {
  const JOB = { kind: 'transfer', jobId: 'job' } as const;

  test('is one operation, whose entries are undone in the right runs', async () => {
    const { journal, record } = startProcess('window');
    const id = await record('/a', undefined, JOB);
    await record('/b', undefined, JOB);
    expect(await journal.operations()).toMatchObject([{ operationId: id, nodes: 2, state: 'done' }]);

    await journal.markUndone(id, [1], false);
    expect(await startProcess('command').journal.get(id)).toMatchObject({ undone: new Set([1]) });
    await journal.forget([id]);
    expect(await journal.operations()).toEqual([]);
  });

  test.each([
    ['its own write', 'first', 'original'],
    ['another client’s write', 'theirs', 'theirs'],
  ])('that has overwritten %s restores the right value', async (_name, overwritten, restored) => {
    const { journal, record } = startProcess('window');
    const id = await record('/a', ['original', 'first'], JOB);
    await record('/a', [overwritten, 'second'], JOB);
    const entries = [];
    for await (const { data, after } of journal.entries(id)) entries.push([decodeUtf8(data!), after]);
    expect(entries.at(-1)).toEqual([restored, hashNodeData(tools, encodeUtf8('second'))]);
  });

  test('is running before it has recorded anything', async () => {
    const { journal, record } = startProcess('window');
    const id = await record('/a', undefined, JOB);
    const resumed = await journal.beginOperation({
      ensemble: 'orders',
      profileId: 'window',
      path: '/b',
      ...JOB,
    });

    await expect(startProcess('command').journal.withPinned(id, UNDO)).rejects.toMatchObject({
      code: 'AlreadyRunning',
    });
    await resumed.end();
    expect(await startProcess('command').journal.withPinned(id, UNDO)).toBe('undone');
  });

  test('does not start while a command is undoing its earlier run', async () => {
    const window = startProcess('window');
    const id = await window.record('/a', undefined, JOB);
    await startProcess('command').journal.withPinned(id, () =>
      expect(window.record('/b', undefined, JOB)).rejects.toMatchObject({ code: 'AlreadyRunning' }),
    );
  });
});

describe('clearing the archives', () => {
  function recordJob(archive: string, state = 'done') {
    const recordFile = join(home, 'undo', createEntryName('.json', 4));
    const steps = [{ side: 'TO', connect: ['zk:2181'], path: '/a', options: [] }];
    const record = {
      version: 1,
      atMs: 1,
      kind: 'delete',
      ensemble: 'zk:2181',
      path: '/a',
      state,
      archive,
      job: 'j',
      steps,
    };
    for (const [file, text] of [
      [archive, 'x'],
      [recordFile, JSON.stringify(record)],
    ] as const) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
    return { recordFile, id: recordFile.slice(-13, -5) };
  }
  const inTrash = (): string => join(home, 'trash', createEntryName('.jsonl.gz'));

  test('deletes an automatic archive, but not the file of --archive', async () => {
    const files = [inTrash(), join(home, 'mine', basename(inTrash()))];
    for (const file of files) recordJob(file);
    const archives = createArchivedChanges(home);
    const listed = { origin: 'command', kind: 'delete', target: { servers: ['zk:2181'] } };
    expect(await archives.list()).toMatchObject([listed, listed]);

    await archives.forget(null);
    expect([await archives.list(), files.map((file) => existsSync(file))]).toEqual([[], [false, true]]);
  });

  test('keeps a job that can be resumed, and one that is being undone', async () => {
    const { recordFile } = recordJob(inTrash(), 'unfinished');
    mkdirSync(join(home, 'transfers/j'), { recursive: true });
    writeFileSync(join(home, 'transfers/j/undo-record'), basename(recordFile));
    const lock = await createHistoryLocks(home).acquire(recordJob(inTrash()).id);

    await createArchivedChanges(home).forget(null);
    await lock?.release();
    expect(await createArchivedChanges(home).list()).toHaveLength(2);
  });
});
