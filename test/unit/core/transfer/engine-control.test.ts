/** Tests user control of a running job (pause, cancel, rate limit), and the failures that end a job early. */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { AuthFailedError, UsageError } from '#core/model/errors.ts';
import type { JobProgress } from '#core/transfer/api.ts';
import { JobController } from '#core/transfer/control.ts';
import { JobProgressMeter } from '#core/transfer/meter.ts';
import { createFakeClock, flushAsyncWork } from '../../app/shared/service/fake-clock.ts';
import {
  dumpNonEphemeralZnodes,
  FakeTransferEnsemble,
  createFakeEnsembleWithRandomTree,
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  MemoryAppendLog,
  runTransferJob,
  createSeededRandom,
  startTransferJob,
} from './engine-helpers.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const connectAsAlice = (ensemble: FakeTransferEnsemble) => ensemble.source({ ids: [ALICE] });

/** Creates an ensemble with `count` znodes below /src, all with the open ACL. */
function createOpenTree(count: number): FakeTransferEnsemble {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(3));
  ensemble.put('/src');
  for (let i = 0; i < count; i++) ensemble.put(`/src/${i}`, `value ${i}`);
  return ensemble;
}

async function waitUntil(condition: () => boolean): Promise<void> {
  while (!condition()) await flushAsyncWork();
}

describe('job control', () => {
  test('grants permits evenly at the configured rate', async () => {
    const clock = createFakeClock();
    const control = new JobController(clock, 100, () => undefined);
    let granted = 0;
    const take = async (): Promise<void> => {
      while (granted < 1_000) granted += await control.acquire(50);
    };
    const taking = take();
    await clock.advance(1_000);
    expect(granted).toBeGreaterThanOrEqual(75);
    expect(granted).toBeLessThanOrEqual(126);
    control.setNodesPerSecondMax(null);
    await taking;
    expect(granted).toBeGreaterThanOrEqual(1_000);
  });

  test('applies a new rate to callers that are already waiting', async () => {
    const clock = createFakeClock();
    const control = new JobController(clock, 0.001, () => undefined);
    const granted = control.acquire(1);
    await clock.advance(1_000);
    control.setNodesPerSecondMax(1_000);
    await clock.advance(100);
    expect(await granted).toBe(1);
  });

  test('grants nothing while paused or after a cancellation', async () => {
    const control = new JobController(createFakeClock(), null, () => undefined);
    control.pause();
    let granted = false;
    const waiting = control.acquire(1).then(() => (granted = true));
    await flushAsyncWork();
    expect(granted).toBe(false);
    control.resume();
    await waiting;
    control.pause();
    const refused = control.acquire(1);
    control.cancel();
    await expect(refused).rejects.toThrow('cancelled');
    await expect(control.acquire(1)).rejects.toThrow('cancelled');
    expect(control.paused).toBe(false);
  });
});

test('the progress meter reports the rate of the last few seconds and estimates the remaining time', async () => {
  const clock = createFakeClock();
  const meter = new JobProgressMeter(clock);
  meter.begin(1_000);
  for (let second = 0; second < 8; second++) {
    for (let i = 0; i < (second < 4 ? 10 : 100); i++) meter.count(String(i), 5);
    await clock.advance(1_000);
    expect(meter.nodes).toBeGreaterThan(0);
  }
  expect(meter.nodesPerSecond).toBeGreaterThan(60);
  expect(meter.remainingMs).toBeGreaterThan(0);
  expect(meter.remainingMs).toBeLessThan(20_000);
  expect(meter.bytes).toBe(meter.nodes * 5);
});

