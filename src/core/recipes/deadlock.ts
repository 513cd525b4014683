/** Detects deadlocks between sessions that wait for each other's locks. */

export interface LockHoldersAndWaiters {
  readonly path: string;
  /** The sessions that hold the lock. */
  readonly holders: readonly bigint[];
  readonly waiting: readonly bigint[];
}

/**
 * One link in a deadlock cycle. `session` holds the lock `holds` and waits for the lock `waitsFor`, which the next
 * session in the cycle holds.
 */
export interface DeadlockEdge {
  readonly session: bigint;
  readonly holds: string;
  readonly waitsFor: string;
}

/**
 * Finds the cycles in which each session waits for a lock that the next session holds. If a session is in several
 * cycles, some of them may be missing from the result. A session that waits for its own lock is not reported as a
 * deadlock, because the client may have several threads.
 */
export function findDeadlocks(locks: readonly LockHoldersAndWaiters[]): readonly (readonly DeadlockEdge[])[] {
  const waits = new Map<bigint, { readonly path: string; readonly holder: bigint }[]>();
  for (const { path, holders, waiting } of locks) {
    for (const session of waiting) {
      const edges = waits.get(session) ?? [];
      for (const holder of holders) if (holder !== session) edges.push({ path, holder });
      waits.set(session, edges);
    }
  }
  const done = new Set<bigint>();
  const cycles: (readonly DeadlockEdge[])[] = [];
  for (const session of waits.keys()) {
    if (done.has(session)) continue;
    const cycle = findShortestCycle(session, waits);
    if (cycle === null) continue;
    cycles.push(cycle);
    for (const step of cycle) done.add(step.session);
  }
  return cycles;
}

type WaitForGraph = ReadonlyMap<bigint, readonly { readonly path: string; readonly holder: bigint }[]>;

/** Returns the shortest cycle through a session, or null if there is none. */
function findShortestCycle(start: bigint, waits: WaitForGraph): readonly DeadlockEdge[] | null {
  const incomingEdges = new Map<bigint, { readonly from: bigint; readonly path: string }>();
  const next = [start];
  for (let at = 0; at < next.length; at++) {
    const session = next[at] as bigint;
    for (const { path, holder } of waits.get(session) ?? []) {
      if (incomingEdges.has(holder)) continue;
      incomingEdges.set(holder, { from: session, path });
      if (holder === start) return buildCycle(start, incomingEdges);
      next.push(holder);
    }
  }
  return null;
}

function buildCycle(
  start: bigint,
  incomingEdges: ReadonlyMap<bigint, { readonly from: bigint; readonly path: string }>,
): readonly DeadlockEdge[] {
  const edges: { readonly from: bigint; readonly path: string }[] = [];
  let session = start;
  do {
    const edge = incomingEdges.get(session) as { readonly from: bigint; readonly path: string };
    edges.unshift(edge);
    session = edge.from;
  } while (session !== start);
  return edges.map(({ from, path }, at) => ({
    session: from,
    waitsFor: path,
    holds: (edges[(at || edges.length) - 1] as { path: string }).path,
  }));
}
