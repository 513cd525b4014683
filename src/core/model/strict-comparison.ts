/** Decides whether two subtrees without a visible difference may pass as equal. */

import { isUncomparedKind, type JobWarningKind } from './job-warnings.ts';

/**
 * Whether a comparison must fail because of this warning.
 *
 * @param strict True fails for all that was not compared, and false for nothing. By default, hidden digest hashes fail,
 *   because the passwords may differ.
 */
export const failsComparison = (kind: JobWarningKind, strict: boolean | undefined): boolean =>
  isUncomparedKind(kind) && (strict ?? kind === 'aclNotCompared');
