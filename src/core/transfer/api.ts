/**
 * The public types of the engine that runs transfer jobs, such as export, import and copy: job specifications, progress
 * and results. The caller provides the sessions, files and logs. The caller is the app's transfer service or the CLI.
 */

import type { PastDetails } from '../model/past-facts.ts';
import type { Stat } from '../model/stat.ts';
import type { Clock } from '../base/clock.ts';
import type { Acl } from '../model/acl.ts';
import type { Atomicity } from '../model/atomicity.ts';
import type { ZooError } from '../model/errors.ts';
import type { ConsistencyMode, ExportConsistency } from '../model/export-consistency.ts';
import type { HazardFinding, HazardKind } from '../model/hazards.ts';
import type { JobWarning } from '../model/job-warnings.ts';
import type { LocalFileChanges } from '../model/local-file-changes.ts';
import type { CounterSummary } from '../model/sequence-counters.ts';
import type { FilterPreview } from '../filter/preview.ts';
import type { UndoBeforeImageStore } from './before-image-store.ts';
import type { MatchDeletionOptions } from './cleanup/deletion-spec.ts';
import type { ConfigFormat } from '../model/config-formats.ts';
import type { JobSessionProvider } from './endpoint.ts';
import type { CopyOptions, ExclusionOptions, WriteOptions } from './options.ts';
import type { AppendOnlyLog, ExportInput, ExportOutput, TransferPlatformUtils, ValueGuard } from './ports.ts';
import type { NodeDifference, NodeKind } from './record.ts';
import type { RedactionRules } from './redaction/rules.ts';
import type { NodeKindResolver } from './source.ts';
import type { UnknownWrites } from './unknown-writes.ts';
import type { KeyedMessage } from '../base/keyed-message.ts';
import type { ValueDetails } from '../model/value-details.ts';
import type { IgnoredFieldsKeeper, SettingsCopier, ValueComparer } from './values/ports.ts';
import type { PreviewedAcls } from './walk/previewed-acls.ts';

export { CONFLICT_POLICIES, type ConflictPolicy } from './options.ts';
export type { UndoBeforeImageStore, ZnodeBeforeImage } from './before-image-store.ts';

/** A subtree of a live ensemble. */
export interface LiveSubtreeRef {
  readonly kind: 'live';
  readonly source: JobSessionProvider;
  /** The absolute path of the subtree, without the chroot. */
  readonly path: string;
  /**
   * Tells which znodes are container or TTL znodes. The client protocol reports both as persistent, because
   * DataNode.copyStat hides their ephemeralOwner.
   */
  readonly kinds?: NodeKindResolver | null;
}

/** An export file or a subtree within one. The file may come from Zooscope or from another tool. */
export interface ExportFileSubtreeRef {
  readonly kind: 'file';
  readonly input: ExportInput;
  /** The path of the subtree, relative to the root of the export. Empty for the whole export. */
  readonly below: string;
  /**
   * Set if the file is an earlier state of the job's other side. Even a redacted export can then be compared and
   * restored, apart from the values for which this returns true.
   */
  readonly mayLackSecrets?: ((data: Uint8Array | null) => boolean) | undefined;
}

export type SubtreeRef = LiveSubtreeRef | ExportFileSubtreeRef;

/** A selected znode. `path` is relative to the job's root. If `below` is true, all descendants are selected too. */
export interface SelectedTransferZnode {
  readonly path: string;
  readonly below: boolean;
  /**
   * If true, the znode is included only because it is an ancestor of a selected znode. The job creates it if it is
   * missing, but never modifies it.
   */
  readonly ifMissing?: boolean | undefined;
  /** Copies only the settings with these IDs, and none if the list is empty. The job needs `copySettings`. */
  readonly settings?: string[] | undefined;
  /** Whether the target keeps its ACL, although the job copies ACLs. The job needs `copySettings`. */
  readonly keepsAcl?: boolean | undefined;
}

/** A subtree and its target, relative to the job's source and target. Neither path is empty. */
export interface SubtreeMapping {
  readonly from: string;
  readonly to: string;
}

