/** Reads the parts of zoo.cfg and myid that make a server a member of an ensemble (QuorumPeerConfig). */

import { ConfigError } from '../config/config-error.ts';
import { parseJavaProperties } from '../config/java-properties.ts';
import { parseConfigBoolean, parseConfigInteger } from '../config/value-parsers.ts';
import type { ZooCfg } from '../config/zoo-cfg.ts';
import type { HostPort } from '../replication/quorum/server-spec.ts';
import { parsePartialDynamicConfigFile } from '../replication/quorum/lenient-membership.ts';
import {
  isMembershipKey,
  parseMembership,
  withMembershipVersion,
  type EnsembleMembership,
} from '../replication/quorum/membership.ts';

export interface EnsembleConfig {
  readonly membership: EnsembleMembership;
  /** Both `initLimit` and `syncLimit` are measured in ticks. */
  readonly initLimit: number;
  readonly syncLimit: number;
  readonly standaloneEnabled: boolean;
  /** The number of ticks allowed for connecting to the leader (connectToLearnerMasterLimit). 0 means initLimit. */
  readonly connectLimit: number;
  /** Whether the election and quorum ports listen on all addresses (quorumListenOnAllIPs). */
  readonly onAllAddresses: boolean;
}

export { isMembershipKey } from '../replication/quorum/membership.ts';

/** Returns whether a zoo.cfg key is handled by this module instead of by `parseZooCfg`. */
export function isEnsembleKey(key: string): boolean {
  return isMembershipKey(key) || key === 'dynamicConfigFile' || key === 'peerType';
}

const MAX_SID = 255n;
/** The host names that stand for all addresses of the machine. */
const WILDCARD_HOSTS = new Set(['0.0.0.0', '::']);

/** The contents of the file that dynamicConfigFile points to, and the version in its file name. */
export interface DynamicConfigFile {
  readonly text: string;
  readonly version: bigint;
}

/**
 * Reads the ensemble settings from the text of zoo.cfg.
 *
 * @param dynamic The dynamic configuration file, or null if there is none.
 * @returns The settings, or null if there are no members or the only member runs standalone (standaloneEnabled).
 * @throws ConfigError with a message that names the key and the problem.
 */
export function readEnsembleConfig(text: string, dynamic: DynamicConfigFile | null): EnsembleConfig | null {
  const entries = parseJavaProperties(text);
  checkPeerType(entries.get('peerType'));
  const membership = readMembers(entries, dynamic);
  const standaloneEnabled = readFlag(entries, 'standaloneEnabled', true);
  if (membership === null || (membership.members.size === 1 && standaloneEnabled)) return null;
  const limit = (key: string): number => {
    const value = entries.get(key)?.trim();
    if (value === undefined) throw new ConfigError(`${key} is not set. This setting is required for an ensemble`);
    return parseConfigInteger(key, value, { min: 1 });
  };
  const connectLimit = parseConfigInteger(
    'connectToLearnerMasterLimit',
    entries.get('connectToLearnerMasterLimit')?.trim() ?? '0',
    { min: 0 },
  );
  const onAllAddresses = readFlag(entries, 'quorumListenOnAllIPs', false);
  return {
    membership,
    initLimit: limit('initLimit'),
    syncLimit: limit('syncLimit'),
    standaloneEnabled,
    connectLimit,
    onAllAddresses,
  };
}

/**
 * Reads the ensemble members from the text of zoo.cfg. Unlike `readEnsembleConfig`, this function also returns a
 * membership that has only one server.
 *
 * @param dynamic The dynamic configuration file, or null if there is none.
 * @returns The membership, or null if no members are configured.
 * @throws ConfigError with a message that names the key and the problem.
 */
export function readMembershipFromConfig(text: string, dynamic: DynamicConfigFile | null): EnsembleMembership | null {
  return readMembers(parseJavaProperties(text), dynamic);
}

/**
 * Reads the members from the dynamic configuration file, or from zoo.cfg if there is none. As in Apache's server, a
 * dynamic file must contain all membership keys and no other keys (QuorumPeerConfig.parseProperties,
 * parseDynamicConfig).
 */
