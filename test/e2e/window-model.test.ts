/**
 * A seeded, model-based test of the window. It mixes user actions, another client's writes and faults, and compares the
 * window with the server after each step. test/README.md describes its variables.
 */

import { expect, onTestFinished, test } from 'vitest';
import { describeWithPrerequisites } from '../support/requirements.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import type { WindowDriver } from './model/driver.ts';
import { setUpModelWindows } from './model/fixture.ts';
import { formatFailure, generateSteps, parseSteps, runSteps, shrinkFailure, type RunResult } from './model/runner.ts';

const { env } = process;
const SIZE = pickValueForRegularOrSoakRun({
  regular: { seeds: '1-4', steps: 100 },
  soak: { seeds: '1-20', steps: 250 },
});
const [FIRST_SEED = 1, LAST_SEED = FIRST_SEED] = (env['ZOOSCOPE_SEEDS'] ?? SIZE.seeds).split('-').map(Number);
const STEPS_PER_SEED = Number(env['ZOOSCOPE_MODEL_STEPS'] ?? SIZE.steps);
const REPLAYS = env['ZOOSCOPE_MODEL_REPLAY']?.split('|').map(parseSteps);
const RUN_COUNT = REPLAYS?.length ?? LAST_SEED - FIRST_SEED + 1;
const WINDOW_COUNT = Number(env['ZOOSCOPE_MODEL_WINDOWS'] ?? Math.min(RUN_COUNT, 4));
const SHRINK_MS = Number(env['ZOOSCOPE_MODEL_SHRINK_SECONDS'] ?? (REPLAYS ? 0 : 180)) * 1000;
/** Each step has its own deadline, so this limit only ends a run that hangs. */
const TIMEOUT_MS = 600_000 + SHRINK_MS + RUN_COUNT * STEPS_PER_SEED * 2_000;

/** Vitest may hold back `console.log` until the test ends. */
const print = (text: string): void => void process.stdout.write(`${text}\n`);

describeWithPrerequisites(['chromium', 'kazoo'], 'the window model', () => {
  const drivers = setUpModelWindows('embedded', WINDOW_COUNT);

  test(
    'the window equals the server after each random step, or says that it does not',
    { timeout: TIMEOUT_MS },
    async () => {
      const failures: { title: string; result: RunResult }[] = [];
      const startMs = Date.now();
      let stepCount = 0;
      let nextRun = 0;
      const printProgress = (): void => {
        const rate = (stepCount * 1000) / (Date.now() - startMs);
        print(`window model: ${stepCount} steps passed, ${rate.toFixed(1)} per second, ${failures.length} runs failed`);
      };
      const timer = setInterval(printProgress, 30_000);
      onTestFinished(() => clearInterval(timer));

      const work = async (driver: WindowDriver): Promise<void> => {
        for (let run = nextRun++; run < RUN_COUNT; run = nextRun++) {
          const title = REPLAYS ? `Replay ${run + 1}` : `Seed ${FIRST_SEED + run}`;
          const steps = REPLAYS?.[run] ?? generateSteps(driver, FIRST_SEED + run, STEPS_PER_SEED);
          const result = await runSteps(driver, steps, () => stepCount++);
          if (result.skipped.length > 0) print(`${title} skipped impossible steps: ${result.skipped.join('; ')}`);
          if (result.failure === null) continue;
          failures.push({ title, result });
          print(formatFailure(title, result));
          await driver.captureScreenshot(`window-model-${title.replace(' ', '-')}`);
        }
      };
      await Promise.all(drivers.map(work));
      clearInterval(timer);
      printProgress();

      const [shortest] = failures.toSorted((a, b) => a.result.steps.length - b.result.steps.length);
      const report =
        shortest &&
        formatFailure(shortest.title, await shrinkFailure(drivers, shortest.result, Date.now() + SHRINK_MS));
      expect(failures.length, report).toBe(0);
    },
  );
});
