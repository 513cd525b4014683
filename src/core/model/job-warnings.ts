/**
 * Defines the warnings that a job can report about the effects of its writes. The UI, the console and the CLI all use
 * these definitions.
 */

import { escapeForDisplay } from './display-escape.ts';

/**
 * The kinds of warning that a job can report.
 * - lockout: with the new ACL, the job's own session loses ADMIN permission, and also READ or WRITE.
 * - possibleLockout: the new ACL may cause a lockout. This is uncertain, because some of the session's identities are
 *   unknown.
 * - widensAccess: an existing znode becomes accessible to more clients.
 * - temporaryAcl: the job ended early, and a znode still has a temporary ACL instead of its final one.
 * - notUndoable: the write cannot be undone, because the session lacks permission to read the znode's data or its whole
 *   ACL.
 * - undoLimit: the job creates more znodes than can be recorded for undo.
 */
export const JOB_WARNING_KINDS = [
  'lockout',
  'possibleLockout',
  'widensAccess',
  'temporaryAcl',
  'notUndoable',
  'undoLimit',
] as const;
export type JobWarningKind = (typeof JOB_WARNING_KINDS)[number];

export interface JobWarning {
  readonly kind: JobWarningKind;
  /** The number of affected znodes. */
  readonly count: number;
  /** The absolute paths of the first few affected znodes. */
  readonly paths: string[];
}

/** Lists the paths of a warning for display. */
export function formatWarningPaths({ count, paths }: JobWarning): string {
  return [...paths.map((path) => escapeForDisplay(path)), ...(count > paths.length ? ['…'] : [])].join(', ');
}
