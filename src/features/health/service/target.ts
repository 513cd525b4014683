/** The ensemble that is monitored, in the app and on the command line alike. */

import type { ZooKeeper } from '../../../core/client/api.ts';
import type { ServerAddress } from '../../../core/client/transport.ts';
import type { Asking } from '../../../app/service/server-queries/asking.ts';

/** Read anew each time: the session, the servers and the settings may change meanwhile. */
export interface MonitorTarget {
  /** For those who are sent alarms. */
  readonly name: string;
  readonly client: ZooKeeper;
  readonly asking: Asking;
  readonly readOnly: boolean;
  /** It is known already that the servers demand a login, which the session does not have. */
  readonly lacksLogin?: boolean;
  /** It is being broken on purpose: its elections and expired sessions do not add up to an alarm. */
  readonly inLab?: boolean;
  /** A local ensemble that was stopped: that it does not answer is no alarm. */
  readonly stopped?: boolean;
  /** The servers' jute.maxbuffer. */
  readonly packetBytesMax: number;
  /** Another session with the same chroot and credentials, on this server alone. */
  openSession(server: ServerAddress): Promise<ZooKeeper>;
}

/** Whether requests are answered just now, and would not wait. */
export const isConnected = ({ state }: ZooKeeper): boolean => state === 'connected' || state === 'connectedReadOnly';
