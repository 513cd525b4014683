/** Defines the calls of the Backups view. Archives are identified by their absolute path. */

import * as v from 'valibot';
import { defineCommand } from '../../app/shared/contract/define.ts';
import {
  CountSchema,
  FailureSchema,
  Int64Schema,
  KeyedMessageSchema,
  NodePathSchema,
} from '../../app/shared/contract/shapes.ts';

/** The sources in the recommended order. With `external`, the app only reads an archive that another process writes. */
export const BACKUP_SETUP_KINDS = ['local', 'ssh', 'kubectl', 'admin', 'export', 'external'] as const;
export type BackupSetupKind = (typeof BACKUP_SETUP_KINDS)[number];

const TextSchema = v.pipe(v.string(), v.trim(), v.maxLength(4_096));
const PositiveSchema = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100_000));
const MessageSchema = v.union([v.string(), KeyedMessageSchema]);

/** The backup settings of a saved connection. They contain no secrets. A text that does not apply is empty. */
export const BackupSetup = v.object({
  kind: v.picklist(BACKUP_SETUP_KINDS),
  /** The SSH destination, the pod, or the URL of the AdminServer. */
  host: TextSchema,
  path: TextSchema,
  logDir: TextSchema,
  sudoUser: TextSchema,
  container: TextSchema,
  /** The time between two AdminServer snapshots or exports. */
  intervalMinutes: PositiveSchema,
  /** The path to which exports are limited. */
  subtree: v.optional(NodePathSchema),
  archive: TextSchema,
  keepDays: PositiveSchema,
  /** The age public key to encrypt to. */
  recipient: TextSchema,
  hook: TextSchema,
});
export type BackupSetup = v.InferOutput<typeof BackupSetup>;

/** The zxid is null for an export, and for a selected time whose zxid only the transaction logs can tell. */
const ArchivePoint = v.object({ zxid: v.nullable(Int64Schema), atMs: v.number() });
export type ArchivePoint = v.InferOutput<typeof ArchivePoint>;

const ArchiveVerification = v.object({
  atMs: v.number(),
  /** `checksums` means that the files are intact, but that no restore was tried. */
  outcome: v.picklist(['restored', 'checksums', 'incomplete', 'failed']),
  /** The newest transaction that was restored. */
  lastZxid: v.optional(Int64Schema),
  comparedDigests: v.boolean(),
  problem: v.nullable(MessageSchema),
});
export type ArchiveVerification = v.InferOutput<typeof ArchiveVerification>;

const SnapshotSummary = v.object({
  /** The first point that can be restored from the snapshot or export. */
  ...ArchivePoint.entries,
  name: v.string(),
  /** False until the logs cover all transactions that the server applied while it wrote the snapshot. */
  isUsable: v.boolean(),
  znodes: CountSchema,
  bytes: CountSchema,
  /** The size of the logs up to the next snapshot. */
  logBytes: CountSchema,
  /** Present for an export that is proved to show the tree at this zxid. */
  consistentZxid: v.optional(Int64Schema),
  /** The latest verification that restored this point or found the file damaged. */
  verification: v.nullable(ArchiveVerification),
});
export type SnapshotSummary = v.InferOutput<typeof SnapshotSummary>;

/** What an archive's manifest and status files say. Lists are sorted from oldest to newest. */
export const ArchiveOverview = v.object({
  source: v.string(),
  /** Set if the exports have only this subtree. */
  subtree: v.optional(v.string()),
  /** `logs` can be restored to any point in time. The others can be restored only to each snapshot or export. */
  contents: v.picklist(['logs', 'snapshots', 'exports']),
  isEncrypted: v.boolean(),
  bytes: CountSchema,
  /** The periods in which every transaction is a recovery point. Without logs, each range is a single point. */
  ranges: v.array(v.object({ from: ArchivePoint, to: ArchivePoint })),
  /** The last point that is known to be committed, or null if no later transaction is provisional. */
  provisionalAfter: v.nullable(v.object({ zxid: Int64Schema, atMs: v.number() })),
  gaps: v.array(
    v.object({
      fromMs: v.number(),
      toMs: v.number(),
      reason: v.picklist(['purged', 'snapshotSync', 'damaged', 'archiveDamaged']),
      /** The first of the provisional transactions that precede the gap. */
      provisionalFromZxid: v.optional(Int64Schema),
    }),
  ),
  snapshots: v.array(SnapshotSummary),
  verifications: v.array(ArchiveVerification),
  /** Whether any process is writing the archive. */
  isBeingWritten: v.boolean(),
  /** Whether the current or last run is a continuous backup. */
  isContinuous: v.optional(v.boolean()),
  /** When the archive was last known to have everything that its source had. */
  syncedMs: v.nullable(v.number()),
  /** Whether the server whose files are copied was serving at the last attempt. */
  sourceState: v.optional(v.picklist(['serving', 'down', 'unknown'])),
  lastError: v.nullable(MessageSchema),
  hookError: v.nullable(MessageSchema),
  /** The number of znodes that the latest export lacks, because the client may not read them. */
  unreadable: CountSchema,
  /** The number of znodes in the latest export whose ACL lacks its password hashes. */
  maskedAcls: v.optional(CountSchema),
  /** The number of damaged or missing files that a run could not copy again. */
  damagedFiles: v.optional(CountSchema),
});
export type ArchiveOverview = v.InferOutput<typeof ArchiveOverview>;

