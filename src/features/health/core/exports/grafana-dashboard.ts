/** Exports the charts of the Health view as a Grafana dashboard, with the alert rules' limits as thresholds. */

import { METRIC_NAMES, METRICS } from '../metrics.ts';
import { RULE_NAMES, RULES, type Rules } from '../rules/rules.ts';
import { METRIC_WORDS } from '../messages/metrics.ts';
import { queriesOf, type ExportTarget } from './prometheus-rules.ts';

const UNITS = { count: 'short', ms: 'ms', bytes: 'decbytes', percent: 'percent' };
const PANEL = { w: 12, h: 7 };

/** Returns the JSON for Grafana's "Import dashboard" page. */
export function grafanaDashboard(rules: Rules, target: ExportTarget): string {
  const queries = queriesOf(target);
  const datasource = { type: 'prometheus', uid: '$datasource' };
  const panels = METRIC_NAMES.filter((metric) => metric in queries).map((metric, index) => {
    const rule = RULE_NAMES.find((name) => RULES[name].metric === metric && rules.settings[name].on);
    const steps = [
      { color: 'green', value: null },
      ...(rule === undefined ? [] : [{ color: 'red', value: rules.settings[rule].limit }]),
    ];
    const expr = queries[metric] ?? '';
    const label = expr.includes('by (job)') ? 'job' : expr.includes('zooscope_') ? 'server' : 'instance';
    return {
      id: index + 1,
      type: 'timeseries',
      title: METRIC_WORDS[metric].name,
      description: METRIC_WORDS[metric].unit,
      datasource,
      gridPos: { ...PANEL, x: (index % 2) * PANEL.w, y: Math.floor(index / 2) * PANEL.h },
      targets: [{ refId: 'A', datasource, expr, legendFormat: `{{${label}}}` }],
      fieldConfig: {
        defaults: {
          unit: UNITS[METRICS[metric].unit],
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
