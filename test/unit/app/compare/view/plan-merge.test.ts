/** `test/sim/plan-merge.test.ts` compares merged plans with whole ones. These tests cover what a tick plans. */

import { expect, test } from 'vitest';
import {
  findAffectedJobs,
  isAsShown,
  isWorthMerging,
  type SelectionPreview,
} from '#app/compare/view/review/plan-merge.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';

function createPlan(paths: readonly string[], dataLength = 10, job: Partial<TransferJob> = {}): SelectionPreview {
  const row = { action: 'create', reason: null, message: null, kind: 'persistent', dataLength } as const;
  return {
    work: {
      ...{ kind: 'write', from: { kind: 'live', connectionId: 'c', path: '/a' }, connectionId: 'c', path: '/b' },
      ...{ policy: 'overwrite', removeExtra: false, acl: true, ephemerals: false },
      only: paths.map((path) => ({ path, below: false })),
    },
    job: { state: 'done', ...job } as TransferJob,
    rows: paths.map((path) => ({ ...row, path, differences: [] })),
  };
}

function listAffected(before: string, after: string): string[] | null {
  const jobs = findAffectedJobs(createPlan(before.split(' ')), createPlan(after.split(' ')).work);
  return jobs && [jobs.before, jobs.after].map(({ only }) => (only ?? []).map(({ path }) => path).join(' '));
}

test.each([
  ['an independent znode alone', 'a b', 'a b c', ['', 'c']],
  ['an unticked znode only as it was', 'a b c', 'a c', ['b', '']],
  ['the ticked ancestors and one sibling', 'a a/x a/y b', 'a a/x a/y a/z b', ['a a/y', 'a a/y a/z']],
  ['no sibling below an unticked parent', 'a/x a/y', 'a/x a/y a/z', ['', 'a/z']],
  ['the ticked descendants', 'a/x/y ab', 'a a/x/y ab', ['a/x/y', 'a a/x/y']],
  [
    'all numbered siblings',
    'q q/0000000001 q/a q/b',
    'q q/0000000001 q/a q/b q/c',
    ['q q/0000000001 q/b', 'q q/0000000001 q/b q/c'],
  ],
  ["everything for a ClickHouse table's version", 'a', 'a t/metadata', null],
])('a tick plans %s', (_title, before, after, expected) => {
  expect(listAffected(before, after)).toEqual(expected);
});

test('a tick plans everything after a failed plan or with other options', () => {
  const { work } = createPlan(['a', 'b']);
  expect(findAffectedJobs(createPlan(['a'], 10, { state: 'stopped' }), work)).toBeNull();
  expect(findAffectedJobs(createPlan(['a']), { ...work, keepCounters: true })).toBeNull();
  expect(findAffectedJobs(createPlan(['a']), { ...work, removeExtra: true })).not.toBeNull();
});

test.each([
  { rows: 100, dataLength: 10, ticked: 1, isMerged: false },
  { rows: 101, dataLength: 10, ticked: 1, isMerged: true },
  { rows: 10, dataLength: 900_000, ticked: 1, isMerged: true },
  { rows: 200, dataLength: 10, ticked: 101, isMerged: false },
])(
  'with $rows rows of $dataLength bytes, $ticked more are merged: $isMerged',
  ({ rows, dataLength, ticked, isMerged }) => {
    const paths = Array.from({ length: rows + ticked }, (_, at) => `n${at}`);
    const kept = createPlan(paths.slice(0, rows), dataLength);
    expect(isWorthMerging(kept, findAffectedJobs(kept, createPlan(paths).work)!)).toBe(isMerged);
  },
);

test('a whole plan is not as shown if it has another row, warning, denial, undo size or counter to advance', () => {
  const none = { count: 0, examples: [] };
  const counters = { behind: none, ahead: none, unknown: 0, advanced: 1, steps: 5 };
  const shown = createPlan(['a']);
  const differing: Partial<TransferJob>[] = [
    { state: 'stopped' },
    { warnings: [{ kind: 'readOnlyServer', count: 1, paths: ['/a'] }] },
    { denials: [{ key: 'denied', text: 'denied', params: {} }] },
    { undoBytes: 1 },
    { counters },
  ];

  expect(isAsShown(createPlan(['a'], 10, { jobId: 'other' }), shown)).toBe(true);
  expect(isAsShown(createPlan(['a'], 11), shown)).toBe(false);
  for (const job of differing) expect(isAsShown(createPlan(['a'], 10, job), shown)).toBe(false);
});
