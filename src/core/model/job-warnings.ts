/** The warnings of a job. Each counts the written znodes that have one kind of hazard. */

import { escapeForDisplay } from './display-escape.ts';
import type { HazardKind } from './hazards.ts';

/**
 * Why a znode without a visible difference is not proven identical. It is still counted under the action `same`.
 * - aclNotCompared: on one side, the server hides the ACL or its digest hashes.
 * - childrenNotCompared: an export may lack children of the znode, because it could not read them.
 * - dataNotCompared: the znode has data, but the other side stores none for it, as for the root of a plain folder.
 */
export const UNCOMPARED_KINDS = ['aclNotCompared', 'childrenNotCompared', 'dataNotCompared'] as const;
export type UncomparedKind = (typeof UNCOMPARED_KINDS)[number];

export interface JobWarning {
  readonly kind: HazardKind;
  /** The number of affected znodes. */
  readonly count: number;
  /** The absolute paths of the first few affected znodes. */
  readonly paths: string[];
}

export const isUncomparedKind = (kind: HazardKind): boolean => UNCOMPARED_KINDS.some((each) => each === kind);

/** Counts the znodes that have the action `same`, but must not be called identical. */
export const countUncompared = (warnings: readonly JobWarning[] = []): number =>
  warnings.reduce((sum, { kind, count }) => (isUncomparedKind(kind) ? sum + count : sum), 0);

/** Lists the paths of a warning for display. */
export function formatWarningPaths({ count, paths }: Omit<JobWarning, 'kind'>): string {
  return [...paths.map((path) => escapeForDisplay(path)), ...(count > paths.length ? ['…'] : [])].join(', ');
}
