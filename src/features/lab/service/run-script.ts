/** Runs the steps of a lab script in order, and stops at the first one that fails. */

import type { CancelSignal } from '../../../core/base/signal.ts';
import { HEAD_FORMS, type FormName, type Step } from '../core/script/forms.ts';
import { badScript } from '../core/script/parse.ts';
import { CancelledError, ZooError } from '../../../core/model/errors.ts';
import { pause, throwIfCancelled } from '../../../core/tasks/cancel.ts';
import type { Stage } from './stage.ts';
import { ACTOR_STEPS } from './steps/actors.ts';
import { EXPECT_STEPS } from './steps/expectations.ts';
import { FAULT_STEPS } from './steps/faults.ts';
import type { RunStep } from './steps/step-context.ts';

export interface StepResult {
  readonly line: number;
  readonly text: string;
  readonly ok: boolean;
  readonly ms: number;
  /** Extra detail for the report: the server that a role resolved to, a reply, or the reason for a failure. */
  readonly note: string;
}

type RunForm = Exclude<FormName, 'servers' | 'observers' | 'engine' | 'tick'>;

const STEPS: Readonly<Record<RunForm, RunStep>> = {
  ...FAULT_STEPS,
  ...ACTOR_STEPS,
  ...EXPECT_STEPS,
  wait: ({ ms }, { stage, signal }) => pause(stage.parts.ports.clock, ms ?? 0, signal).then(() => undefined),
};

/**
 * Yields the result of each step when it finishes. The header lines that describe the ensemble are skipped.
 *
 * @throws UsageError (BadLabScript) before any step runs, or CancelledError.
 */
export async function* runScript(
  stage: Stage,
  steps: readonly Step[],
  signal: CancelSignal,
): AsyncGenerator<StepResult> {
  const {
    ports: { clock },
    startProgram,
  } = stage.parts;
  const program = steps.find(({ command }) => command.length > 0);
  if (program !== undefined && startProgram === undefined)
    throw badScript([{ ...program, why: 'programs are started by “zooscope lab run”, not from the window' }]);
  for (const step of steps.filter(({ form }) => !HEAD_FORMS.includes(form))) {
    throwIfCancelled(signal);
    const beganMs = clock.monotonicMs();
    const result = (ok: boolean, note = ''): StepResult => ({
      line: step.line,
      text: step.text,
      ok,
      ms: Math.round(clock.monotonicMs() - beganMs),
      note,
    });
    stage.doing = step.text;
    try {
      yield result(true, await STEPS[step.form as RunForm](step, { stage, signal, steps }));
    } catch (error) {
      if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
      yield result(false, error.message);
      return;
    } finally {
      stage.doing = null;
    }
  }
}
