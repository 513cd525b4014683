/** Tests what the Backups view shows of an archive, and which points the user can select. */

import { describe, expect, test } from 'vitest';
import { describeArchive } from '#features/backup/core/archive-overview.ts';
import type { Manifest } from '#features/backup/core/manifest.ts';
import { createExportHistory } from '#features/backup/core/restore/archive-history.ts';
import {
  findBaseSnapshot,
  findNearestPoint,
  findPointAtTime,
  findPointAtZxid,
  isAfterLastTransaction,
  isProvisional,
  stepToPoint,
} from '#features/backup/view/recovery-window.ts';
import { createSampleArchive, getSamplePoint, SAMPLE_PERIOD_MS } from '#test/support/backup-sample.ts';

const NOW_MS = Date.UTC(2026, 11, 15);
const { manifest, verification } = createSampleArchive(NOW_MS);
const describeWith = (changes: Partial<Manifest> = {}, record = verification) =>
  describeArchive({ manifest: { ...manifest, ...changes }, status: null, verification: record }, false, NOW_MS);
const overview = describeWith();

function at(periods: number) {
  const { zxid, timeMs } = getSamplePoint(periods, NOW_MS);
  return { zxid, atMs: timeMs };
}

describe('an archive with a gap', () => {
  test('has a range on each side of the gap', () => {
    expect(overview.ranges).toEqual([
      { from: at(0), to: at(11.5) },
      { from: at(12), to: at(28) },
    ]);
    expect(overview.gaps).toEqual([{ fromMs: at(11.5).atMs, toMs: at(12).atMs, reason: 'purged' }]);
  });

  test('offers no point for a time or a zxid outside the window or in the gap', () => {
    for (const { zxid, atMs } of [at(-0.001), at(11.6), at(11.999), at(28.001)])
      expect([findPointAtTime(overview, atMs), findPointAtZxid(overview.ranges, zxid)]).toEqual([null, null]);
    expect([0, 11.5, 12, 28].map((periods) => findPointAtTime(overview, at(periods).atMs)?.atMs)).toEqual(
      [0, 11.5, 12, 28].map((periods) => at(periods).atMs),
    );
  });

  test('moves a click in the gap to its nearer end, and the arrow keys across it', () => {
    expect([11.6, 11.9].map((periods) => findNearestPoint(overview.ranges, at(periods).atMs))).toEqual([
      at(11.5),
      at(12),
    ]);
    const stepMs = SAMPLE_PERIOD_MS / 10;
    expect(stepToPoint(overview.ranges, at(11.5).atMs, stepMs)).toEqual(at(12));
    expect(stepToPoint(overview.ranges, at(12).atMs, -stepMs)).toEqual(at(11.5));
    expect(stepToPoint(overview.ranges, at(28).atMs, stepMs)).toEqual(at(28));
  });

  test('names the snapshot of a point, and marks only the tail as provisional', () => {
    expect(findBaseSnapshot(overview, { zxid: null, atMs: at(4.9).atMs })).toMatchObject(at(4));
    expect([27.8, 27.801].map((periods) => isProvisional(overview, at(periods)))).toEqual([false, true]);
  });
});

test('the latest point stays valid while the source is idle, but not during a gap that has not ended', () => {
  expect(findPointAtTime({ ...overview, syncedMs: at(29).atMs }, at(28.5).atMs)).toEqual(at(28));
  const waiting = describeWith({ snapshots: manifest.snapshots.slice(0, 12) });
  expect(findPointAtTime({ ...waiting, syncedMs: NOW_MS }, at(20).atMs)).toBeNull();
});

test('a time shortly after the last check is a recovery point only while a follower runs', () => {
  const syncedMs = at(29).atMs;
  const find = (isBeingWritten: boolean) => findPointAtTime({ ...overview, syncedMs, isBeingWritten }, syncedMs + 900);
  expect([find(true), find(false)]).toEqual([at(28), null]);
  expect([at(28).atMs + 900, syncedMs].map((atMs) => isAfterLastTransaction(overview, atMs))).toEqual([false, true]);
});

test('a snapshot counts as verified only if a restore has reached it', () => {
  const [first, second] = verification.results;
  const problem = { file: manifest.snapshots[0]!.path, message: 'damaged' };
  const results = [first!, second!, { ...second!, outcome: 'failed' as const, problem }];
  const { snapshots } = describeWith({}, { ...verification, results });
  expect(snapshots.slice(0, 3).map((snapshot) => snapshot.verification?.outcome)).toEqual([
    'failed',
    'restored',
    undefined,
  ]);
});

test('an archive of exports is not point-in-time, and a time selects the export before it', () => {
  const exports = manifest.snapshots.slice(0, 2).map((file) => ({ ...file, unreadable: 3 }));
  const exported = describeWith({
    source: { kind: 'export', label: 'zk1' },
    snapshots: [],
    logs: [],
    gaps: [],
    exports,
  });
  expect(exported).toMatchObject({ contents: 'exports', unreadable: 3, gaps: [] });
  expect(findPointAtTime(exported, at(0.9).atMs)).toEqual({ zxid: null, atMs: at(0).atMs });
});

test('a log that spans snapshots is shared between them by its number of transactions', () => {
  const [first, second] = manifest.snapshots as [Manifest['snapshots'][number], Manifest['snapshots'][number]];
  const log = manifest.logs[0]!;
  const spanning = {
    ...log,
    bytes: 1000,
    first: { ...log.first, zxid: second.zxid - 8n },
    last: { ...log.last, zxid: second.zxid + 1n },
  };
  const { snapshots } = describeWith({ snapshots: [first, second], logs: [spanning] });
  expect(snapshots.map(({ logBytes }) => logBytes)).toEqual([900, 100]);
});

test('the listed time of an export selects it, although the export has milliseconds', () => {
  const times = [NOW_MS - 59_300, NOW_MS + 700];
  const ranges = times.map((atMs) => ({ from: { zxid: null, atMs }, to: { zxid: null, atMs } }));
  const points = times.map((timeMs, index) => ({
    zxid: BigInt(index),
    timeMs,
    name: '',
    completeExportMs: undefined,
    getOmissions: () => null,
  }));

  for (const [typedMs, index] of [
    [NOW_MS - 60_000, 0],
    [NOW_MS - 1_000, 0],
    [NOW_MS, 1],
    [NOW_MS + 699, 0],
  ] as const) {
    expect(findPointAtTime({ ...overview, contents: 'exports', ranges }, typedMs)?.atMs).toBe(times[index]);
    expect(createExportHistory(points, String).findZxidsAtTime(typedMs).firstZxid).toBe(BigInt(index));
  }
});
