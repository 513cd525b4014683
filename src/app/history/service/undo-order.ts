/** Defines the order in which the entries of an operation are undone, as one small integer for each entry. */

import { getParentPath } from '#core/model/znode-path.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { MoveCopies } from './move-route.ts';

/** The stages of an undo, in order. */
const STAGES = ['removeReplacement', 'restoreAcl', 'restoreContent', 'removeCreated'] as const;
export type UndoStage = (typeof STAGES)[number];

/** More levels than a path can have within any practical jute.maxbuffer. */
const LEVELS = 2 ** 24;

/** Entries of one group are independent of each other, and may run concurrently. */
export interface UndoGroup {
  /** Lower groups are undone first. */
  readonly group: number;
  readonly stage: UndoStage;
  /** Whether the entries wrote in the target of a move. They are undone after all originals are restored. */
  readonly isCopy: boolean;
}

/**
 * Sorts the copies of a move last, and otherwise by stage and depth. Parents are restored before their children, and
 * deleted after them.
 *
 * @param replacedPaths The znodes that the operation has deleted and created again.
 */
export function findGroup(entry: JournalEntry, replacedPaths: ReadonlySet<string>, copies: MoveCopies | null): number {
  const stage = chooseStage(entry, replacedPaths);
  const isCopy = stage !== 'removeReplacement' && copies?.includes(entry) === true;
  const rank = STAGES.indexOf(stage) + (isCopy ? STAGES.length : 0);

  const depth = entry.path === '/' ? 0 : entry.path.split('/').length - 1;
  return rank * LEVELS + (entry.action === 'create' ? LEVELS - 1 - depth : depth);
}

export function describeGroup(group: number): UndoGroup {
  const rank = Math.floor(group / LEVELS);
  return { group, stage: STAGES[rank % STAGES.length] ?? 'restoreContent', isCopy: rank >= STAGES.length };
}

function chooseStage({ path, action }: JournalEntry, replaced: ReadonlySet<string>): UndoStage {
  if (action === 'setAcl') return 'restoreAcl';
  if (action !== 'create') return 'restoreContent';
  return isAtOrBelowAny(path, replaced) ? 'removeReplacement' : 'removeCreated';
}

function isAtOrBelowAny(path: string, roots: ReadonlySet<string>): boolean {
  if (roots.size === 0) return false;
  for (let ancestor: string | null = path; ancestor !== null; ancestor = getParentPath(ancestor)) {
    if (roots.has(ancestor)) return true;
  }
  return false;
}
