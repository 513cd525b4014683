/** The flags that decide whether a copy, a move or an undo keeps sequence counters. */

import type { ZooError } from '#core/model/errors.ts';
import { getErrorText } from '#core/base/keyed-message.ts';
import { createCommandError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';

export const COUNTER_FLAGS = '[--keep-counters] [--no-keep-counters]';

export function parseKeepCounters({ args }: CommandInvocation): boolean | undefined {
  if (args.isEnabled('--no-keep-counters')) return false;
  return args.isEnabled('--keep-counters') ? true : undefined;
}

/** Names the flags in the error of a job that needs one of them. */
export const addCounterFlagHint = (failure: ZooError): Error =>
  failure.code === 'TooManyCounterSteps'
    ? createCommandError('countersUndecided', { problem: getErrorText(failure) })
    : failure;
