/** The types of a parsed transfer command line. At this stage, no connection or file has been opened. */

import type { Option } from 'commander';
import type { ExportFormat } from '#core/transfer/api.ts';
import type { ConfigFileChoice } from '#core/model/config-formats.ts';
import type { CopyOptions, ExclusionOptions, RemovalOptions, TransferOptions } from '#core/transfer/options.ts';
import type { SavedPlan } from '#core/transfer/saved-plan/plan.ts';
import type { ExportCompression } from '#core/transfer/ports.ts';
import type { ConnectionAccessArguments } from '#app/connections/cli/access/access-options.ts';
import type { PointInTimeArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';
import type { EnsembleTarget } from '#app/connections/contract/target.ts';
import type { AuthArgument } from '#app/shared/cli/arguments.ts';
import type { Acl } from '#core/model/acl.ts';
import type { AcceptingOption } from '#core/model/hazards.ts';
import type { IgnoredField } from '#core/model/ignored-fields.ts';

/**
 * Selects a past version of the tree. It applies when the user gives a server's data files instead of a connect string.
 */
export interface PastTreeSelector {
  readonly moment?: PointInTimeArgument | undefined;
  /**
   * A session id. If it is set, only the znodes that this session changed after `moment` are selected. Each znode is
   * read as it was before that change.
   */
  readonly undoSession?: bigint | undefined;
  /** The age identity file that decrypts a backup archive. */
  readonly identityFile?: string | undefined;
}

/** One side of a transfer: a subtree of an ensemble, or all or part of an export file. */
export type SubtreeOrExportFileArgument =
  | { readonly kind: 'live'; readonly connect: string; readonly path: string; readonly past?: PastTreeSelector }
  | {
      readonly kind: 'file';
      readonly file: string;
      readonly part: string;
      readonly edited?: boolean;
      readonly config?: ConfigFileChoice;
    };

export type EnsembleSubtreeArgument = Extract<SubtreeOrExportFileArgument, { kind: 'live' }>;
export type ExportFileArgument = Extract<SubtreeOrExportFileArgument, { kind: 'file' }>;

/** The options of `delete --where`. */
export interface DeletionFilterArguments {
  readonly filter: string;
  readonly keepNewest: number;
  readonly includeInUse: boolean;
  readonly subtrees?: true;
  /** The absolute path of the archive, or null if there is none. */
  readonly archive: string | null;
}

interface WriteOperands<Verb, Source> {
  readonly verb: Verb;
  readonly from: Source;
  readonly to: EnsembleSubtreeArgument;
  readonly archive?: string;
  readonly yes?: true;
}

/** The options `--patch` and `--ignore-field`. */
export interface PatchArguments {
  readonly patch?: true;
  readonly ignoredFields?: readonly IgnoredField[];
}

export interface PlanArguments {
  /** The file of `--save-plan`. */
  readonly savePlan?: string;
  /** The file of `--plan`, and whether the command states a policy too. */
  readonly plan?: { readonly file: string; readonly hasPolicy: boolean };
}

interface MirrorArguments extends TransferOptions, PatchArguments, PlanArguments {
  readonly newAcl?: readonly Acl[];
}

export type MirrorTask = Extract<TransferOperationAndOperands, { verb: 'import' | 'copy' }>;

/** The operation of a transfer command and its operands. `from` is read and `to` is written. */
export type TransferOperationAndOperands =
  | (ExclusionOptions &
      Partial<RemovalOptions> & {
        readonly verb: 'export';
        readonly from: EnsembleSubtreeArgument;
        readonly file: string;
        readonly compression: ExportCompression;
        readonly overwriteFile: boolean;
        readonly format?: ExportFormat;
        readonly redact?: true;
        /** True requires consistency, and false does not try for it. */
        readonly consistent?: boolean;
        readonly yes?: true;
      })
  | (MirrorArguments & WriteOperands<'import', ExportFileArgument>)
  | (MirrorArguments & WriteOperands<'copy', EnsembleSubtreeArgument>)
  | (CopyOptions & WriteOperands<'move', EnsembleSubtreeArgument>)
  | {
      readonly verb: 'delete';
      readonly at: EnsembleSubtreeArgument;
      readonly yes: boolean;
      /** Set without `--recursive` and `--where`. */
      readonly isLeaf?: true;
      /** A filtered deletion has the file of `--archive` in `where`. */
      readonly archive?: string;
      readonly where?: DeletionFilterArguments;
      /** Set if `--recursive` has no effect, because of `--where`. */
      readonly ignoresRecursive?: true;
    }
  | (ExclusionOptions &
      PatchArguments & {
        readonly verb: 'diff';
        readonly a: SubtreeOrExportFileArgument;
        readonly b: SubtreeOrExportFileArgument;
        readonly counters?: true;
        /** Whether a znode that is not proven identical causes exit code 1. See `failsComparison`. */
        readonly strict?: boolean | undefined;
      });

export interface TransferCommandSettings {
  readonly dryRun: boolean;
  readonly acl: boolean;
  /**
   * Set by `--inherit-acl` and `--acl`. New znodes then get their parent's or the stated ACL instead of being open to
   * everyone. It applies only if `acl` is false.
   */
  readonly inheritAcl?: true;
  /** The given options that only accept hazards. */
  readonly hazardOptions?: readonly AcceptingOption[];
  readonly noArchive?: true;
  readonly saveLarge?: true;
  readonly ephemerals: boolean;
  /** The maximum number of znodes per second, or null for no limit. */
  readonly rate: number | null;
  /** How to treat an interrupted run: `resume` continues it, `restart` discards it, and `none` reports an error. */
  readonly resume: 'none' | 'resume' | 'restart';
  /** The credentials for both ensembles. `authFrom` and `authTo` each apply to one ensemble only. */
  readonly auth: readonly AuthArgument[];
  readonly authFrom: readonly AuthArgument[];
  readonly authTo: readonly AuthArgument[];
  /**
   * The connection options for the source. `accessTo` has those for the target. If omitted, a plain TCP connection is
   * used.
   */
  readonly accessFrom?: ConnectionAccessArguments;
  readonly accessTo?: ConnectionAccessArguments;
  /** Whether an ensemble that is only read may be a server in read-only mode. */
  readonly canBeReadOnly?: true;
  readonly keepsUsedCounters?: true;
  /** The session timeout to request from the server. */
  readonly sessionTimeoutMs: number;
  /** How long to wait for the first connection. It is set only by `--timeout`. */
  readonly connectTimeoutMs?: number;
  /** The servers' jute.maxbuffer, in bytes, or null if the option was not given. */
  readonly juteMaxBuffer: number | null;
  /**
   * The data directory of a server in the source ensemble, used to detect containers and TTL nodes. Null if none was
   * given.
   */
  readonly dataDir: string | null;
  readonly json: boolean;
  readonly quiet: boolean;
}

export interface TransferCommand {
  /** Whether the target is a saved connection that allows only a dry run. */
  readonly isTargetReadOnly?: boolean | undefined;
  readonly kind: 'transfer';
  readonly task: TransferOperationAndOperands;
  readonly settings: TransferCommandSettings;
  /** The content of the task's `plan`. */
  readonly savedPlan?: SavedPlan;
  /** Set if the task saves a plan. */
  readonly invocation?: { readonly argv: readonly string[]; readonly options: readonly Option[] };
  /** Set if Zooscope, and not the user, has chosen the task's archive. */
  readonly hasAutomaticArchive?: true;
  /** Set if that archive lacks changes of the interrupted run that the job continues. */
  readonly hasPartialArchive?: true;
  /** Whether that archive continues an earlier run, whose writes the job's counts may miss. */
  readonly hasEarlierRun?: boolean;
  /**
   * For the source and the target, an identifier of the network in which their server names are resolved
   * (`JobSessionProvider.network`). This field is set after both have been opened.
   */
  readonly networks?: readonly (string | undefined)[];
  /** The ensembles of the source and the target. It is set together with `networks`. */
  readonly targets?: readonly (EnsembleTarget | undefined)[];
  /** The values that older releases used for `networks`. */
  readonly legacyNetworks?: readonly (readonly (string | undefined)[])[];
}