/**
 * An export format other than the default. `zkui` is the editable text format of the zkui tool, and `dir` is a folder
 * with a file for each znode. The others are configuration files. The default is the lossless format that
 * docs/reference/export-format.md describes.
 */
export type ExportFormat = 'zkui' | 'dir' | ConfigFormat;

export interface MatchDeletionSpec extends MatchDeletionOptions {
  readonly kind: 'deleteMatches';
  readonly at: LiveSubtreeRef;
}

/** The state of a znode on each side. It is empty if the side lacks the znode or its stat. */
export type ZnodeVersions = Readonly<Record<'a' | 'b', string>>;

/**
 * The ACL of a new znode whose source's ACL would open a protected parent. `unstated` is the source's too, but only
 * because the parent's is hidden and the user has stated none.
 */
export type NewAclChoice = 'parent' | 'source' | 'stated' | 'unstated';

/** What the user has decided in a review about the ACLs of new znodes. */
export interface NewAclAnswers {
  /** The relative paths of the znodes that get the ACL of their source, although it opens their parent. */
  readonly fromSource?: readonly string[] | undefined;
  /** The ACL of the znodes that would get their parent's, if that were not hidden. */
  readonly stated?: readonly Acl[] | undefined;
}

/** What a dry run for a review reports about a znode. */
export interface PreviewedWrite {
  /** Identifies the write and the target's state. It is null if there is nothing to write. */
  readonly token: string | null;
  /** In a selection, this replaces `token` to write an update whatever data the target has by then. */
  readonly overwriteToken?: string | undefined;
  /** The target's mtime, or null if it is missing or unreadable. */
  readonly modifiedMs: number | null;
  /** The size of the write in a multi, or null if it cannot be part of one. */
  readonly multiBytes: number | null;
  /** The ACL that the job writes. It is absent if the znode keeps its ACL. */
  readonly acl?: Acl[] | undefined;
  /** Whether a new znode is persistent only because the source does not reveal container and TTL znodes. */
  readonly isModeUnknown?: boolean | undefined;
  /** Set if a new znode gets an inherited or substitute ACL instead of that of the source. */
  readonly hasDefaultAcl?: boolean | undefined;
  readonly aclChoice?: NewAclChoice | undefined;
  /** What differs inside the value. Here and in `versions`, `a` is the source and `b` the target. */
  readonly values?: ValueDetails | undefined;
  readonly versions?: ZnodeVersions | undefined;
}

/** The writes that the user has seen and selected. */
export interface ReviewSelection {
  readonly rows: readonly { readonly path: string; readonly token: string }[];
  /** The last path of a list that was too long to show whole. The job also creates the missing znodes after it. */
  readonly createsAfter: string | null;
  /** Whether the job must make all writes in one multi, or else none. */
  readonly atomic: boolean;
  /** Set if the rows are a saved plan, which is applied whole. A znode that has changed then fails, and is not skipped. */
  readonly isStrict?: true;
}

/** `saved-plan` adds the members, whose types depend on this file. The caller creates them, because they need parsers. */
// eslint-disable-next-line @typescript-eslint/no-empty-object-type -- Declaration merging fills it.
export interface SavedPlanFields {}

