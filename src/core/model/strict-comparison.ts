/** Decides whether two subtrees without a visible difference may pass as equal. */

import type { HazardKind } from './hazards.ts';
import { isUncomparedKind } from './job-warnings.ts';

/**
 * Whether a comparison must fail because of this warning.
 *
 * @param strict True fails for all that was not compared, and false for nothing. By default, hidden digest hashes fail,
 *   because the passwords may differ.
 */
export const failsComparison = (kind: HazardKind, strict: boolean | undefined): boolean =>
  isUncomparedKind(kind) && (strict ?? kind === 'aclNotCompared');
