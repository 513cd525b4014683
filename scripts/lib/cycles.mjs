/**
 * Finds cycles in an import graph. It reports one shortest cycle for each strongly connected component, so a graph with
 * any cycle always produces a report.
 */

/** @typedef {ReadonlyMap<string, readonly string[]>} Graph */

/**
 * @param {Graph} graph
 * @returns {string[][]} The cycles, each as a path whose first and last nodes are the same.
 */
export function findCycles(graph) {
  return findCyclicComponents(graph).flatMap((component) => {
    const first = /** @type {string} */ ([...component].sort()[0]);
    const path = findShortestCycle(graph, component, first);
    return path ? [path] : [];
  });
}

/**
 * Returns the strongly connected components that contain a cycle. This is Tarjan's algorithm, written without recursion
 * because import chains can be long.
 * @param {Graph} graph
 * @returns {Set<string>[]}
 */
function findCyclicComponents(graph) {
  /** @type {Map<string, { order: number, low: number, open: boolean }>} */
  const seen = new Map();
  /** @type {string[]} */
  const stack = [];
  /** @type {Set<string>[]} */
  const components = [];
  for (const start of graph.keys()) {
    if (seen.has(start)) continue;
    const calls = [enter(start)];
    while (calls.length > 0) {
      const call = /** @type {ReturnType<typeof enter>} */ (calls.at(-1));
      const next = call.rest.next();
      if (!next.done) {
        const other = seen.get(next.value);
        if (!other) calls.push(enter(next.value));
        else if (other.open) call.mark.low = Math.min(call.mark.low, other.order);
        continue;
      }
      calls.pop();
      const caller = calls.at(-1);
      if (caller) caller.mark.low = Math.min(caller.mark.low, call.mark.low);
      if (call.mark.low === call.mark.order) popComponent(call.node);
    }
  }
  return components;

  /** @param {string} node */
  function enter(node) {
    const mark = { order: seen.size, low: seen.size, open: true };
    seen.set(node, mark);
    stack.push(node);
    return { node, mark, rest: (graph.get(node) ?? []).values() };
  }

  /** @param {string} node */
  function popComponent(node) {
    const members = stack.splice(stack.lastIndexOf(node));
    for (const member of members) /** @type {{ open: boolean }} */ (seen.get(member)).open = false;
    if (members.length > 1 || graph.get(node)?.includes(node)) components.push(new Set(members));
  }
}

/**
 * @param {Graph} graph
 * @param {ReadonlySet<string>} component
 * @param {string} start
 * @returns {string[] | undefined}
 */
function findShortestCycle(graph, component, start) {
  /** @type {string[][]} */
  let frontier = [[start]];
  const reached = new Set();
  while (frontier.length > 0) {
    /** @type {string[][]} */
    const nextFrontier = [];
    for (const path of frontier) {
      for (const next of graph.get(/** @type {string} */ (path.at(-1))) ?? []) {
        if (next === start) return [...path, start];
        if (!component.has(next) || reached.has(next)) continue;
        reached.add(next);
        nextFrontier.push([...path, next]);
      }
    }
    frontier = nextFrontier;
  }
  return undefined;
}