/** Describes what a job should do. */
export type JobSpec =
  | {
      readonly kind: 'export';
      readonly from: LiveSubtreeRef;
      readonly to: ExportOutput;
      readonly format?: ExportFormat | undefined;
      /** If set, the export has placeholders instead of secrets, and no ACLs. It excludes `format`. */
      readonly redaction?: RedactionRules | undefined;
      /** The default is `off`. */
      readonly consistency?: ConsistencyMode | undefined;
      /**
       * The znodes to export. Null or absent means all. The root is always included, because every export file has one.
       */
      readonly only?: readonly SelectedTransferZnode[] | null | undefined;
    }
  /**
   * Writes a source subtree to a target subtree. This job kind is used to import, to copy, to restore part of a tree,
   * and to apply selected differences.
   */
  | (WriteOptions &
      SavedPlanFields & {
        readonly kind: 'write';
        readonly from: SubtreeRef;
        readonly to: LiveSubtreeRef;
        /** The znodes to write. Null means all. */
        readonly only: readonly SelectedTransferZnode[] | null;
        /** Whether `from` is the state before the writes of one session, and `only` the znodes that it wrote. */
        readonly undoesSession?: boolean | undefined;
        /** Needed if `only` selects parts of znodes. Such a job must be reviewed, which ties it to the target's versions. */
        readonly copySettings?: SettingsCopier | undefined;
        readonly keepIgnored?: IgnoredFieldsKeeper | undefined;
        /** Adds the changed settings or lines to the results of a dry run, for `--patch`. */
        readonly patch?: ValueComparer | undefined;
        /** Further checks of each new value, which need something that the engine lacks, such as the user's files. */
        readonly valueGuards?: readonly ValueGuard[] | undefined;
        /** Copies only parts of these znodes, without limiting the job to them as `only` does. */
        readonly parts?: readonly SelectedTransferZnode[] | undefined;
        /** If set, a new znode gets its parent's ACL by default where that of its source would raise `opensParent`. */
        readonly newAcls?: NewAclAnswers | undefined;
        /** Describes the values of a review, and finds the marked settings in them. */
        readonly compareValues?: ValueComparer | undefined;
        /** Whether a review reports the versions of each znode, and not only of those with settings. */
        readonly listsVersions?: true | undefined;
        /** Copies only these subtrees, each to its own target. It replaces `only`. */
        readonly mappings?: readonly SubtreeMapping[] | undefined;
        /** `list` prepares a review in a dry run. A selection limits the job to the reviewed writes. */
        readonly review?: 'list' | ReviewSelection | undefined;
        /** Receives the previous state of each written znode, instead of `TransferJobDeps.before`. */
        readonly archive?: ExportOutput | undefined;
      })
  /** Copies the subtree, verifies the copy, and then deletes the source znodes that have not changed since. */
  | (CopyOptions & {
      readonly kind: 'move';
      /** Moves only the children with these names. `from` stays, and `to` is their new parent. */
      readonly children?: readonly string[] | undefined;
      /** Moves only these subtrees, each to its own target. It replaces `children`. */
      readonly mappings?: readonly SubtreeMapping[] | undefined;
      readonly from: LiveSubtreeRef;
      readonly to: LiveSubtreeRef;
      readonly review?: 'list' | ReviewSelection | undefined;
      readonly compareValues?: ValueComparer | undefined;
      readonly archive?: ExportOutput | undefined;
    })
  | {
      readonly kind: 'delete';
      readonly at: LiveSubtreeRef;
      /** Deletes only this znode, and is refused if it has children. */
      readonly isLeaf?: true | undefined;
      readonly archive?: ExportOutput | undefined;
    }
  | MatchDeletionSpec
  | {
      readonly kind: 'setAcl';
      readonly at: LiveSubtreeRef;
      readonly acl: readonly Acl[];
      readonly mode: 'replace' | 'add' | 'remove';
      /**
       * The existing ACLs that the user agreed to change. A znode with any other ACL is skipped, with the reason
       * `aclChanged`.
       */
      readonly onlyIfAcl?: readonly (readonly Acl[])[] | undefined;
      /** Absolute paths that are left unchanged, each with its descendants. */
      readonly excludePaths?: readonly string[] | undefined;
      /** Pass the same object to a dry run and to its real job. */
      readonly previewed?: PreviewedAcls | undefined;
    }
  | {
      readonly kind: 'compare';
      readonly a: SubtreeRef;
      readonly b: SubtreeRef;
      /** Whether differing sequence counters count as differences. They are always summarised in the result. */
      readonly counters?: boolean | undefined;
      /** Describes different values. Without it, the job compares only their bytes. */
      readonly compareValues?: ValueComparer | undefined;
      /** Whether each difference has its `versions`. */
      readonly listsVersions?: true | undefined;
      /** Set if `a` is an earlier state of `b`. Each difference then has its `stats`, which also judge hidden ACLs. */
      readonly past?: PastComparisonOptions | undefined;
    };

