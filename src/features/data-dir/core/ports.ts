/**
 * Defines the interfaces through which the platform provides a server's files. The original files are strictly
 * read-only.
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ByteChunks, CompressionCodec } from '#server/log/stream-codec.ts';

/** The format of a file, as detected from its first bytes. */
export interface DataDirFileFormat {
  readonly kind: 'snapshot' | 'log' | 'other' | 'unreadable';
  readonly compression: 'gz' | 'snappy' | null;
}

export interface DataDirFile {
  /** The file name without its directory. */
  readonly name: string;
  readonly bytes: number;
  readonly content: DataDirFileFormat;
  /**
   * Streams the bytes from offset `from` (inclusive) to `to` (exclusive).
   *
   * @param mayReuseBuffers If true, each chunk is valid only until the next one is requested.
   * @throws UsageError FileFailed if the file cannot be read.
   */
  chunks(from?: number, to?: number, mayReuseBuffers?: boolean): AsyncIterable<Uint8Array>;
  /** Whether a server has written to the file since it was listed. */
  hasChanged(): Promise<boolean>;
  /** Returns the index that `saveCachedIndex` stored for this version of the file, or null if there is none. */
  loadCachedIndex(): Promise<Uint8Array | null>;
  /** Stores the index in the app's data directory. Never rejects, because a missing index is simply rebuilt. */
  saveCachedIndex(index: Uint8Array): Promise<void>;
}

/** What a state lacks that was stored as an export. */
export interface TreeOmissions {
  /** The absolute path of the exported subtree. */
  readonly root: string;
  /** The number of subtrees that the export could not read. */
  readonly unreadable: number;
  /** The number of znodes whose ACL lacks its password hashes. */
  readonly maskedAcls: number;
  /** For each absolute path, the number of its children that may be missing. */
  readonly children: ReadonlyMap<string, number>;
  /** The same for the further missing children, which are known to be ephemeral. */
  readonly ephemerals: ReadonlyMap<string, number>;
}

/** A state that a `RecordedHistory` can reproduce. */
export interface RecordedPoint {
  readonly zxid: bigint;
  /** The names of the snapshots from which the logs lead to this state. */
  readonly snapshots: readonly string[];
  /** Whether each of these snapshots is known to contain no change after `zxid`. */
  readonly isExact: boolean;
  /** The time of the state, if no logged transaction shows it. */
  readonly atMs?: number;
  /** Returns what the state lacks. That is known only after its snapshot has been read. */
  readonly getOmissions?: () => TreeOmissions | null;
}

/**
 * What is known about a set of files beyond their content, as in the manifest of a backup archive. Without it, gaps and
 * valid points in time are inferred from the zxids.
 */
export interface RecordedHistory {
  /** Whether transactions are known to be missing between two zxids. */
  hasGapBetween(before: bigint, after: bigint): boolean;
  /**
   * Returns the state at a zxid, or the newest state for null.
   *
   * @throws UsageError BadPointInTime if the files cannot reproduce that state.
   */
  findPoint(zxid: bigint | null): RecordedPoint;
  /**
   * Returns a range of zxids, one of which is the state at a time.
   *
   * @throws UsageError BadPointInTime if the files cannot reproduce that state.
   */
  findZxidsAtTime(atMs: number): { readonly firstZxid: bigint; readonly lastZxid: bigint };
  /** Returns what a user must know about the state at a zxid, which may have been requested by a time. */
  listCaveats(zxid: bigint, requestedMs?: number): KeyedMessage[];
}

export interface DataDirFileSet {
  /** The absolute path of the directory, file or archive that was opened. */
  readonly path: string;
  /**
   * Whether `path` is a single file, a folder or a zoo.cfg (`config`). Only with a zoo.cfg is it certain that the files
   * of both dataDir and dataLogDir are included.
   */
  readonly scope: 'file' | 'folder' | 'config';
  /** All files in the snapshot and log directories of one server, plus its `myid`. */
  readonly files: readonly DataDirFile[];
  /** The paths of snapshots and logs in other folders, which are not read. */
  readonly elsewhere: readonly string[];
  /** The paths of logs in dataDir and of snapshots in dataLogDir, if zoo.cfg sets both. */
  readonly misplaced: readonly string[];
  /** The path of the `myid` file, if zoo.cfg requires one and it does not exist. */
  readonly missingMyid?: string | undefined;
  /** The audit logs and server logs that were found next to the data files. */
  readonly texts: readonly DataDirFile[];
  readonly gzip: CompressionCodec;
  readonly history?: RecordedHistory;
  /** Deletes any files that were extracted from an archive. */
  close(): Promise<void>;
}

/** The content of a new data directory, keyed by relative path. */
export type DataDirContentByPath = ReadonlyMap<string, ByteChunks>;

/** Cancellation and progress callbacks for a long read. */
export interface DataDirReadOptions {
  readonly signal: CancelSignal;
  /** Called with the number of snapshot znodes read so far. */
  readonly onNodes?: (nodes: number) => void;
  /** Called with the fraction of the logs that has been indexed, from 0 to 1. */
  readonly onPart?: (part: number) => void;
}

export interface DataDirFileSystem {
  /** Whether the path refers to a server's data files, as opposed to an export file. */
  recognises(path: string): Promise<boolean>;
  /**
   * Opens a data directory, a zoo.cfg, a single file or an archive.
   *
   * @param identityFile The file with the key that decrypts an encrypted backup archive.
   * @throws UsageError BadDataDirectory or FileFailed if the path cannot be opened as a data directory.
   * @throws CancelledError if the signal is cancelled.
   */
  open(path: string, signal: CancelSignal, identityFile?: string): Promise<DataDirFileSet>;
  /**
   * Writes a new data directory, either completely or not at all. `folder` must be new or empty, and must not be inside
   * `original`.
   *
   * @throws UsageError FileExists, BadFileName or FileFailed.
   */
  write(folder: string, files: DataDirContentByPath, original: string): Promise<void>;
  /**
   * Writes the initial data files of a local ensemble, in the same way as `write`. The ensemble must have exactly one
   * server, and must never have been started.
   */
  seed(ensembleDirectory: string, files: DataDirContentByPath): Promise<void>;
}
