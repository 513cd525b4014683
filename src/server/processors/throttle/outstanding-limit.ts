/**
 * Computes how many outstanding requests a server may have before it stops reading from clients
 * (ZooKeeperServer.shouldThrottle).
 */

/**
 * Returns this server's share of `globalOutstandingLimit`. Voting members divide the limit, while a standalone server
 * and an observer each get all of it (getGlobalOutstandingLimit in LeaderZooKeeperServer and FollowerZooKeeperServer).
 *
 * @param limit The configured limit for the whole ensemble.
 * @param voters The number of voters in the active configuration, or null if this server does not share the limit.
 * @returns The share, rounded down. A result of 0 allows one request at a time.
 */
export function getPerServerOutstandingLimit(limit: number, voters: number | null): number {
  return voters === null || voters <= 2 ? limit : Math.floor(limit / (voters - 1));
}
