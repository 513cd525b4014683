/** Tests the undo journal on in-memory logs: recovery from a crash at any write, eviction order, and undo state. */

import { expect, test, vi } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { silentLogger } from '#core/base/logger.ts';
import type { HistoryOperation } from '#app/history/contract/history.ts';
import { UsageError } from '#core/model/errors.ts';
import { formatJournalEntry, parseJournalEntry, type JournalEntry } from '#app/history/service/journal-entry.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import { createFakeClock } from '../../shared/service/fake-clock.ts';
import { createInMemoryLogFolder, type InMemoryLogFolder } from '../../shared/service/memory-logs.ts';
import { CreatedZnodeJournalWriter } from '#core/transfer/write/created-journal.ts';

const operationInfo = { ensemble: 'orders', profileId: 'p1', kind: 'delete', path: '/a' } as const;

function createImage(path: string, data: Uint8Array | null = new Uint8Array([0, 255, 10])): JournalEntry {
  return {
    path,
    action: 'delete',
    data,
    acl: [{ perms: 31, id: { scheme: 'world', id: 'anyone' } }],
    aclMasked: false,
    kind: 'ttl',
    ttlMs: 9_007_199_254_740_993n,
    stat: {
      czxid: -1n,
      mzxid: 0x7fff_ffff_ffff_ffffn,
      ctime: 1n,
      mtime: 2n,
      version: 3,
      cversion: 4,
      aversion: 5,
      ephemeralOwner: -0x8000_0000_0000_0000n,
      dataLength: 3,
      numChildren: 0,
      pzxid: 6n,
    },
    after: null,
  };
}

interface JournalEvents {
  readonly changed: HistoryOperation[];
  readonly forgotten: (readonly string[] | null)[];
}

function openJournal(
  folder: InMemoryLogFolder,
  bytesMax?: number,
): { readonly journal: UndoJournal; readonly events: JournalEvents } {
  const events: JournalEvents = { changed: [], forgotten: [] };
  const journal = new UndoJournal({
    folder,
    clock: createFakeClock(),
    random: createSeededRandom(folder.appends + 1),
    logger: silentLogger,
    onChanged: (operation) => events.changed.push(operation),
    onForgotten: (ids) => events.forgotten.push(ids),
    ...(bytesMax === undefined ? {} : { bytesMax }),
  });
  return { journal, events };
}

async function readEntries(journal: UndoJournal, operationId: string): Promise<JournalEntry[]> {
  const out: JournalEntry[] = [];
  for await (const entry of journal.entries(operationId)) out.push(entry);
  return out;
}

test('an entry round-trips with every byte and all 64 bits of its ids, and an invalid line is rejected', () => {
  for (const data of [null, new Uint8Array(0), new Uint8Array([0, 1, 254, 255])]) {
    const image = createImage('/a "b"\u2028/c', data);
    expect(parseJournalEntry(formatJournalEntry(image))).toEqual(image);
  }
  for (const text of ['', '{', '[]', '{"path":"/a"}', formatJournalEntry(createImage('/a')).replace('"AP8K"', '"?"')]) {
    expect(() => parseJournalEntry(text)).toThrow(/is corrupt/);
  }
});

test('operations are listed newest first with their entries, and an empty operation is not stored', async () => {
  const folder = createInMemoryLogFolder();
  const { journal, events } = openJournal(folder);
  const first = await journal.beginOperation(operationInfo);
  await first.save([createImage('/a'), createImage('/a/b')]);
  await first.save([createImage('/a/c')]);
  await first.end();
  await first.end();
  await (await journal.beginOperation(operationInfo)).end();
  const second = await journal.beginOperation({ ...operationInfo, path: '/z' });
  await second.save([{ ...createImage('/z'), after: 'abc' }]);
  await second.end();
  expect((await journal.operations()).map(({ path, nodes, bytes, state }) => [path, nodes, bytes, state])).toEqual([
    ['/z', 1, 3, 'done'],
    ['/a', 3, 9, 'done'],
  ]);
  expect(events.changed.map(({ nodes }) => nodes)).toEqual([3, 1]);
  expect((await readEntries(journal, second.operationId))[0]?.after).toBe('abc');
  // The journal has the same content after a restart.
  const reopened = openJournal(folder).journal;
  expect(await reopened.operations()).toEqual(await journal.operations());
  expect(await reopened.bytesOnDisk()).toBe(await journal.bytesOnDisk());
  expect((await readEntries(reopened, first.operationId)).map(({ path }) => path)).toEqual(['/a', '/a/b', '/a/c']);
});

