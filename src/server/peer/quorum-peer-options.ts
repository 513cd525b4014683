/** What an ensemble member is started with, and the settings for each epoch that follow from it. */

import type { PeerConfig } from '../config/server-config.ts';
import type { ZooCfg } from '../config/zoo-cfg.ts';
import type { ServerEnvironment } from '../environment.ts';
import type { Membership } from '../replication/quorum/membership.ts';
import type { ConfigFiles } from './configurations.ts';
import type { PeerEpochParts } from './peer-epoch.ts';
import type { QuorumNetwork } from './quorum-network.ts';

export interface QuorumPeerOptions {
  readonly config: ZooCfg;
  /** The text of zoo.cfg, for administration to show. */
  readonly configText: string;
  readonly jaas: string | null;
  readonly sid: bigint;
  readonly membership: Membership;
  readonly initLimit: number;
  readonly syncLimit: number;
  /** true when absent */
  readonly standaloneEnabled?: boolean;
  /** Ticks to reach a leader; 0, or absent: initLimit. */
  readonly connectLimit?: number;
  /** Election and leader port are on every address; false when absent. */
  readonly onAllAddresses?: boolean;
  /** Absent: configurations are kept in the tree only. */
  readonly configFiles?: ConfigFiles;
  /** Told when the server cannot go on: the disk failed. Nothing is acknowledged any more. */
  readonly onFailure: (error: unknown) => void;
  /** Told once: there is a quorum, and clients are served. */
  readonly onServing?: () => void;
}

export interface QuorumPeerEnvironment extends ServerEnvironment {
  readonly quorum: QuorumNetwork;
}

type EpochSettings = Pick<
  PeerEpochParts,
  'sid' | 'limits' | 'onAllAddresses' | 'settings' | 'connectTimeoutMs' | 'packetBytesMax' | 'observerMasterPort'
>;

const DEFAULT_PACKET_BYTES = 2 * 0xf_ffff;

/** Applies the defaults and returns the settings that are the same in every epoch. */
export function resolveEpochSettings(
  options: QuorumPeerOptions,
  { tickMs, member, settings }: PeerConfig,
): EpochSettings {
  const { sid, initLimit, syncLimit, connectLimit = 0, onAllAddresses = false } = options;
  return {
    sid,
    limits: { tickMs, initLimit, syncLimit },
    onAllAddresses,
    settings: member,
    connectTimeoutMs: tickMs * (connectLimit === 0 ? initLimit : connectLimit),
    packetBytesMax: Math.max(DEFAULT_PACKET_BYTES, settings.requestBytesMax * 2),
    observerMasterPort: member.observerMasterPort,
  };
}
