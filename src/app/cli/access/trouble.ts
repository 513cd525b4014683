/** Tracks the latest connection failure of each server, to explain why an ensemble is currently unreachable. */

export interface Trouble {
  /** Records that a connection has received its first data, and clears all recorded failures. */
  speaks(): void;
  /** Records that a connection that had received data is now closed. */
  fallsSilent(): void;
  /**
   * Records that a connection attempt has failed or has had no response yet.
   *
   * @param server The address as `host:port`.
   * @param includesAddress Whether the reason already says where the attempt failed, as the error of a tunnel does.
   */
  ended(server: string, reason: string, named: boolean): void;
  /** Returns the failures as one line. Returns null if there are none, or while a server is responding. */
  text(): string | null;
}

/**
 * Creates the tracker for one ensemble. Servers are listed in the order of their first attempt, so the text stays the
 * same while the failures do.
 */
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
      // Ignore failures while a server is responding. They can come from a separate request such as `srvr`.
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
 * Combines the failure texts of a command's ensembles into one line.
 *
 * @param hasTwoEnsembles If true, the text says which ensemble each failure belongs to.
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
