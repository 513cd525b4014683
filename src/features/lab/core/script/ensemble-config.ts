/** Reads the ensemble configuration from the header lines of a Lab script. */

import type { LabScriptStep } from './grammar.ts';
import { createBadScriptError, type ScriptLineError } from './parse.ts';

export interface LabScriptEnsembleConfig {
  readonly servers: number;
  readonly observers: number;
  readonly engine: 'embedded' | 'apache';
  readonly tickMs: number;
}

/** Returns which server implementation the script asks for. */
export const getLabScriptServerEngine = (steps: readonly LabScriptStep[]): LabScriptEnsembleConfig['engine'] =>
  steps.findLast(({ form }) => form === 'engine')?.choice === 'apache' ? 'apache' : 'embedded';

/**
 * Returns the ensemble configuration that a script's header lines define.
 *
 * @param parseErrors Errors from parsing, which are reported together with the errors found here.
 * @throws UsageError BadLabScript if a number is out of range, or if a step refers to a server that will not exist.
 */
export function getLabScriptEnsembleConfig(
  steps: readonly LabScriptStep[],
  parseErrors: readonly ScriptLineError[] = [],
): LabScriptEnsembleConfig {
  const errors = [...parseErrors];
  const invalidLines = new Set(parseErrors.map(({ line }) => line));
  const reportError = ({ line, text }: LabScriptStep, message: string): void => {
    if (!invalidLines.has(line)) errors.push({ line, text, why: message });
  };
  const readSetting = (form: LabScriptStep['form'], defaultValue: number, min: number, max: number): number => {
    const step = steps.findLast((each) => each.form === form);
    const value = step?.ms ?? step?.amount ?? defaultValue;
    if (step !== undefined && (value < min || value > max))
      reportError(step, `the value must be from ${min} to ${max}${step.ms === null ? '' : ' ms'}`);
    return value;
  };
  const servers = readSetting('servers', 3, 2, 9);
  const observers = readSetting('observers', 0, 0, 9);
  let highest = servers + observers;
  for (const step of steps) {
    if (step.form === 'add') highest++;
    if ([...step.who, ...step.others].some((who) => /^\d+$/.test(who) && Number(who) > highest))
      reportError(step, `the server ID must be from 1 to ${highest}`);
  }
  const tickMs = readSetting('tick', 2_000, 50, 10_000);
  if (errors.length > 0) throw createBadScriptError(errors);
  return { servers, observers, engine: getLabScriptServerEngine(steps), tickMs };
}
