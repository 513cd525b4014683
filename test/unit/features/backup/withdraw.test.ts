/** Tests each condition under which transactions are withdrawn, or are labelled as unproven. */

import { describe, expect, test } from 'vitest';
import { createSeededRandom } from '#core/base/random.ts';
import { makeZxid } from '#core/model/zxid.ts';
import { listSource, type CopyContext } from '#features/backup/core/copy/context.ts';
import { locateArchivedRecord } from '#features/backup/core/copy/log-scanner.ts';
import {
  closeWindow,
  commitCut,
  cutManifest,
  findProvenZxid,
  showsSkippedTransactions,
} from '#features/backup/core/copy/withdraw.ts';
import type { GapReason } from '#features/backup/core/manifest.ts';
import { MemoryArchive } from '#test/support/backup/memory-archive.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';

const zxid = (counter: number): bigint => makeZxid(1, counter);

/** Backs up `writes` committed transactions and `proposals` further ones. All are provisional in the archive. */
async function backUp(writes = 5, proposals = 2) {
  const server = new SimulatedServer(createSeededRandom(1));
  const archive = new MemoryArchive();
  server.write(writes);
  server.propose(proposals);
  await archive.run(server.source);
  const context: CopyContext = { ...archive.createDeps(), source: server.source, buffers: [], scans: new Map() };
  return {
    server,
    archive,
    context,
    locate: async (counter: number) => (await locateArchivedRecord(context, zxid(counter)))!,
    close: async (cause: GapReason = 'snapshotSync', changes = {}) =>
      closeWindow(context, { ...(await listSource(context)), ...changes }, cause),
    addSnapshots(...ranges: [bigint, bigint][]): void {
      const { snapshots } = archive.manifest;
      const added = ranges.map(([zxid, exactZxid]) => ({ ...snapshots[0]!, zxid, exactZxid }));
      archive.manifest = { ...archive.manifest, snapshots: [...snapshots, ...added] };
    },
  };
}

describe('a cut', () => {
  test('keeps the transaction at its end, and the snapshots and marks that do not depend on later ones', async () => {
    const { server, archive, locate, addSnapshots } = await backUp();
    server.propose(1);
    await archive.run(server.source);
    addSnapshots([zxid(3), zxid(5)], [zxid(4), zxid(6)], [zxid(6), zxid(6)], [zxid(8), zxid(8)], [zxid(9), zxid(9)]);
    const end = await locate(5);
    const cut = cutManifest({ ...archive.manifest, commitMarks: [end, await locate(6)] }, end);
    expect(cut.logs.map((log) => archive.readZxids(log))).toEqual([[1, 2, 3, 4, 5].map(zxid)]);
    expect(cut).toMatchObject({ logs: [{ last: end }], commitMarks: [end] });
    expect(cut.snapshots.map((each) => each.zxid)).toEqual([0n, zxid(3), zxid(9)]);
    expect(cutManifest(archive.manifest, await locate(8)).logs).toEqual(archive.manifest.logs);
  });

  test('in a log that continues a source file keeps only the bytes up to its end', async () => {
    const { server, archive, locate } = await backUp();
    server.propose(3);
    await archive.run(server.source);

    const cut = cutManifest(archive.manifest, await locate(9));
    expect(archive.readZxids(cut.logs.at(-1)!)).toEqual([8, 9].map(zxid));
  });

  test('of everything keeps the snapshot before the logs, but not one of their first transaction', async () => {
    const { archive, addSnapshots } = await backUp();
    addSnapshots([zxid(1), zxid(1)]);
    expect(cutManifest(archive.manifest, null)).toMatchObject({ logs: [], snapshots: [{ zxid: 0n }], commitMarks: [] });
  });

  test('copies a log again only if it has shortened that log', async () => {
    const { server, archive, context, locate } = await backUp();
    server.propose(1);
    await archive.run(server.source);
    const { logs } = archive.manifest;
    await commitCut(context, cutManifest(archive.manifest, await locate(8)));
    expect(archive.manifest.logs).toEqual(logs);
    await commitCut(context, cutManifest(archive.manifest, await locate(5)));
    const [log] = archive.manifest.logs;
    expect([log?.last.zxid, log?.bytes]).toEqual([zxid(5), log?.contentBytes]);
    await commitCut(context, cutManifest(archive.manifest, null));
    expect(archive.manifest.logs).toEqual([]);
  });
});

