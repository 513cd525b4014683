/** The format of manifest.json, which lists the files of an archive. See docs/reference/backup-archive.md. */

import * as v from 'valibot';

export const MAX_MANIFEST_VERSION = 3;

/**
 * A release that knows only version 1 would restore unproven transactions as committed, and drop their record. One that
 * does not know version 3 would restore a subtree as a whole ensemble.
 */
export function getManifestVersion({ source, unproven = [] }: Manifest): Manifest['version'] {
  if (source.subtree !== undefined) return 3;
  return unproven.length > 0 ? 2 : 1;
}

/** A zxid, which is stored as a hexadecimal string. */
export const StoredZxid = v.pipe(
  v.string(),
  v.regex(/^0x[0-7]?[0-9a-f]{1,15}$/),
  v.transform((text) => BigInt(text)),
);
const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
/** Milliseconds since the Unix epoch, within the range of a Date. */
export const StoredTime = v.pipe(v.number(), v.minValue(-8.64e15), v.maxValue(8.64e15));
const SourceLogName = v.pipe(v.string(), v.regex(/^log\.[0-9a-f]{1,16}$/i));
/** The patterns keep every path inside the archive. */
const createPathSchema = (name: string) => v.pipe(v.string(), v.regex(new RegExp(`^data/\\d{10}/${name}(?:\\.age)?$`)));

const RecoveryPointSchema = v.object({ zxid: StoredZxid, timeMs: StoredTime });
/** A transaction, or the state just after it. The time is from the leader's clock. */
export type RecoveryPoint = v.InferOutput<typeof RecoveryPointSchema>;

const LogPositionSchema = v.object({ ...RecoveryPointSchema.entries, file: SourceLogName, start: Count, end: Count });
/** A transaction and the byte range of its record in a log of the source. */
export type LogPosition = v.InferOutput<typeof LogPositionSchema>;

const storedFileEntries = {
  /** The size and the checksum of the file as it is stored, after any encryption. */
  bytes: Count,
  sha256: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)),
  /**
   * The size of the content after decryption. A log can hold further bytes, which are transactions that were withdrawn
   * and must be ignored.
   */
  contentBytes: Count,
  /** The public key of the temporary identity that can also decrypt the file. See `ArchiveEncryption`. */
  temporaryRecipient: v.nullable(v.string()),
  /** When a run found the file damaged or missing. It stays listed, so that a good copy can still replace it. */
  damagedMs: v.optional(StoredTime),
};

const ArchivedLogSchema = v.object({
  path: createPathSchema('log\\.[0-9a-f]{1,16}'),
  ...storedFileEntries,
  /** The state to which the first transaction applies, or null if that is unknown. */
  previousZxid: v.nullable(StoredZxid),
  first: LogPositionSchema,
  last: LogPositionSchema,
});
/** Transactions of one epoch with consecutive zxids, copied from one log of the source. */
export type ArchivedLog = v.InferOutput<typeof ArchivedLogSchema>;

const ArchivedSnapshotSchema = v.object({
  path: createPathSchema('snapshot\\.[0-9a-f]{1,16}(?:\\.gz|\\.snappy)?'),
  ...storedFileEntries,
  /** The zxid in the file name. The snapshot contains all transactions up to this one. */
  zxid: StoredZxid,
  /** A snapshot is written during writes. It is exact only when the logs are replayed at least to this zxid. */
  exactZxid: StoredZxid,
  /** The time of `exactZxid`, or else the time at which the server wrote the snapshot. */
  timeMs: StoredTime,
  znodes: Count,
  /** The creation of the oldest persistent znode, which identifies the ensemble. */
  oldestZnode: v.nullable(RecoveryPointSchema),
});
export type ArchivedSnapshot = v.InferOutput<typeof ArchivedSnapshotSchema>;

const ArchivedExportSchema = v.object({
  path: createPathSchema('export\\.[0-9a-z.-]{1,60}'),
  ...storedFileEntries,
  /** The time at which the export finished. */
  timeMs: StoredTime,
  znodes: Count,
  /** The number of znodes that are missing, because the client may not read them. */
  unreadable: Count,
  /** The number of znodes whose ACL lacks its password hashes. It is absent if there are none. */
  maskedAcls: v.optional(Count),
  /** Present if the export is proved to show the tree at this zxid. */
  consistentZxid: v.optional(StoredZxid),
  /** The SHA-256 of the znodes' paths and stats. It leaves out the values, because the manifest is never encrypted. */
  statDigest: v.optional(v.string()),
  /** The time of the last later export that was dropped, because it equalled this one. */
  confirmedMs: v.optional(StoredTime),
});
export type ArchivedExport = v.InferOutput<typeof ArchivedExportSchema>;

/** Returns the last time at which the tree is known to have equalled an export. */
export const getConfirmedMs = ({ timeMs, confirmedMs = timeMs }: ArchivedExport): number => confirmedMs;

/** Whether an export has every znode of its subtree, with its whole ACL. */
export const isCompleteExport = ({ unreadable, maskedAcls = 0 }: Pick<ArchivedExport, 'unreadable' | 'maskedAcls'>) =>
  unreadable + maskedAcls === 0;

export type ArchivedFile = ArchivedLog | ArchivedSnapshot | ArchivedExport;
export type StoredFile = Pick<ArchivedFile, 'path' | keyof typeof storedFileEntries>;

/**
 * - `purged`: the source no longer had the logs, usually because of autopurge.
 * - `snapshotSync`: the server caught up from a snapshot of the leader, and never logged the transactions.
 * - `damaged`: a log of the source is damaged.
 */