export interface PastComparisonOptions {
  /** The live stats show what was written since this time, which may be later than the earlier state. */
  readonly sinceMs: number;
  /** Whether a znode that the earlier state lacks may have existed then. */
  readonly isPartial: boolean;
}

export interface JobOptions extends ExclusionOptions {
  /** If true, nothing is written to any ensemble or file. The reported items show what would happen. */
  readonly dryRun: boolean;
  /**
   * Whether the job includes ephemeral znodes. The default is false. Even if this is true, the job never creates them
   * in an ensemble, because they would belong to the job's own session.
   */
  readonly ephemerals: boolean;
  /** Whether ACLs are read, written and compared. */
  readonly acl: boolean;
  /** Whether new znodes get `world:anyone:cdrwa` instead of their parent's ACL. It applies only if `acl` is false. */
  readonly openAcl?: boolean;
  /** The ACL that the user has stated for new znodes. It applies only if `acl` is false. */
  readonly newAcl?: readonly Acl[] | undefined;
  /** The hazards that the user has accepted. The default is none. */
  readonly accepts?: readonly HazardKind[] | undefined;
  /** Set if no dry run has preceded an import or a copy. It then makes its own plan, and is one transaction if that fits. */
  readonly plansFirst?: boolean | undefined;
  /** Set if an earlier dry run has raised `sourceChanged`. The job then holds even a large source in memory. */
  readonly isSourceBusy?: boolean | undefined;
  /**
   * Who will make the writes that a plan or a dry run finds. Without it, permissions are left to the server, because
   * skipACL allows every write.
   * - same: this login, so a write that its ACLs forbid fails.
   * - unknown: as `same`, but a session without credentials only gets a warning.
   * - other: the login that applies a saved plan. Nothing is predicted, and ACLs are shown as this login sees them.
   */
  readonly plannedLogin?: 'same' | 'unknown' | 'other' | undefined;
  /** Set for a dry run on a read-only connection, which must not send even a write that cannot succeed. */
  readonly isTargetReadOnly?: boolean | undefined;
  /**
   * Whether the job saves what it destroys, and therefore skips what it cannot save. An archive or `before` implies it,
   * so only a dry run needs it.
   */
  readonly isUndoable?: boolean;
  /** Whether the job keeps the counters that are in use however many steps that takes. */
  readonly keepsUsedCounters?: true;
  /** The rate limit in znodes per second, or null for no limit. It can be changed while the job runs. */
  readonly nodesPerSecondMax: number | null;
}

/** What a job did with a znode, or would do in a dry run. `leave` means that the znode was skipped. */
export const JOB_NODE_ACTIONS = ['create', 'change', 'remove', 'same', 'leave', 'fail'] as const;
export type TransferZnodeAction = (typeof JOB_NODE_ACTIONS)[number];

/**
 * Why a znode was skipped or failed, or a remark about it. A skipped znode has a `SkipReason`. A failure has the server's
 * error code, such as NoAuth, or a cause such as one of these:
 * - aclMasked: the ACL could not be read completely, so it was not written.
 * - aclNotSet: the znode exists, but the server rejected its ACL.
 * - partlyWritten: of the data and the ACL, only one was written.
 * - tooBig: the znode exceeds the target's jute.maxbuffer.
 * - sourceDeleted: another client deleted the source of a move's copy.
 * - counterNotKept: the znode's sequence counter or version could not be advanced.
 */
export type TransferZnodeActionReason = string;

export interface JobNodeResult extends ValueDetails, PastDetails {
  /** The path relative to the job's root. */
  readonly path: string;
  readonly action: TransferZnodeAction;
  /** The write that a dry run reports as failed, because an ACL forbids it. */
  readonly plannedAction?: TransferZnodeAction | undefined;
  readonly differences: readonly NodeDifference[];
  readonly reason: TransferZnodeActionReason | null;
  /** A human-readable message from the server or the client. */
  readonly message: string | null;
  readonly kind: NodeKind;
  readonly dataLength: number;
  readonly warnings?: HazardKind[] | undefined;
  readonly review?: PreviewedWrite | undefined;
  /** Set by a comparison of values if equal data would not prove the znodes identical, as with a hidden ACL. */
  readonly hasUncomparedPart?: true | undefined;
  readonly versions?: ZnodeVersions | undefined;
  readonly stats?: { readonly a: Stat | null; readonly b: Stat | null } | undefined;
}

