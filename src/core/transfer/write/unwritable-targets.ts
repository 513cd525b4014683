/**
 * Finds the target znodes that a job has to write or delete, but that are unreadable or ephemeral. An unreadable source
 * is no such hazard.
 */

import { asNodeRecord } from '../source.ts';
import type { RuleContext } from './rule-context.ts';
import type { WriteRule } from './step.ts';

export function guardUnwritableTargets({ run, isTransaction, policy, raise }: RuleContext): WriteRule | undefined {
  const isJudgedWhole = run.options.dryRun || isTransaction === true;
  if (!isJudgedWhole || policy === 'skip') return undefined;

  return (step) => {
    const { path, action, reason, message } = step;
    if (action !== 'leave') return step;

    if (reason === 'kindDiffers') raise('writeFails', path, `${reason}: ${message}`);
    if (reason !== 'unreadable') return step;

    // A mere ancestor, and a folder without a data file, have nothing to write.
    const source = asNodeRecord(step.source);
    const hasValue = source !== null && source.implied !== true && source.lacksData !== true;
    if (step.source === null || hasValue)
      raise('writeFails', path, 'unreadable: this session has no READ permission on it');
    return step;
  };
}
