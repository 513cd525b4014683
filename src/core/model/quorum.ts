/**
 * Decides whether a set of servers forms a quorum: either a majority of the voters (QuorumMaj), or a weighted majority
 * in each of a majority of groups (QuorumHierarchical).
 */

export interface QuorumVerifier {
  isVoter(sid: bigint): boolean;
  /** Whether the servers form a quorum. Non-voters are ignored. */
  hasQuorum(sids: ReadonlySet<bigint>): boolean;
  /** The ids of the voting members (participants). */
  readonly voters: ReadonlySet<bigint>;
  /**
   * Returns the weight of a server, which is always 1 in a majority quorum. A server with weight 0 may vote but is
   * never elected.
   */
  weightOf(sid: bigint): bigint;
}

/** Creates a verifier that requires more than half of the voters. Non-voters are ignored. */
export function createMajorityVerifier(voters: ReadonlySet<bigint>): QuorumVerifier {
  const half = Math.floor(voters.size / 2);
  return {
    voters,
    isVoter: (sid) => voters.has(sid),
    weightOf: () => 1n,
    hasQuorum(sids) {
      let count = 0;
      for (const sid of sids) if (voters.has(sid)) count++;
      return count > half;
    },
  };
}

export interface QuorumGroupConfig {
  /** The members of each group, including observers. */
  readonly groups: ReadonlyMap<bigint, readonly bigint[]>;
  /** The weight of every server that belongs to a group. */
  readonly weights: ReadonlyMap<bigint, bigint>;
}

/**
 * Creates a verifier that requires more than half of the weight in more than half of the groups. Groups with a total
 * weight of 0 are ignored, and divisions round down.
 */
export function createHierarchicalVerifier(
  voters: ReadonlySet<bigint>,
  { groups, weights }: QuorumGroupConfig,
): QuorumVerifier {
  const weightOf = (sid: bigint): bigint => weights.get(sid) ?? 0n;
  const sum = (sids: Iterable<bigint>): bigint => {
    let total = 0n;
    for (const sid of sids) total += weightOf(sid);
    return total;
  };
  const weightedGroups = [...groups.values()].map((members) => ({ members: new Set(members), weight: sum(members) }));
  const nonZeroGroups = weightedGroups.filter(({ weight }) => weight !== 0n);
  const half = Math.floor(nonZeroGroups.length / 2);
  return {
    voters,
    isVoter: (sid) => voters.has(sid),
    weightOf,
    hasQuorum(sids) {
      let agreed = 0;
      for (const { members, weight } of nonZeroGroups) {
        const present = [...sids].filter((sid) => members.has(sid) && voters.has(sid));
        if (sum(present) > weight / 2n) agreed++;
      }
      return agreed > half;
    },
  };
}
