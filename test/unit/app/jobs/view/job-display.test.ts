import { describe, expect, test } from 'vitest';
import { createFakeTransferItems, createFakeTransferJobs } from '#test/support/fake-transfers.ts';
import { useZnodeJobResultFormatter } from '#app/jobs/view/use-znode-job-result-formatter.ts';
import {
  getJobKind,
  getDisplayedJobNodeCount,
  formatJobPaths,
  listJobSourceAndTarget,
} from '#app/jobs/view/job-display.ts';
import { useFormat } from '#app/shared/view/i18n/use-format.ts';

const findJob = (kind: string) => {
  const found = createFakeTransferJobs().find((candidate) => getJobKind(candidate) === kind);
  if (found === undefined) expect.unreachable(`no ${kind}`);
  return found;
};

describe('the description of a job', () => {
  test('names both ends of a copy with their ensembles, so that a preview shows where it writes', () => {
    expect(listJobSourceAndTarget(findJob('copy'))).toEqual([
      { name: 'orders-prod', location: '/config' },
      { name: 'orders-staging', location: '/config' },
    ]);
  });

  test('names the file as the target of an export and as the source of an import', () => {
    expect(listJobSourceAndTarget(findJob('export'))).toEqual([
      { name: 'orders-prod', location: '/services' },
      { name: null, location: 'orders-services-2026-11-21.jsonl.gz' },
    ]);
    expect(listJobSourceAndTarget(findJob('import'))[0]).toEqual({
      name: null,
      location: 'orders-services-2026-11-18.jsonl.gz',
    });
    expect(formatJobPaths(findJob('import'))).toBe('orders-services-2026-11-18.jsonl.gz → /services');
  });

  test('shows one path for a restore, and counts only the written znodes once it has ended', () => {
    const copy = findJob('copy');
    if (copy.work.kind !== 'write') expect.unreachable();
    const counts = { create: 0, change: 1, remove: 0, same: 16, leave: 0, fail: 0 };
    const from = {
      kind: 'file',
      file: '/data',
      below: 'config',
      at: { session: 1n, path: '/', onlyDeletions: false },
    } as const;
    const restore = { ...copy, work: { ...copy.work, from }, nodes: 17, counts, endedAtMs: 1 };
    expect([
      getJobKind(restore),
      formatJobPaths(restore),
      getDisplayedJobNodeCount(restore),
      getDisplayedJobNodeCount({ ...restore, endedAtMs: null }),
    ]).toEqual(['putBack', '/config', 1, 17]);
  });

  test('shows one location for a job on a single subtree', () => {
    const deletion = {
      ...findJob('copy'),
      fromName: null,
      work: { kind: 'delete', connectionId: 'c2', path: '/old', acl: true, ephemerals: true },
    } as const;
    expect(listJobSourceAndTarget(deletion)).toEqual([{ name: 'orders-staging', location: '/old' }]);
  });
});

describe('the description of a job item', () => {
  const describeItem = useZnodeJobResultFormatter();
  const base = { action: 'change', differences: ['data', 'acl'], reason: null, message: null } as const;
  const describeWith = (change: Partial<Parameters<typeof describeItem>[0]>): string =>
    describeItem({ ...base, differences: [...base.differences], ...change });

  test('advises stopping the writer of a znode that has failed with BadVersion', () => {
    expect(describeWith({ action: 'fail', reason: 'BadVersion' })).toContain('Stop the client that writes it');
  });

  test('lists the differences, followed by the reason', () => {
    expect(describeWith({})).toBe('data, ACL');
    expect(describeWith({ reason: 'changed' })).toBe('data, ACL, modified in the meantime');
  });

  test('translates skip reasons and server error codes, and falls back to the raw message', () => {
    expect(describeWith({ action: 'leave', differences: ['kind'], reason: 'kindDiffers' })).toBe(
      'the create mode cannot be changed',
    );
    expect(describeWith({ action: 'fail', reason: 'NoAuth' })).toBe('Permission denied (NoAuth)');
    expect(describeWith({ action: 'fail', reason: 'Strange', message: 'a strange thing' })).toBe('a strange thing');
  });

  test('is not empty for any fake item', () => {
    for (const item of createFakeTransferItems(findJob('copy'))) expect(describeItem(item)).not.toBe('');
  });
});

describe('the short time format', () => {
  const { shortTime } = useFormat();
  const toMs = (text: string): number => new Date(text).getTime();

  test.each([
    ['2026-11-21T08:03:00', '08:03'],
    ['2026-11-20T23:59:00', 'Nov 20, 23:59'],
    ['2025-12-31T10:00:00', 'Dec 31, 2025'],
  ])('shows %s as %s', (time, expected) => expect(shortTime(toMs(time), toMs('2026-11-21T09:00:00'))).toBe(expected));
});
