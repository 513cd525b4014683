/** What every step of a script is run with. */

import type { CancelSignal } from '../../../../core/base/signal.ts';
import type { Step } from '../../core/script/forms.ts';
import { stepFailed, type Actor, type Stage } from '../stage.ts';

export interface StepContext {
  readonly stage: Stage;
  readonly signal: CancelSignal;
  /** The whole script. */
  readonly steps: readonly Step[];
}

/** @returns what the report says beside the line, if anything @throws ZooError */
export type RunStep = (step: Step, context: StepContext) => Promise<string | undefined> | string | undefined;

/** Whether a script has said a server by its number, so that the report need not. */
export const isNumber = (who: string): boolean => /^\d+$/.test(who);

/** @throws UsageError LabStepFailed when the name is a server's, or nobody's any more */
export function actorOf(stage: Stage, name: string): Actor {
  const actor = stage.actors.get(name);
  if (actor === undefined) throw stepFailed(`${name} is no client and no program`);
  return actor;
}
