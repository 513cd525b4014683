/** Reads the ensemble configuration from the header lines of a Lab script. */

import type { Step } from './forms.ts';
import { badScript, type Mistake } from './parse.ts';

export interface ScriptShape {
  readonly servers: number;
  readonly observers: number;
  readonly engine: 'embedded' | 'apache';
  readonly tickMs: number;
}

/** Returns which server implementation the script asks for. */
export const engineOf = (steps: readonly Step[]): ScriptShape['engine'] =>
  steps.findLast(({ form }) => form === 'engine')?.choice === 'apache' ? 'apache' : 'embedded';

/**
 * @param parseErrors Errors from parsing, which are reported together with the errors found here.
 * @throws UsageError BadLabScript if a number is out of range, or if a step refers to a server that will not exist.
 */
export function shapeOf(steps: readonly Step[], found: readonly Mistake[] = []): ScriptShape {
  const mistakes = [...found];
  const wrong = new Set(found.map(({ line }) => line));
  const refuse = ({ line, text }: Step, why: string): void => {
    if (!wrong.has(line)) mistakes.push({ line, text, why });
  };
  const number = (form: Step['form'], usual: number, least: number, most: number): number => {
    const step = steps.findLast((each) => each.form === form);
    const value = step?.ms ?? step?.amount ?? usual;
    if (step !== undefined && (value < least || value > most))
      refuse(step, `it has to be from ${least} to ${most}${step.ms === null ? '' : ' ms'}`);
    return value;
  };
  const servers = number('servers', 3, 2, 9);
  const observers = number('observers', 0, 0, 9);
  let highest = servers + observers;
  for (const step of steps) {
    if (step.form === 'add') highest++;
    if ([...step.who, ...step.others].some((who) => /^\d+$/.test(who) && Number(who) > highest))
      refuse(step, `the servers are 1 to ${highest}`);
  }
  const tickMs = number('tick', 2_000, 50, 10_000);
  if (mistakes.length > 0) throw badScript(mistakes);
  return { servers, observers, engine: engineOf(steps), tickMs };
}
