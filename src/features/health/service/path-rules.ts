/**
 * Checks a path rule by scanning its subtree as a search does. The number of znodes and the scan rate are limited, and
 * the result says so if the scan was incomplete.
 */

import { onCancel, type CancelSignal } from '../../../core/base/signal.ts';
import { noCounts } from '../../../app/contract/scan.ts';
import { conditionsOf, type Filter } from '../../../core/filter/filter.ts';
import { CancelledError, isAnswer, UsageError, ZooError } from '../../../core/model/errors.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import type { PathResult } from '../core/rules/breaches.ts';
import type { PathRule } from '../core/rules/rules.ts';
import { formatValue } from '../core/units.ts';
import { Control } from '../../../core/transfer/control.ts';
import { Endpoint } from '../../../core/transfer/endpoint.ts';
import { absolutePath } from '../../../core/transfer/order.ts';
import { findNodes } from '../../search/service/find-nodes.ts';
import { liveGround, type Ground } from '../../../app/service/scan/ground.ts';
import { sessionsOfMachines } from '../../search/service/machines.ts';
import { PROBE_PREFIX } from './delivery-probe.ts';
import { isConnected, type MonitorTarget } from './target.ts';

export const RULE_NODES_MAX = 10_000;
const NODES_PER_SECOND = 2_000;
const NAMED_MAX = 10;
const PATIENCE_MS = 5_000;

/** The result of a path rule, with the number of znodes that were read to check it. */
export type PathCheck = PathResult & { readonly nodes: number };

/**
 * Checks one path rule.
 *
 * @param probe The parent path of the probe's znodes.
 * @returns Null while the ensemble is unreachable.
 * @throws CancelledError if `signal` aborts.
 */
export async function checkPathRule(
  target: MonitorTarget,
  rule: PathRule,
  probe: string | null,
  signal: CancelSignal,
): Promise<PathCheck | null> {
  if (!isConnected(target.client)) return null;
  const result = { found: 0, paths: [] as string[], unchecked: null as string | null, nodes: 1 };
  try {
    const { stat } = await target.client.exists(rule.path, { signal });
    // Report a missing path, or else a mistyped path would look healthy.
    if (stat === null) return { ...result, missing: true };
    // `numChildren` is enough only if no child has to be excluded. /zookeeper and the probe's znodes must not be
    // counted.
    const countsAll = !rule.deep && rule.path !== '/' && rule.path !== probe && conditionsOf(rule.filter).length === 0;
    if (countsAll) return { ...result, found: stat.numChildren };
    await walk(target, rule, result, signal);
  } catch (error) {
    if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
    if (!isConnected(target.client) || isAnswer(error, 'NoNode')) return null;
    result.unchecked = error.message;
  }
  return result;
}

async function walk(
  target: MonitorTarget,
  rule: PathRule,
  result: { found: number; paths: string[]; unchecked: string | null; nodes: number },
  signal: CancelSignal,
): Promise<void> {
  const { client, asking, name, packetBytesMax } = target;
  const control = new Control(asking.clock, NODES_PER_SECOND, () => undefined);
  const release = onCancel(signal, () => control.cancel());
  // Do not batch reads: many values in one reply would look like a znode that is close to jute.maxbuffer.
  const source = {
    name,
    requestBytesMax: packetBytesMax,
    identities: [],
    open: () => Promise.resolve(client),
    close: () => Promise.resolve(),
    singleReads: true,
  };
  const filter: Filter = {
    on: 'all',
    of: [{ on: 'below', path: rule.path }, rule.demand === 'only' ? { on: 'not', of: [rule.filter] } : rule.filter],
  };
  const counts = noCounts();
  const onStep = (): void => {
    result.nodes = counts.nodes;
    if (counts.nodes > RULE_NODES_MAX + 1)
      throw new UsageError('InvalidParams', `there are more than ${formatValue(RULE_NODES_MAX, 'count')} nodes`);
  };
  const endpoint = new Endpoint(source, asking.clock, control.signal, { patienceMs: PATIENCE_MS });
  try {
    const ground = narrowed(await liveGround(endpoint), rule);
    const around = {
      nowMs: asking.clock.wallMs(),
      zoneMinutes: 0,
      ...(await sessionsOfMachines(filter, asking, signal)),
    };
    await findNodes({ ground, control, counts, onStep }, filter, around, ({ path }) => {
      if (path !== rule.path && result.found++ < NAMED_MAX) result.paths.push(path);
    }).catch((error: unknown) => {
      // The filter may name a deeper path, which does not have to exist.
      if (!isAnswer(error, 'NoNode')) throw error;
    });
    if (counts.ownerUnknown) result.unchecked = `no server lists the owner of ${counts.ownerUnknown.path}`;
    if (counts.unreadable > 0) result.unchecked = `${counts.unreadablePaths[0]} may not be read`;
  } finally {
    control.cancel();
    release();
    await endpoint.close();
  }
}

/** Limits a scan source to the rule's depth, and makes it skip the probe's znodes. */
function narrowed(ground: Ground, { path, deep }: PathRule): Ground {
  const counts = (node: string): boolean =>
    (deep || !node.includes('/', path.length + 1)) && !nodeName(node).startsWith(PROBE_PREFIX);
  return {
    ...ground,
    entries: (root, needs) =>
      ground.entries(root, {
        ...needs,
        within: (relative) => counts(absolutePath(root, relative)) && needs.within?.(relative) !== false,
      }),
  };
}
