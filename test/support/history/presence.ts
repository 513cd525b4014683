/**
 * Checks the ephemeral znodes in child listings that clients read after a `sync`. An ephemeral znode must be listed
 * while its session is alive, and must not reappear after it has been deleted.
 */

export interface EphemeralZnodeLifetime {
  readonly name: string;
  /** The time in milliseconds at which the create was acknowledged, or Infinity if it never was. */
  readonly createdMs: number;
  /**
   * The last time at which the session is known to have been alive, in milliseconds. This is when the owner sent its
   * last request that got a reply.
   */
  aliveMs: number;
}

export interface ChildListingRecord {
  readonly calledMs: number;
  readonly answeredMs: number;
  readonly names: ReadonlySet<string>;
}

/**
 * Returns an error message for each ephemeral znode that was missing while its session was alive, or that reappeared
 * after its deletion.
 *
 * @param listings The child listings of one reader, in chronological order.
 */
export function findEphemeralViolations(
  ephemerals: readonly EphemeralZnodeLifetime[],
  listings: readonly ChildListingRecord[],
): string[] {
  const violations: string[] = [];
  for (const { name, createdMs, aliveMs } of ephemerals) {
    let was: 'not yet' | 'there' | 'gone' = 'not yet';
    for (const { calledMs, answeredMs, names } of listings) {
      const isListed = names.has(name);
      if (isListed && was === 'gone')
        violations.push(`${name} was gone and is there again at ${calledMs.toFixed(1)} ms`);
      if (!isListed && createdMs < calledMs && answeredMs < aliveMs)
        violations.push(`${name} is not there at ${calledMs.toFixed(1)} ms, and its session lives`);
      if (isListed) was = 'there';
      else if (was === 'there') was = 'gone';
    }
  }
  return violations;
}
