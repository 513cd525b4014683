/**
 * Runs jobs with seeded connection faults and simulated crashes. The result must equal that of a run without faults.
 */
// @module-tag slow

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import type { Clock } from '#core/base/clock.ts';
import type { Acl } from '#core/model/acl.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import type { JobResult, JobSpec } from '#core/transfer/api.ts';
import {
  dumpNonEphemeralZnodes,
  createExportFileSubtreeRef,
  FakeTransferEnsemble,
  createFakeEnsembleWithRandomTree,
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  MemoryAppendLog,
  runTransferJob,
  startTransferJob,
} from './engine-helpers.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const ALICE = { scheme: 'digest', id: 'alice:hash' };
const OTHER_ACL: readonly Acl[] = [{ perms: 31, id: ALICE }];
const NODES = 1_200;

/**
 * A clock that runs 100 times faster than real time. An export writes checkpoints on a timer, so with a real clock a
 * short test would finish before the first checkpoint.
 */
const fastClock: Clock = { ...nodeJsClock, monotonicMs: () => nodeJsClock.monotonicMs() * 100 };

/** The input of a job. The same seed always builds the same scenario. */
interface Scenario {
  readonly keeper: FakeTransferEnsemble;
  readonly file: MemoryExportFile;
  readonly work: JobSpec;
}

/** Creates a source at /src and an inexact copy at /dst, in which some znodes are missing, changed or extra. */
function createDivergentTrees(seed: number): FakeTransferEnsemble {
  const keeper = createFakeEnsembleWithRandomTree(seed, NODES);
  const random = createSeededRandom(seed + 2);
  for (const [path, node] of [...keeper.nodes]) {
    if (!path.startsWith('/src') || node.owner !== 0n || randomIntBelow(random, 8) === 0) continue;
    const copy = `/dst${path.slice(4)}`;
    const parent = copy.slice(0, copy.lastIndexOf('/')) || '/';
    if (!keeper.nodes.has(parent) && parent !== '/') continue;
    keeper.put(
      copy,
      randomIntBelow(random, 6) === 0 ? 'changed' : node.data,
      randomIntBelow(random, 6) === 0 ? OTHER_ACL : node.acl,
    );
    if (randomIntBelow(random, 10) === 0) keeper.put(`${copy}/extra`, 'extra');
  }
  return keeper;
}

const source = (keeper: FakeTransferEnsemble) => keeper.source({ ids: [ALICE] });
/** Connects as the super user, who bypasses all ACLs. */
const superSource = (keeper: FakeTransferEnsemble) => keeper.source({ ids: [{ scheme: 'super', id: '' }] });

async function exportRandomTree(seed: number): Promise<MemoryExportFile> {
  const keeper = createFakeEnsembleWithRandomTree(seed, NODES);
  const file = new MemoryExportFile();
  await runTransferJob({ kind: 'export', from: createLiveEnsembleSubtreeRef(source(keeper), '/src'), to: file });
  return file;
}

const SCENARIOS: Readonly<Record<string, (seed: number) => Promise<Scenario>>> = {
  export: async (seed) => {
    const keeper = createFakeEnsembleWithRandomTree(seed, NODES);
    const file = new MemoryExportFile();
    return Promise.resolve({
      keeper,
      file,
      work: { kind: 'export', from: createLiveEnsembleSubtreeRef(source(keeper), '/src'), to: file },
    });
  },
  import: async (seed) => {
    const file = await exportRandomTree(seed);
    const keeper = new FakeTransferEnsemble(createSeededRandom(seed));
    // The target session is anonymous, so it cannot access znodes whose ACL allows only alice. The job therefore
    // creates those znodes with a temporary ACL, and sets the final ACL later.
    const to = createLiveEnsembleSubtreeRef(keeper.source(), '/dst');
    return {
      keeper,
      file,
      work: {
        kind: 'write',
        from: createExportFileSubtreeRef(file),
        to,
        policy: 'skip',
        removeExtra: false,
        only: null,
      },
    };
  },
  'copy over': async (seed) => {
    const keeper = createDivergentTrees(seed);
    const file = new MemoryExportFile();
    const from = createLiveEnsembleSubtreeRef(superSource(keeper), '/src');
    const to = createLiveEnsembleSubtreeRef(superSource(keeper), '/dst');
    return Promise.resolve({
      keeper,
      file,
      work: { kind: 'write', from, to, policy: 'overwrite', removeExtra: true, only: null },
    });
  },
  move: async (seed) => {
    const keeper = createFakeEnsembleWithRandomTree(seed, NODES);
    const file = new MemoryExportFile();
    return Promise.resolve({
      keeper,
      file,
      work: {
        kind: 'move',
        from: createLiveEnsembleSubtreeRef(superSource(keeper), '/src'),
        to: createLiveEnsembleSubtreeRef(superSource(keeper), '/dst'),
        policy: 'skip',
      },
    });
  },
  delete: async (seed) => {
    const keeper = createFakeEnsembleWithRandomTree(seed, NODES);
    return Promise.resolve({
      keeper,
      file: new MemoryExportFile(),
      work: { kind: 'delete', at: createLiveEnsembleSubtreeRef(source(keeper), '/src') },
    });
  },
  setAcl: async (seed) => {
    const keeper = createFakeEnsembleWithRandomTree(seed, NODES);
    return Promise.resolve({
      keeper,
      file: new MemoryExportFile(),
      work: {
        kind: 'setAcl',
        at: createLiveEnsembleSubtreeRef(source(keeper), '/src'),
        acl: OTHER_ACL,
        mode: 'replace',
      },
    });
  },
};

