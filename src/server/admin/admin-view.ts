/**
 * Defines the server state that admin commands can read. The only change that they can make through these interfaces is
 * to reset counters.
 */

import type { EnsembleAdminStatus } from './ensemble-view.ts';
import type { ConnectionStats, ServerStats } from '../processors/server-stats.ts';
import type { SessionExpiryBucket } from '../processors/sessions.ts';
import type { AccessControl } from '../processors/auth/access-control.ts';
import type { TreeReader } from '../tree/tree-reader.ts';
import type { ZxidDigest } from '../txn/snapshot-content.ts';
import type { ClientConnectionId, ServerWatchRegistry } from '../watches/server-watches.ts';

export interface ClientConnectionAdminStatus {
  readonly key: ClientConnectionId;
  readonly remoteAddress: string;
  readonly remotePort: number;
  /** Whether the client connected to secureClientPort. */
  readonly onSecurePort: boolean;
  /** The session id, or 0 until the connection has a session. */
  readonly sessionId: bigint;
  readonly timeoutMs: number;
  /** The time at which the connection was established, in milliseconds since the Unix epoch. */
  readonly establishedMs: number;
  /** The number of requests that have no reply yet. */
  readonly outstanding: number;
  readonly reading: boolean;
  readonly stats: ConnectionStats;
}

/** The connections that will be closed at the same deadline (in monotonic time) if they stay idle. */
export interface ConnectionExpiryBucket {
  readonly deadlineMs: number;
  readonly connections: readonly ClientConnectionAdminStatus[];
}

export interface DirectorySizes {
  readonly dataBytes: number;
  readonly logBytes: number;
}

export interface ServerStateForAdminCommands {
  /** The state of the ensemble, or null on a standalone server. */
  readonly ensemble: EnsembleAdminStatus | null;
  /** One of `standalone`, `leader`, `follower`, `observer` and `read-only`. */
  readonly mode: string;
  readonly stats: ServerStats;
  readonly tree: TreeReader;
  /** Authenticates and authorizes the admin commands that change state. */
  readonly access: AccessControl;
  readonly watches: ServerWatchRegistry;
  readonly digestHistory: readonly ZxidDigest[];
  readonly digestMismatches: number;
  readonly outstanding: number;
  /** The number of TLS handshakes in progress. */
  readonly handshakes: number;
  /** The probability, from 0 to 1, that the connection throttle rejects a new session. */
  readonly dropChance: number;
  /** The number of global sessions in the ensemble, or of all sessions on a standalone server. */
  readonly sessionCount: number;
  /** The number of local sessions, which only this server knows. */
  readonly localSessionCount: number;
  readonly uptimeMs: number;
  /** The trace mask is stored and reported for compatibility, but has no effect on this server. */
  traceMask: bigint;
  connections(): readonly ClientConnectionAdminStatus[];
  /** Returns the expiry buckets of the global sessions that this server is responsible for expiring. */
  sessionBuckets(): readonly SessionExpiryBucket[];
  /** Returns the expiry buckets of local sessions, or null if local sessions are disabled. */
  localSessionBuckets(): readonly SessionExpiryBucket[] | null;
  /**
   * On a learner, returns the timeout in milliseconds of each global session. Returns null on a leader or a standalone
   * server, which expires sessions itself.
   */
  knownSessions(): ReadonlyMap<bigint, number> | null;
  connectionBuckets(): readonly ConnectionExpiryBucket[];
  directorySizes(): Promise<DirectorySizes>;
  /** Returns the newest snapshot on disk, or null if there is none. */
  lastSnapshot(): Promise<{ readonly zxid: bigint; readonly wallMs: number } | null>;
  /** The original text of zoo.cfg. */
  readonly configurationText: string;
  readonly properties: ReadonlyMap<string, string>;
  /** Returns the key-value pairs that `conf` prints, except for the directory sizes. */
  configuration(): readonly (readonly [string, string | number])[];
  /** Returns the key-value pairs that `envi` prints after the version. */
  environment(): readonly (readonly [string, string])[];
  /**
   * Returns the number of open file descriptors and their limit, or null if the operating system does not report them.
   */
  openFiles(): { readonly open: number; readonly max: number } | null;
  /** Formats a monotonic time like Java's `Date.toString`. */
  formatDate(monotonicMs: number): string;
}
