/** Adds the state of each member to the ensemble model's matching of members and servers. */

import { haveNoCommonMember, matchMembers } from '#app/ensemble/core/match-members.ts';
import type { ObservedMember, ObservedServer } from './observation.ts';

/** Returns the members of `config`, each with its server and state. */
export function listObservedMembers(config: string, servers: readonly ObservedServer[]): ObservedMember[] | null {
  return (
    matchMembers(config, servers)?.map(({ isPresumedOffline, ...member }) => ({
      ...member,
      state: member.server?.state ?? (isPresumedOffline ? 'offline' : 'unknown'),
    })) ?? null
  );
}

/**
 * Whether a server belongs to another ensemble than the leader. Different addresses alone do not show this, because
 * each server can have its own names for the others.
 */
export function isForeignServer(
  server: Pick<ObservedServer, 'config' | 'status'>,
  leader: Pick<ObservedServer, 'config' | 'status'>,
): boolean {
  return haveNoCommonMember(server.config, leader.config) && (server.status.zxid ?? 0n) > (leader.status.zxid ?? 0n);
}