test.each<[string, (server: SimulatedServer) => unknown, boolean[]]>([
  ['is unfinished', ({ snapshots }) => (snapshots[1]!.bytes = snapshots[1]!.bytes.subarray(0, 40)), [false, false]],
  ['is damaged', ({ snapshots }) => (snapshots[1]!.bytes[30]! ^= 1), [false, true]],
  ['contains a later transaction', () => undefined, [true, true]],
])('a snapshot after the logs that %s shows skipped transactions: %j', async (_name, change, expected) => {
  const { server, context } = await backUp(5, 0);
  server.write();
  server.takeSnapshot();
  change(server);
  const file = (await listSource(context)).snapshots[1]!;
  for (const isFinal of [false, true])
    expect(await showsSkippedTransactions(context, file, zxid(5), isFinal)).toBe(expected[Number(isFinal)]);
});

test('a snapshot at the start of an epoch shows no skipped transactions only if its digest is of the last one', async () => {
  const { server, context } = await backUp(5, 0);
  server.takeSnapshot();
  const inEpoch = (await listSource(context)).snapshots[1]!;
  expect(await showsSkippedTransactions(context, inEpoch, zxid(5), true)).toBe(true);
  server.snapshots[1] = { ...server.snapshots[1]!, zxid: makeZxid(2, 0) };
  const file = (await listSource(context)).snapshots[1]!;
  expect(await showsSkippedTransactions(context, file, zxid(5), true)).toBe(false);
  expect(await showsSkippedTransactions(context, file, zxid(4), true)).toBe(true);
  server.snapshots.pop();
  context.scans.clear();
  server.source.read = async () => null;
  expect(await showsSkippedTransactions(context, file, zxid(5), true)).toBe(true);
  expect(await showsSkippedTransactions(context, file, zxid(5), false)).toBe(false);
});

describe('a snapshot proves', () => {
  const prove = async (context: CopyContext, counter: number) =>
    findProvenZxid(context, await listSource(context), zxid(counter));

  test('all earlier transactions of its epoch, but not the one of its name, which a restart may have applied', async () => {
    const { server, context } = await backUp(5, 0);
    server.takeSnapshot();
    expect([await prove(context, 4), await prove(context, 5), await prove(context, 6)]).toEqual([
      zxid(4),
      -1n,
      zxid(5),
    ]);
  });

  test('the transactions of an earlier epoch that it shows, even behind a damaged snapshot', async () => {
    const { server, context } = await backUp();
    server.elect('snap', 1, 0);
    server.elect('snap', 0, 0);
    server.snapshots[1]!.bytes[30]! ^= 1;
    expect([await prove(context, 4), await prove(context, 7)]).toEqual([zxid(4), zxid(6)]);
  });

  test('the earlier transactions of its epoch without a trace of them, and later snapshots are not read', async () => {
    const { server, context } = await backUp();
    const [empty] = server.snapshots;
    server.snapshots.push(...[8, 9, 10].map((counter) => ({ ...empty!, zxid: zxid(counter) })));
    const source = await listSource(context);
    // Autopurge removes the first of them after the listing.
    server.snapshots.splice(1, 1);
    expect(await findProvenZxid(context, source, zxid(7))).toBe(zxid(7));
    expect([...context.scans.keys()]).toEqual(['snapshot.100000009']);
  });

  test('a transaction by its name, even if a later snapshot has no trace of it', async () => {
    const { server, context } = await backUp();
    server.takeSnapshot();
    server.snapshots.push({ ...server.snapshots[0]!, zxid: makeZxid(2, 0) });
    expect(await prove(context, 7)).toBe(zxid(5));
  });
});

