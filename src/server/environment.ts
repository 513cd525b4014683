/** The dependencies that the host provides to a server: time, randomness, storage and networking. */

import type { Clock } from '../core/base/clock.ts';
import type { Logger } from '../core/base/logger.ts';
import type { Random } from '../core/base/random.ts';
import type { AuditSink } from './audit-logger.ts';
import type { HttpListenerFactory } from './admin/http/http-types.ts';
import type { SocketListenerFactory } from './clients/listener.ts';
import type { SessionRecorder } from './clients/recording/session-recorder.ts';
import type { HashFunctionProvider } from '../core/base/message-digests.ts';
import type { CompressionCodec } from './log/stream-codec.ts';
import type { DataDirStorage } from './log/storage.ts';
import type { ServerEventSink } from '../core/model/server-events.ts';

/** Information about the host machine, which the admin commands report. */
export interface HostMachineInspector {
  /** Returns the key-value pairs that `envi` lists. */
  environment(): readonly (readonly [string, string])[];
  openFiles(): { readonly open: number; readonly max: number } | null;
  /**
   * Formats a time like Java's `Date.toString`.
   *
   * @param wallMs Milliseconds since the Unix epoch.
   */
  formatDate(wallMs: number): string;
}

export interface ServerPlatformDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly digests: HashFunctionProvider;
  /** The destination of the audit log, if auditing is enabled. Defaults to the logger. */
  readonly audit?: AuditSink;
  /** Receives the server's trace events. Omit it to disable tracing. */
  readonly events?: ServerEventSink | undefined;
  /** Records what the clients do. Only the servers of a local ensemble have one. */
  readonly recorder?: SessionRecorder | undefined;
  readonly listen: SocketListenerFactory;
  readonly listenHttp: HttpListenerFactory;
  readonly host: HostMachineInspector;
  /** The codec for gzip-compressed snapshots. */
  readonly gzip: CompressionCodec;
  /** The snapshot storage, which is the version-2 directory in dataDir. */
  readonly snapshots: DataDirStorage;
  /** The transaction log storage. It is the same object as `snapshots` unless dataLogDir is set. */
  readonly logs: DataDirStorage;
  /** The paths of the snapshot and log directories, as `conf` reports them. */
  readonly snapshotDirectory: string;
  readonly logDirectory: string;
  /** Runs a function after the I/O events that are already pending have been processed. */
  readonly defer: (fn: () => void) => void;
}
