/** Tests that importing the archive of a job reverts that job, wherever it stopped. */
// @module-tag slow

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { OPEN_ACL } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { UsageError } from '#core/model/errors.ts';
import type { ConflictPolicy, JobSpec } from '#core/transfer/api.ts';
import { indexExportFile } from '#core/transfer/format/index-file.ts';
import { validateExportFile } from '#core/transfer/format/open.ts';
import { JobResumeLog } from '#core/transfer/job-log.ts';
import { nodeJsTransferPlatformUtils as tools } from '#platform/transfer/tools.ts';
import {
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  listJobOutcomesForPath,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';
import { createInMemoryExportInput } from './memory-export.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const PRIVATE = [{ perms: 31, id: ALICE }];
const WRITES = /^(create|setData|setACL|delete|multi$)/i;
type Kind = 'write' | 'move' | 'delete';

function createTrees(parents: number): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(parents));
  for (const root of ['/src', '/dst']) {
    ensemble.put(root);
    const acl = root === '/src' ? PRIVATE : OPEN_ACL;
    for (let i = 0; i < parents; i++) {
      const parent = `${root}/p${i}`;
      ensemble.put(parent);
      ensemble.put(`${parent}/acl`, 'same', acl);
      ensemble.put(`${parent}/both`, root, acl);
      ensemble.put(`${parent}/data`, root);
      ensemble.put(`${parent}/null`, root === '/src' ? '' : null);
      ensemble.put(`${parent}${root}`, root, PRIVATE);
      ensemble.put(`${parent}${root}/child`, Uint8Array.of(0xff, i));
    }
  }
  return ensemble;
}

const at = (ensemble: FakeTransferEnsemble, path: string) =>
  createLiveEnsembleSubtreeRef(ensemble.source({ ids: [ALICE] }), path);

function createSpec(ensemble: FakeTransferEnsemble, kind: Kind, archive: MemoryExportFile): JobSpec {
  const sides = { from: at(ensemble, '/src'), to: at(ensemble, '/dst'), policy: 'overwrite', archive } as const;
  if (kind === 'delete') return { kind, at: sides.to, archive };
  return kind === 'move' ? { kind, ...sides } : { kind, ...sides, removeExtra: true, only: null };
}

function importArchive(
  ensemble: FakeTransferEnsemble,
  file: MemoryExportFile,
  below = '',
  policy: ConflictPolicy = 'unchanged',
) {
  const from = createExportFileSubtreeRef(
    { ...createInMemoryExportInput(file.bytes, 5_000), edited: file.dead },
    below,
  );
  const to = at(ensemble, below === 'source' ? '/src' : '/dst');
  return runTransferJob({ kind: 'write', from, to, policy, removeExtra: true, only: null });
}

async function restore(ensemble: FakeTransferEnsemble, kind: Kind, file: MemoryExportFile): Promise<void> {
  for (const below of kind === 'move' ? ['source', 'destination'] : ['']) {
    const { end, items } = await importArchive(ensemble, file, below);
    expect([end.failure, items.filter(({ action }) => action === 'fail' || action === 'leave')]).toEqual([null, []]);
  }
}

/** Kills a job after a number of write requests, and returns only what was durable at that moment. */
function crash(
  ensemble: FakeTransferEnsemble,
  kind: Kind,
  writes: number,
): Promise<{ file: MemoryExportFile; log: MemoryAppendLog }> {
  const file = new MemoryExportFile();
  const log = new MemoryAppendLog();
  return new Promise((resolve, reject) => {
    let left = writes;
    ensemble.after = (operation) => {
      if (!WRITES.test(operation) || --left !== 0) return;
      for (const session of ensemble.sessions) session.dead = true;
      const durable = Object.assign(new MemoryExportFile(file.bytes.slice(0, file.durable)), { dead: true });
      resolve({ file: durable, log: new MemoryAppendLog(log.lines) });
    };
    void startTransferJob(createSpec(ensemble, kind, file), {}, { log })
      .job.run()
      .then(() => reject(new Error('the job ended before the crash')));
  });
}

