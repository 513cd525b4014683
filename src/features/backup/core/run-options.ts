/** The options of a backup run, and the events that it reports. */

import type { MessageText } from '#core/base/keyed-message.ts';
import type { GapReason, RecoveryPoint } from './manifest.ts';
import type { RunStatus } from './run-status.ts';
import type { VerificationResult } from './verification-record.ts';

export const DEFAULT_SNAPSHOT_INTERVAL_MS = 6 * 3_600_000;

export interface BackupRunOptions {
  /** The folder of the archive. It is created if necessary. */
  readonly archive: string;
  /** Whether to fail instead of creating a new archive. */
  readonly requireArchive?: boolean | undefined;
  /** A folder at which a volume must be mounted. */
  readonly requireMount?: string | undefined;
  readonly follow: boolean;
  /** How long recovery points are kept. Null keeps all of them. */
  readonly keepMs: number | null;
  /** The minimum time between two snapshots that are copied from a server's files. */
  readonly snapshotIntervalMs: number;
  /** Each entry is an age recipient or the path of a file of recipients. Without entries, nothing is encrypted. */
  readonly encryptTo: readonly string[];
  /** A shell command that runs after each new file. */
  readonly hook: string | null;
}

/** `backup run --json` prints each event as one line, with its messages in English. */
export type BackupEvent =
  | {
      readonly event: 'started';
      readonly source: string;
      readonly archive: string;
      readonly follow: boolean;
      readonly keepMs: number | null;
    }
  /** `bytes` counts what this run has copied. The event is sent at most four times a second. */
  | { readonly event: 'progress'; readonly file: string; readonly bytes: number }
  | {
      readonly event: 'file';
      readonly kind: 'snapshot' | 'log' | 'export';
      readonly path: string;
      readonly bytes: number;
    }
  /** The archive has caught up with the source after a start, a change or an error. */
  | { readonly event: 'synced'; readonly latest: RecoveryPoint | null; readonly provisionalFromZxid: bigint | null }
  | { readonly event: 'truncated'; readonly firstZxid: bigint; readonly lastZxid: bigint }
  | { readonly event: 'gap'; readonly afterZxid: bigint; readonly reason: GapReason }
  | { readonly event: 'damaged' | 'repaired'; readonly path: string }
  | { readonly event: 'pruned'; readonly files: number; readonly bytes: number }
  | ({ readonly event: 'verification' } & VerificationResult)
  /** After an `error`, a follower keeps trying. A repeated message is reported only once. */
  | { readonly event: 'warning' | 'error' | 'hookFailed' | 'sourceDown'; readonly message: MessageText };

export interface BackupRunResult {
  readonly state: 'finished' | 'stopped';
  readonly newFiles: number;
  readonly newBytes: number;
  readonly newGaps: number;
  /** The number of archive files that this run found damaged or missing, including those that it copied again. */
  readonly damagedFiles: number;
  /** The number of znodes that the latest export lacks, because the client may not read them. */
  readonly unreadable: number;
  /** The number of znodes in the latest export whose ACL lacks its password hashes. */
  readonly maskedAcls: number;
  readonly hookFailed: boolean;
  readonly sourceState: RunStatus['sourceState'];
  /** Whether the source server is down, while the other servers of its ensemble can accept writes. */
  readonly mayLackData: boolean;
}
