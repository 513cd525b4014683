/** Tests what a job reports when its link stays down, and that its counts cover all runs after a resume. */

import { describe, expect, test, vi } from 'vitest';
import { createJobRecord, parseStoredJob, serializeStoredJob, withJobResult } from '#app/jobs/service/job-record.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError, UsageError } from '#core/model/errors.ts';
import type { JobOptions, JobSpec } from '#core/transfer/api.ts';
import { hasLoggedProgress, planLogRestart, setLoggedArchiveSize } from '#core/transfer/job-log.ts';
import type { CommandInvocation } from '#features/console/service/invocation.ts';
import { runConsoleJob } from '#features/console/service/writing/subtree-jobs.ts';
import {
  AS_COMMAND,
  createLiveEnsembleSubtreeRef,
  createSeededRandom,
  FakeTransferEnsemble,
  MemoryAppendLog,
  runTransferJob,
} from './engine-helpers.ts';

const WRITES = ['create', 'setData', 'delete', 'multi'];
const AS_SCRIPT = { ...AS_COMMAND, accepts: ['deletesMost'] } as const;

/** A mirror of /s to /t creates, updates, deletes and keeps `count` znodes each. */
function createJob(kind: 'write' | 'move' | 'delete', count: number, options: Partial<JobOptions> = {}) {
  const ensemble = new FakeTransferEnsemble(createSeededRandom(1));
  for (const path of ['/s', '/t', '/t/extras']) ensemble.put(path, '');
  for (let index = 0; index < count; index++) {
    for (const name of ['added', 'changed', 'same']) ensemble.put(`/s/${index}-${name}`, 'new');
    ensemble.put(`/t/${index}-changed`, 'old');
    ensemble.put(`/t/${index}-same`, 'new');
    if (index > 0) ensemble.put(`/t/extras/${index}`, 'old');
  }

  let isDown = false;
  const direct = ensemble.source();
  const open = () => (isDown ? Promise.reject(new UsageError('Unreachable', 'the link is down')) : direct.open());
  const source = { ...direct, open };
  const from = createLiveEnsembleSubtreeRef(source, '/s');
  const to = createLiveEnsembleSubtreeRef(source, '/t');
  const specs: Record<typeof kind, JobSpec> = {
    write: { kind: 'write', from, to, only: null, policy: 'overwrite', removeExtra: true },
    move: { kind: 'move', from, to, policy: 'overwrite' },
    delete: { kind: 'delete', at: to },
  };
  const log = new MemoryAppendLog();

  /** @param failsAt The number of the write request at which the link goes down for the rest of the run. */
  async function run(failsAt?: number, loses: 'request' | 'reply' = 'reply') {
    let writes = 0;
    isDown = false;
    ensemble.fault = (operation, _path, session) => {
      if (!WRITES.includes(operation) || ++writes !== failsAt) return null;
      isDown = true;
      session.cut(loses === 'reply' ? 1 : 0);
      return 'expire';
    };
    return (await runTransferJob(specs[kind], options, { log })).end;
  }
  return { ensemble, log, run };
}

describe('a transaction', () => {
  const COUNTS = { create: 2, change: 2, remove: 2, same: 3 };

  test.each(['request', 'reply'] as const)('whose %s is lost is unknown, and then counted once', async (loses) => {
    const { run } = createJob('write', 2, AS_SCRIPT);
    const stopped = await run(1, loses);
    expect([stopped.state, stopped.unknownWrites?.count]).toEqual(['stopped', 6]);
    expect(stopped.unknownWrites?.writes).toContainEqual({ action: 'remove', path: '/t/extras' });

    const resumed = await run();
    expect([resumed.atomicity, resumed.unknownWrites]).toEqual(['atomic', undefined]);
    expect(resumed.progress.counts).toMatchObject(COUNTS);
  });

  test('that the server rejects after a resume writes nothing', async () => {
    const { ensemble, run } = createJob('write', 2, AS_SCRIPT);
    await run(1, 'request');
    const before = ensemble.dump('/t');
    ensemble.set = (path) => {
      throw new KeeperError(ErrorCode.QuotaExceeded, path);
    };

    const { failure, unknownWrites } = await run();
    expect([failure?.code, unknownWrites, ensemble.dump('/t')]).toEqual(['NothingWritten', undefined, before]);
  });

  test('that has fallen back to steps is resumed in steps', async () => {
    const { ensemble, run } = createJob('write', 2, { ...AS_COMMAND, accepts: ['deletesMost', 'writeFails'] });
    const set = ensemble.set.bind(ensemble);
    ensemble.set = (path) => {
      ensemble.set = set;
      throw new KeeperError(ErrorCode.QuotaExceeded, path);
    };
    expect((await run(3)).state).toBe('stopped');
    expect((await run()).atomicity).toBe('resumed');
  });
});

