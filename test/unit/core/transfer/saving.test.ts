/** Tests that a job saves whatever it destroys, that it asks before it reads many large values, and what an undo restores. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { OPEN_ACL, type Acl } from '#core/model/acl.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ConflictPolicy, JobOptions, JobSpec } from '#core/transfer/api.ts';
import { createHome, recordArchive, undoArchivedJob } from '#test/support/archived-undo.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
} from './engine-helpers.ts';

const KINDS = ['delete', 'deleteMatches', 'move'] as const;
type Kind = (typeof KINDS)[number];

const LARGE_VALUE = new Uint8Array(900_000);

const withPerms = (perms: number): Acl[] => [{ perms, id: { scheme: 'world', id: 'anyone' } }];

function createTree(paths: readonly string[], data: string | Uint8Array = 'old'): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  ensemble.put('/t');
  for (const path of paths) ensemble.put(`/t/${path}`, data);
  return ensemble;
}

const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => `n${10_000 + index}`);

function createSpec(kind: Kind, ensemble: FakeTransferEnsemble, archive?: MemoryExportFile): JobSpec {
  const at = createLiveEnsembleSubtreeRef(ensemble.source(), '/t');
  if (kind === 'delete') return { kind, at, archive };
  if (kind === 'move') return { kind, from: at, to: { ...at, path: '/u' }, policy: 'stop', archive };
  const options = { keepNewest: 0, includeInUse: false, zoneMinutes: 0, baseline: null };
  return { kind, at, filter: 'name n*', archive: archive ?? null, ...options };
}

/** Lets everyone read the znode, but only another user sees the digest hash. */
const HIDDEN_ACL: Acl[] = [...withPerms(15), { perms: 31, id: { scheme: 'digest', id: 'app:aGFzaA==' } }];
const NO_JOURNAL = { before: null };
const ASKS = { accepts: [] };

function undo(
  kind: Kind,
  ensemble: FakeTransferEnsemble,
  file: MemoryExportFile,
  policy: ConflictPolicy = 'unchanged',
  edited = false,
) {
  const input = { name: file.name, chunks: () => file.chunks(), edited };
  const from = createExportFileSubtreeRef(input, kind === 'move' ? 'source' : '');
  const to = createLiveEnsembleSubtreeRef(ensemble.source(), '/t');
  return runTransferJob({ kind: 'write', from, to, only: null, policy, removeExtra: false });
}

class FailingFile extends MemoryExportFile {
  writesLeft = 0;

  override write(lines: Uint8Array): Promise<void> {
    return this.writesLeft-- > 0 ? super.write(lines) : Promise.reject(new UsageError('FileFailed', 'disk full'));
  }
}

describe.each(KINDS)('the archive of %s', (kind) => {
  test.each([
    ['12,000 znodes', 12_000, 'old'],
    ['165 values of 100 kB', 165, 'x'.repeat(100_000)],
  ])('restores all of %s', async (_title, count, data) => {
    const ensemble = createTree(numbered(count), data);
    const before = ensemble.dump('/t');
    const file = new MemoryExportFile();

    await runTransferJob(createSpec(kind, ensemble, file), {}, NO_JOURNAL);
    expect(ensemble.dump('/t').size).toBeLessThan(2);

    await undo(kind, ensemble, file);
    expect(ensemble.dump('/t')).toEqual(before);
  });

  test.each([0, 3])('stops its job if it fails after %i writes, and a resumed job completes it', async (writesLeft) => {
    const ensemble = createTree(numbered(9_000));
    const before = ensemble.dump('/t');
    const deps = { ...NO_JOURNAL, log: new MemoryAppendLog() };
    const file = Object.assign(new FailingFile(), { writesLeft });

    const stopped = await runTransferJob(createSpec(kind, ensemble, file), {}, deps);
    expect(stopped.end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'FileFailed' } });

    const resumed = new MemoryExportFile(file.bytes);
    const { end } = await runTransferJob(createSpec(kind, ensemble, resumed), ASKS, deps);
    expect([end.state, ensemble.dump('/t').size < 2]).toEqual(['done', true]);

    await undo(kind, ensemble, resumed);
    expect(ensemble.dump('/t')).toEqual(before);
  });
});