async function resume(
  ensemble: FakeTransferEnsemble,
  kind: Kind,
  { file, log }: Awaited<ReturnType<typeof crash>>,
): Promise<void> {
  file.dead = false;
  const { end } = await runTransferJob(createSpec(ensemble, kind, file), {}, { log });
  expect([end.failure, file.finished]).toEqual([null, true]);
}

describe.each([
  ['write', [1, 2, 300, 800]],
  ['move', [1, 2, 650, 1_000]],
  ['delete', [1, 300, 500]],
] as const)('the archive of a %s job', (kind, crashPoints) => {
  test.each([true, false])('restores data, ACLs and existence (acl: %s)', async (acl) => {
    const ensemble = createTrees(3);
    const file = new MemoryExportFile();
    const before = ensemble.dump('/');
    await runTransferJob(createSpec(ensemble, kind, file), { acl, dryRun: true });
    expect(file.bytes).toHaveLength(0);
    await runTransferJob(createSpec(ensemble, kind, file), { acl });
    expect(ensemble.dump('/')).not.toEqual(before);
    for (let i = 0; i < 2; i++) {
      await restore(ensemble, kind, file);
      expect(ensemble.dump('/')).toEqual(before);
    }
  });

  test.each(crashPoints)('restores after a crash at write %i, with or without a resume', async (writes) => {
    for (const resumes of [false, true]) {
      const ensemble = createTrees(writes < 10 ? 3 : 100);
      const before = ensemble.dump('/');
      const crashed = await crash(ensemble, kind, writes);
      if (resumes) await resume(ensemble, kind, crashed);
      await restore(ensemble, kind, crashed.file);
      expect(ensemble.dump('/')).toEqual(before);
    }
  });

  test('prevents every write if it is lost or cannot be written', async () => {
    const ensemble = createTrees(3);
    const { log } = await crash(ensemble, kind, 1);
    const before = ensemble.dump('/');
    const file = new MemoryExportFile();
    const spec = createSpec(ensemble, kind, file);
    expect((await runTransferJob(spec, {}, { log })).end.failure?.message).toContain('missing or damaged');
    file.checkpoint = () => Promise.reject(new UsageError('FileFailed', 'disk full'));
    expect((await runTransferJob(spec)).end.failure?.message).toBe('disk full');
    expect(ensemble.dump('/')).toEqual(before);
  });
});

test('a value that another client writes during the job is the one that is restored', async () => {
  const ensemble = createTrees(3);
  const expected = createTrees(3);
  const file = new MemoryExportFile();
  const interfere = (each: FakeTransferEnsemble): void => {
    each.set('/dst/p2/both', encodeUtf8('theirs'));
    each.put('/dst/p2/src', 'theirs');
  };
  const checkpoint = file.checkpoint.bind(file);
  file.checkpoint = () => {
    if (!ensemble.nodes.has('/dst/p2/src') && Buffer.from(file.bytes).includes('"p2/src"')) interfere(ensemble);
    return checkpoint();
  };
  await runTransferJob(createSpec(ensemble, 'write', file));
  expect(ensemble.dump('/dst')).toEqual(ensemble.dump('/src'));
  await restore(ensemble, 'write', file);
  interfere(expected);
  expect(ensemble.dump('/')).toEqual(expected.dump('/'));
});

test('a resumed job that writes a znode again keeps the original state', async () => {
  const ensemble = createTrees(3);
  const before = ensemble.dump('/dst');
  const crashed = await crash(ensemble, 'write', 26);
  for (const name of ['both', 'src']) ensemble.set(`/src/p0/${name}`, encodeUtf8('newer'));
  ensemble.remove('/src/p0/data');
  await resume(ensemble, 'write', crashed);
  await restore(ensemble, 'write', crashed.file);
  expect(ensemble.dump('/dst')).toEqual(before);
});