describe('the unknown writes', () => {
  const NAMED = /may have applied 6 more writes.*\/t\/0-added, \/t\/0-changed/;

  test("are in the window's record until a run has checked them", async () => {
    const { run } = createJob('write', 2, AS_SCRIPT);
    const work = { kind: 'delete', connectionId: 'c', path: '/t', ephemerals: false, acl: true } as const;
    const fields = { jobId: 'j', dryRun: false, fromName: null, toName: null, startedAtMs: 0, nodesPerSecondMax: null };

    const stopped = withJobResult(createJobRecord({ ...fields, work }), await run(1), 1);
    expect(parseStoredJob(serializeStoredJob(stopped))?.unknownWrites?.text).toMatch(NAMED);
    expect(withJobResult(stopped, await run(), 2).unknownWrites).toBeUndefined();
  });

  test('are printed by the console', async () => {
    const { run } = createJob('write', 2, AS_SCRIPT);
    const print = vi.fn();
    const call = { host: {}, state: { translation: { language: 'en' } }, print } as unknown as CommandInvocation;

    await runConsoleJob(call, '/t', () => run(1));
    await runConsoleJob(call, '/t', () => run());
    expect(print.mock.calls.map((args) => JSON.stringify(args))).toEqual([expect.stringMatching(NAMED)]);
  });
});

describe('a job in steps', () => {
  test.each([
    ['write', 5, [3]],
    ['write', 5, [12]],
    ['write', 5, [2, 4, 6]],
    ['write', 400, [500]],
    ['move', 5, [3, 12]],
    ['delete', 5, [8]],
    ['delete', 5, [2, 2]],
    ['delete', 400, [15]],
  ] as const)('that is a %s of %i and fails at %j ends with the counts of one run', async (kind, count, failures) => {
    const { counts } = (await createJob(kind, count).run()).progress;
    const { run } = createJob(kind, count);
    for (const failsAt of failures) {
      const { state, unknownWrites } = await run(failsAt);
      expect([state, unknownWrites?.count]).toEqual(['stopped', expect.any(Number)]);
      expect(unknownWrites?.writes.length).toBeLessThanOrEqual(50);
    }
    expect((await run()).progress.counts).toEqual(counts);
  });

  test.each([
    [5, 12],
    [400, 500],
  ])('of %i that starts over with its archive also counts the earlier run', async (count, failsAt) => {
    const { counts } = (await createJob('write', count).run()).progress;
    const { log, run } = createJob('write', count);
    await run(failsAt);
    await setLoggedArchiveSize(log, 1);
    await log.replace((await planLogRestart(log))?.lines ?? []);

    expect((await run()).progress.counts).toEqual(counts);
  });

  test('is resumed in steps, because it has written a part', async () => {
    const { run } = createJob('write', 2, { ...AS_SCRIPT, nodesPerSecondMax: 10_000 });
    await run(2);
    expect((await run()).atomicity).toBe('resumed');
  });
});

test('a list of planned writes is no progress that a script would have to resume', async () => {
  const log = new MemoryAppendLog(['{"job":1,"work":"work"}', '{"writes":{"planned":[["create","a"]]}}']);
  expect(await hasLoggedProgress(log)).toBe(false);

  await setLoggedArchiveSize(log, 1);
  expect([await hasLoggedProgress(log), (await planLogRestart(log))?.dropsProgress]).toEqual([true, false]);
});
