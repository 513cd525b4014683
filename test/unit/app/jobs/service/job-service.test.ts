/**
 * Tests that the job service never starts or resumes the same job twice, and starts no job if it rejects the request.
 */

import { expect, test } from 'vitest';
import { silentLogger } from '#core/base/logger.ts';
import { createSeededRandom } from '#core/base/random.ts';
import { createPlainTcpAccessSettings } from '#app/connections/contract/access.ts';
import type { TransferJobSpec } from '#app/jobs/contract/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { UndoJournal } from '#app/history/service/journal.ts';
import type { JobFactory, JobResult } from '#core/transfer/api.ts';
import { AppLifecycleHooks } from '#app/shared/service/hooks.ts';
import { TaskManager } from '#app/shared/service/shell/tasks.ts';
import { JobService, type JobServiceDeps } from '#app/jobs/service/job-service.ts';
import { createInMemoryLogFolder, createInMemoryTransferStorage } from '../../shared/service/memory-logs.ts';
import { ChangeWriter } from '#app/writes/service/change-writer.ts';

const work: TransferJobSpec = { kind: 'delete', connectionId: 'c', path: '/a', ephemerals: false, acl: true };

/** Creates a service whose jobs run until they are cancelled. */
function setUp() {
  const transfer = createInMemoryTransferStorage();
  const logs = createInMemoryLogFolder();
  const started: (() => void)[] = [];
  const profile = { id: 'p', name: 'orders', juteMaxBuffer: 1_048_575, hosts: 'a:1' };
  const connection = {
    profile,
    id: 'c',
    checkWrite: () => null,
    binding: { refresh: () => Promise.resolve(true), waitForCheck: () => null },
    target: { servers: ['a:1'], route: '', chroot: '', lineage: 'c.0' },
    origin: { ensemble: 'orders', profileId: 'p' },
    credentials: [],
    routeSettings: { access: createPlainTcpAccessSettings() },
    feed: { add: () => undefined },
    connectionId: 'c',
  };
  let reopen = (): Promise<unknown> => Promise.resolve(connection);
  const createJob: JobFactory = (_work, _options, { log }) => {
    let cancel = (): void => undefined;
    const ended = new Promise<void>((resolve) => (cancel = resolve));
    const progress: JobResult['progress'] = {
      state: 'running',
      phase: 'running',
      nodes: 0,
      nodesTotal: null,
      bytes: 0,
      counts: { create: 0, change: 0, remove: 0, same: 0, leave: 0, fail: 0 },
      leftOut: {},
      nodesPerSecond: 0,
      remainingMs: null,
      elapsedMs: 0,
      requests: 0,
      inFlight: 0,
      latencyMs: null,
      sessionsLost: 0,
      at: null,
    };
    return {
      progress,
      async run() {
        started.push(cancel);
        await log?.append(['begun']);
        await ended;
        return {
          state: 'cancelled',
          failure: null,
          resumable: true,
          progress,
          zxidBefore: null,
          zxidAfter: null,
          changed: 0,
        };
      },
      pause: () => undefined,
      resume: () => undefined,
      cancel: () => cancel(),
      setNodesPerSecondMax: () => undefined,
    };
  };
  const ports = {
    clock: nodeJsClock,
    random: createSeededRandom(1),
    logger: silentLogger,
    hash: () => Promise.resolve(new Uint8Array(20)),
    transfer,
  };
  const journal = new UndoJournal({
    folder: logs,
    clock: nodeJsClock,
    random: createSeededRandom(2),
    logger: silentLogger,
    onChanged: () => undefined,
    onForgotten: () => undefined,
  });
  const connections = { get: () => connection, find: () => undefined, open: () => reopen() };
  const tasks = new TaskManager();
  const fixture = {
    tasks,
    hooks: new AppLifecycleHooks(),
    ports,
    connections,
    journal,
    writer: new ChangeWriter({ journal, tools: transfer.tools, clock: nodeJsClock, tasks }),
    notices: { add: () => undefined },
    emit: () => undefined,
    createJob,
    openClient: () => undefined,
    askServer: () => undefined,
  };
  const service = new JobService(fixture as unknown as JobServiceDeps);
  return { service, tasks, started, logs, connection, onReopen: (fn: () => Promise<unknown>) => (reopen = fn) };
}

async function startAndCancelJob(fixture: ReturnType<typeof setUp>): Promise<string> {
  const { jobId } = await fixture.service.start(work, false, null);
  await fixture.service.control(jobId, 'cancel');
  await expect.poll(async () => (await fixture.service.get(jobId)).state).toBe('cancelled');
  return jobId;
}

test('two concurrent resume requests resume a job only once', async () => {
  const fixture = setUp();
  const jobId = await startAndCancelJob(fixture);
  const [first, second] = await Promise.allSettled([
    fixture.service.control(jobId, 'resume'),
    fixture.service.control(jobId, 'resume'),
  ]);
  expect(first.status).toBe('fulfilled');
  expect(second).toMatchObject({ status: 'rejected', reason: { code: 'NotResumable' } });
  expect(fixture.started).toHaveLength(2);
  await fixture.tasks.close();
});

test('a job stays resumable after a failed attempt to resume it', async () => {
  const fixture = setUp();
  const jobId = await startAndCancelJob(fixture);
  fixture.onReopen(() => Promise.reject(new UsageError('UnknownProfile', 'no such connection')));
  await expect(fixture.service.control(jobId, 'resume')).rejects.toMatchObject({ code: 'UnknownProfile' });
  expect(await fixture.service.get(jobId)).toMatchObject({ state: 'cancelled', resumable: true });
  fixture.onReopen(() => Promise.resolve(fixture.connection));
  await fixture.service.control(jobId, 'resume');
  expect(fixture.started).toHaveLength(2);
  await expect(fixture.service.control(jobId, 'forget')).rejects.toMatchObject({ code: 'JobRunning' });
  await fixture.tasks.close();
  expect((await fixture.service.get(jobId)).resumable).toBe(true);
});

test('at most four jobs run concurrently, even if all are requested together', async () => {
  const { service, tasks, started } = setUp();
  const results = await Promise.allSettled(Array.from({ length: 9 }, () => service.start(work, false, null)));
  expect(results.filter(({ status }) => status === 'fulfilled')).toHaveLength(4);
  expect(started).toHaveLength(4);
  expect(tasks.listTitles()).toHaveLength(4);
  await tasks.close();
  await expect(service.start(work, false, null)).rejects.toMatchObject({ code: 'Closed' });
});
