/** Describes the ensemble that is monitored, for both the app and the command line. */

import type { ZooKeeper } from '#core/client/api.ts';
import type { ServerAddress } from '#core/client/transport.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import type { BackupDocuments } from '../core/rules/backup-findings.ts';

/** Gives access to the backup archive of an ensemble. */
export interface MonitoredBackup {
  /** Returns the folder of the archive, or null if no backups are set up. */
  findArchive(): Promise<string | null>;
  /** Returns null if the archive is missing, and rejects if it is unreadable. */
  readDocuments(archive: string): Promise<BackupDocuments | null>;
}

/** The monitored ensemble. Fetch it again for each use, because its session, servers and settings may change. */
export interface HealthMonitorTarget {
  /** The name of the ensemble in alert messages. */
  readonly name: string;
  readonly client: ZooKeeper;
  readonly serverQueries: ServerQueryDeps;
  readonly readOnly: boolean;
  /** Whether the servers are already known to require a login that the session does not have. */
  readonly lacksLogin?: boolean;
  /**
   * Whether the ensemble runs in the Lab, where the user causes faults on purpose. In the Lab, repeated elections and
   * session expiries do not raise an alert.
   */
  readonly inLab?: boolean;
  /** Whether this is a local ensemble that the user has stopped. It then raises only backup alerts. */
  readonly stopped?: boolean;
  /** Whether the user has stopped, killed or paused a local server. The effects then raise no alert. */
  readonly deliberateOutage?: boolean;
  /** The servers' jute.maxbuffer, in bytes. */
  readonly juteMaxBuffer: number;
  readonly backup?: MonitoredBackup | undefined;
  /** Opens another session with the same chroot and credentials, connected only to this server. */
  openSession(server: ServerAddress): Promise<ZooKeeper>;
}

/** Returns whether the client is connected, so that a request would be sent immediately. */
export const isClientConnected = ({ state }: ZooKeeper): boolean =>
  state === 'connected' || state === 'connectedReadOnly';
