/** The context that is passed to every step of a lab script. */

import type { CancelSignal } from '../../../../core/base/signal.ts';
import type { Step } from '../../core/script/forms.ts';
import { stepFailed, type Actor, type Stage } from '../stage.ts';

export interface StepContext {
  readonly stage: Stage;
  readonly signal: CancelSignal;
  /** All steps of the script. */
  readonly steps: readonly Step[];
}

/**
 * Runs one step.
 *
 * @returns An optional note that the report shows next to the step.
 * @throws ZooError if the step fails.
 */
export type RunStep = (step: Step, context: StepContext) => Promise<string | undefined> | string | undefined;

/** Returns whether a script refers to a server by its numeric id, and not by a name or role. */
export const isNumber = (who: string): boolean => /^\d+$/.test(who);

/** @throws UsageError (LabStepFailed) if no client or program has this name. */
export function actorOf(stage: Stage, name: string): Actor {
  const actor = stage.actors.get(name);
  if (actor === undefined) throw stepFailed(`${name} is no client and no program`);
  return actor;
}
