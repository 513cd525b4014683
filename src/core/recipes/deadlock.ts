/** Detects deadlocks between sessions that wait for each other's locks. */

export interface Held {
  readonly path: string;
  /** The sessions that hold the lock. */
  readonly holders: readonly bigint[];
  readonly waiting: readonly bigint[];
}

/**
 * One link in a deadlock cycle. `session` holds the lock `holds` and waits for the lock `waitsFor`, which the next
 * session in the cycle holds.
 */
export interface Step {
  readonly session: bigint;
  readonly holds: string;
  readonly waitsFor: string;
}

/**
 * Finds the cycles in which each session waits for a lock that the next one holds. For a session in several cycles,
 * only one may be reported. A session that waits for its own lock is not a deadlock, because it may have several
 * threads.
 */
export function findDeadlocks(locks: readonly Held[]): readonly (readonly Step[])[] {
  const waits = new Map<bigint, { readonly path: string; readonly holder: bigint }[]>();
  for (const { path, holders, waiting } of locks) {
    for (const session of waiting) {
      const edges = waits.get(session) ?? [];
      for (const holder of holders) if (holder !== session) edges.push({ path, holder });
      waits.set(session, edges);
    }
  }
  const done = new Set<bigint>();
  const rings: (readonly Step[])[] = [];
  for (const session of waits.keys()) {
    if (done.has(session)) continue;
    const ring = ringFrom(session, waits);
    if (ring === null) continue;
    rings.push(ring);
    for (const step of ring) done.add(step.session);
  }
  return rings;
}

type Waits = ReadonlyMap<bigint, readonly { readonly path: string; readonly holder: bigint }[]>;

/** Returns the shortest cycle through a session, or null if there is none. */
function ringFrom(start: bigint, waits: Waits): readonly Step[] | null {
  const cameBy = new Map<bigint, { readonly from: bigint; readonly path: string }>();
  const next = [start];
  for (let at = 0; at < next.length; at++) {
    const session = next[at] as bigint;
    for (const { path, holder } of waits.get(session) ?? []) {
      if (cameBy.has(holder)) continue;
      cameBy.set(holder, { from: session, path });
      if (holder === start) return stepsTo(start, cameBy);
      next.push(holder);
    }
  }
  return null;
}

function stepsTo(
  start: bigint,
  cameBy: ReadonlyMap<bigint, { readonly from: bigint; readonly path: string }>,
): readonly Step[] {
  const edges: { readonly from: bigint; readonly path: string }[] = [];
  let session = start;
  do {
    const edge = cameBy.get(session) as { readonly from: bigint; readonly path: string };
    edges.unshift(edge);
    session = edge.from;
  } while (session !== start);
  return edges.map(({ from, path }, at) => ({
    session: from,
    waitsFor: path,
    holds: (edges[(at || edges.length) - 1] as { path: string }).path,
  }));
}
