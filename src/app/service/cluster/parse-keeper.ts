/** Parses what only ClickHouse Keeper provides: the reply to `lgif`, and the member list in /keeper/config. */

import { plainHost, type EnsembleMember } from '../../../core/model/server-names.ts';

/** `server.ID=HOST:RAFT_PORT;participant|learner;PRIORITY` (RaftServerConfig.h). It has no client port. */
const MEMBER = /^server\.(\d{1,19})=(.+):\d+;(participant|learner)(?:;\d+)?$/;

/** Reads one line of /keeper/config. @returns an empty list if the line is not in Keeper's format */
export function readKeeperMember(line: string): EnsembleMember[] {
  const [, id, host = '', type] = MEMBER.exec(line) ?? [];
  if (id === undefined) return [];
  return [{ id: BigInt(id), votes: type === 'participant', hosts: [plainHost(host)], client: null, secure: null }];
}

/** How many log entries the leader has committed that this server has not. Null if the reply does not say. */
export function parseKeeperLag(lgif: string): number | null {
  const [leader, own] = ['leader_committed_log_idx', 'last_committed_log_idx'].map(
    (key) => new RegExp(`^${key}\\s+(\\d+)$`, 'm').exec(lgif)?.[1],
  );
  if (leader === undefined || own === undefined) return null;
  // The two values are read at different moments, so the difference can be negative.
  return Math.max(0, Number(BigInt(leader) - BigInt(own)));
}
