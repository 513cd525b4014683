/** Tests how the user's writes are found by their path, and recognized without an exact czxid. */

import { expect, test } from 'vitest';
import { operationAffectsPath, type HistoryOperation } from '#app/history/contract/history.ts';
import type { TimelineRecord } from '#app/history/contract/timeline.ts';
import { FailedZnodeList } from '#app/history/core/failed-znodes.ts';
import { mergeTimeline } from '#app/history/core/merge-timeline.ts';

const OPERATION = { operationId: 'o', atMs: 0, ensemble: 'e', profileId: 'p', bytes: 0, state: 'done' } as const;

test.each<[string, Partial<HistoryOperation>, string[]]>([
  ['a job that wrote one znode', { writtenRoot: '/a/b/x' }, ['/a/b', '/a/b/x']],
  ['such a job of an earlier release', {}, ['/a/b', '/a/b/x', '/a/b/y']],
  ['a save of an earlier release', { kind: 'setData' }, ['/a/b']],
  ['the undo of a save', { kind: 'undo', writtenRoot: '/a/b' }, ['/a/b']],
  ['a job that created a parent', { nodes: 3, writtenRoot: '/a' }, ['/a', '/a/b', '/a/b/x', '/a/b/y']],
])('%s matches the paths that it may have written', (_title, fields, expected) => {
  const operation: HistoryOperation = { ...OPERATION, kind: 'transfer', path: '/a/b', nodes: 1, ...fields };
  const paths = ['/', '/a', '/a/b', '/a/b/x', '/a/b/y', '/a/c'];
  expect(paths.filter((path) => operationAffectsPath(operation, path, false))).toEqual(expected);
});

test.each([
  ['in the range of the job', 15n, 20n, 'other', ['own']],
  ['after that range', 21n, 20n, 'copied', ['unconfirmed', 'foreign']],
  ['with the value of a killed job', 21n, null, 'copied', ['own']],
  ['with another value than that of a killed job', 21n, null, 'other', ['unconfirmed', 'foreign']],
])('a znode %s is attributed accordingly', (_title, czxid, lastCzxid, dataHash, expected) => {
  const stat = { czxid, mzxid: czxid, ctime: 1n, mtime: 1n, version: 0, aversion: 0, ephemeralOwner: 0n };
  const write = { change: 'create', czxid: 10n, lastCzxid, replacedVersion: 0, afterZxid: 10n } as const;
  const records: TimelineRecord[] = [
    { kind: 'state', origin: { kind: 'window' }, stat, data: null, dataHash },
    { kind: 'write', ...write, hash: 'copied', atMs: 1, operationId: 'o' },
  ];

  const labels = mergeTimeline(records).flatMap((row) => {
    if (row.kind === 'gap') return [];
    if (row.kind === 'unconfirmed') return row.kind;
    return row.isOwn ? 'own' : 'foreign';
  });
  expect(labels.toReversed()).toEqual(expected);
});

test('a list of failures omits expected skips, and many skipped znodes do not hide a failed one', () => {
  const list = new FailedZnodeList();
  for (const reason of ['ephemeral', 'hasChildren', 'exists', 'below'])
    list.add({ action: 'leave', path: '/x', reason });
  expect(list.summarize()).toBeUndefined();

  for (let at = 0; at < 30; at++) list.add({ action: 'leave', path: `/s${at}`, reason: 'unreadable' });
  list.add({ action: 'fail', path: '/f', reason: 'NoAuth' });
  const { first = [], total } = list.summarize() ?? {};
  expect([first[0], first.length, total]).toEqual([{ path: '/f', reason: 'NoAuth' }, 20, 31]);
});
