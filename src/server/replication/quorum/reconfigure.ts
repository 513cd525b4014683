/**
 * Computes the ensemble's new membership from a reconfig request. The change is applied to the last seen configuration,
 * as in Apache's PrepRequestProcessor (OpCode.reconfig).
 */

import { ConfigError } from '../../config/config-error.ts';
import { createMembership, parseMembershipText, type EnsembleMembership } from './membership.ts';
import { parseServerSpec, type QuorumServerSpec } from './server-spec.ts';

export interface MembershipChange {
  /** The comma-separated `server.N=...` lines of the joining servers, or null. */
  readonly joiningServers: string | null;
  /** The comma-separated ids of the leaving servers, or null. */
  readonly leavingServers: string | null;
  /**
   * The complete new configuration, with lines separated by commas or newlines. If it is null, the change is
   * incremental.
   */
  readonly newMembers: string | null;
}

export interface ReconfigureOptions {
  readonly standaloneEnabled: boolean;
}

/**
 * Returns the membership that results from a reconfig request.
 *
 * @param version The zxid of the reconfiguration.
 * @throws ConfigError if the change is invalid.
 */
export function applyMembershipChange(
  previous: EnsembleMembership,
  change: MembershipChange,
  version: bigint,
  { standaloneEnabled }: ReconfigureOptions,
): EnsembleMembership {
  const next =
    change.newMembers === null
      ? createMembership(applyIncrementalChange(previous, change), version)
      : { ...parseMembershipText(change.newMembers.replaceAll(',', '\n'), { standaloneEnabled }), version };
  const minVoters = standaloneEnabled ? 2 : 1;
  if (next.verifier.voters.size < minVoters)
    throw new ConfigError(`the new configuration must have at least ${minVoters} participants`);
  return next;
}

function applyIncrementalChange(
  previous: EnsembleMembership,
  { joiningServers, leavingServers }: MembershipChange,
): readonly QuorumServerSpec[] {
  if (previous.grouping !== null)
    throw new ConfigError(
      'incremental reconfiguration is not supported for an ensemble with groups. Specify the complete membership (newMembers)',
    );
  const members = new Map(previous.members);
  for (const leaving of splitList(leavingServers)) members.delete(parseServerId(leaving));
  for (const joining of splitList(joiningServers)) {
    const [key, value, ...more] = joining.split('=').filter((part) => part !== '');
    if (key === undefined || value === undefined || more.length > 0)
      throw new ConfigError(`${joining}: must have the form server.N=host:port:port;port`);
    const sid = parseServerId(key.slice(key.lastIndexOf('.') + 1));
    const spec = parseServerSpec(sid, value);
    if (spec.client === null && spec.secureClient === null)
      throw new ConfigError(`${joining}: a joining server must specify quorum, election and client ports`);
    for (const other of members.values()) if (other.sid !== sid) rejectSharedPorts(spec, other);
    members.delete(sid);
    members.set(sid, spec);
  }
  return [...members.values()];
}

/**
 * Matches wildcard and loopback hosts. Every machine has its own, so two servers with an address such as `0.0.0.0:2181`
 * do not conflict.
 */
const LOCAL_OR_WILDCARD_HOST = /^(0\.0\.0\.0|127(\.\d{1,3}){3}|localhost|(0{0,4}:){2,7}0{0,3}[01]?)$/i;

/** Rejects two servers that share an address (QuorumServer.checkAddressDuplicate, excludedSpecialAddresses). */
function rejectSharedPorts(spec: QuorumServerSpec, other: QuorumServerSpec): void {
  const own = endpointsOf(spec);
  for (const endpoint of endpointsOf(other)) {
    if (own.has(endpoint)) throw new ConfigError(`server.${spec.sid} and server.${other.sid} both use ${endpoint}`);
  }
}

function endpointsOf({ addresses, client, secureClient }: QuorumServerSpec): ReadonlySet<string> {
  const all = addresses.flatMap(({ host, quorumPort, electionPort }) => [
    { host, port: quorumPort },
    { host, port: electionPort },
  ]);
  const endpoints = [...all, client, secureClient].filter((endpoint) => endpoint !== null);
  return new Set(
    endpoints.filter(({ host }) => !LOCAL_OR_WILDCARD_HOST.test(host)).map(({ host, port }) => `${host}:${port}`),
  );
}

function splitList(text: string | null): string[] {
  return (text ?? '')
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

function parseServerId(text: string): bigint {
  if (!/^-?\d{1,19}$/.test(text)) throw new ConfigError(`${text} is not a valid server ID`);
  return BigInt(text);
}
