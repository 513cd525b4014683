/**
 * Defines the startup options of an ensemble member, and derives from them the settings that the member uses in every
 * epoch.
 */

import type { PeerConfig } from '../config/server-config.ts';
import type { ZooCfg } from '../config/zoo-cfg.ts';
import type { ServerPlatformDeps } from '../environment.ts';
import type { EnsembleMembership } from '../replication/quorum/membership.ts';
import type { DynamicConfigFiles } from './quorum-config-tracker.ts';
import type { PeerEpochDeps } from './peer-epoch.ts';
import type { QuorumNetwork } from './quorum-network.ts';

export interface QuorumPeerOptions {
  readonly config: ZooCfg;
  /** The text of zoo.cfg, which the admin commands display. */
  readonly configText: string;
  readonly jaas: string | null;
  readonly sid: bigint;
  readonly membership: EnsembleMembership;
  readonly initLimit: number;
  readonly syncLimit: number;
  /** The value of standaloneEnabled in zoo.cfg. Defaults to true. */
  readonly standaloneEnabled?: boolean;
  /** The number of ticks allowed for connecting to the leader. If it is 0 or absent, initLimit applies. */
  readonly connectLimit?: number;
  /** Whether the election and quorum ports listen on all addresses. Defaults to false. */
  readonly onAllAddresses?: boolean;
  /** Stores the dynamic configuration files. If absent, configurations are stored only in the tree. */
  readonly configFiles?: DynamicConfigFiles;
  /** Called when the server cannot continue because the disk has failed. It acknowledges nothing after that. */
  readonly onFailure: (error: unknown) => void;
  /** Called once, when the server first has a quorum and starts serving clients. */
  readonly onServing?: () => void;
}

export interface QuorumPeerEnvironment extends ServerPlatformDeps {
  readonly quorum: QuorumNetwork;
}

type EpochSettings = Pick<
  PeerEpochDeps,
  'sid' | 'limits' | 'onAllAddresses' | 'settings' | 'connectTimeoutMs' | 'packetBytesMax' | 'observerMasterPort'
>;

const DEFAULT_PACKET_BYTES = 2 * 0xf_ffff;

/** Applies the defaults and returns the settings that are the same in every epoch. */
export function resolveEpochIndependentSettings(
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
    packetBytesMax: Math.max(DEFAULT_PACKET_BYTES, settings.juteMaxBuffer * 2),
    observerMasterPort: member.observerMasterPort,
  };
}