export const GAP_REASONS = ['purged', 'snapshotSync', 'damaged'] as const;
export type GapReason = (typeof GAP_REASONS)[number];

const GapRecordSchema = v.object({ afterZxid: StoredZxid, reason: v.picklist(GAP_REASONS), recordedMs: StoredTime });

export const BACKUP_SOURCE_KINDS = ['local', 'ssh', 'kubectl', 'admin', 'export'] as const;
export type BackupSourceKind = (typeof BACKUP_SOURCE_KINDS)[number];

const Decimal = v.pipe(v.string(), v.regex(/^-?\d{1,19}$/));
const FingerprintSchema = v.object({
  pzxid: Decimal,
  deletions: v.number(),
  znodes: v.array(RecoveryPointSchema),
  epoch: v.optional(Count),
});
/** An `EnsembleFingerprint` with its epoch, and without its paths, because the manifest is never encrypted. */
export type ArchiveFingerprint = v.InferOutput<typeof FingerprintSchema>;

export const ManifestSchema = v.object({
  version: v.picklist([1, 2, MAX_MANIFEST_VERSION]),
  createdMs: StoredTime,
  /** The source of the latest run. The label is for display only. Exports can be limited to a subtree. */
  source: v.object({ kind: v.picklist(BACKUP_SOURCE_KINDS), label: v.string(), subtree: v.optional(v.string()) }),
  /** The age recipients of the latest run. The list is empty if the archive is not encrypted. */
  recipients: v.array(v.string()),
  /** The files up to this serial number were written before the recipients last changed. */
  oldKeysSerial: v.optional(Count),
  /** The number of the last folder in `data`. Numbers are never reused. */
  serial: Count,
  /** The highest epoch that the source has shown, including truncated transactions and its acceptedEpoch. */
  highestEpoch: Count,
  /** All three lists are ordered from oldest to newest. */
  snapshots: v.array(ArchivedSnapshotSchema),
  logs: v.array(ArchivedLogSchema),
  exports: v.array(ArchivedExportSchema),
  /** Identifies the ensemble of the exports. */
  fingerprint: v.optional(FingerprintSchema),
  gaps: v.array(GapRecordSchema),
  /** The newest transaction that is known to be committed. Later ones are provisional. */
  committed: v.nullable(LogPositionSchema),
  /** Up to two provisional transactions that will advance `committed`. See copy/commit-proof.ts. */
  commitMarks: v.array(LogPositionSchema),
  /** The latest transactions that the source truncated. A snapshot that the server took of them is never used. */
  truncated: v.optional(v.object({ firstZxid: StoredZxid, lastZxid: StoredZxid })),
  /** The transactions that were still provisional when a gap followed them. `committed` does not apply to them. */
  unproven: v.optional(v.array(v.object({ afterZxid: StoredZxid, lastZxid: StoredZxid }))),
  /** The last transaction that was read from the source, after which the next run continues. */
  cursor: v.nullable(LogPositionSchema),
});
export type Manifest = v.InferOutput<typeof ManifestSchema>;

export function createManifest(source: Manifest['source'], recipients: readonly string[], nowMs: number): Manifest {
  return {
    version: 1,
    createdMs: nowMs,
    source,
    recipients: [...recipients],
    serial: 0,
    highestEpoch: 0,
    snapshots: [],
    logs: [],
    exports: [],
    gaps: [],
    committed: null,
    commitMarks: [],
    cursor: null,
  };
}

export const listArchivedFiles = ({ snapshots, logs, exports }: Manifest): ArchivedFile[] => [
  ...snapshots,
  ...logs,
  ...exports,
];

export const isDamaged = ({ damagedMs }: StoredFile): boolean => damagedMs !== undefined;

export const omitDamagedFiles = (manifest: Manifest): Manifest => ({
  ...manifest,
  snapshots: manifest.snapshots.filter((file) => !isDamaged(file)),
  logs: manifest.logs.filter((file) => !isDamaged(file)),
  exports: manifest.exports.filter((file) => !isDamaged(file)),
});

/** Marks files as damaged, or as intact if `damagedMs` is undefined. */
export function setDamaged(manifest: Manifest, files: readonly StoredFile[], damagedMs: number | undefined): Manifest {
  const paths = new Set(files.map(({ path }) => path));
  const mark = <File extends StoredFile>(file: File): File => (paths.has(file.path) ? { ...file, damagedMs } : file);
  const { snapshots, logs, exports } = manifest;
  return { ...manifest, snapshots: snapshots.map(mark), logs: logs.map(mark), exports: exports.map(mark) };
}

/** Returns the name that a server expects for a file, such as `log.100000001`. */
export const getContentName = ({ path }: StoredFile): string =>
  path.slice(path.lastIndexOf('/') + 1).replace(/\.age$/, '');

export const getFileSerial = ({ path }: StoredFile): number => Number(path.split('/')[1]);

export const isEncryptedFile = ({ path }: StoredFile): boolean => path.endsWith('.age');

/** Whether a source provides transaction logs, and therefore every point in time. */
export const isFileSourceKind = (kind: BackupSourceKind): boolean => kind !== 'admin' && kind !== 'export';

/** Whether a server's snapshots were copied, but never a transaction. The usual cause is a forgotten dataLogDir. */
export const lacksLogs = ({ source, snapshots, logs, cursor, committed, truncated }: Manifest): boolean =>
  isFileSourceKind(source.kind) &&
  snapshots.length > 0 &&
  logs.length === 0 &&
  (cursor ?? committed ?? truncated) === undefined;