test('a discarded entry is removed from an operation of any size', { tags: 'slow' }, async () => {
  const folder = createInMemoryLogFolder();
  const { journal } = openJournal(folder);
  const operation = await journal.beginOperation(operationInfo);
  const data = new Uint8Array(1_000_000);
  const paths = Array.from({ length: 30 }, (_, at) => `/a/${at}`);
  for (const path of paths) await operation.save([createImage(path, data)]);
  operation.discard('/a/0', 'delete');
  await operation.end();

  const reopened = openJournal(folder).journal;
  expect((await readEntries(reopened, operation.operationId)).map(({ path }) => path)).toEqual(paths.slice(1));
  expect(await reopened.operations()).toMatchObject([{ nodes: 29, bytes: 29_000_000 }]);
});

test('acknowledged entries survive a crash at any later write, and the operation is marked as unfinished', async () => {
  const unfinishedStates = new Set<string>();
  for (let failingWrite = 0; failingWrite < 12; failingWrite++) {
    const folder = createInMemoryLogFolder();
    const { journal } = openJournal(folder);
    const recordedPaths: string[] = [];
    folder.failFrom = failingWrite;
    const operation = await journal.beginOperation(operationInfo);
    for (const path of ['/a/1', '/a/2', '/a/3']) {
      const done = await operation.save([createImage(path)]).then(
        () => true,
        () => false,
      );
      if (done) recordedPaths.push(path);
    }
    if (failingWrite > 4) await operation.end();
    folder.failFrom = Number.POSITIVE_INFINITY;
    const restarted = openJournal(folder).journal;
    const found = (await restarted.operations()).find(({ operationId }) => operationId === operation.operationId);
    const paths =
      found === undefined ? [] : (await readEntries(restarted, operation.operationId)).map(({ path }) => path);
    expect(paths).toEqual(recordedPaths);
    expect(found?.nodes ?? 0).toBe(recordedPaths.length);
    if (found !== undefined && failingWrite <= 4) unfinishedStates.add(found.state);
  }
  expect([...unfinishedStates]).toEqual(['kept']);
});

test('the oldest operations are evicted when the journal is full, but never a running one', async () => {
  const folder = createInMemoryLogFolder();
  const { journal, events } = openJournal(folder, 2_000);
  const big = new Uint8Array(400);
  const running = await journal.beginOperation({ ...operationInfo, path: '/running' });
  await running.save([createImage('/running', big)]);
  const ids: string[] = [];
  for (let i = 0; i < 6; i++) {
    const operation = await journal.beginOperation({ ...operationInfo, path: `/n-${i}` });
    await operation.save([createImage(`/n-${i}`, big)]);
    await operation.end();
    ids.push(operation.operationId);
  }
  const remainingPaths = (await journal.operations()).map(({ path }) => path);
  expect(remainingPaths).toContain('/running');
  expect(remainingPaths).toContain('/n-5');
  expect(remainingPaths).not.toContain('/n-0');
  expect(events.forgotten.flat()).toContain(ids[0]);
  expect(await journal.bytesOnDisk()).toBeLessThanOrEqual(2_000);
  expect([...folder.files.keys()].filter((name) => name !== 'index.log').length).toBe(remainingPaths.length);
  await expect(journal.get(ids[0] as string)).rejects.toThrow(/no longer in the undo history/);
});