/** A backup or verification that this app runs. One with a failure or a warning stays listed when it ends. */
export const BackupTask = v.object({
  archive: v.string(),
  kind: v.picklist(['once', 'follow', 'verify']),
  isRunning: v.boolean(),
  /** The completed fraction of a verification. */
  progress: v.nullable(v.number()),
  /** The number of bytes copied so far, or null once the backup has caught up with its source. */
  copiedBytes: v.nullable(CountSchema),
  warning: v.nullable(MessageSchema),
  failure: v.nullable(FailureSchema),
});
export type BackupTask = v.InferOutput<typeof BackupTask>;

export const ArchiveRestorePlan = v.object({
  zxid: Int64Schema,
  atMs: v.number(),
  znodes: CountSchema,
  sessions: CountSchema,
  ephemerals: CountSchema,
  epoch: CountSchema,
  highestEpoch: CountSchema,
  /** Whether the restore needs `acceptsIncomplete`. The warnings say why. */
  isIncomplete: v.boolean(),
  warnings: v.array(MessageSchema),
  products: v.array(
    v.object({ name: v.string(), root: v.string(), warning: v.union([v.string(), KeyedMessageSchema]) }),
  ),
});
export type ArchiveRestorePlan = v.InferOutput<typeof ArchiveRestorePlan>;

const ProfileRef = v.object({ profileId: v.string() });
const archiveFields = { archive: TextSchema };
/** `identityFile` is the private key of an encrypted archive, or empty. */
const unlockedArchiveFields = { ...archiveFields, identityFile: TextSchema };

const RestorePreviewRequest = v.object({
  ...unlockedArchiveFields,
  at: v.union([v.object({ zxid: Int64Schema }), v.object({ atMs: v.number() })]),
});
export type RestorePreviewRequest = v.InferOutput<typeof RestorePreviewRequest>;

const ArchiveRestoreRequest = v.object({
  ...RestorePreviewRequest.entries,
  to: TextSchema,
  keepSessions: v.boolean(),
  acceptsIncomplete: v.optional(v.boolean()),
  epoch: CountSchema,
});
export type ArchiveRestoreRequest = v.InferOutput<typeof ArchiveRestoreRequest>;

export const backupCommands = {
  /** Returns the saved set-up, if any, and a suggestion that is derived from the connection. */
  'backup.getSetup': defineCommand(
    'read',
    ProfileRef,
    v.object({ saved: v.nullable(BackupSetup), suggested: BackupSetup }),
  ),
  /** Saves the set-up, or removes it if it is null. The archive is never deleted. `isNew` refuses to replace one. */
  'backup.setSetup': defineCommand(
    'admin',
    v.object({ ...ProfileRef.entries, setup: v.nullable(BackupSetup), isNew: v.optional(v.boolean()) }),
    /** A warning that the source could not be compared with the ensemble. */
    v.nullable(KeyedMessageSchema),
  ),
  /** Writes a private key to a new file, and returns its public key. */
  'backup.generateKey': defineCommand('admin', v.object(unlockedArchiveFields), v.object({ recipient: v.string() })),
  'backup.unattended': defineCommand('read', ProfileRef, v.object({ systemd: v.string(), cron: v.string() })),
  /** Reads an archive without locking it. The result is null if the folder holds no archive. */
  'backup.describe': defineCommand('read', v.object(archiveFields), v.nullable(ArchiveOverview)),
  'backup.tasks': defineCommand('read', v.object({}), v.array(BackupTask)),
  /** Starts a task, and returns without waiting for it. */
  'backup.start': defineCommand('admin', v.object({ ...ProfileRef.entries, follow: v.boolean() }), v.null()),
  'backup.verify': defineCommand('admin', v.object(unlockedArchiveFields), v.null()),
  /** Stops a running task, or dismisses one that has ended. */
  'backup.stop': defineCommand('admin', v.pick(BackupTask, ['archive', 'kind']), v.null()),
  /** Selects the private key with which `connections.openFile` opens an archive. */
  'backup.unlock': defineCommand('admin', v.object(unlockedArchiveFields), v.null()),
  'backup.planRestore': defineCommand('read', RestorePreviewRequest, ArchiveRestorePlan),
  /** Writes a data directory. It does not contact any server. */
  'backup.restore': defineCommand(
    'admin',
    ArchiveRestoreRequest,
    v.object({ directory: v.string(), steps: v.array(MessageSchema) }),
  ),
};

export const backupEvents = {
  'backup.tasksChanged': v.array(BackupTask),
  'backup.setupChanged': ProfileRef,
  /** Reports the progress of `backup.planRestore` and `backup.restore`. */
  'backup.restoreProgress': v.object({ ...archiveFields, progress: v.number() }),
};

declare module '../../app/shared/contract/contract.ts' {
  interface Commands extends Readonly<typeof backupCommands> {}
  interface Events extends Readonly<typeof backupEvents> {}
}
