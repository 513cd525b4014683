import { describe, expect, test } from 'vitest';
import type { TimelineRecord, ZnodeChangeKind } from '#app/history/contract/timeline.ts';
import { mergeTimeline, type TimelineRow } from '#app/history/core/merge-timeline.ts';

const state = (czxid: number, mzxid: number, version: number, rest: object = {}, aversion = 0): TimelineRecord => {
  const zxids = { czxid: BigInt(czxid), mzxid: BigInt(mzxid), ctime: BigInt(czxid), mtime: BigInt(mzxid) };
  return {
    kind: 'state',
    origin: { kind: 'window' },
    stat: { ...zxids, version, aversion, ephemeralOwner: 0n },
    ...rest,
  };
};
const txn = (change: ZnodeChangeKind, zxid: number, version = 0, part = 0): TimelineRecord => {
  const author = { session: 7n, isOwnSession: false, client: null };
  const origin = { kind: 'backup' } as const;
  return { kind: 'txn', origin, change, zxid: BigInt(zxid), part, version, isEphemeral: false, atMs: zxid, ...author };
};
const logs = (after: number, last: number): TimelineRecord => ({
  kind: 'coverage',
  afterZxid: BigInt(after),
  lastZxid: BigInt(last),
});
const write = (
  change: ZnodeChangeKind,
  czxid: number,
  replacedVersion: number,
  hash: string | null,
): TimelineRecord => {
  const zxids = { czxid: BigInt(czxid), afterZxid: BigInt(czxid) };
  return { kind: 'write', change, ...zxids, replacedVersion, hash, atMs: 1, operationId: 'op' };
};
const absent = (after: number): TimelineRecord => ({
  kind: 'absence',
  origin: { kind: 'window' },
  afterZxid: BigInt(after),
  seenAtMs: 1,
});
const value = (dataHash: string) => ({ data: null, dataHash });

function formatRow(row: TimelineRow): string {
  if (row.kind === 'unconfirmed') return 'unconfirmed';
  if (row.kind === 'gap') return 'from' in row ? `${row.of} ${row.from}-${row.to}?` : '?';
  return `${row.kind}${row.kind.startsWith('set') ? row.version : ''}${row.isOwn ? ' (you)' : ''}`;
}

