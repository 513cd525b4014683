import { afterEach, expect, test, vi } from 'vitest';
import type { ZooKeeper } from '#core/client/api.ts';
import { ReadPolicy } from '#core/client/read-policy.ts';
import { UsageError } from '#core/model/errors.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import type { CaptureTarget } from '#features/backup/core/source.ts';
import { createExportSource } from '#features/backup/node/remote/export-source.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';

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

test('an export that lost a server is repeated gently, after a growing pause, once that server is back', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  const source = createExportSource({
    connect: 'zk',
    archive: 'archive',
    createSessions: vi.fn().mockResolvedValue({}),
    closeRoute: vi.fn(),
    onWarning: vi.fn(),
    timeoutMs: 1_000,
    intervalMs: 60_000,
  });
  const isServerBack = vi.fn().mockResolvedValue(true);
  async function captureAfter(minutes: number, end: 'done' | 'failed' | 'lost'): Promise<string> {
    vi.advanceTimersByTime(minutes * 60_000);
    let manner = 'withheld';
    runJob.mockImplementation(async (sessions) => {
      const readPolicy = new ReadPolicy(nodeJsClock);
      await sessions.verify?.({ readPolicy } as ZooKeeper);
      manner = readPolicy.loss === null ? 'normal' : 'gentle';
      if (end === 'lost') readPolicy.setLoss({ server: 'zk', atMs: Date.now(), wideParent: null, isServerBack });
      const failure = end === 'done' ? null : new UsageError('Unreachable', end);
      return { failure, progress: { leftOut: {}, counts: {} } };
    });
    const [result] = await Promise.allSettled([source.capture(TARGET, new AbortController().signal)]);
    return `${manner} ${result.status}`;
  }

  expect(await captureAfter(0, 'failed')).toBe('normal rejected');
  expect(await captureAfter(1, 'lost')).toBe('normal rejected');
  expect(await captureAfter(9, 'done')).toBe('withheld rejected');
  expect(await captureAfter(1, 'lost')).toBe('gentle rejected');
  expect(await captureAfter(19, 'done')).toBe('withheld rejected');
  isServerBack.mockResolvedValueOnce(false);
  expect(await captureAfter(1, 'done')).toBe('withheld rejected');
  expect(await captureAfter(1, 'failed')).toBe('gentle rejected');
  expect(await captureAfter(1, 'done')).toBe('gentle fulfilled');
  expect(await captureAfter(1, 'failed')).toBe('normal rejected');
  expect(await captureAfter(1, 'done')).toBe('normal fulfilled');
});
