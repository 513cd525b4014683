/** Parses what only ClickHouse Keeper provides: the reply to `lgif`, and the member list in /keeper/config. */

import { normalizeHost, type EnsembleMember } from '#core/model/server-address.ts';

/**
 * Matches `server.ID=HOST:RAFT_PORT;participant|learner;PRIORITY` (RaftServerConfig.h). The format has no client port.
 */
const MEMBER_PATTERN = /^server\.(\d{1,19})=(.+):\d+;(participant|learner)(?:;\d+)?$/;

/**
 * Parses one line of /keeper/config.
 *
 * @returns An empty list if the line is not in Keeper's format.
 */
export function parseClickHouseKeeperConfigLine(line: string): EnsembleMember[] {
  const [, id, host = '', type] = MEMBER_PATTERN.exec(line) ?? [];
  if (id === undefined) return [];
  return [{ id: BigInt(id), votes: type === 'participant', hosts: [normalizeHost(host)], client: null, secure: null }];
}

/**
 * Returns the number of log entries that the leader has committed but this server has not. Returns null if the `lgif`
 * reply lacks these values.
 */
export function parseClickHouseKeeperLag(lgif: string): number | null {
  const [leader, own] = ['leader_committed_log_idx', 'last_committed_log_idx'].map(
    (key) => new RegExp(`^${key}\\s+(\\d+)$`, 'm').exec(lgif)?.[1],
  );
  if (leader === undefined || own === undefined) return null;
  // The two values are read at different moments, so the difference can be negative.
  return Math.max(0, Number(BigInt(leader) - BigInt(own)));
}
