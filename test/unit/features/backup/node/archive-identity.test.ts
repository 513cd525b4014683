/** Compares archives with the top-level znodes of a fake ensemble. */

import { beforeEach, expect, test } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { makeZxid } from '#core/model/zxid.ts';
import { compareArchiveWithEnsemble } from '#features/backup/core/archive-identity.ts';
import { createCaptureTarget } from '#features/backup/core/capture-target.ts';
import { readComparableArchive } from '#features/backup/node/comparable-archive.ts';
import { ARCHIVE_START_MS } from '#test/support/backup/archive-builder.ts';
import { MemoryArchive } from '#test/support/backup/memory-archive.ts';
import { ScriptedSource } from '#test/support/backup/scripted-source.ts';
import { createTemporaryDirectory, removeTemporaryDirectory } from '#test/support/process-guard.ts';
import { FakeScheduler } from '#test/support/fake-scheduler.ts';

const { signal } = new AbortController();
let folder: string;
let source: ScriptedSource;

beforeEach(() => {
  folder = createTemporaryDirectory();
  source = new ScriptedSource(folder);
  return () => removeTemporaryDirectory(folder);
});

/** Creates a client that sees only /app, which the transaction `counter` has created after `seconds`. */
function createClient(counter: number, seconds: number, deletions = 0): ZooKeeper {
  const czxid = makeZxid(1, 0) + BigInt(counter);
  const stats: Record<string, object> = {
    '/': { czxid: 0n, ctime: 0n, pzxid: czxid, numChildren: 1, cversion: 1 + 2 * deletions },
    '/app': { czxid, ctime: BigInt(ARCHIVE_START_MS + seconds * 1_000) },
  };
  return {
    chroot: '',
    sessionId: 1n,
    lastZxid: czxid,
    scheduler: new FakeScheduler(),
    get bulk() {
      return this;
    },
    exists: async (path: string) => ({ stat: stats[path] ?? null }),
    getChildren: async () => ({ children: ['app'] }),
    sync: async () => undefined,
  } as unknown as ZooKeeper;
}

test("an archive of a server's files is compared by its zxids and their times", { tags: 'slow' }, async () => {
  await source.backUp();
  const archive = (await readComparableArchive(source.archive))!;
  const compare = (counter: number, seconds: number) =>
    compareArchiveWithEnsemble(archive, createClient(counter, seconds), signal);
  expect(await Promise.all([compare(1, 1), compare(1, 1.5), compare(9, 2), compare(9, 9)])).toEqual([
    'same',
    'other',
    'other',
    'doubtful',
  ]);
  const standalone = createClient(2 - 2 ** 32, -5);
  expect(await compareArchiveWithEnsemble(archive, standalone, signal)).toBe('other');
  expect(await archive.findTransactions?.([makeZxid(1, 3)])).toEqual([
    { zxid: makeZxid(1, 3), timeMs: ARCHIVE_START_MS + 3_000 },
  ]);
});

test.each([
  ['the same ensemble at a new address', 'other', createClient(2, 2), true],
  ['an ensemble whose znodes were created again', 'simulated', createClient(9, 9, 1), true],
  ['a newer ensemble at the same address', 'simulated', createClient(9, 9), false],
  ['other znodes at a new address', 'other', createClient(9, 9, 1), false],
  ['the same ensemble after elections', 'other', Object.assign(createClient(2, 2), { lastZxid: makeZxid(9, 0) }), true],
  ['a restored copy', 'other', Object.assign(createClient(2, 2), { lastZxid: makeZxid(2_000, 1) }), false],
  ['another chroot', 'simulated/a', Object.assign(createClient(2, 2), { chroot: '/a' }), false],
])('an archive of exports judges %s', async (_name, label, client, isAccepted) => {
  const archive = new MemoryArchive();
  const first = createCaptureTarget('simulated', archive.createDeps());
  await first.checkEnsemble(createClient(2, 2));
  await first.addExport('jsonl', async () => ({ znodes: 2, unreadable: 0 }));
  const check = createCaptureTarget(label, archive.createDeps()).checkEnsemble(client);
  if (isAccepted) await expect(check).resolves.toBeUndefined();
  else await expect(check).rejects.toMatchObject({ code: 'OtherEnsemble' });
});

test("an archive of a restored ensemble's exports knows its epoch, and refuses the original", async () => {
  const archive = new MemoryArchive();
  const target = createCaptureTarget('restored', archive.createDeps());
  await target.checkEnsemble(Object.assign(createClient(2, 2), { lastZxid: makeZxid(2_000, 1) }));
  await target.addExport('jsonl', async () => ({ znodes: 2, unreadable: 0 }));
  expect(archive.manifest.highestEpoch).toBe(2_000);
  expect(await compareArchiveWithEnsemble(archive, createClient(2, 2), signal)).toBe('other');
});
