/** Errors in a data directory. Each one names the file, the position in it, and what the user can do. */

import { ZooError } from '../../core/model/errors.ts';

export type StorageErrorCode =
  /** A log entry is corrupt. */
  | 'LogCorrupt'
  /** Transactions are missing from the sequence in the logs. */
  | 'LogGap'
  /** No snapshot can be read. */
  | 'SnapshotCorrupt'
  /** There are logs but no snapshot. */
  | 'SnapshotMissing'
  /** Logs are in the snapshot directory, or snapshots are in the log directory. */
  | 'Misplaced'
  /** A snapshot uses a format that this server cannot read. */
  | 'SnapshotUnsupported'
  /** A read failed with an I/O error. */
  | 'ReadFailed'
  /** A write failed with an I/O error. */
  | 'WriteFailed';

export class StorageError extends ZooError {
  override readonly name = 'StorageError';
  readonly category = 'transient';
  readonly retrySafe = false;
  readonly code: StorageErrorCode;
  /** The name of the affected file, or null if the error does not concern a specific file. */
  readonly file: string | null;
  /** The byte offset in the file, or null if the error concerns the whole file. */
  readonly offset: number | null;

  constructor(code: StorageErrorCode, message: string, file: string | null = null, offset: number | null = null) {
    super(message);
    this.code = code;
    this.file = file;
    this.offset = offset;
  }
}