test('undo state survives a restart, and clearing the journal is permanent', async () => {
  const folder = createInMemoryLogFolder();
  const { journal } = openJournal(folder);
  const operation = await journal.beginOperation(operationInfo);
  await operation.save([createImage('/a'), createImage('/a/b')]);
  await operation.end();
  await journal.markUndone(operation.operationId, [1], false);
  const reopened = openJournal(folder).journal;
  expect(await reopened.get(operation.operationId)).toMatchObject({
    operation: { state: 'partly' },
    undone: new Set([1]),
  });
  await reopened.markUndone(operation.operationId, [0], true);
  expect((await reopened.get(operation.operationId)).operation.state).toBe('undone');
  await reopened.forget(null);
  expect(await reopened.operations()).toEqual([]);
  expect([...folder.files.keys()]).toEqual(['index.log']);
  expect(await openJournal(folder).journal.operations()).toEqual([]);
});

test('clearing a reopened journal removes every operation except a running one', async () => {
  const folder = createInMemoryLogFolder();
  const earlier = await openJournal(folder).journal.beginOperation(operationInfo);
  await earlier.save([createImage('/a')]);
  await earlier.end();
  const { journal } = openJournal(folder);
  await journal.forget(null);
  expect([...folder.files.keys()]).toEqual(['index.log']);
  const running = await journal.beginOperation(operationInfo);
  await running.save([createImage('/a')]);
  await journal.forget(null);
  await running.end();
  expect(await readEntries(journal, running.operationId)).toHaveLength(1);
});

test('the index file is compacted and stays bounded', { tags: 'slow' }, async () => {
  const folder = createInMemoryLogFolder();
  const { journal } = openJournal(folder);
  for (let i = 0; i < 1_200; i++) {
    const operation = await journal.beginOperation(operationInfo);
    await operation.save([createImage('/a')]);
    await operation.end();
    await journal.forget([operation.operationId]);
  }
  expect(folder.files.get('index.log')?.length).toBeLessThan(1_500);
});

test('the newest operation is kept even if it alone exceeds the size limit', async () => {
  const folder = createInMemoryLogFolder();
  const { journal } = openJournal(folder, 2_000);
  const ids: string[] = [];
  for (const bytes of [300, 5_000, 6_000]) {
    const operation = await journal.beginOperation(operationInfo);
    await operation.save([createImage('/a', new Uint8Array(bytes))]);
    await operation.end();
    ids.push(operation.operationId);
  }
  expect((await journal.operations()).map(({ operationId }) => operationId)).toEqual([ids[2]]);
  expect((await readEntries(journal, ids[2] as string))[0]?.data).toHaveLength(6_000);
});

test('a large operation is kept when it ends, even if another one began after it', async () => {
  const { journal } = openJournal(createInMemoryLogFolder(), 2_000);
  const slow = await journal.beginOperation(operationInfo);
  await slow.save([createImage('/a', new Uint8Array(5_000))]);
  const quick = await journal.beginOperation(operationInfo);
  await quick.save([createImage('/b')]);
  await quick.end();
  await slow.end();
  expect(await readEntries(journal, slow.operationId)).toHaveLength(1);
});

test('a damaged operation does not prevent recording new ones', async () => {
  const folder = createInMemoryLogFolder();
  const operation = await openJournal(folder).journal.beginOperation(operationInfo);
  await operation.save([createImage('/a'), createImage('/a/b'), createImage('/a/c')]);
  // Simulate a power failure. The middle of the last write never reached the disk, and the operation was not marked as
  // ended.
  const lines = folder.files.get(`${operation.operationId}.log`) as string[];
  lines[1] = '\0'.repeat(200);
  const { journal } = openJournal(folder);
  const next = await journal.beginOperation(operationInfo);
  await next.save([createImage('/z')]);
  await next.end();
  expect((await journal.operations()).map(({ nodes, state }) => [nodes, state])).toEqual([
    [1, 'done'],
    [2, 'kept'],
  ]);
  expect((await readEntries(journal, operation.operationId)).map(({ path }) => path)).toEqual(['/a', '/a/c']);
});

