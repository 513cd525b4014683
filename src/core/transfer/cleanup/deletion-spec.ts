/** The specification of a job that deletes the znodes that match a filter. */

import type { TransferEnsembleConnection } from '../endpoint.ts';
import type { ExportOutput } from '../ports.ts';

/** The moment against which a filtered deletion measures relative times and changes. */
export interface DeletionBaseline {
  readonly atMs: number;
  readonly zxid: bigint;
}

/** How applications use the children of one znode, by name. False can also mean that it is not known. */
export interface ChildUsage {
  isNeeded(name: string): boolean;
  /** Whether a child belongs to an application. That causes only a warning, so the scan does not wait for it. */
  readonly isOwned: Promise<(name: string) => boolean>;
}

/** Finds out how applications use the children of the znode at an absolute path. `child` is the name of one of them. */
export type ZnodeUsageInspector = (parent: string, child: string) => Promise<ChildUsage>;

export type ZnodeUsageInspectorFactory = (endpoint: TransferEnsembleConnection) => ZnodeUsageInspector;

export interface MatchDeletionOptions {
  /** The text of the filter. The root of the job is never deleted, even if it matches. */
  readonly filter: string;
  /** The number of matching children that each parent keeps, together with their descendants. */
  readonly keepNewest: number;
  /** Whether to delete each match with all its descendants, or else none of it. */
  readonly subtrees?: true | undefined;
  /** Whether to delete znodes that an application still needs. */
  readonly includeInUse: boolean;
  /** The offset of the user's time zone from UTC, for dates in the filter. */
  readonly zoneMinutes: number;
  /** The start of the preview that the user confirmed, or null to use the start of the job. */
  readonly baseline: DeletionBaseline | null;
  /** Receives an export of the znodes before they are deleted. A dry run does not open it. */
  readonly archive: ExportOutput | null;
  readonly createUsageInspector?: ZnodeUsageInspectorFactory | undefined;
}
