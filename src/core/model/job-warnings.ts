/** Warnings about the effects of a job that writes, shared by the window, the console and the command line. */

import { visible } from './visible-text.ts';

/**
 * - lockout: the new ACL denies the job's session ADMIN, and READ or WRITE as well
 * - possibleLockout: the same, but not all identities of the session are known
 * - widensAccess: an existing znode becomes accessible to more clients
 * - temporaryAcl: the job ended before it could replace a temporary ACL
 * - notUndoable: History cannot restore the znode, because the session may not read its data or its whole ACL
 * - undoLimit: the job creates more znodes than History records
 */
export const WARNING_KINDS = [
  'lockout',
  'possibleLockout',
  'widensAccess',
  'temporaryAcl',
  'notUndoable',
  'undoLimit',
] as const;
export type WarningKind = (typeof WARNING_KINDS)[number];

export interface JobWarning {
  readonly kind: WarningKind;
  /** The number of affected znodes. */
  readonly count: number;
  /** The absolute paths of the first few. */
  readonly paths: string[];
}

/** Lists the paths of a warning for display. */
export function formatWarningPaths({ count, paths }: JobWarning): string {
  return [...paths.map((path) => visible(path)), ...(count > paths.length ? ['…'] : [])].join(', ');
}
