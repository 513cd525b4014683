/**
 * Defines the warnings that a job can report about the effects of its writes. The UI, the console and the CLI all use
 * these definitions.
 */

import { escapeForDisplay } from './display-escape.ts';

/**
 * Why a znode without a visible difference is not proven identical. It is still counted under the action `same`.
 * - aclNotCompared: on one side, the server hides the ACL or its digest hashes.
 * - childrenNotCompared: an export may lack children of the znode, because it could not read them.
 * - dataNotCompared: the znode has data, but the other side stores none for it, as for the root of a plain folder.
 */
export const UNCOMPARED_KINDS = ['aclNotCompared', 'childrenNotCompared', 'dataNotCompared'] as const;
export type UncomparedKind = (typeof UNCOMPARED_KINDS)[number];

/**
 * The kinds of warning that any job that writes can report.
 * - lockout: with the new ACL, the job's own session loses ADMIN permission, and also READ or WRITE.
 * - possibleLockout: the new ACL may cause a lockout. This is uncertain, because some of the session's identities are
 *   unknown.
 * - widensAccess: an existing znode becomes accessible to more clients.
 * - temporaryAcl: the job ended early, and a znode still has a temporary ACL instead of its final one.
 * - notUndoable: the write cannot be undone, because the session lacks permission to read the znode's data or its whole
 *   ACL.
 * - undoLimit: the job creates more znodes than can be recorded for undo.
 * - widerThanParent: the ACL of a new znode may grant access that its parent's ACL does not.
 * - aclNotCopied: the source's ACL cannot be written. A new znode gets a substitute, and an existing one keeps its ACL.
 * - aclNotSaved: an export lacks the digest hashes of the znode's ACL.
 * - readOnlyServer: the subtree was read from a server without a quorum, so its data may be outdated.
 * - lacksUnreadable: the source is an export that could not read some znodes of the subtree.
 * - strayFile: a new znode comes from a file that git ignores, or that an editor or the system created.
 * - lineEndings: a file in a folder differs from its znode only in its line endings.
 * - exposesValue: a znode may get a private value, but inherits or keeps an ACL with more readers.
 * - replacesPrivate: a new znode inherits more readers than an extra private znode has, but their values differ.
 * - erasesData: the znode loses its data only because its folder has no data file.
 * - unmatchedExclusion: an exclusion matches no znode. The warning has patterns instead of paths.
 * - keptAsTyped: the znode has the text of a configuration file, which Spring would convert if it read that file.
 * - leftoverItem: the znode belongs to a list that a configuration file sets, but the file's list lacks it.
 * - privateField: such a znode is more private than its list item, which stays. Trimming the lists keeps it.
 * - flatKeys: new keys get flat names, because the target at this path looks flat.
 * - pathNotKept: a configuration file has the znode's key, but does not say which of its dots are slashes.
 * - placeholders: the subtree comes from a redacted export, and nothing marks its placeholders after the import.
 * - tableVersionReset: a ClickHouse replica's `metadata_version` will differ from the version of its table's `metadata`.
 */
const WRITE_WARNING_KINDS = [
  'lockout',
  'possibleLockout',
  'widensAccess',
  'temporaryAcl',
  'notUndoable',
  'undoLimit',
  'widerThanParent',
  'aclNotCopied',
  'aclNotSaved',
  'readOnlyServer',
  'lacksUnreadable',
  'strayFile',
  'lineEndings',
  'exposesValue',
  'replacesPrivate',
  'erasesData',
  'unmatchedExclusion',
  'keptAsTyped',
  'leftoverItem',
  'privateField',
  'flatKeys',
  'pathNotKept',
  'tableVersionReset',
  'placeholders',
  ...UNCOMPARED_KINDS,
] as const;

/**
 * The kinds of warning that only a filtered deletion reports.
 * - counterReset: the znode may have issued sequence numbers, which start at 0 again if it is recreated.
 * - inUse, inUseSkipped: an application still needs the znode, and the job deletes or skips it.
 * - heldLock: the znode represents a live session in a lock or an election.
 * - applicationData: the znode belongs to an application that a lens recognises.
 * - keptByNumber: the match is among the newest by its sequence number but not by its czxid, so it is kept too.
 * - notRestorable: the znode is ephemeral or its ACL is masked, so neither undo nor an archive restores it exactly.
 */
const DELETION_WARNING_KINDS = [
  'counterReset',
  'inUse',
  'inUseSkipped',
  'heldLock',
  'applicationData',
  'keptByNumber',
  'notRestorable',
] as const;

/**
 * The kinds of warning that only a command's dry run reports.
 * - needsAuth: the session has no credentials, and an ACL forbids the write.
 * - permissionUnknown: the parent of a new znode is unreadable, so the create may be forbidden.
 */
const PREVIEW_WARNING_KINDS = ['needsAuth', 'permissionUnknown'] as const;

/**
 * The kinds of warning that only a redacted export reports.
 * - secretReplaced: the znode's name or value has a placeholder.
 * - valueEmptied: the value could not be searched, or no placeholder left it valid.
 * - secretsMayRemain: a secret with an ordinary name is not recognised. The path is the export's root.
 */
const REDACTION_WARNING_KINDS = ['secretReplaced', 'valueEmptied', 'secretsMayRemain'] as const;

export const JOB_WARNING_KINDS = [
  ...WRITE_WARNING_KINDS,
  ...REDACTION_WARNING_KINDS,
  ...DELETION_WARNING_KINDS,
  ...PREVIEW_WARNING_KINDS,
] as const;
export type JobWarningKind = (typeof JOB_WARNING_KINDS)[number];

export const isWriteWarningKind = (kind: JobWarningKind): kind is (typeof WRITE_WARNING_KINDS)[number] =>
  WRITE_WARNING_KINDS.some((each) => each === kind);

export interface JobWarning {
  readonly kind: JobWarningKind;
  /** The number of affected znodes. */
  readonly count: number;
  /** The absolute paths of the first few affected znodes. */
  readonly paths: string[];
}

export const isUncomparedKind = (kind: JobWarningKind): boolean => UNCOMPARED_KINDS.some((each) => each === kind);

/** Counts the znodes that have the action `same`, but must not be called identical. */
export const countUncompared = (warnings: readonly JobWarning[] = []): number =>
  warnings.reduce((sum, { kind, count }) => (isUncomparedKind(kind) ? sum + count : sum), 0);

/** Whether a write may expose a znode or lock out its users, so that the user must select it in a review. */
export const hasAclRisk = (warnings: readonly JobWarningKind[] = []): boolean =>
  warnings.some((kind) => ['widensAccess', 'widerThanParent', 'aclNotCopied', 'exposesValue'].includes(kind));

/** Whether a review makes a write only if the user selects it. */
export const needsExplicitSelection = (warnings: readonly JobWarningKind[] = []): boolean =>
  hasAclRisk(warnings) || warnings.some((kind) => ['strayFile', 'erasesData', 'replacesPrivate'].includes(kind));

/** Lists the paths of a warning for display. */
export function formatWarningPaths({ count, paths }: Omit<JobWarning, 'kind'>): string {
  return [...paths.map((path) => escapeForDisplay(path)), ...(count > paths.length ? ['…'] : [])].join(', ');
}