describe('a running job', () => {
  test('finishes its requests in flight and starts no more when it is paused', async () => {
    const ensemble = createOpenTree(3_000);
    const states: string[] = [];
    const { job } = startTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/src') },
      {},
      { onProgress: ({ state }) => states.push(state) },
    );
    const running = job.run();
    await waitUntil(() => ensemble.nodes.size < 2_500);
    job.pause();
    await waitUntil(() => job.progress.inFlight === 0);
    const remaining = ensemble.nodes.size;
    for (let i = 0; i < 20; i++) await flushAsyncWork();
    expect(ensemble.nodes.size).toBe(remaining);
    expect(remaining).toBeGreaterThan(100);
    expect(job.progress.state).toBe('paused');
    job.resume();
    expect((await running).state).toBe('done');
    expect(ensemble.nodes.has('/src')).toBe(false);
    expect(states).toContain('paused');
    expect(states[states.length - 1]).toBe('done');
  });

  test('reports exact counts when it is cancelled, and can resume from its log', async () => {
    const ensemble = createOpenTree(3_000);
    const log = new MemoryAppendLog();
    const work = { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/src') } as const;
    const { job } = startTransferJob(work, {}, { log });
    const running = job.run();
    await waitUntil(() => ensemble.nodes.size < 2_000);
    job.cancel();
    const end = await running;
    expect(end).toMatchObject({ state: 'cancelled', resumable: true, failure: null });
    const remaining = ensemble.nodes.size;
    expect(remaining).toBeGreaterThan(10);
    expect(end.progress.counts.remove).toBe(3_004 - remaining);
    const resumed = await runTransferJob(work, {}, { log: new MemoryAppendLog(log.lines) });
    expect(resumed.end.state).toBe('done');
    expect(ensemble.nodes.has('/src')).toBe(false);
  });

  test('emits progress, and the last update matches its result', async () => {
    const ensemble = createOpenTree(500);
    const updates: JobProgress[] = [];
    const { end } = await runTransferJob(
      { kind: 'export', from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'), to: new MemoryExportFile() },
      {},
      { onProgress: (progress) => updates.push(progress) },
    );
    expect(updates[updates.length - 1]).toEqual({
      ...end.progress,
      elapsedMs: updates[updates.length - 1]?.elapsedMs,
      nodesPerSecond: updates[updates.length - 1]?.nodesPerSecond,
    });
    expect(end.progress).toMatchObject({
      state: 'done',
      phase: 'finished',
      nodes: 501,
      nodesTotal: 501,
      remainingMs: 0,
      inFlight: 0,
    });
    expect(end.progress.requests).toBeGreaterThan(500);
  });

  test('works when the source and the target share one session', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(31, 900);
    const shared = connectAsAlice(ensemble);
    const { end } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(shared, '/src'),
      to: createLiveEnsembleSubtreeRef(shared, '/dst'),
      policy: 'stop',
      removeExtra: false,
      only: null,
    });
    expect(end.state).toBe('done');
    expect(ensemble.dump('/dst')).toEqual(dumpNonEphemeralZnodes(ensemble, '/src'));
    expect(ensemble.sessions.size).toBe(0);
  });

  test('reads znodes one by one from a server without multiRead', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(32, 500);
    const source = ensemble.source({ ids: [ALICE], server: { product: 'zookeeper', version: '3.5.10' } });
    const { end } = await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(source, '/src'),
      to: createLiveEnsembleSubtreeRef(source, '/dst'),
      policy: 'stop',
      removeExtra: false,
      only: null,
    });
    expect(end.state).toBe('done');
    expect(ensemble.dump('/dst')).toEqual(dumpNonEphemeralZnodes(ensemble, '/src'));
    expect(ensemble.requests.get('multiRead')).toBeUndefined();
  });
});

