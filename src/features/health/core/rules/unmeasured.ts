/** Finds the rules that cannot fire, so that "no alert" is not mistaken for "no problem". */

import type { ServerStatus } from '#app/ensemble/contract/cluster.ts';
import { getMetricValueFromSample, type HealthMetricName } from '../metrics.ts';
import { findHighestReading, getMntrMetric } from '../sampler.ts';
import type { AlertRuleInput } from './violations.ts';
import { ALERT_RULE_NAMES, BUILT_IN_ALERT_RULES, type AlertRuleName, type AlertRulesConfig } from './rules.ts';

/**
 * Lists the enabled rules that cannot fire, because no running server reports their metric.
 *
 * @param hasResources Whether memory and disk usage have been read yet. They are polled less often than the other
 *   metrics.
 */
export function listAlertRulesLackingMetrics(
  rules: AlertRulesConfig,
  { status, sample, balancerReadings }: AlertRuleInput,
  hasResources: boolean,
): AlertRuleName[] {
  const lacks = (metric: HealthMetricName, { server }: ServerStatus): boolean =>
    Number.isNaN(getMetricValueFromSample(sample, server, metric));
  const tests: Partial<Record<AlertRuleName, (server: ServerStatus) => boolean>> = {
    errors: (server) => lacks('errors', server),
    fsync: (server) => Number.isNaN(getMntrMetric(server, 'cnt_fsynctime')),
    lag: ({ product, lag }) => product === 'keeper' && lag === null,
    packet: ({ product }) => product === 'keeper',
    expired: (server) => Number.isNaN(getMntrMetric(server, 'stale_sessions_expired')),
    descriptors: (server) => lacks('descriptors', server),
    memory: (server) => hasResources && lacks('memory', server),
    watches: (server) => lacks('watches', server),
    data: (server) => lacks('data', server),
    disk: (server) => hasResources && lacks('disk', server),
  };
  const serving = status.servers.filter(({ reach }) => reach === 'up');
  if (serving.length === 0 && balancerReadings.length === 0) return [];
  return ALERT_RULE_NAMES.filter((rule) => {
    const { metric } = BUILT_IN_ALERT_RULES[rule];
    if (!rules.settings[rule].on || (metric && findHighestReading(balancerReadings, metric))) return false;
    if (serving.length > 0) return serving.every((server) => tests[rule]?.(server));
    return rule === 'delivery' ? rules.probe !== null : rule === 'flood' || metric !== undefined;
  });
}
