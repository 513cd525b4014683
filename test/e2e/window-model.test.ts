/**
 * A seeded, model-based test of the window. It mixes user actions, another client's writes and faults, and compares the
 * window with the server after each step. A second scenario edits connections to two ensembles, and checks where each
 * write arrives. A third saves without waiting. README.md describes the variables.
 */

import { expect, onTestFinished, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import type { ModelDriver, ModelScenario } from './model/action.ts';
import { setUpImpatientWindows, setUpModelWindows, setUpTargetWindows } from './model/fixture.ts';
import { IMPATIENT_SCENARIO } from './model/impatient-scenario.ts';
import { LIVE_SCENARIO } from './model/live-scenario.ts';
import { formatFailure, generateSteps, parseSteps, runSteps, shrinkFailure, type RunResult } from './model/runner.ts';
import { TARGET_SCENARIO } from './model/target-scenario.ts';

const { env } = process;
const REPLAYS = env['ZOOSCOPE_MODEL_REPLAY']?.split('|').map(parseSteps);
const SHRINK_MS = Number(env['ZOOSCOPE_MODEL_SHRINK_SECONDS'] ?? (REPLAYS ? 0 : 180)) * 1000;

function planRuns(regular: { seeds: string; steps: number }, maxWindows: number) {
  const size = pickValueForRegularOrSoakRun({ regular, soak: { seeds: '1-20', steps: 250 } });
  const [firstSeed = 1, lastSeed = firstSeed] = (env['ZOOSCOPE_SEEDS'] ?? size.seeds).split('-').map(Number);
  const stepsPerSeed = Number(env['ZOOSCOPE_MODEL_STEPS'] ?? size.steps);
  const runCount = REPLAYS?.length ?? lastSeed - firstSeed + 1;
  const windowCount = Number(env['ZOOSCOPE_MODEL_WINDOWS'] ?? Math.min(runCount, maxWindows));
  // Each step has its own deadline, so this limit only ends a run that hangs.
  const timeout = 600_000 + SHRINK_MS + runCount * stepsPerSeed * 2_000;
  return { firstSeed, stepsPerSeed, runCount, windowCount, timeout };
}

/** Vitest may hold back `console.log` until the test ends. */
const print = (text: string): void => void process.stdout.write(`${text}\n`);

async function runScenario<Driver extends ModelDriver>(
  scenario: ModelScenario<Driver>,
  drivers: readonly Driver[],
  plan: ReturnType<typeof planRuns>,
): Promise<void> {
  const failures: { title: string; result: RunResult }[] = [];
  const startMs = Date.now();
  let stepCount = 0;
  let nextRun = 0;
  const printProgress = (): void => {
    const rate = (stepCount * 1000) / (Date.now() - startMs);
    print(`${scenario.name}: ${stepCount} steps passed, ${rate.toFixed(1)} per second, ${failures.length} runs failed`);
  };
  const timer = setInterval(printProgress, 30_000);
  onTestFinished(() => clearInterval(timer));

  const work = async (driver: Driver): Promise<void> => {
    for (let run = nextRun++; run < plan.runCount; run = nextRun++) {
      const title = REPLAYS ? `Replay ${run + 1}` : `Seed ${plan.firstSeed + run}`;
      const steps = REPLAYS?.[run] ?? generateSteps(scenario, driver, plan.firstSeed + run, plan.stepsPerSeed);
      const result = await runSteps(scenario, driver, steps, () => stepCount++);
      if (result.skipped.length > 0) print(`${title} skipped impossible steps: ${result.skipped.join('; ')}`);
      if (result.failure === null) continue;
      failures.push({ title, result });
      print(formatFailure(title, result));
      await driver.captureScreenshot(`${scenario.name}-${title.replace(' ', '-')}`);
    }
  };
  await Promise.all(drivers.map(work));
  clearInterval(timer);
  printProgress();

  const [shortest] = failures.toSorted((a, b) => a.result.steps.length - b.result.steps.length);
  const report =
    shortest &&
    formatFailure(shortest.title, await shrinkFailure(scenario, drivers, shortest.result, Date.now() + SHRINK_MS));
  expect(failures.length, report).toBe(0);
}

describeWithPrerequisites(['chromium', 'kazoo'], 'the window model with one ensemble', () => {
  const plan = planRuns({ seeds: '1-4', steps: 100 }, 4);
  const drivers = setUpModelWindows('embedded', plan.windowCount);

  test('the window equals the server after each random step, or says that it does not', { timeout: plan.timeout }, () =>
    runScenario(LIVE_SCENARIO, drivers, plan),
  );
});

describeWithPrerequisites(['chromium', 'kazoo'], 'the window model with two ensembles', () => {
  const plan = planRuns({ seeds: '1-2', steps: 70 }, 2);
  const drivers = setUpTargetWindows('embedded-standalone', plan.windowCount);

  test(
    'a read-only or unselected ensemble receives no write, and permitted writes arrive',
    { timeout: plan.timeout },
    () => runScenario(TARGET_SCENARIO, drivers, plan),
  );
});

describeWithPrerequisites(['chromium'], 'the window model with an impatient user', () => {
  const plan = planRuns({ seeds: '1-2', steps: 100 }, 2);
  const drivers = setUpImpatientWindows('embedded-standalone', plan.windowCount);

  test('each save is applied once, superseded, withdrawn or visibly unsaved', { timeout: plan.timeout }, () =>
    runScenario(IMPATIENT_SCENARIO, drivers, plan),
  );
});