describe('a job that ends early', () => {
  test('stops when the disk is full, and resumes when there is space', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(33, 2_000);
    const work = (to: MemoryExportFile) =>
      ({ kind: 'export', from: createLiveEnsembleSubtreeRef(connectAsAlice(ensemble), '/src'), to }) as const;
    const complete = new MemoryExportFile();
    await runTransferJob(work(complete));
    class SmallDisk extends MemoryExportFile {
      override write(lines: Uint8Array): Promise<void> {
        if (this.bytes.length > 40_000)
          return Promise.reject(new UsageError('FileFailed', 'no space left on the device'));
        return super.write(lines);
      }
    }
    const small = new SmallDisk();
    const log = new MemoryAppendLog();
    const { end } = await runTransferJob(work(small), {}, { log });
    expect(end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'FileFailed' } });
    expect(small.finished).toBe(false);
    const resumedFile = new MemoryExportFile(small.bytes);
    const resumed = await runTransferJob(work(resumedFile), {}, { log: new MemoryAppendLog(log.lines) });
    expect(resumed.end.state).toBe('done');
    const nodes = (file: MemoryExportFile): string[] => new TextDecoder().decode(file.bytes).split('\n').slice(1, -2);
    expect(nodes(resumedFile)).toEqual(nodes(complete));
  });

  test('stops if its log cannot be written', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(34, 1_000);
    class FullLog extends MemoryAppendLog {
      override append(lines: readonly string[]): Promise<void> {
        if (this.appends >= 2) return Promise.reject(new UsageError('FileFailed', 'no space left on the device'));
        return super.append(lines);
      }
    }
    const { end } = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(connectAsAlice(ensemble), '/src') },
      {},
      { log: new FullLog() },
    );
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'FileFailed' } });
  });

  test('changes nothing if before-images cannot be stored', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(35, 200);
    const before = ensemble.dump('/');
    const save = (): Promise<void> => Promise.reject(new UsageError('FileFailed', 'no space left on the device'));
    const { end } = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(connectAsAlice(ensemble), '/src') },
      {},
      { before: { save } },
    );
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'FileFailed' } });
    expect(ensemble.dump('/')).toEqual(before);
  });

  test("always stores a znode's before-image before it changes or deletes the znode", async () => {
    const ensemble = createFakeEnsembleWithRandomTree(36, 300);
    for (const path of ensemble.dump('/src').keys()) {
      const copy = path === '' ? '/dst' : `/dst/${path}`;
      if (ensemble.nodes.get(`/src/${path}`)?.owner === 0n || path === '') ensemble.put(copy, 'older');
      else ensemble.put(copy, 'was ephemeral');
    }
    ensemble.put('/dst/extra', 'extra');
    const journaled = new Set<string>();
    const late: string[] = [];
    ensemble.fault = (operation, path) => {
      if ((operation === 'setData' || operation === 'setACL' || operation === 'delete') && !journaled.has(path))
        late.push(`${operation} ${path}`);
      return null;
    };
    const before = {
      save: (images: readonly { readonly path: string }[]) =>
        flushAsyncWork().then(() => images.forEach(({ path }) => journaled.add(path))),
    };
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(connectAsAlice(ensemble), '/src'),
      to: createLiveEnsembleSubtreeRef(connectAsAlice(ensemble), '/dst'),
      policy: 'overwrite',
      removeExtra: true,
      only: null,
    } as const;
    const { end } = await runTransferJob(work, {}, { before });
    expect(end.progress.counts.change).toBeGreaterThan(100);
    expect(end.progress.counts.remove).toBeGreaterThan(0);
    expect(late).toEqual([]);
  });

  test('stops when the credentials are rejected midway, and resumes with valid ones', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(37, 1_500);
    let refuses = false;
    const source = connectAsAlice(ensemble);
    const failing = {
      ...source,
      open: () => (refuses ? Promise.reject(new AuthFailedError('the credentials were refused')) : source.open()),
    };
    ensemble.after = (operation) => {
      if (operation !== 'create' || refuses || (ensemble.requests.get('create') ?? 0) < 700) return;
      refuses = true;
      for (const session of ensemble.sessions) session.expire();
    };
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(failing, '/src'),
      to: createLiveEnsembleSubtreeRef(failing, '/dst'),
      policy: 'stop',
      removeExtra: false,
      only: null,
    } as const;
    const log = new MemoryAppendLog();
    const { end } = await runTransferJob(work, {}, { log });
    expect(end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'AuthFailed' } });
    refuses = false;
    ensemble.after = () => undefined;
    const resumed = await runTransferJob(work, {}, { log: new MemoryAppendLog(log.lines) });
    expect(resumed.end.state).toBe('done');
    expect(ensemble.dump('/dst')).toEqual(dumpNonEphemeralZnodes(ensemble, '/src'));
  });

  test('gives up on an unreachable ensemble after a timeout, and reports the last error', async () => {
    const ensemble = createFakeEnsembleWithRandomTree(38, 100);
    const unreachable = {
      ...connectAsAlice(ensemble),
      open: () => Promise.reject(new UsageError('BadConnectString', 'no such host')),
    };
    const { end } = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(unreachable, '/src') },
      {},
      { patienceMs: 50 },
    );
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'BadConnectString' } });
    const silent = { ...connectAsAlice(ensemble), open: () => source().then((client) => (client.cut(), client)) };
    const source = async () =>
      (await connectAsAlice(ensemble).open()) as unknown as {
        cut(): void;
        ready: () => Promise<void>;
        state: string;
      } & Awaited<ReturnType<ReturnType<typeof connectAsAlice>['open']>>;
    const neverReady = {
      ...silent,
      open: async () =>
        Object.assign(await source(), {
          state: 'connecting' as const,
          ready: () => new Promise<void>(() => undefined),
        }),
    };
    const late = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(neverReady, '/src') },
      {},
      { patienceMs: 50, log: new MemoryAppendLog() },
    );
    expect(late.end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'Unreachable' } });
  });

  test('resumes successfully if it had already deleted its last znode', async () => {
    const ensemble = createOpenTree(20);
    const work = { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/src') } as const;
    const log = new MemoryAppendLog();
    await runTransferJob(work, {}, { log });
    expect((await runTransferJob(work, {}, { log: new MemoryAppendLog(log.lines) })).end.state).toBe('done');
    expect((await runTransferJob(work, {}, { log: new MemoryAppendLog() })).end.failure?.code).toBe('NoNode');
  });

  test('rejects the log of a different job', async () => {
    const ensemble = createOpenTree(5);
    const log = new MemoryAppendLog();
    await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/src/1') },
      {},
      { log },
    );
    const { end } = await runTransferJob(
      { kind: 'delete', at: createLiveEnsembleSubtreeRef(ensemble.source(), '/src/2') },
      {},
      { log },
    );
    expect(end).toMatchObject({ state: 'stopped', failure: { code: 'LogMismatch' } });
    expect(ensemble.nodes.has('/src/2')).toBe(true);
  });
});

