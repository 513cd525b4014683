/** Finds the rules that cannot fire, so that "no alert" is not mistaken for "no problem". */

import type { ServerStatus } from '../../../../app/contract/cluster.ts';
import { valueOf, type MetricName } from '../metrics.ts';
import { figureOf } from '../sampler.ts';
import type { Evidence } from './breaches.ts';
import { RULE_NAMES, type RuleName, type Rules } from './rules.ts';

/**
 * Lists the enabled rules whose metric no serving server reports.
 *
 * @param hasResources Whether memory and disk usage, which are polled less often, have been read yet.
 */
export function listUnmeasuredRules(rules: Rules, { status, sample }: Evidence, hasResources: boolean): RuleName[] {
  const lacks = (metric: MetricName, { server }: ServerStatus): boolean =>
    Number.isNaN(valueOf(sample, server, metric));
  const tests: Partial<Record<RuleName, (server: ServerStatus) => boolean>> = {
    errors: (server) => lacks('errors', server),
    fsync: (server) => Number.isNaN(figureOf(server, 'cnt_fsynctime')),
    lag: ({ product, lag }) => product === 'keeper' && lag === null,
    packet: ({ product }) => product === 'keeper',
    expired: (server) => Number.isNaN(figureOf(server, 'stale_sessions_expired')),
    descriptors: (server) => lacks('descriptors', server),
    memory: (server) => hasResources && lacks('memory', server),
    watches: (server) => lacks('watches', server),
    data: (server) => lacks('data', server),
    disk: (server) => hasResources && lacks('disk', server),
  };
  const serving = status.servers.filter(({ reach }) => reach === 'up');
  if (serving.length === 0) return [];
  return RULE_NAMES.filter((rule) => rules.settings[rule].on && serving.every((server) => tests[rule]?.(server)));
}
