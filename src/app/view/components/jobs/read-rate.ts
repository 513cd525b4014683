/** Parses the rate limit that the user typed for a job. */

/** Nodes a second, or null for no limit.  */
export function readRate(typed: string): number | null {
  const rate = Number(typed);
  return Number.isFinite(rate) && rate > 0 ? rate : null;
}