test('a restore keeps later changes, unless the policy is overwrite', async () => {
  const ensemble = createTrees(1);
  const file = new MemoryExportFile();
  await runTransferJob(createSpec(ensemble, 'write', file));
  for (const name of ['acl', 'data', 'src/child']) ensemble.set(`/dst/p0/${name}`, encodeUtf8('later'));
  ensemble.remove('/dst/p0/both');
  ensemble.put('/dst/later');
  const { items } = await importArchive(ensemble, file);
  for (const name of ['both', 'data', 'src/child'])
    expect(listJobOutcomesForPath(items, `p0/${name}`)).toEqual(['leave changed']);
  await importArchive(ensemble, file, '', 'overwrite');
  const expected = createTrees(1);
  expected.put('/dst/later');
  expected.set('/dst/p0/acl', encodeUtf8('later'));
  expect(ensemble.dump('/')).toEqual(expected.dump('/'));
});

test.each([true, false])(
  'a delete keeps unreadable znodes and warns about ephemerals (dry run: %s)',
  async (dryRun) => {
    const ensemble = createTrees(0);
    ensemble.put('/dst/hidden', 'x', [{ perms: 31, id: { scheme: 'digest', id: 'bob:hash' } }]);
    ensemble.put('/dst/session', 'x', OPEN_ACL, CreateMode.EPHEMERAL);
    const { items, end } = await runTransferJob(createSpec(ensemble, 'delete', new MemoryExportFile()), {
      dryRun,
      ephemerals: true,
    });
    expect(listJobOutcomesForPath(items, 'hidden')).toEqual(['leave unreadable']);
    expect(end.warnings).toEqual([{ kind: 'notRestorable', count: 1, paths: ['/dst/session'] }]);
  },
);

test('a job without writes leaves a valid archive, and resuming it does nothing', async () => {
  const ensemble = createTrees(0);
  const file = new MemoryExportFile();
  const log = new MemoryAppendLog();
  await runTransferJob(createSpec(ensemble, 'write', file), {}, { log });
  await restore(ensemble, 'write', file);
  expect((await runTransferJob(createSpec(ensemble, 'write', new MemoryExportFile()), {}, { log })).end.state).toBe(
    'done',
  );
});

test('the archive of a move can be browsed, but is imported one side at a time', async () => {
  const ensemble = createTrees(1);
  const file = new MemoryExportFile();
  await runTransferJob(createSpec(ensemble, 'move', file));
  const index = await indexExportFile(file, tools, undefined, () => undefined);
  const paths = ['destination', 'destination/p0/data', 'destination/p0/src', 'source/p0/src'];
  expect(paths.map((path) => index.find(path) !== null)).toEqual([true, true, false, true]);
  expect((await importArchive(ensemble, file)).end.failure?.message).toContain('--subpath /source');
});

test('the archive of a move cannot be imported as a whole', async () => {
  const ensemble = createTrees(1);
  const file = new MemoryExportFile();
  await runTransferJob(createSpec(ensemble, 'move', file));
  expect((await importArchive(ensemble, file, '')).end.failure?.message).toContain('archive of a move');
});

test('the stored samples of an archive, its job log and a partial export open', async () => {
  const read = (name: string) => readFileSync(new URL(`../../../vectors/stored/3499929e/${name}`, import.meta.url));
  const ensemble = createTrees(1);
  await runTransferJob(createSpec(ensemble, 'move', new MemoryExportFile()));
  await restore(ensemble, 'move', new MemoryExportFile(read('move-archive.jsonl')));
  expect(ensemble.dump('/')).toEqual(createTrees(1).dump('/'));
  const lines = read('engine.log').toString().trimEnd().split('\n');
  const log = new JobResumeLog(new MemoryAppendLog(lines), (JSON.parse(lines[0] ?? '') as { work: string }).work);
  await log.open();
  expect(log.archive.isComplete).toBe(true);
  const selection = await validateExportFile(new MemoryExportFile(read('selection.jsonl')), tools, () => undefined);
  expect(selection.metadata.isPartial).toBe(true);
});
