/** Finds the target znodes that a job has to write or delete, but cannot read. An unreadable source is no such hazard. */

import type { RaiseHazardFn } from '../hazard-gate.ts';
import { asNodeRecord } from '../source.ts';
import type { NodeWriteStrategy } from './strategy.ts';

export function guardUnreadableTargets(strategy: NodeWriteStrategy, raise: RaiseHazardFn): NodeWriteStrategy {
  return {
    ...strategy,
    choose(path, a, b, isOwnChange) {
      const choice = strategy.choose(path, a, b, isOwnChange);
      if (choice?.decision.action !== 'leave' || choice.decision.reason !== 'unreadable') return choice;

      // A mere ancestor, and a folder without a data file, have nothing to write.
      const source = asNodeRecord(a);
      const hasValue = source !== null && source.implied !== true && source.lacksData !== true;
      if (a === null || hasValue) raise('writeFails', path, 'unreadable: this session has no READ permission on it');
      return choice;
    },
  };
}
