/**
 * Copies from a simulated server that changes or stops between any two requests, into an archive that fails at any
 * write, loses files, gets them back, changes its temporary key and is pruned.
 */
// @module-tag slow

import { expect, test } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { listArchivedFiles } from '#features/backup/core/manifest.ts';
import { expectNoLoss, expectOffered, listRestorableZxids } from '#test/support/backup/archive-invariants.ts';
import { MemoryArchive } from '#test/support/backup/memory-archive.ts';
import { SimulatedServer } from '#test/support/backup/simulated-server.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const SEEDS = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 12, soak: 600 }));

/**
 * Checks that each window is an unbroken part of a history.
 *
 * @param history The zxids that may be offered, in order.
 * @param isCaughtUp Whether the provisional points of the newest window are checked too.
 */
function findViolation(archive: MemoryArchive, history: readonly bigint[], isCaughtUp: boolean): string | null {
  const { windows } = archive.overview;
  for (const { last, snapshots, logs, provisionalFromZxid } of windows) {
    const upTo = isCaughtUp && last === windows.at(-1)?.last ? null : provisionalFromZxid;
    const end = upTo !== null && upTo <= last.zxid ? upTo - 1n : last.zxid;
    const zxids = logs.flatMap((log) => archive.readZxids(log));
    for (const { zxid, exactZxid } of snapshots) {
      const isReplayed = (each: bigint): boolean => each > zxid && each <= end;
      const [offered, expected] = [zxids, history].map((list) => list.filter(isReplayed).join());
      if (offered !== expected) return `after snapshot ${zxid}, the archive has ${offered} instead of ${expected}`;
      if (exactZxid > last.zxid) return `snapshot ${zxid} never becomes exact`;
    }
  }
  return null;
}

function ignoreExpected(error: unknown): void {
  if (!(error instanceof ZooError) || error.code === 'OtherEnsemble') throw error;
}

/** Runs a backup without new faults. Its success must mean that the newest transaction can be restored. */
async function expectToCatchUp(archive: MemoryArchive, server: SimulatedServer): Promise<void> {
  server.unwrittenBytes = 0;
  await archive.run(server.source, 120_000);
  const { windows, gaps } = archive.overview;
  const zxids = [...server.history, ...server.proposals].map(({ zxid }) => zxid);
  expect(findViolation(archive, zxids, true)).toBeNull();
  expect(windows.at(-1)?.last.zxid).toBeGreaterThanOrEqual(server.lastZxid);
  expect(listRestorableZxids(archive)).toContain(windows.at(-1)?.last.zxid);
  for (const { after } of gaps.filter(({ reason }) => reason !== 'archiveDamaged'))
    expect(archive.manifest.gaps.some(({ afterZxid }) => afterZxid >= after.zxid)).toBe(true);
}

async function simulate(seed: number): Promise<MemoryArchive> {
  const random = createSeededRandom(seed);
  const below = (bound: number): number => randomIntBelow(random, bound);
  const server = new SimulatedServer(random);
  const archive = new MemoryArchive();
  const losesHistory = seed % 3 !== 0;
  const elect = (): void => server.elect(losesHistory && below(3) === 0 ? 'snap' : 'diff', below(3), below(4));
  const changes = [
    () => server.write(1 + below(5)),
    () => server.write(1),
    () => server.propose(1 + below(3)),
    () => server.proposals.length > 0 && (server.unwrittenBytes = 1 + below(30)),
    () => (server.commit(), (server.nowMs += below(90_000))),
    () => server.beginSnapshot(),
    () => server.finishSnapshot(),
    elect,
    () => losesHistory && server.purge(),
  ];
  const change = (): unknown => changes[below(changes.length)]?.();

  const fail = (): void => {
    if (below(25) === 0) throw new UsageError('FileFailed', 'injected');
  };
  archive.beforeWrite = fail;
  let restorable = new Set<bigint>();
  let cutoffMs = 0;
  // The invariants must hold after every change, because the process can be killed at any moment.
  archive.afterCommit = () => {
    const committed = server.history.map(({ zxid }) => zxid);
    expect(findViolation(archive, committed, false)).toBeNull();
    const before = restorable;
    restorable = listRestorableZxids(archive);
    expectNoLoss(before, restorable, server, cutoffMs);
  };
  const damage = (): void => {
    if (seed % 2 === 1 || below(4) > 0) return;
    if (seed % 4 === 0 && below(2) === 0) archive.faults.clear();
    const oneIn = 1 + below(6);
    for (const { path } of listArchivedFiles(archive.manifest))
      if (below(oneIn) === 0) archive.faults.set(path, below(2) === 0 ? 'size' : 'checksum');
    restorable = listRestorableZxids(archive);
  };
  let copier = archive.createCopier(server.source, 120_000);
  for (let round = 0; round < 25; round++) {
    if (below(3) === 0) elect();
    for (let count = below(6) === 0 ? 25 : below(4); count > 0; count--) change();
    server.propose(below(3));
    // The files of a stopped server do not change, while all recovery points leave the retention period.
    const isStopped = below(8) === 0;
    if (isStopped) server.nowMs += 3_600_000;
    server.beforeRequest = () => (!isStopped && below(5) === 0 ? change() : below(4) === 0 && fail());
    if (below(3) === 0) {
      // Each follower of an encrypted archive has a new key, and copies its newest files again.
      if (seed % 7 < 2) archive.temporaryRecipient = `age1round${round}`;
      copier = archive.createCopier(server.source, 120_000);
    }
    await copier.sync().catch(ignoreExpected);
    damage();
    if (isStopped || below(4) === 0)
      await archive.prune((cutoffMs = server.nowMs - below(400_000))).catch(ignoreExpected);
    cutoffMs = 0;
    expectOffered(archive, restorable);
    if (isStopped) elect();
    if (round % 5 !== 4) continue;
    server.beforeRequest = archive.beforeWrite = () => undefined;
    await expectToCatchUp(archive, server);
    archive.beforeWrite = fail;
    if (!losesHistory) expect(archive.overview.gaps).toEqual([]);
  }
  return archive;
}

test('an archive offers only the true history, loses no recovery point, and catches up after any sequence of faults', async () => {
  const seen = new Set<string>();
  // In seed 485, autopurge removes a log while its truncation is being examined.
  for (const seed of [485, ...Array.from({ length: SEEDS }, (_, index) => index + 1)]) {
    const { events } = await simulate(seed).catch((cause: unknown) =>
      Promise.reject(new Error(`seed ${seed}`, { cause })),
    );
    for (const event of events) seen.add(event.event === 'gap' ? event.reason : event.event);
  }
  expect([...seen]).toEqual(expect.arrayContaining(['purged', 'snapshotSync', 'truncated', 'damaged', 'repaired']));
});
