/**
 * The read-only ports through which a backup reads its source. Creating a source must not connect to anything. A call
 * that fails rejects with a ZooError, and the next call connects again. A call must not hang on a lost connection.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { ByteChunks } from '#server/log/stream-codec.ts';
import type { ArchivedExport } from './manifest.ts';

export interface SourceFile {
  /** The name of a snapshot or a transaction log, without its folder. Other names are ignored. */
  readonly name: string;
  readonly bytes: number;
  /** The modification time on the server. If only seconds are known, it is rounded up. */
  readonly modifiedMs: number;
}

export interface SourceListing {
  /** The snapshots in dataDir and the logs in dataLogDir. */
  readonly files: readonly SourceFile[];
  /** The number in the file acceptedEpoch, read after the files were listed. A standalone server has no such file. */
  readonly acceptedEpoch: number | null;
  /** Whether the configuration shows a standalone server, which has epoch files only if it was restored. */
  readonly isStandalone?: boolean | undefined;
}

/**
 * The files of one server. An idle follower calls `list` and a small `read` once a second. Calls never overlap, and
 * each must see the files as they are at that time.
 */
export interface FileSource {
  readonly kind: 'local' | 'ssh' | 'kubectl';
  /** A description without secrets. */
  readonly label: string;
  list(signal: CancelSignal): Promise<SourceListing>;
  /**
   * Fills `into` with the bytes of a listed file from `offset` on.
   *
   * @returns The number of bytes, which is less than requested only at the end of the file. Null if the file no longer
   *   exists.
   */
  read(name: string, offset: number, into: Uint8Array, signal: CancelSignal): Promise<number | null>;
  /** Returns the server's reply to `srvr`, null if it does not respond, or an empty string if it cannot be asked. */
  queryServer?(signal: CancelSignal): Promise<string | null>;
  close(): Promise<void>;
}

export type ExportSummary = Pick<
  ArchivedExport,
  'znodes' | 'unreadable' | 'maskedAcls' | 'consistentZxid' | 'statDigest'
>;

/** Adds one file to the archive, completely or not at all. */
export interface CaptureTarget {
  /** Checks each session of an export. @throws UsageError OtherEnsemble if the earlier exports have another origin. */
  checkEnsemble(client: ZooKeeper): Promise<void>;
  /** Checks and stores an uncompressed snapshot. `zxid` is the one in the name of the server's own copy. */
  addSnapshot(zxid: bigint, chunks: ByteChunks): Promise<void>;
  /**
   * Stores an export, unless it equals the previous one.
   *
   * @param extension The extension of the export format without its first dot, such as `json` or `jsonl.gz`.
   * @param produce Writes the export, and returns its counts. Each call of `write` must be awaited.
   */
  addExport(
    extension: string,
    produce: (write: (bytes: Uint8Array) => Promise<void>) => Promise<ExportSummary>,
  ): Promise<void>;
}

/** A source without transaction logs. A single run calls `capture` once, and a follower once per interval. */
export interface CaptureSource {
  readonly kind: 'admin' | 'export';
  /** A description without secrets. */
  readonly label: string;
  /** The path below the chroot to which exports are limited. */
  readonly subtree?: string | undefined;
  readonly intervalMs: number;
  /** The minimum time between two captures, also after a failure and between separate runs. */
  readonly minIntervalMs: number;
  capture(target: CaptureTarget, signal: CancelSignal): Promise<void>;
  close(): Promise<void>;
}

export type BackupSource = FileSource | CaptureSource;

/** A longer wait would delay the copying of new transactions beyond five seconds. */
export const SERVER_QUERY_TIMEOUT_MS = 3_000;
