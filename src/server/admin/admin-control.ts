/** The operations through which the AdminServer can change a server. */

import type { ServerStateForAdminCommands } from './admin-view.ts';

/** A snapshot that was taken on request and can be streamed to the requester. */
export interface SnapshotDownload {
  /** The last transaction that the snapshot is guaranteed to include. */
  readonly zxid: bigint;
  readonly bytes: number;
  readonly read: () => AsyncIterable<Uint8Array>;
}

export interface AdminServerOperations {
  /**
   * The server state that admin commands read. A restore replaces this object. It is null while an ensemble member has
   * no leader.
   */
  readonly view: ServerStateForAdminCommands | null;
  /** Returns the monotonic time in milliseconds. */
  nowMs(): number;
  /**
   * Writes a snapshot to disk and returns it for download.
   *
   * @throws StorageError if the snapshot cannot be written.
   */
  takeSnapshot(): Promise<SnapshotDownload>;
  /**
   * Replaces the server's state with a snapshot. All clients are disconnected, and see the snapshot's sessions and
   * znodes when they reconnect.
   *
   * @returns The server's new last zxid, which is never lower than a zxid that clients have seen.
   * @throws StorageError if the snapshot is corrupt or cannot be persisted. The server then keeps its previous state.
   * @throws UsageError if another restore is in progress.
   */
  restore(snapshot: AsyncIterable<Uint8Array>): Promise<bigint>;
  /** Logs a failure whose details must not appear in the HTTP response. */
  warn(message: string, reason: string): void;
}