describe('the end of a window', () => {
  test('labels the transactions that no snapshot proves, and records the gap, once', async () => {
    const { server, archive, close, addSnapshots } = await backUp();
    addSnapshots([zxid(4), zxid(9)]);
    server.elect('snap', 0, 0);
    await close();
    const { manifest } = archive;
    expect(manifest).toMatchObject({
      snapshots: [{ zxid: 0n }],
      logs: [{ last: { zxid: zxid(7) } }],
      committed: { zxid: zxid(5) },
      commitMarks: [],
      unproven: [{ afterZxid: zxid(5), lastZxid: zxid(7) }],
      gaps: [{ afterZxid: zxid(7), reason: 'snapshotSync' }],
    });
    archive.beforeWrite = () => expect.unreachable();
    await close();
    expect(archive.events).toEqual([{ event: 'gap', afterZxid: zxid(7), reason: 'snapshotSync' }]);
  });

  test('labels nothing if a snapshot proves every transaction', async () => {
    const { server, archive, close } = await backUp();
    server.elect('snap', 2, 0);
    await close();
    expect([archive.manifest.committed?.zxid, archive.manifest.unproven]).toEqual([zxid(7), undefined]);
  });

  test('reads no snapshot if every transaction is committed', async () => {
    const { server, archive, context, locate } = await backUp();
    archive.manifest = { ...archive.manifest, committed: await locate(7) };
    server.elect('snap', 2, 0);
    const source = await listSource(context);
    server.beforeRequest = () => expect.unreachable();
    await closeWindow(context, source, 'purged');
    expect(archive.manifest.unproven).toBeUndefined();
  });

  test('keeps earlier labels and gaps, and does not label what was already committed', async () => {
    const { archive, close, locate } = await backUp();
    const unproven = [{ afterZxid: 1n, lastZxid: 2n }];
    const gaps = [{ afterZxid: 2n, reason: 'purged' as const, recordedMs: 0 }];
    archive.manifest = {
      ...archive.manifest,
      committed: await locate(3),
      commitMarks: [await locate(4)],
      unproven,
      gaps,
    };
    await close();
    expect(archive.manifest).toMatchObject({
      commitMarks: [],
      unproven: [...unproven, { afterZxid: zxid(3), lastZxid: zxid(7) }],
      gaps: [...gaps, { afterZxid: zxid(7) }],
    });
  });

  test('labels the transactions before a known gap without reporting it again', async () => {
    const { archive, close } = await backUp();
    archive.manifest = { ...archive.manifest, gaps: [{ afterZxid: zxid(7), reason: 'purged', recordedMs: 0 }] };
    await close();
    expect([archive.manifest.unproven?.length, archive.events]).toEqual([1, []]);
  });

  test('uses a proof although the source has purged the log', async () => {
    const { server, archive, close } = await backUp();
    server.elect('snap', 0, 0);
    server.logs = [];
    await close();
    expect(archive.manifest).toMatchObject({ committed: { zxid: zxid(1) }, unproven: [{ afterZxid: zxid(5) }] });
  });

  test.each([
    ['snapshotSync', 'purged'],
    ['damaged', 'damaged'],
  ] as const)('of a standalone server records %s as %s', async (cause, reason) => {
    const { archive, close } = await backUp();
    await close(cause, { acceptedEpoch: null });
    expect(archive.manifest.gaps).toMatchObject([{ reason }]);
  });

  test('is reported only if a snapshot could start that window', async () => {
    for (const [inArchive, inSource] of [
      [true, false],
      [false, true],
      [false, false],
    ]) {
      const { server, archive, close } = await backUp();
      server.elect('snap', 0, 0);
      if (!inArchive) archive.manifest = { ...archive.manifest, snapshots: [] };
      if (!inSource) server.snapshots.shift();
      await close();
      expect([archive.manifest.gaps.length, archive.events.length]).toEqual([1, Number(inArchive || inSource)]);
    }
  });

  test.each([
    ['the empty snapshot of a new server', [{}], 0],
    ['a snapshot at zxid 0 that has znodes', [{ oldestZnode: { zxid: 0n, timeMs: 0 } }], 1],
    ['a later snapshot without znodes', [{ zxid: 5n, exactZxid: 5n }], 1],
    ['two snapshots', [{}, { zxid: 5n, exactZxid: 5n }], 2],
    ['nothing', [], 0],
  ])('of an archive with %s and no logs keeps only real data', async (_name, changes, kept) => {
    const { archive, close } = await backUp();
    const snapshots = changes.map((change) => ({ ...archive.manifest.snapshots[0]!, ...change }));
    archive.manifest = { ...archive.manifest, logs: [], snapshots };
    await close('snapshotSync', { snapshots: [] });
    const gaps = Math.min(kept, 1);
    expect([archive.manifest.snapshots.length, archive.manifest.gaps.length, archive.events.length]).toEqual([
      kept,
      gaps,
      gaps,
    ]);
  });
});
