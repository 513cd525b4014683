/** The parsed arguments of `zooscope undo`. */

import type { ConnectOptions } from '#app/history/contract/history.ts';
import type { AuthArgument } from '#app/shared/cli/arguments.ts';
import type { AcceptingOption } from '#core/model/hazards.ts';

export type UndoFlags = Readonly<
  Partial<
    Record<
      | 'dryRun'
      | 'patch'
      | 'yes'
      | 'json'
      | 'overwrite'
      | 'partial'
      | 'confirmTarget'
      | 'acceptAcl'
      | 'acceptTableVersion'
      | 'keepCounters',
      boolean
    >
  >
>;

export interface ParsedUndoCommand extends UndoFlags {
  readonly kind: 'undo';
  readonly id: string | undefined;
  readonly auth: readonly AuthArgument[];
  /** The options for logging in. They replace the recorded ones. */
  readonly login?: ConnectOptions;
  /** In milliseconds. */
  readonly timeout?: number;
  /** In bytes. It replaces the limit of the original command. */
  readonly juteMaxbuffer?: number;
}

export function listAcceptingOptions({ acceptAcl, acceptTableVersion }: UndoFlags): AcceptingOption[] {
  const options: AcceptingOption[] = [];
  if (acceptAcl === true) options.push('--accept-acl');
  if (acceptTableVersion === true) options.push('--accept-table-version');
  return options;
}

/** Returns the given flags that decide what the undo writes. */
export function listUndoFlags(command: UndoFlags): string[] {
  const flags = Object.entries({
    '--overwrite': command.overwrite,
    '--partial': command.partial,
    '--confirm-target': command.confirmTarget,
    '--keep-counters': command.keepCounters === true,
    '--no-keep-counters': command.keepCounters === false,
  }).flatMap(([flag, isSet]) => (isSet === true ? flag : []));
  return [...flags, ...listAcceptingOptions(command)];
}