/** Captures a job's result for comparison: the trees and the exported znodes, without transaction ids. */
function captureState({ keeper, file, work }: Scenario): unknown {
  const lines = work.kind === 'export' ? new TextDecoder().decode(file.bytes).split('\n').slice(1) : [];
  const nodes = lines.map((line) => line.replace(/"stat":\[[^\]]*\]/, '').replace(/"sha256":"\w*"|"zxid":"\w*"/g, ''));
  return { nodes, finished: file.finished, src: keeper.dump('/src'), dst: keeper.dump('/dst') };
}

const summarizeOutcome = ({ state, failure, progress: { counts, leftOut } }: JobResult): unknown => ({
  state,
  failure: failure?.message ?? null,
  fail: counts.fail,
  leave: counts.leave,
  leftOut,
});

interface Baseline {
  readonly traces: unknown;
  readonly outcome: unknown;
}

const baselines = new Map<string, Promise<Baseline>>();

/** Runs a scenario without faults, and caches the result. */
function runBaseline(name: string, seed: number): Promise<Baseline> {
  const run = async (): Promise<Baseline> => {
    const scenario = await (SCENARIOS[name] as (typeof SCENARIOS)[string])(seed);
    const { end } = await runTransferJob(scenario.work, {}, { log: new MemoryAppendLog() });
    return { traces: captureState(scenario), outcome: summarizeOutcome(end) };
  };
  const key = `${name} ${seed}`;
  const baseline = baselines.get(key) ?? run();
  baselines.set(key, baseline);
  return baseline;
}

describe.each(Object.keys(SCENARIOS))('the %s job', (name) => {
  test('gives the expected result without faults', async () => {
    const scenario = await (SCENARIOS[name] as (typeof SCENARIOS)[string])(1);
    const expected = name === 'delete' || name === 'setAcl' ? null : dumpNonEphemeralZnodes(scenario.keeper, '/src');
    const { end } = await runTransferJob(scenario.work);
    expect(end.state).toBe('done');
    if (name === 'copy over') expect(dumpNonEphemeralZnodes(scenario.keeper, '/dst')).toEqual(expected);
    if (name === 'import')
      expect(scenario.keeper.dump('/dst')).toEqual(
        dumpNonEphemeralZnodes(createFakeEnsembleWithRandomTree(1, NODES), '/src'),
      );
    if (name === 'export') expect(end.progress.counts.create).toBe(expected?.size);
  });

  test.each(pickValueForRegularOrSoakRun({ regular: [1], soak: [1, 2, 3] }))(
    'gives the same result with lost connections and expired sessions (seed %i)',
    async (seed) => {
      const expected = await runBaseline(name, seed);
      const scenario = await (SCENARIOS[name] as (typeof SCENARIOS)[string])(seed);
      const faultRandom = createSeededRandom(seed * 31);
      let faults = 0;
      scenario.keeper.fault = () => {
        const number = randomIntBelow(faultRandom, 400);
        if (number > 1) return null;
        faults++;
        return number === 0 ? 'cut' : 'expire';
      };
      const { end } = await runTransferJob(scenario.work, {}, { log: new MemoryAppendLog() });
      expect(faults).toBeGreaterThan(0);
      expect(captureState(scenario)).toEqual(expected.traces);
      expect(summarizeOutcome(end)).toEqual(expected.outcome);
    },
  );

  test.each(pickValueForRegularOrSoakRun({ regular: [1, 3, 5], soak: [1, 2, 3, 4, 5, 6] }))(
    'gives the same result when it is killed at log append %i and resumed',
    async (killAt) => {
      const seed = 20;
      const expected = await runBaseline(name, seed);
      const scenario = await (SCENARIOS[name] as (typeof SCENARIOS)[string])(seed);
      const random = createSeededRandom(seed);
      let killed = false;
      let lines: readonly string[] = [];
      await new Promise<void>((resolve) => {
        const log = new MemoryAppendLog([], killAt, () => {
          killed = true;
          for (const session of scenario.keeper.sessions) session.abandon();
          if (scenario.work.kind === 'export') scenario.file.kill(random);
          lines = log.lines;
          resolve();
        });
        const { job } = startTransferJob(scenario.work, {}, { log, clock: fastClock });
        void job.run().then(() => resolve());
      });
      // The test kills the job at log append number `killAt`. Every job appends at least twice, for the header and a
      // checkpoint. So if `killAt` is 1 or 2, the job must have been killed.
      expect(killed || killAt > 2).toBe(true);
      if (!killed) {
        expect(captureState(scenario)).toEqual(expected.traces);
        return;
      }

      const file = new MemoryExportFile(scenario.file.bytes);
      const work = scenario.work.kind === 'export' ? { ...scenario.work, to: file } : scenario.work;
      if (scenario.work.kind !== 'export') scenario.file.dead = false;
      const { end } = await runTransferJob(work, {}, { log: new MemoryAppendLog(lines) });
      expect(end.failure).toBeNull();
      expect(captureState({ ...scenario, file: scenario.work.kind === 'export' ? file : scenario.file })).toEqual(
        expected.traces,
      );
      expect(end.state).toBe('done');
    },
  );
});