function readMembers(
  entries: ReadonlyMap<string, string>,
  dynamic: DynamicConfigFile | null,
): EnsembleMembership | null {
  const committed = dynamic === null ? null : parsePartialDynamicConfigFile(dynamic.text, dynamic.version);
  if (committed !== null) return committed;
  const memberEntries = dynamic === null ? entries : parseJavaProperties(dynamic.text);
  if (dynamic !== null) {
    const here = [...entries.keys()].find((key) => isMembershipKey(key) && key !== 'version');
    if (here !== undefined)
      throw new ConfigError(`${here}: must be in the dynamic configuration file when dynamicConfigFile is set`);
    const unexpectedKey = [...memberEntries.keys()].find((key) => !isMembershipKey(key));
    if (unexpectedKey !== undefined)
      throw new ConfigError(
        `${unexpectedKey}: not allowed in the dynamic configuration file, which may contain only server, group, weight and version keys`,
      );
  }
  if (![...memberEntries.keys()].some(isMembershipKey)) return null;
  const options = {
    standaloneEnabled: readFlag(entries, 'standaloneEnabled', true),
    multiAddress: readFlag(entries, 'multiAddress.enabled', false),
  };
  const parsed = parseMembership(memberEntries, options);
  return dynamic === null ? parsed : withMembershipVersion(parsed, dynamic.version);
}

function readFlag(entries: ReadonlyMap<string, string>, key: string, fallback: boolean): boolean {
  const value = entries.get(key)?.trim();
  return value === undefined ? fallback : parseConfigBoolean(key, value);
}

/**
 * Returns this server's id.
 *
 * @param myid The text of the myid file in dataDir.
 * @throws ConfigError if the text is not a valid id, or if no member has that id.
 */
export function parseMyId(myid: string, { members }: EnsembleMembership): bigint {
  const digits = myid.trim();
  const sid = /^\d{1,19}$/.test(digits) ? BigInt(digits) : null;
  if (sid === null || sid > MAX_SID)
    throw new ConfigError(
      `the myid file contains ${JSON.stringify(digits)}, but must contain a number from 0 to ${MAX_SID}`,
    );
  if (!members.has(sid))
    throw new ConfigError(
      `my id ${sid} is not in the peer list. Add server.${sid} to the configuration, or correct the myid file`,
    );
  return sid;
}

/**
 * Copies the plaintext and TLS client addresses from this server's `server.N` line into the configuration. zoo.cfg may
 * also set these addresses, or only their ports. If so, the values must agree with the `server.N` line
 * (QuorumPeerConfig.setupClientPort, setupSecureClientPort).
 *
 * @param resolveHost Returns a host's IP address, or the host name itself if it cannot be resolved.
 * @throws ConfigError that names both conflicting settings.
 */
export async function applyServerLineClientPorts(
  config: ZooCfg,
  { members }: EnsembleMembership,
  sid: bigint,
  resolveHost: (host: string) => Promise<string>,
): Promise<ZooCfg> {
  const { client = null, secureClient = null } = members.get(sid) ?? {};
  const check = async (key: string, endpoint: HostPort, port: number, address: string | null): Promise<void> => {
    if (port < 0) return;
    const sameHost =
      address === null ||
      WILDCARD_HOSTS.has(address) ||
      (await resolveHost(address)) === (await resolveHost(endpoint.host));
    if (port === endpoint.port && sameHost) return;
    const here = address === null ? '' : ` and ${key}Address=${address}`;
    throw new ConfigError(
      `${key}=${port}${here}: conflicts with the client address in server.${sid} (${endpoint.host}, port ${endpoint.port}). Remove one of the two settings`,
    );
  };
  if (client !== null) await check('clientPort', client, config.clientPort, config.clientPortAddress);
  if (secureClient !== null)
    await check('secureClientPort', secureClient, config.secureClientPort, config.secureClientPortAddress);
  return {
    ...config,
    ...(client === null ? {} : { clientPort: client.port, clientPortAddress: client.host }),
    ...(secureClient === null
      ? {}
      : { secureClientPort: secureClient.port, secureClientPortAddress: secureClient.host }),
  };
}

/** Validates peerType. The value is not used, because the role in this server's `server.N` line takes precedence. */
function checkPeerType(text: string | undefined): void {
  const peerType = text?.trim().toLowerCase() ?? 'participant';
  if (peerType !== 'observer' && peerType !== 'participant')
    throw new ConfigError(`peerType=${text}: must be participant or observer`);
}
