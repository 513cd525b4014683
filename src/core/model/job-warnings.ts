/** Defines the warnings about the effects of a job that writes. The UI, the console and the CLI share them. */

import { escapeForDisplay } from './display-escape.ts';

/**
 * The kinds of warning.
 * - lockout: the new ACL denies the job's session ADMIN, and also READ or WRITE.
 * - possibleLockout: a lockout is possible, but not all identities of the session are known.
 * - widensAccess: an existing znode becomes accessible to more clients.
 * - temporaryAcl: the job ended before it could replace a temporary ACL.
 * - notUndoable: History cannot restore the znode, because the session may not read its data or its whole ACL.
 * - undoLimit: the job creates more znodes than History records.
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
