/** Why an ensemble is not reached just now: what the way to each of its servers gave last. Pure. */

export interface Trouble {
  /** A connection begins to speak: whatever was wrong is over. */
  speaks(): void;
  /** One that spoke is no more. */
  fallsSilent(): void;
  /**
   * A way has ended, or leads nowhere yet.
   *
   * @param server as people write it
   * @param named whether the reason says by itself where it ended, as that of a tunnel does
   */
  ended(server: string, reason: string, named: boolean): void;
  /** One line; null where no way gave a reason, and while a server speaks. */
  text(): string | null;
}

/** The trouble with one ensemble. Servers stand in the order in which they were tried, so that the line stays as it is while nothing changes. */
export function createTrouble(): Trouble {
  const reasons = new Map<string, { readonly reason: string; readonly named: boolean }>();
  let speaking = 0;
  return {
    speaks() {
      speaking++;
      reasons.clear();
    },
    fallsSilent: () => void speaking--,
    ended(server, reason, named) {
      // A question besides the session (srvr) may stay unanswered.
      if (speaking === 0) reasons.set(server, { reason, named });
    },
    text() {
      const servers = new Map<string, string[]>();
      for (const [server, { reason, named }] of reasons)
        servers.set(reason, [...(servers.get(reason) ?? []), ...(named ? [] : [server])]);
      const parts = [...servers].map(([reason, of]) => (of.length === 0 ? reason : `${of.join(', ')}: ${reason}`));
      return parts.length === 0 ? null : parts.join('; ');
    },
  };
}

/**
 * The trouble of a command.
 *
 * @param two whether it has two ensembles: then it is said which one is meant
 */
export function troubleOf(first: string | null, second: string | null, two: boolean): string | null {
  if (!two) return first ?? second;
  if (first !== null && first === second) return `both ensembles: ${first}`;
  const parts = [
    first === null ? '' : `first ensemble: ${first}`,
    second === null ? '' : `second ensemble: ${second}`,
  ].filter((text) => text !== '');
  return parts.length === 0 ? null : parts.join('; ');
}