describe('selections and mirrors', () => {
  test('an unreadable source znode is not treated as missing', async () => {
    const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
    for (const path of ['/a', '/b', '/b/closed', '/b/closed/x', '/b/gone']) ensemble.put(path, 'v');
    ensemble.put('/a/closed', 'v', [{ perms: 31, id: ALICE }]);
    ensemble.put('/a/closed/x', 'v');
    const only = [
      { path: 'closed/x', below: false },
      { path: 'gone', below: true },
    ];
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/a'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/b'),
      policy: 'overwrite',
      removeExtra: true,
      only,
    } as const;
    await runTransferJob(work);
    expect([...ensemble.dump('/b').keys()]).toEqual(['', 'closed', 'closed/x']);
  });

  test('a mirror of the root preserves the system /zookeeper, but no other znode of that name', async () => {
    const from = new FakeTransferEnsemble(createSeededRandom(1));
    const to = new FakeTransferEnsemble(createSeededRandom(2));
    for (const path of ['/app', '/app/zookeeper', '/app/zookeeper/new']) from.put(path, 'v');
    for (const path of ['/zookeeper', '/zookeeper/own', '/app', '/app/zookeeper', '/app/zookeeper/old'])
      to.put(path, 'v');
    await runTransferJob({
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(from.source(), '/'),
      to: createLiveEnsembleSubtreeRef(to.source(), '/'),
      policy: 'overwrite',
      removeExtra: true,
      only: null,
    });
    expect([...to.dump('/app').keys()]).toEqual(['', 'zookeeper', 'zookeeper/new']);
    expect([...to.dump('/zookeeper').keys()]).toContain('own');
  });

  test('znodes outside the selection are not read', async () => {
    const ensemble = createOpenTree(10);
    for (let i = 0; i < 2_000; i++) ensemble.put(`/src/5/${i}`, encodeUtf8('x'));
    ensemble.put('/dst');
    const work = {
      kind: 'write',
      from: createLiveEnsembleSubtreeRef(ensemble.source(), '/src'),
      to: createLiveEnsembleSubtreeRef(ensemble.source(), '/dst'),
      policy: 'stop',
      removeExtra: false,
      only: [{ path: '7', below: true }],
    } as const;
    const { end } = await runTransferJob(work);
    expect(end.progress.requests).toBeLessThan(20);
    expect([...ensemble.dump('/dst').keys()]).toEqual(['', '7']);
  });
});
