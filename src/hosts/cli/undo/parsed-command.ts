/** The parsed arguments of `zooscope undo`. */

import type { AuthArgument } from '#app/shared/cli/arguments.ts';

export type UndoFlags = Readonly<
  Partial<
    Record<
      'dryRun' | 'yes' | 'json' | 'overwrite' | 'partial' | 'confirmTarget' | 'acceptAcl' | 'keepCounters',
      boolean
    >
  >
>;

export interface ParsedUndoCommand extends UndoFlags {
  readonly kind: 'undo';
  readonly id: string | undefined;
  readonly auth: readonly AuthArgument[];
  /** In milliseconds. */
  readonly timeout?: number;
  /** In bytes. It replaces the limit of the original command. */
  readonly juteMaxbuffer?: number;
}
