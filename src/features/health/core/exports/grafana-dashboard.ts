/** Exports the charts of the Health view as a Grafana dashboard, with the alert rules' limits as thresholds. */

import { HEALTH_METRIC_NAMES, HEALTH_METRICS } from '../metrics.ts';
import { ALERT_RULE_NAMES, BUILT_IN_ALERT_RULES, type AlertRulesConfig } from '../rules/rules.ts';
import { HEALTH_METRIC_LABELS } from '../messages/metrics.ts';
import { buildPrometheusQueries, type PrometheusRuleExportOptions } from './prometheus-rules.ts';

const GRAFANA_UNITS = { count: 'short', ms: 'ms', bytes: 'decbytes', percent: 'percent' };
const PANEL_SIZE = { w: 12, h: 7 };

/** Returns the JSON for Grafana's "Import dashboard" page. */
export function buildGrafanaDashboard(rules: AlertRulesConfig, target: PrometheusRuleExportOptions): string {
  const queries = buildPrometheusQueries(target);
  const datasource = { type: 'prometheus', uid: '$datasource' };
  const panels = HEALTH_METRIC_NAMES.filter((metric) => metric in queries).map((metric, index) => {
    const rule = ALERT_RULE_NAMES.find(
      (name) => BUILT_IN_ALERT_RULES[name].metric === metric && rules.settings[name].on,
    );
    const steps = [
      { color: 'green', value: null },
      ...(rule === undefined ? [] : [{ color: 'red', value: rules.settings[rule].limit }]),
    ];
    const expr = queries[metric] ?? '';
    const label = expr.includes('by (job)') ? 'job' : expr.includes('zooscope_') ? 'server' : 'instance';
    return {
      id: index + 1,
      type: 'timeseries',
      title: HEALTH_METRIC_LABELS[metric].name,
      description: HEALTH_METRIC_LABELS[metric].unit,
      datasource,
      gridPos: { ...PANEL_SIZE, x: (index % 2) * PANEL_SIZE.w, y: Math.floor(index / 2) * PANEL_SIZE.h },
      targets: [{ refId: 'A', datasource, expr, legendFormat: `{{${label}}}` }],
      fieldConfig: {
        defaults: {
          unit: GRAFANA_UNITS[HEALTH_METRICS[metric].unit],
          min: 0,
          thresholds: { mode: 'absolute', steps },
          custom: { thresholdsStyle: { mode: 'line' } },
        },
        overrides: [],
      },
    };
  });
  const dashboard = {
    title: `ZooKeeper: ${target.job}`,
    schemaVersion: 36,
    graphTooltip: 1,
    refresh: '30s',
    time: { from: 'now-6h', to: 'now' },
    templating: { list: [{ name: 'datasource', type: 'datasource', query: 'prometheus' }] },
    panels,
  };
  return `${JSON.stringify(dashboard, null, 2)}\n`;
}
