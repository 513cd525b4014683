import { afterEach, expect, test, vi } from 'vitest';
import type { LargeReadLoss } from '#core/client/loss-backoff.ts';
import { ReadWithheldError, type ReadPolicy } from '#core/client/read-policy.ts';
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
function startBackup() {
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
    onWarning: vi.fn(),
    timeoutMs: 1_000,
    intervalMs: 60_000,
  });
  return async (minutes: number, event?: 'loss' | 'lossDuringList' | 'needsList'): Promise<string> => {
    await vi.advanceTimersByTimeAsync(minutes * 60_000);
    let manner = 'withheld';
    runJob.mockImplementation(async () => {
      manner = policy.backoff.loss === null ? 'normal' : 'gentle';
      let failure: UsageError | null = event === 'needsList' ? new ReadWithheldError('lostServer', 0, 'list') : null;
      if (event === 'loss' || event === 'lossDuringList') {
        const loss: LargeReadLoss = {
          server: 'zk',
          others: [],
          atMs: Date.now(),
          connectedAtMs: Date.now() - 1,
          wideParent: event === 'loss' ? null : '/wide',
          mayBeCached: false,
          probe: () => Promise.resolve('closed'),
          hasSessionEnded: () => false,
        };
        policy.backoff.record(loss);
        await vi.advanceTimersByTimeAsync(1_000);
        if ((await policy.backoff.findStop(loss)) !== null) failure = new UsageError('Unreachable', 'stopped');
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
  expect(await captureAfter(0, 'loss')).toBe('normal, done');
  expect(await captureAfter(1)).toBe('gentle, done');
  await captureAfter(60);
  expect(await captureAfter(1)).toBe('normal, done');
});

test('after a stop, the backup says why it waits, and tries again after a pause that doubles', async () => {
  const captureAfter = startBackup();
  await captureAfter(0, 'loss');
  expect(await captureAfter(1, 'loss')).toBe('gentle, stopped');
  expect(await captureAfter(9)).toBe('withheld, large reads are paused for 10 minutes');
  expect(await captureAfter(1, 'loss')).toBe('gentle, stopped');
  expect(await captureAfter(19)).toBe('withheld, large reads are paused for 20 minutes');
  expect(await captureAfter(1)).toBe('gentle, done');
});

test('an export that still needs a lost list waits longer, and succeeds once that parent has shrunk', async () => {
  const captureAfter = startBackup();
  expect(await captureAfter(0, 'lossDuringList')).toBe('normal, stopped');
  expect(await captureAfter(10, 'needsList')).toBe('gentle, list');
  expect(await captureAfter(19)).toBe('withheld, large reads are paused for 20 minutes');
  expect(await captureAfter(1)).toBe('gentle, done');
});