describe.each([
  ['delete', {}],
  ['deleteMatches', {}],
  ['deleteMatches', { subtrees: true }],
] as const)('%s with %j and a znode whose ACL is hidden', (kind, fields) => {
  async function deleteTree(archive: MemoryExportFile | undefined, options: Partial<JobOptions>, deps = {}) {
    const ensemble = createTree(['n1', 'n2', 'n2/n3']);
    ensemble.put('/t/n2/n4', 'old', HIDDEN_ACL);
    const before = ensemble.dump('/t');
    const { end } = await runTransferJob({ ...createSpec(kind, ensemble, archive), ...fields }, options, deps);
    return { ensemble, before, skipped: end.progress.leftOut['aclHidden'], left: [...ensemble.dump('/t').keys()] };
  }
  const kept = 'subtrees' in fields ? ['', 'n2', 'n2/n3', 'n2/n4'] : ['', 'n2', 'n2/n4'];

  test('skips it, and the archive restores the others', async () => {
    const file = new MemoryExportFile();
    const { ensemble, before, skipped, left } = await deleteTree(file, {}, NO_JOURNAL);
    expect([skipped, left]).toEqual([1, kept]);

    await undo(kind, ensemble, file);
    expect(ensemble.dump('/t')).toEqual(before);
  });

  test('skips it with a journal, and in a dry run', async () => {
    expect(await deleteTree(undefined, {})).toMatchObject({ skipped: 1, left: kept });
    expect(await deleteTree(undefined, { dryRun: true, isUndoable: true }, NO_JOURNAL)).toMatchObject({ skipped: 1 });
  });

  test('deletes it without an undo', async () => {
    const { skipped, left } = await deleteTree(undefined, {}, NO_JOURNAL);
    expect([skipped, left]).toEqual([undefined, kind === 'delete' ? [] : ['']]);
  });
});

test.each([
  ['skips', {}, ['', 'a']],
  ['skips', { isUndoable: true, dryRun: true }, ['', 'a', 'z']],
  ['deletes', null, []],
])('a deletion %s an unreadable znode with the undo options %j', async (verb, options, left) => {
  const ensemble = createTree(['z']);
  ensemble.put('/t/a', 'secret', withPerms(16));
  const deps = options === null ? NO_JOURNAL : {};

  const { end } = await runTransferJob(createSpec('delete', ensemble), { ephemerals: true, ...options }, deps);

  expect(end.progress.leftOut['unreadable']).toBe(verb === 'skips' ? 1 : undefined);
  expect([...ensemble.dump('/t').keys()]).toEqual(left);
});

test('a mirror keeps an extra znode whose ACL is hidden, but an undo deletes one that its job has created', async () => {
  const ensemble = createTree([]);
  ensemble.put('/empty');
  ensemble.put('/source');
  const to = createLiveEnsembleSubtreeRef(ensemble.source(), '/t');
  const write = { kind: 'write', to, only: null, policy: 'overwrite', removeExtra: true } as const;
  const exported = new MemoryExportFile();
  ensemble.put('/source/n1', 'new', [...withPerms(31), ...HIDDEN_ACL.slice(1)]);
  await runTransferJob({ kind: 'export', from: { ...to, path: '/source' }, to: exported });
  const text = Buffer.from(exported.bytes).toString();
  const edited = new MemoryExportFile(Buffer.from(text.replaceAll(/(world:anyone:cdrw)a(.*digest)/g, '$1$2')));
  const toSource = (file: MemoryExportFile) =>
    createExportFileSubtreeRef({ name: file.name, chunks: () => file.chunks(), edited: true }, '');
  const archive = new MemoryExportFile();
  await runTransferJob({ ...write, from: toSource(edited), archive });

  const mirror = await runTransferJob({ ...write, from: { ...to, path: '/empty' } });
  expect(mirror.end.progress.leftOut).toMatchObject({ aclHidden: 1 });

  await runTransferJob({ ...write, from: toSource(archive), policy: 'unchanged' });
  expect([...ensemble.dump('/t').keys()]).toEqual(['']);
});

