import { afterEach, expect, test, vi } from 'vitest';
import type { LargeReadLoss } from '#core/client/large-read-loss.ts';
import { MAX_LOSSES } from '#core/client/loss-backoff.ts';
import type { ReadPolicy } from '#core/client/read-policy.ts';
import type { RequestScheduler } from '#core/client/request-scheduler.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import type { CaptureTarget } from '#features/backup/core/source.ts';
import { createExportSource } from '#features/backup/node/remote/export-source.ts';

const runJob = vi.hoisted(() => vi.fn<(source: JobSessionProvider) => Promise<unknown>>());

vi.mock('#core/transfer/job.ts', () => ({
  createTransferJob: ({ from }: { from: { source: JobSessionProvider } }) => ({ run: () => runJob(from.source) }),
}));

afterEach(() => void vi.useRealTimers());

const TARGET: CaptureTarget = {
  checkEnsemble: () => Promise.resolve(),
  addSnapshot: () => Promise.resolve(),
  addExport: async (_extension, produce) => void (await produce(() => Promise.resolve())),
};

/** Returns a function that runs one export after a wait, and says how it was read and how it ended. */
function startBackup(onWarning = vi.fn()) {
  vi.useFakeTimers();
  let policy: ReadPolicy;
  const source = createExportSource({
    connect: 'zk',
    archive: 'archive',
    createSessions: vi.fn().mockImplementation(({ readPolicy }: RequestScheduler) => {
      policy = readPolicy;
      return {};
    }),
    closeRoute: vi.fn(),
    onWarning,
    timeoutMs: 1_000,
    intervalMs: 60_000,
  });
  return async (minutes: number, losses = 0, heavyReads: LargeReadLoss['heavyReads'] = []): Promise<string> => {
    await vi.advanceTimersByTimeAsync(minutes * 60_000);
    let manner = 'withheld';
    runJob.mockImplementation(async () => {
      manner = policy.backoff.loss === null ? 'normal' : 'gentle';
      let failure = policy.backoff.wait === null ? null : new UsageError('Unreachable', 'waited');
      for (let count = 0; count < losses; count++) {
        await vi.advanceTimersByTimeAsync(1_000);
        const times = { atMs: Date.now(), lastReplyAtMs: Date.now() };
        const probe = () => Promise.resolve('closed' as const);
        const loss = { server: 'zk', others: [], ...times, heavyReads, mayBeCached: false, probe };
        policy.backoff.record(loss);
        if (policy.backoff.findStop(loss) !== null) failure = new UsageError('Unreachable', 'stopped');
      }
      return { failure, progress: { leftOut: {}, counts: {} } };
    });
    const end = await source.capture(TARGET, new AbortController().signal).then(
      () => 'done',
      ({ message }: Error) => message.split(':')[0],
    );
    return `${manner}, ${end}`;
  };
}

test('exports continue without a retired server', async () => {
  const captureAfter = startBackup();
  expect(await captureAfter(0, 1)).toBe('normal, done');
  expect(await captureAfter(1)).toBe('gentle, done');
  await captureAfter(61);
  expect(await captureAfter(1)).toBe('normal, done');
});

test('after a stop, the backup says why it waits, and tries again after a pause that doubles', async () => {
  const captureAfter = startBackup();
  await captureAfter(0, MAX_LOSSES - 1);
  expect(await captureAfter(1, 1)).toBe('gentle, stopped');
  expect(await captureAfter(9)).toBe('withheld, large reads are paused for 10 minutes');
  expect(await captureAfter(1, 1)).toBe('gentle, stopped');
  expect(await captureAfter(19)).toBe('withheld, large reads are paused for 20 minutes');
  expect(await captureAfter(1)).toBe('gentle, done');
});

test('the wait for a spare server is reported, and also holds the next export', async () => {
  const onWarning = vi.fn();
  const captureAfter = startBackup(onWarning);
  await captureAfter(0, 1, [{ path: '/list', size: { childCount: 18_500, isLarge: true, isHeavy: true } }]);
  expect(onWarning).toHaveBeenLastCalledWith(expect.objectContaining({ key: 'client.waitingForAddress' }));
  expect(await captureAfter(120)).toBe('gentle, waited');
});

test('an export that needs a held list is tried again after a pause that doubles', async () => {
  const captureAfter = startBackup();
  await captureAfter(0, 2, [{ path: '/list', size: { childCount: 18_500, isLarge: true, isHeavy: true } }]);
  expect(await captureAfter(1)).toBe('gentle, waited');
  expect(await captureAfter(9)).toBe('withheld, large reads are paused for 10 minutes');
  expect(await captureAfter(1)).toBe('gentle, waited');
  expect(await captureAfter(19)).toBe('withheld, large reads are paused for 20 minutes');
});