export type JobCounts = Readonly<Record<TransferZnodeAction, number>>;

/**
 * The state of a job.
 * - waiting: the ensemble is unreachable, and the job retries for a limited time.
 * - done: the job ran to its end. Failures of individual znodes are in the counts.
 * - stopped: the job ended early for the reason in `failure`.
 * - cancelled: the user cancelled the job.
 *
 * A stopped or cancelled job can be resumed if `resumable` is true.
 */
export type JobState = 'running' | 'paused' | 'waiting' | 'done' | 'stopped' | 'cancelled';

/**
 * The phase of a job: checking a file or plan (`checking`), processing znodes (`running`), finding the newest children of a
 * large parent (`ranking`), comparing and advancing sequence counters (`counters`), verifying the copy of a move or
 * the consistency of an export (`verifying`), or deleting extra znodes or the source of a move (`removing`).
 */
export type JobPhase = 'checking' | 'running' | 'ranking' | 'counters' | 'verifying' | 'removing' | 'finished';

export interface JobProgress {
  readonly state: JobState;
  readonly phase: JobPhase;
  /** The number of znodes processed so far. `nodesTotal` is the expected total, if known. */
  readonly nodes: number;
  readonly nodesTotal: number | null;
  /** The total size of the processed znode data. */
  readonly bytes: number;
  readonly counts: JobCounts;
  /**
   * The number of znodes skipped by a fixed rule (such as ephemeral or system znodes), for each reason. They are also
   * included in `counts.leave`.
   */
  readonly leftOut: Readonly<Record<string, number>>;
  /** The number of znodes processed per second, averaged over the last few seconds. */
  readonly nodesPerSecond: number;
  readonly remainingMs: number | null;
  readonly elapsedMs: number;
  readonly requests: number;
  readonly inFlight: number;
  /** The moving average of the servers' response time. Null before the first response. */
  readonly latencyMs: number | null;
  readonly sessionsLost: number;
  /** The path of the znode that is being processed, relative to the job's root. */
  readonly at: string | null;
}

/** A notice that an export contains data that looks like secrets. */
export interface TransferJobNotice {
  readonly kind: 'secrets';
  /** The absolute path of the first affected znode. */
  readonly path: string;
  /** The paths of up to four more affected znodes. */
  readonly others?: string[];
  /** Set if there are more affected znodes than are listed. */
  readonly more?: true;
}

export interface JobResult {
  readonly state: 'done' | 'stopped' | 'cancelled';
  readonly failure: ZooError | null;
  readonly resumable: boolean;
  readonly progress: JobProgress;
  /** The last zxid of the source before the job. `zxidAfter` is the last zxid after the job. */
  readonly zxidBefore: bigint | null;
  readonly zxidAfter: bigint | null;
  /** The number of znodes that changed while they were being read. */
  readonly changed: number;
  /** The number of identical znodes that differ in ignored fields or formatting. It is absent if there are none. */
  readonly ignored?: number;
  /** Present after an export that tried to be consistent. */
  readonly consistency?: ExportConsistency;
  /** Set if that was not proved and the subtree changed, so that the file may show a state that never existed. */
  readonly mayMixStates?: true;
  /** Set if a compared tree was rebuilt from damaged or missing transaction logs. */
  readonly lacksTransactions?: true;
  /** Present after an export to a folder, or over an existing file. */
  readonly localFiles?: LocalFileChanges | undefined;
  readonly cautions?: readonly TransferJobNotice[];
  readonly warnings?: readonly JobWarning[];
  /** Why the first writes that failed with NoAuth were denied, as far as their ACLs are readable. */
  readonly denials?: readonly KeyedMessage[];
  /** The estimated size of the job's record in the undo history. Only a dry run has it. */
  readonly undoBytes?: number;
  /** The size of the large values that a deletion reads only for its undo. Only a dry run has it. */
  readonly largeValueBytes?: number;
  /** The estimated heap that the writes need on a server. Only a dry run has it. */
  readonly serverHeapBytes?: number;
  /** The number of znodes below the target's root before the job. It is set if the job removed extra znodes. */
  readonly targetNodes?: number | undefined;
  /** The hazards that the dry run or the plan has found, and that nobody has accepted. */
  readonly hazards?: readonly HazardFinding[];
  /** Whether an import or a copy with `plansFirst` was one transaction, or else why not. */
  readonly atomicity?: Atomicity;
  /** The writes whose reply was lost, and which the job could not check before it ended. */
  readonly unknownWrites?: UnknownWrites;
  /** The absolute paths of the target's ancestors that the job created. */
  readonly createdParents?: readonly string[] | undefined;
  /** The ancestors that a restore deleted, because the archived job had created them. */
  readonly deletedParents?: readonly string[] | undefined;
  /** Absent if no sequence counter differs or was advanced. */
  readonly counters?: CounterSummary | undefined;
  /** Present after a filtered deletion that completed in one run. */
  readonly filterPreview?: FilterPreview | undefined;
}