/** Runs a deletion of `/t`, and returns the number of large values that it reads, in all and at once. */
async function deleteAndCountReads(ensemble: FakeTransferEnsemble, spec: JobSpec, options: Partial<JobOptions> = ASKS) {
  const reads = { count: 0, inFlight: 0, mostInFlight: 0 };
  const source = ensemble.source();
  const open = async () => {
    const client = await source.open();
    const getData = client.getData.bind(client);
    client.getData = (path, readOptions) => {
      if ((readOptions?.replyBytes ?? 0) <= 65_536) return getData(path, readOptions);
      reads.count++;
      reads.mostInFlight = Math.max(reads.mostInFlight, ++reads.inFlight);
      return getData(path, readOptions).finally(() => reads.inFlight--);
    };
    return client;
  };

  const at = createLiveEnsembleSubtreeRef({ ...source, open }, '/t');
  const { end } = await runTransferJob({ ...spec, at } as JobSpec, options, NO_JOURNAL);
  return { ...reads, code: end.failure?.code, deleted: end.progress.counts.remove, bytes: end.largeValueBytes };
}

describe.each([
  ['delete', {}],
  ['deleteMatches', {}],
  ['deleteMatches', { subtrees: true }],
] as const)('the large values of %s with %j', (kind, fields) => {
  const root = kind === 'delete' ? 1 : 0;
  const toSpec = (ensemble: FakeTransferEnsemble, file?: MemoryExportFile) => ({
    ...createSpec(kind, ensemble, file),
    ...fields,
  });

  /** By default, the small znodes in front of the large ones fill more than one batch. */
  function createLargeTree(count: number, bytes: number, smallCount = 3_000): FakeTransferEnsemble {
    const ensemble = createTree(numbered(smallCount), 'small');
    for (let index = 0; index < count; index++) ensemble.put(`/t/n9${index}`, new Uint8Array(bytes).fill(97));
    return ensemble;
  }

  test('end the job above 4 MB, before it reads one or deletes the small znodes in front of them', async () => {
    const ensemble = createLargeTree(5, 800_001);

    const result = await deleteAndCountReads(ensemble, toSpec(ensemble, new MemoryExportFile()));

    expect(result).toMatchObject({ code: 'LargeValues', count: 0, deleted: 0 });
    expect(ensemble.dump('/t').size).toBe(3_006);
  });

  test.each([
    ['up to 4 MB', 10, 400_000, ASKS, 10, 2],
    ['of up to 64 KiB each', 70, 65_536, ASKS, 0, 0],
    ['above 4 MB, on request', 15, 300_000, {}, 15, 3],
  ])('are saved %s, 1 MiB at a time', async (_title, count, bytes, options, reads, mostInFlight) => {
    const ensemble = createLargeTree(count, bytes, 300);
    const before = ensemble.dump('/t');
    const file = new MemoryExportFile();

    const result = await deleteAndCountReads(ensemble, toSpec(ensemble, file), options);
    expect(result).toMatchObject({ count: reads, mostInFlight, deleted: 300 + count + root });

    await undo(kind, ensemble, file);
    expect(ensemble.dump('/t')).toEqual(before);
  });

  test('stay unread without an archive, and in a dry run, which adds them up', async () => {
    const ensemble = createLargeTree(5, 900_000);
    const dryRun = { ...ASKS, dryRun: true, isUndoable: true };

    expect(await deleteAndCountReads(ensemble, toSpec(ensemble), dryRun)).toMatchObject({ count: 0, bytes: 4_500_000 });
    expect(await deleteAndCountReads(ensemble, toSpec(ensemble))).toMatchObject({ count: 0, deleted: 3_005 + root });
  });
});

