/** Collects the status of this ensemble member, which the admin commands report. */

import type {
  EnsembleAdminStatus,
  LeaderAdminStatus,
  LearnerAdminStatus,
  EnsembleMemberAdminStatus,
} from '../admin/ensemble-view.ts';
import { formatMembership, type EnsembleMembership } from '../replication/quorum/membership.ts';
import type { QuorumServerSpec } from '../replication/quorum/server-spec.ts';

export interface EnsembleAdminStatusInput {
  readonly sid: bigint;
  readonly initLimit: number;
  readonly syncLimit: number;
  readonly membership: EnsembleMembership;
  /** This server's client address as host:port. It is used if its `server.N` line has none. */
  readonly clientAddress: string;
  readonly leader: bigint;
  readonly leading: LeaderAdminStatus | null;
  readonly learning: LearnerAdminStatus | null;
}

export function buildEnsembleAdminStatus({
  sid,
  initLimit,
  syncLimit,
  membership,
  clientAddress,
  leader,
  leading,
  learning,
}: EnsembleAdminStatusInput): EnsembleAdminStatus {
  const { members, verifier } = membership;
  const own = members.get(sid);
  const ports = own?.addresses[0];
  const address = members.get(leader)?.addresses[0];
  const toView = (spec: QuorumServerSpec): EnsembleMemberAdminStatus =>
    toMemberView(spec, spec.sid === sid ? clientAddress : '');
  return {
    sid,
    initLimit,
    syncLimit,
    leading,
    learning,
    voters: [...members.values()].filter(({ role }) => role === 'participant').map(toView),
    own: own === undefined ? null : toView(own),
    electionPort: ports?.electionPort ?? -1,
    quorumPort: ports?.quorumPort ?? -1,
    observer: own?.role === 'observer',
    membershipText: formatMembership(membership),
    quorumSize: verifier.voters.size,
    leader: { sid: leader, host: address?.host ?? '', port: address?.quorumPort ?? -1 },
  };
}

function toMemberView(
  { sid, role, addresses, client }: QuorumServerSpec,
  fallbackClientAddress: string,
): EnsembleMemberAdminStatus {
  return {
    sid,
    role,
    quorumAddresses: addresses.map(({ host, quorumPort }) => `${host}:${quorumPort}`),
    electionAddresses: addresses.map(({ host, electionPort }) => `${host}:${electionPort}`),
    clientAddress: client === null ? fallbackClientAddress : `${client.host}:${client.port}`,
  };
}
