/**
 * Defines how a feature adds a source of znodes whose tree can be read at any point in time, such as a server's data
 * directory.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { LiveSubtreeRef } from '../../../core/transfer/api.ts';
import type { ConnectionState } from '../../contract/connections.ts';
import type { SessionChangeSelector, TransferNode } from '../../contract/jobs.ts';
import type { ScanSource } from '../scan/scan-source.ts';

export interface OpenFileOptions {
  readonly signal: CancelSignal;
  /** Receives the number of znodes that have been read so far. */
  readonly onNodes: (nodes: number) => void;
}

/** A feature adds its provider with `OpenFileRegistry.registerProvider`. */
export interface SourceProvider {
  /** Whether this provider opens the path. Any other path is opened as an export. */
  canOpen(file: string): Promise<boolean>;
  /** Whether the path is open already. Opening it again then does not count against the limit of open files. */
  isOpen(file: string): boolean;
  /** Reads the path and publishes it with `OpenFileRegistry.publish`. */
  open(file: string, options: OpenFileOptions): Promise<ConnectionState>;
  /** Returns the tree at a zxid, or before a session's changes. The path does not have to be open. */
  readTreeAt(file: string, at: bigint | SessionChangeSelector, signal: CancelSignal): Promise<HistoricalTree>;
}

/** The point in time at which an open data directory is currently shown. */
export interface DisplayedPointInTime {
  readonly atMs: number;
  /** Whether the tree at this point in time is incomplete. */
  readonly isPartial: boolean;
  /** Counts the znode and all its descendants. */
  countNodes(path: string): Promise<number>;
}

/** A tree at one point in time. It never changes, so jobs and scans can read it at their own pace. */
export interface HistoricalTree {
  /** Returns the znode at `path`, or null if it does not exist. */
  readNode(path: string): TransferNode | null;
  /**
   * Checks that the tree could be fully reconstructed.
   *
   * @throws UsageError if some znodes may be missing.
   */
  requireComplete(): void;
  /** Returns the subtree at `path` in the form that the job engine reads. */
  toJobSide(path: string): LiveSubtreeRef;
  toScanSource(): ScanSource;
}