describe('mergeTimeline', () => {
  test.for<[string, TimelineRecord[], number | undefined, boolean]>([
    ['the version before it', [state(1, 4, 3, value('b'))], 2, false],
    ['the version before a gap', [state(1, 9, 7, value('b'))], 2, true],
    ['the version before one without data', [state(1, 4, 3), state(1, 5, 4, value('b'))], 2, true],
    ['no version of an earlier znode', [state(6, 9, 3, value('b'))], undefined, false],
  ])('compares the newest version with %s', ([, records, version, skipsVersions]) => {
    const newest = mergeTimeline([state(1, 3, 2, value('a')), ...records])[0];
    expect(newest).toMatchObject({ previous: version === undefined ? null : { version }, skipsVersions });
  });

  test.for<[string, TimelineRecord[], string]>([
    [
      'marks the versions between two reads',
      [state(1, 5, 7), state(1, 9, 12)],
      'create, data 1-6?, setData7, data 8-11?, setData12',
    ],
    ['marks missed ACL versions', [state(1, 1, 0, {}, 3)], 'create, acl 1-2?, setAcl3'],
    [
      'places the ACL changes that only a stat shows after a logged one',
      [logs(0, 9), txn('create', 1), txn('setAcl', 5, 1), state(1, 1, 0, {}, 2), state(1, 1, 0, {}, 3)],
      'create, setAcl1, setAcl2, setAcl3',
    ],
    ['starts a new series for a recreated znode', [state(1, 1, 0), state(5, 5, 0)], 'create, ?, delete, ?, create'],
    ['does not apply an absence to a later znode', [absent(4), state(5, 5, 0)], 'create'],
    ['marks the time since a deletion', [state(1, 1, 0), absent(4)], 'create, ?, delete, ?'],
    [
      'needs no gap after a deletion while the logs are current',
      [logs(0, 9), txn('create', 1), txn('delete', 2), absent(9)],
      'create, delete',
    ],
    [
      'joins logs that begin late with the live znode',
      [logs(10, 20), txn('setData', 15, 4), txn('setData', 15, 4), state(1, 15, 4)],
      'create, data 1-3?, setData4',
    ],
    [
      'does not join late logs with a znode that may have been replaced',
      [state(1, 2, 1), logs(10, 20), txn('setData', 15, 2), txn('delete', 16), absent(20)],
      'create, setData1, ?, setData2, delete',
    ],
    [
      'does not list an ACL change twice if the logs cannot be joined',
      [state(1, 1, 0, {}, 1), logs(10, 20), txn('setAcl', 15, 1), txn('delete', 16), absent(20)],
      'create, ?, setAcl1, delete',
    ],
    [
      'separates the znodes that one multi creates',
      [logs(0, 9), txn('create', 5), txn('delete', 5, 0, 1), txn('create', 5, 0, 2), state(5, 5, 0)],
      'create, delete, create',
    ],
    [
      'attributes a version that has the written value',
      [state(1, 1, 0), write('setData', 1, 0, 'mine'), state(1, 2, 1, value('mine'))],
      'create, setData1 (you)',
    ],
    [
      'does not attribute a version that has another value',
      [state(1, 1, 0), write('setData', 1, 0, 'mine'), state(1, 2, 1, value('theirs'))],
      'create, setData1',
    ],
    [
      'does not attribute a version whose value is unknown',
      [state(1, 1, 0), write('setData', 1, 0, 'mine'), state(1, 3, 2, value('theirs'))],
      'create, unconfirmed, data 1-1?, setData2',
    ],
    [
      'does not attribute the deletion of a later version',
      [state(1, 1, 0), write('delete', 1, 0, null), state(1, 2, 1), absent(3)],
      'create, setData1, ?, delete, ?',
    ],
    ['does not show an unproven deletion', [state(1, 1, 0), write('delete', 1, 0, null)], 'create, unconfirmed'],
    ['marks the time since a znode became unreadable', [state(1, 2, 1), { kind: 'denial' }], 'create, setData1, ?'],
    [
      'marks the versions that were missed when the counter wrapped',
      [state(1, 5, 2 ** 31 - 3), state(1, 9, 2 - 2 ** 31)],
      'create, data 1-2147483644?, setData2147483645, ?, setData-2147483646',
    ],
    [
      'orders the versions of a multi in which the counter wrapped',
      [state(1, 5, 2 ** 31 - 1), state(1, 5, -(2 ** 31))],
      'create, data 1-2147483646?, setData2147483647, setData-2147483648',
    ],
    [
      'marks the time between two reads of /zookeeper/config, and invents no ACL change',
      [state(0, 5, -1, {}, -1), state(0, 9, -1, {}, -1)],
      'create, ?, setData-1, ?, setData-1',
    ],
    [
      'needs no gap between two logged changes of /zookeeper/config',
      [logs(4, 9), txn('setData', 5, -1), txn('setData', 9, -1), state(0, 9, -1, {}, -1)],
      'create, ?, setData-1, setData-1',
    ],
    ['needs no gap for a /zookeeper/config that has never changed', [state(0, 0, -1, {}, -1)], 'create, setData-1'],
    ['marks the time since the logs if the znode was not read', [logs(0, 9), txn('create', 1)], 'create, ?'],
  ])('%s, in any order of the records', ([, records, expected]) => {
    for (const ordered of [records, records.toReversed()])
      expect(
        mergeTimeline(ordered)
          .filter(({ key }, at, all) => at < all.length - 1 || !key.endsWith('start'))
          .toReversed()
          .map(formatRow)
          .join(', '),
      ).toBe(expected);
  });

  test('names every source that has logged a deletion', () => {
    const again = { ...txn('delete', 2), origin: { kind: 'dataDir' } } as TimelineRecord;
    expect(mergeTimeline([logs(0, 9), txn('create', 1), txn('delete', 2), again, absent(9)])[0]).toMatchObject({
      origins: [{ kind: 'backup' }, { kind: 'dataDir' }],
    });
  });

  test('marks the time before the oldest znode, unless the logs cover it', () => {
    expect(mergeTimeline([state(5, 5, 0)]).at(-1)).toMatchObject({ of: 'earlier' });
    expect(mergeTimeline([logs(0, 9), txn('create', 5)]).at(-1)).toMatchObject({ kind: 'create' });
  });
});