describe('a filtered deletion of large values', () => {
  test('counts and reads only the matches that it deletes', async () => {
    const ensemble = createTree(numbered(20), LARGE_VALUE);
    const spec = { ...createSpec('deleteMatches', ensemble, new MemoryExportFile()), keepNewest: 18 };

    expect(await deleteAndCountReads(ensemble, spec)).toMatchObject({ count: 2, deleted: 2 });
  });

  test('needs no choice if its filter reads the values anyway', async () => {
    const ensemble = createTree(numbered(6), 'needle'.padEnd(900_000));
    const spec = { ...createSpec('deleteMatches', ensemble, new MemoryExportFile()), filter: 'value contains needle' };

    expect(await deleteAndCountReads(ensemble, spec)).toMatchObject({ count: 6, deleted: 6 });
  });

  test('saves them in a journal too', async () => {
    const ensemble = createTree(['n1'], LARGE_VALUE);

    const { images } = await runTransferJob(createSpec('deleteMatches', ensemble));

    expect(images.map(({ data }) => data?.length)).toEqual([LARGE_VALUE.length]);
  });

  test('does not archive a match that another client deletes before its value is read', async () => {
    const ensemble = createTree(['n1', 'n2'], LARGE_VALUE);
    const other = await ensemble.source().open();
    ensemble.after = (operation, path) => {
      if (operation === 'getData' && path === '/t/n1') void other.delete('/t/n2', -1);
    };
    const file = new MemoryExportFile();

    await deleteAndCountReads(ensemble, createSpec('deleteMatches', ensemble, file));
    ensemble.after = () => undefined;
    await undo('deleteMatches', ensemble, file);

    expect([...ensemble.dump('/t').keys()]).toEqual(['', 'n1']);
  });
});

describe.each(['marked', 'unmarked'])('the undo of a filtered deletion with %s ancestors', (ancestors) => {
  function undoMatches(ensemble: FakeTransferEnsemble, file: MemoryExportFile, policy: ConflictPolicy) {
    const home = createHome();
    const conflicts = policy === 'overwrite' ? policy : 'leave';
    return undoArchivedJob(home, recordArchive(home, 'delete', '/t', file.bytes), ensemble.source(), { conflicts });
  }

  async function deleteMatches() {
    const ensemble = createTree(['emptied', 'emptied/n1', 'p', 'p/keep', 'p/n2', 'n3', 'n3/n4']);
    const before = ensemble.dump('/t');
    const file = new MemoryExportFile();
    await runTransferJob(createSpec('deleteMatches', ensemble, file));
    if (ancestors === 'unmarked')
      file.bytes = Buffer.from(Buffer.from(file.bytes).toString().replaceAll(',"ancestor":true', ''));
    return { ensemble, before, file, client: await ensemble.source().open() };
  }

  test.each([
    ['unchanged', { create: 3, change: 0, same: 0, leave: 1 }],
    ['overwrite', { create: 3, change: 1, same: 0, leave: 0 }],
  ] as const)('with the policy %s counts and writes only the deleted znodes', async (policy, counts) => {
    const { ensemble, file, client } = await deleteMatches();
    for (const path of ['/t', '/t/emptied']) await client.setData(path, Buffer.from('later'), -1);
    for (const path of ['/t/p/keep', '/t/p']) await client.delete(path, -1);
    for (const path of ['/t/p', '/t/n3']) ensemble.put(path, 'later', OPEN_ACL);
    const later = ensemble.dump('/t');
    expect((await undoMatches(ensemble, file, policy)).end.progress.counts).toMatchObject(counts);
    const changed = [...later].filter(([path, text]) => ensemble.dump('/t').get(path) !== text).map(([path]) => path);
    expect(changed).toEqual(policy === 'overwrite' ? ['n3'] : []);
  });

  test("does not warn about an ancestor's sequence counter", async () => {
    const { ensemble, file } = await deleteMatches();
    const { end } = await undoMatches(ensemble, file, 'unchanged');
    expect([end.progress.counts.create, end.counters]).toEqual([4, undefined]);
  });

  test('recreates a missing ancestor with its data', async () => {
    const { ensemble, before, file, client } = await deleteMatches();
    await client.delete('/t/emptied', -1);
    await undoMatches(ensemble, file, 'unchanged');
    expect(ensemble.dump('/t')).toEqual(before);
  });

  if (ancestors === 'marked')
    test('keeps an emptied ancestor that another client has recreated', async () => {
      const { ensemble, file, client } = await deleteMatches();
      await client.delete('/t/emptied', -1);
      ensemble.put('/t/emptied', 'later');
      const { end } = await undoMatches(ensemble, file, 'overwrite');
      expect(end.progress.counts).toMatchObject({ create: 4, change: 0 });
    });
});
