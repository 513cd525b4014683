/**
 * Finds the target znodes that a job has to write or delete, but that are unreadable or ephemeral. An unreadable source
 * is no such hazard.
 */

import type { RaiseHazardFn } from '../hazard-gate.ts';
import { asNodeRecord } from '../source.ts';
import type { NodeWriteStrategy } from './strategy.ts';

export function guardUnwritableTargets(strategy: NodeWriteStrategy, raise: RaiseHazardFn): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice?.decision.action !== 'leave') return choice;

      const { reason, message } = choice.decision;
      if (reason === 'kindDiffers') raise('writeFails', path, `${reason}: ${message}`);
      if (reason !== 'unreadable') return choice;

      // A mere ancestor, and a folder without a data file, have nothing to write.
      const source = asNodeRecord(a);
      const hasValue = source !== null && source.implied !== true && source.lacksData !== true;
      if (a === null || hasValue) raise('writeFails', path, 'unreadable: this session has no READ permission on it');
      return choice;
    },
  };
}
