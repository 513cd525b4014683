/**
 * Checks an alert rule about a path by scanning the subtree at that path, in the same way as a search. The scan has
 * limits on its number of znodes and on its rate. The result reports whether the scan was incomplete.
 */

import { getErrorText, type MessageText } from '#core/base/keyed-message.ts';
import { healthErrors } from '../core/messages/errors.ts';
import { onCancel, type CancelSignal } from '#core/base/signal.ts';
import { createEmptyScanCounts } from '#app/sources/contract/scan.ts';
import { listFilterConditions, type NodeFilter } from '#core/filter/filter.ts';
import { toFilterCandidate } from '#core/filter/candidate.ts';
import { evaluateFilter } from '#core/filter/matcher.ts';
import { createReadAccount, ServerAtRiskError } from '#core/client/read-policy.ts';
import { CancelledError, isKeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import { clientMessages } from '#core/messages/client.ts';
import { formatCount } from '#core/base/units.ts';
import { HUGE_LIST_CHILDREN, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import { getZnodeName } from '#core/model/znode-path.ts';
import type { PathRuleResult } from '../core/rules/violations.ts';
import type { PathAlertRule } from '../core/rules/rules.ts';
import { formatMetricValue } from '../core/units.ts';
import { JobController } from '#core/transfer/control.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { toAbsolutePath } from '#core/model/relative-path.ts';
import { findMatchingNodes } from '../../search/service/find-nodes.ts';
import { openLiveScanSource, type ScanSource } from '#app/shared/service/znodes/scan-source.ts';
import { findSessionIdsForFilteredHosts } from '../../search/service/host-sessions.ts';
import { PROBE_NODE_PREFIX } from './delivery-probe.ts';
import { isClientConnected, type HealthMonitorTarget } from './monitor-target.ts';

export const MAX_NODES_PER_PATH_RULE = 10_000;
const NODES_PER_SECOND = 2_000;
const MAX_REPORTED_PATHS = 10;
const RECONNECT_TIMEOUT_MS = 5_000;

/** The result of a path rule, with the number of znodes and bytes that were read to check it. */
export type PathRuleCheckResult = PathRuleResult & {
  readonly nodes: number;
  readonly bytes: number;
  /** Set if the check needs a read that waits until the ensemble can spare a server. */
  readonly isWaiting?: true;
};

/**
 * Checks an alert rule about the znodes below a path.
 *
 * @param probe The path under which the health monitor's write probe creates its test znodes.
 * @returns Null while the ensemble is unreachable.
 * @throws CancelledError if `signal` aborts.
 */
export async function checkPathAlertRule(
  target: HealthMonitorTarget,
  rule: PathAlertRule,
  probe: string | null,
  signal: CancelSignal,
): Promise<PathRuleCheckResult | null> {
  if (!isClientConnected(target.client)) return null;
  const result = { found: 0, paths: [] as string[], unchecked: null as MessageText | null, nodes: 1, bytes: 0 };
  try {
    const { stat } = await target.client.forPurpose('watch').exists(rule.path, { signal });
    // Report a missing znode as a problem. Otherwise a rule with a mistyped path would always pass.
    if (stat === null) return { ...result, missing: true };
    // If the rule counts all direct children, `numChildren` gives the result without a scan. The root and the write
    // probe's parent still need a scan, because /zookeeper and the probe's znodes must not be counted.
    const countsAll =
      !rule.deep && rule.path !== '/' && rule.path !== probe && listFilterConditions(rule.filter).length === 0;
    if (countsAll) return { ...result, found: stat.numChildren };
    await scanForRule(target, rule, result, signal);
  } catch (error) {
    if (error instanceof CancelledError || !(error instanceof ZooError)) throw error;
    if (!isClientConnected(target.client) || isKeeperError(error, 'NoNode')) return null;
    return {
      ...result,
      unchecked: getErrorText(error),
      ...(error instanceof ServerAtRiskError && error.mayWait && { isWaiting: true }),
    };
  }
  return result;
}

async function scanForRule(
  target: HealthMonitorTarget,
  rule: PathAlertRule,
  result: { found: number; paths: string[]; unchecked: MessageText | null; nodes: number; bytes: number },
  signal: CancelSignal,
): Promise<void> {
  const { client, serverQueries, name, juteMaxBuffer } = target;
  const control = new JobController(serverQueries.clock, NODES_PER_SECOND, () => undefined);
  const release = onCancel(signal, () => control.cancel());
  const account = { ...createReadAccount('watch'), maxChildren: HUGE_LIST_CHILDREN };
  // Read znodes one at a time. A batched read has one large reply, which would raise the server's packet size metric.
  // That would look like a znode whose size is close to jute.maxbuffer.
  const source = {
    name,
    juteMaxBuffer,
    identities: [],
    open: () => Promise.resolve(client.forPurpose(account)),
    close: () => Promise.resolve(),
    singleReads: true,
  };
  const filter: NodeFilter = {
    on: 'all',
    of: [{ on: 'below', path: rule.path }, rule.demand === 'only' ? { on: 'not', of: [rule.filter] } : rule.filter],
  };
  const counts = createEmptyScanCounts();
  const onStep = (): void => {
    result.nodes = counts.nodes;
    if (counts.nodes > MAX_NODES_PER_PATH_RULE + 1)
      throw new UsageError(
        'InvalidParams',
        healthErrors.tooManyZnodes({ limit: formatMetricValue(MAX_NODES_PER_PATH_RULE, 'count') }),
      );
  };
  const endpoint = new TransferEnsembleConnection(source, serverQueries.clock, control.signal, {
    patienceMs: RECONNECT_TIMEOUT_MS,
    neverWaits: true,
  });
  try {
    const filterContext = {
      nowMs: serverQueries.clock.wallMs(),
      zoneMinutes: 0,
      ...(await findSessionIdsForFilteredHosts(filter, serverQueries, signal)),
    };
    const mayMatch = (path: string) =>
      evaluateFilter(filter, toFilterCandidate(path, undefined), filterContext) !== false;
    const scanSource = restrictToRule(await openLiveScanSource(endpoint), rule, mayMatch, (path, count) => {
      if (listFilterConditions(rule.filter).length === 0) result.found += count;
      result.unchecked ??= clientMessages.wideParentSkipped({ path, count: formatCount(count) });
    });
    await findMatchingNodes({ source: scanSource, control, counts, onStep }, filter, filterContext, ({ path }) => {
      if (path !== rule.path && result.found++ < MAX_REPORTED_PATHS) result.paths.push(path);
    }).catch((error: unknown) => {
      // The filter may restrict the scan to a path below the rule's path. If that path does not exist, there are simply
      // no matches.
      if (!isKeeperError(error, 'NoNode')) throw error;
    });
    if (counts.ownerUnknown) result.unchecked = healthErrors.ownerUnknown({ path: counts.ownerUnknown.path });
    if (counts.hashHidden) result.unchecked = healthErrors.hashHidden({ path: counts.hashHidden.path });
    if (counts.unparsed) result.unchecked = healthErrors.unparsed({ path: counts.unparsed.path });
    if (counts.unreadable > 0)
      result.unchecked = healthErrors.unreadable({ path: counts.unreadablePaths[0] ?? rule.path });
  } finally {
    result.bytes = account.bytes;
    control.cancel();
    release();
    await endpoint.close();
  }
}

/**
 * Restricts a scan to the znodes that the alert rule covers: only direct children, unless the rule is `deep`. The test
 * znodes of the write probe are always skipped.
 *
 * A wide parent has more children than a rule may read, so it is listed only if it is the rule's own path. The children
 * of a deeper one would keep the scan from reaching the rest of the tree.
 */
function restrictToRule(
  scanSource: ScanSource,
  { path, deep, filter }: PathAlertRule,
  mayMatch: (path: string) => boolean,
  onSkipped: (path: string, childCount: number) => void,
): ScanSource {
  const counts = (node: string): boolean =>
    (deep || node === path || (!node.includes('/', path.length + 1) && mayMatch(node))) &&
    !getZnodeName(node).startsWith(PROBE_NODE_PREFIX);
  const needsNames = listFilterConditions(filter).length > 0;
  const skipped = new Set<string>();
  return {
    ...scanSource,
    entries: (root, needs) =>
      scanSource.entries(root, {
        ...needs,
        descends(relative, stat) {
          const node = toAbsolutePath(root, relative);
          if ((!deep && node !== path) || needs.descends?.(relative, stat) === false) return false;
          if (stat.numChildren <= (node === path && needsNames ? HUGE_LIST_CHILDREN : WIDE_PARENT_CHILDREN))
            return true;
          if (!skipped.has(node)) onSkipped(node, stat.numChildren);
          skipped.add(node);
          return false;
        },
        within: (relative) => counts(toAbsolutePath(root, relative)) && needs.within?.(relative) !== false,
      }),
  };
}