// Each case has a different number of earlier operations. As a result, a different kind of index entry triggers the
// compaction in each case.
test.each([1, 2, 3])(
  'compacting the index neither loses nor restores an operation, with %i earlier operations',
  async (others) => {
    const folder = createInMemoryLogFolder();
    const { journal } = openJournal(folder);
    const recordOperation = async (): Promise<string> => {
      const operation = await journal.beginOperation(operationInfo);
      await operation.save([createImage('/a')]);
      await operation.end();
      return operation.operationId;
    };
    const expectSameAfterRestart = async (): Promise<void> => {
      if ((folder.files.get('index.log')?.length ?? 0) < 20)
        expect(await openJournal(folder).journal.operations()).toEqual(await journal.operations());
    };
    for (let i = 0; i < others; i++) await recordOperation();
    for (let i = 0; i < 340; i++) {
      const operationId = await recordOperation();
      await expectSameAfterRestart();
      await journal.forget([operationId]);
      await expectSameAfterRestart();
    }
  },
);

test('a write succeeds when the index cannot be compacted', async () => {
  const folder = createInMemoryLogFolder();
  await folder.log('index.log').append(Array.from({ length: 1_001 }, () => '{"forget":[]}'));
  const replace = vi.fn(() => Promise.reject(new UsageError('FileFailed', 'the file is in use')));
  const { journal } = openJournal({ ...folder, log: (name) => Object.assign(folder.log(name), { replace }) });
  const operation = await journal.beginOperation(operationInfo);
  await operation.save([createImage('/a')]);
  await operation.end();
  expect(replace).toHaveBeenCalledOnce();
  expect(await openJournal(folder).journal.operations()).toMatchObject([{ state: 'done', nodes: 1 }]);
});

test('an undo reports a failed background write of its record at the next flush and at its end', async () => {
  const operation = await openJournal(createInMemoryLogFolder()).journal.beginOperation(operationInfo);
  vi.spyOn(operation, 'save').mockRejectedValueOnce(new UsageError('FileFailed', 'the disk is full'));
  const recorder = new CreatedZnodeJournalWriter(operation);
  recorder.add(createImage('/a'));
  await expect(recorder.flush()).rejects.toThrow('the disk is full');
  await expect(recorder.flush()).rejects.toThrow('the disk is full');
});

test('passwords that are stored in auth entries are removed once', async () => {
  const folder = createInMemoryLogFolder();
  const { crc: _crc, ...image } = JSON.parse(formatJournalEntry(createImage('/a'))) as Record<string, unknown>;
  const stored = {
    create: { ...image, acl: [{ perms: 31, id: { scheme: 'auth', id: 'bob:hunter2' } }] },
    setAcl: { ...image, after: 'auth:[[31,"auth","bob:hunter2"]]' },
  };
  for (const [kind, entry] of Object.entries(stored)) {
    const op = { ...operationInfo, kind, operationId: kind, atMs: 1, nodes: 1, bytes: 3, state: 'done' };
    await folder.log('index.log').append([JSON.stringify({ op })]);
    await folder.log(`${kind}.log`).append([JSON.stringify(entry), 'damaged']);
  }
  const { journal } = openJournal(folder);
  const lines = [];
  for (const id of Object.keys(stored)) for await (const line of journal.lines(id)) lines.push(line);
  expect(lines.join()).not.toContain('hunter2');
  expect(lines.map((line) => journal.parse(line, '')?.path)).toEqual(['/a', undefined, '/a', undefined]);
  const { appends } = folder;
  await openJournal(folder).journal.operations();
  expect(folder.appends).toBe(appends);
});
