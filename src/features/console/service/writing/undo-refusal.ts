/** Words the refusal of an undo that is all or nothing. */

import { listOverridingOptions } from '#app/history/core/overriding-options.ts';
import { createCommandError, type ConsoleError } from '../console-error.ts';
import type { CommandInvocation } from '../invocation.ts';

const REPEATED_FLAGS = [
  '--overwrite',
  '--accept-acl',
  '--accept-table-version',
  '--keep-counters',
  '--no-keep-counters',
  '--confirm-target',
];

/** Names the commands that undo a part of the transaction, or all of it. */
export function createAllOrNothingError(
  call: CommandInvocation,
  skipped: readonly { readonly reason: string | null }[],
  id: string,
): ConsoleError {
  const program = call.state.isSingleCommand ? 'zooscope undo' : 'undo';
  const given = REPEATED_FLAGS.filter((flag) => call.args.isEnabled(flag));
  const toCommand = (added: readonly string[]): string => [program, ...given, ...added, id].join(' ');

  const partial = toCommand(['--partial']);
  const options = listOverridingOptions(new Set(skipped.map(({ reason }) => reason)), given);
  if (options.length === 0) return createCommandError('undoOnlyPartial', { partial });

  const effects = options.map((option) => call.text(`undoEffect.${option}`)).join(call.text('undoEffect.and'));
  return createCommandError('undoAllOrNothing', { partial, whole: toCommand(options), effects });
}
