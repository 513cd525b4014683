/**
 * Defines a saved plan: a review that one person saves and another applies. It shows the writes, but holds no data to
 * write. docs/reference/comparisons.md#plans describes the file.
 */

import { formatByteSize, formatCount } from '../../base/units.ts';
import type { EnsembleFingerprint } from '../../client/ensemble-fingerprint.ts';
import { planMessages } from '../../messages/plans.ts';
import { UsageError } from '../../model/errors.ts';
import type { ConflictPolicy } from '../options.ts';

export const MAX_PLAN_ZNODES = 10_000;
/** In characters of the file. */
export const MAX_PLAN_LENGTH = 10 * 1024 * 1024;

export const createPlanTooLargeError = (): UsageError =>
  new UsageError(
    'BadPlan',
    planMessages.tooLarge({ znodes: formatCount(MAX_PLAN_ZNODES), size: formatByteSize(MAX_PLAN_LENGTH) }),
  );

export interface PlanSide {
  /** The address or the file's name. It is only shown, and never opened. */
  readonly name: string;
  /** The absolute path, with the chroot. */
  readonly path: string;
}

/** A side is absent if it lacks the key. */
export interface PlannedSetting {
  readonly key: string;
  readonly document?: number | undefined;
  readonly old?: string | undefined;
  readonly new?: string | undefined;
  readonly secretDiffers?: true | undefined;
}

/** What a plan shows about the data of a znode. All texts are masked, and have their invisible characters escaped. */
export interface PlannedData {
  readonly settings?: readonly PlannedSetting[] | undefined;
  /** The changed lines of a value without settings, as `--patch` prints them. */
  readonly lines?: string | undefined;
  readonly notes?: readonly string[] | undefined;
}

/** The parts of a znode that a review has left out. */
export interface PlannedParts {
  readonly onlyListedSettings?: true | undefined;
  /** The ACL of the source is not copied. A new znode then gets its parent's. */
  readonly keepsAcl?: true | undefined;
}

export interface PlannedZnode extends PlannedData, PlannedParts {
  /** Set if only the saving checkout has CRLF in the file. The znode gets the LF that git stores. */
  readonly lineEndings?: 'lf' | undefined;
  /** The absolute path in the target, as `escapeForDisplay` gives it. */
  readonly path: string;
  readonly action: 'create' | 'update' | 'delete';
  readonly targetVersion?: string | undefined;
  /** Only a live source has it. */
  readonly sourceVersion?: string | undefined;
  /** Absent for a persistent znode. */
  readonly mode?: string | undefined;
  /** The entries, without digest hashes. */
  readonly acl?: { readonly old?: readonly string[] | undefined; readonly new: readonly string[] } | undefined;
  /** They inform the reader. The job that applies the plan finds its own. */
  readonly hazards?: readonly string[] | undefined;
}

/** The options that a plan supplies to the job that applies it. */
export interface PlanOptions {
  readonly policy: ConflictPolicy;
  readonly removeExtra: boolean;
  readonly exclude?: readonly string[] | undefined;
  /** In the syntax of `--ignore-field`. */
  readonly ignoredFields?: readonly string[] | undefined;
}

export interface SavedPlan extends PlanOptions {
  readonly source: PlanSide;
  readonly target: PlanSide;
  /** Set if the plan lists every write of a job from files. It is the target's zxid before the plan, in hex. */
  readonly targetZxid?: string | undefined;
  readonly hazards?: readonly string[] | undefined;
  /** The missing ancestors of the target that the job creates. */
  readonly parents?: readonly string[] | undefined;
  readonly znodes: readonly PlannedZnode[];
  /** A source without a fingerprint is a file. */
  readonly fingerprints: { readonly source?: EnsembleFingerprint | undefined; readonly target: EnsembleFingerprint };
}