export interface TransferJobDeps {
  readonly clock: Clock;
  readonly tools: TransferPlatformUtils;
  /** The log from which the job can be resumed. Null means that it cannot be resumed after a crash. */
  readonly log: AppendOnlyLog | null;
  /** Stores the previous state of each znode that the job changes, for undo. Null disables undo. */
  readonly before: UndoBeforeImageStore | null;
  /**
   * Receives the per-znode results in batches. Unchanged znodes are reported only in a dry run or a comparison. A
   * resumed job first reports the results that it had logged, such as skipped and failed znodes.
   */
  readonly onItems: (items: readonly JobNodeResult[]) => void;
  /** Receives the warnings of a batch before it is written. An ACL change does not call it. */
  readonly onWarnings?: ((warnings: readonly JobWarning[]) => void) | undefined;
  /** Called before a move deletes its source, which is the last chance to warn about the counters that it loses. */
  readonly onMoveCopied?: ((counters: CounterSummary | undefined) => void) | undefined;
  readonly moveStart?: MoveStartStore | undefined;
  /**
   * Asks the user about all undecided hazards before the first write, and throws to end the job. Without it, such hazards
   * refuse the job.
   */
  readonly askAboutHazards?: ((findings: readonly HazardFinding[]) => Promise<HazardAnswer>) | undefined;
  /** How long to wait for an unreachable ensemble. The default is DEFAULT_RECONNECT_TIMEOUT_MS. */
  readonly patienceMs?: number | undefined;
  /** Called on every change of state, and otherwise at most four times per second. */
  readonly onProgress: (progress: JobProgress) => void;
}

/** Lets a move that completes a stopped one, with any options, keep the counters of the znodes that it has created. */
export interface MoveStartStore {
  /** The target's zxid before the first write of the stopped move, or null if there is none. */
  readonly zxid: bigint | null;
  /** The source's zxid at that time. It is null once that move has begun to delete its source. */
  readonly sourceZxid: bigint | null;
  save(zxid: bigint, sourceZxid: bigint | null): Promise<void>;
}

export interface JobHandle {
  readonly progress: JobProgress;
  /**
   * Runs the job; call it only once. Connection, server and usage errors do not reject the promise. They are returned
   * in `failure`.
   */
  run(): Promise<JobResult>;
  /** Pauses the job until `resume` is called. Requests in flight are completed. */
  pause(): void;
  resume(): void;
  /** Stops the job after completing the requests in flight, so that the resulting state is known. */
  cancel(): void;
  setNodesPerSecondMax(limit: number | null): void;
}

/** Creates a job. If `deps.log` belongs to an interrupted job, the new job resumes it. */
export type JobFactory = (spec: JobSpec, options: JobOptions, deps: TransferJobDeps) => JobHandle;

/** The user accepts all hazards, or avoids the stray files. The job then skips those, and plans again. */
export type HazardAnswer = 'accept' | 'avoid';
