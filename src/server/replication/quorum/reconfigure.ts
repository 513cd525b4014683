/**
 * Computes the membership that a reconfig request asks for, based on the last seen configuration (PrepRequestProcessor,
 * OpCode.reconfig).
 */

import { ConfigError } from '../../config/config-error.ts';
import { makeMembership, parseMembershipText, type Membership } from './membership.ts';
import { parseServerSpec, type ServerSpec } from './server-spec.ts';

export interface ReconfigChange {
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
 * @param version The zxid of the reconfiguration.
 * @throws ConfigError if the change is invalid.
 */
export function nextMembership(
  before: Membership,
  change: ReconfigChange,
  version: bigint,
  { standaloneEnabled }: ReconfigureOptions,
): Membership {
  const next =
    change.newMembers === null
      ? makeMembership(changed(before, change), version)
      : { ...parseMembershipText(change.newMembers.replaceAll(',', '\n'), { standaloneEnabled }), version };
  const least = standaloneEnabled ? 2 : 1;
  if (next.verifier.voters.size < least)
    throw new ConfigError(`the new configuration must have at least ${least} participants`);
  return next;
}

function changed(before: Membership, { joiningServers, leavingServers }: ReconfigChange): readonly ServerSpec[] {
  if (before.grouping !== null)
    throw new ConfigError('an ensemble with groups can only be reconfigured as a whole (newMembers)');
  const members = new Map(before.members);
  for (const leaving of parts(leavingServers)) members.delete(idOf(leaving));
  for (const joining of parts(joiningServers)) {
    const [key, value, ...more] = joining.split('=').filter((part) => part !== '');
    if (key === undefined || value === undefined || more.length > 0)
      throw new ConfigError(`${joining}: the form server.N=host:port:port;port is needed`);
    const sid = idOf(key.slice(key.lastIndexOf('.') + 1));
    const spec = parseServerSpec(sid, value);
    if (spec.client === null && spec.secureClient === null)
      throw new ConfigError(`${joining}: a server that joins must have three ports`);
    for (const other of members.values()) if (other.sid !== sid) refuseSharedPorts(spec, other);
    members.delete(sid);
    members.set(sid, spec);
  }
  return [...members.values()];
}

/** Wildcard and loopback addresses exist on every machine, so several servers can use, for example, `0.0.0.0:2181`. */
const OF_EACH_MACHINE = /^(0\.0\.0\.0|127(\.\d{1,3}){3}|localhost|(0{0,4}:){2,7}0{0,3}[01]?)$/i;

/** Rejects two servers that share an address (QuorumServer.checkAddressDuplicate, excludedSpecialAddresses). */
function refuseSharedPorts(spec: ServerSpec, other: ServerSpec): void {
  const own = endpointsOf(spec);
  for (const endpoint of endpointsOf(other)) {
    if (own.has(endpoint)) throw new ConfigError(`server.${spec.sid} and server.${other.sid} share ${endpoint}`);
  }
}

function endpointsOf({ addresses, client, secureClient }: ServerSpec): ReadonlySet<string> {
  const all = addresses.flatMap(({ host, quorumPort, electionPort }) => [
    { host, port: quorumPort },
    { host, port: electionPort },
  ]);
  const endpoints = [...all, client, secureClient].filter((endpoint) => endpoint !== null);
  return new Set(
    endpoints.filter(({ host }) => !OF_EACH_MACHINE.test(host)).map(({ host, port }) => `${host}:${port}`),
  );
}

function parts(text: string | null): string[] {
  return (text ?? '')
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '');
}

function idOf(text: string): bigint {
  if (!/^-?\d{1,19}$/.test(text)) throw new ConfigError(`${text} is no server id`);
  return BigInt(text);
}
