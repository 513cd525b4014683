/** Tests that all output has `severity`, and that the field `tone` of stored files is read as it. */

import { expect, test, vi } from 'vitest';
import { createInMemoryLogFolder } from '../../app/shared/service/memory-logs.ts';
import { formatHealthMetricsPage } from '#features/health/core/exports/metrics-page.ts';
import { StoredHealthTimeline } from '#features/health/service/stored-timeline.ts';
import { runCheckCommand } from '#features/health/cli/check.ts';
import { runHealthCheck } from '#features/health/service/run-health-check.ts';
import { createHealthFinding } from '#features/health/core/rules/create-finding.ts';
import { toAlertEnvironmentVariables, toAlertMessage } from '#features/health/service/alert-outbox.ts';
import { toLensReportJson } from '#features/lenses/cli/format-lens.ts';
import { createCustomLens } from '#features/lenses/core/custom/custom-lens.ts';
import { parseCustomLensFile, type CustomLensDefinition } from '#features/lenses/core/custom/lens-file.ts';
import { LENS_READ_BUDGETS, LensReader } from '#features/lenses/core/kit/reader.ts';
import { readLensReport } from '#features/lenses/core/read-report.ts';
import { SEVERITIES } from '#core/model/severity.ts';
import { parseCliArguments } from '#test/support/command-line.ts';
import { createFixtureLensSource } from '#test/support/products/tree-fixture.ts';
import { CANAL_TREE } from '#test/support/products/trees.ts';

vi.mock('#features/health/service/run-health-check.ts', { spy: true });

const LEVELS = [
  ['wrong', 'error'],
  ['risky', 'warning'],
  ['note', 'info'],
] as const;

const parseLens = (level: object) =>
  parseCustomLensFile(
    JSON.stringify({
      version: 1,
      name: 'Mine',
      recognise: { children: ['destinations'] },
      findings: [{ ...level, title: 'Found', path: 'destinations' }],
    }),
  );

test.each(LEVELS)('a lens file with the tone %s equals one with the severity %s', async (tone, severity) => {
  const definition = parseLens({ severity });
  expect(parseLens({ tone })).toEqual(definition);
  const reader = new LensReader(createFixtureLensSource(CANAL_TREE), LENS_READ_BUDGETS.first);
  const lens = createCustomLens('mine', definition as CustomLensDefinition);
  const report = await readLensReport(reader, lens, '/otter/canal');
  expect(toLensReportJson(report!).findings).toMatchObject([{ severity }]);
});

test.each([{}, { tone: 'wrong', severity: 'info' }, { severity: 'risky' }])(
  'a lens finding with %j is rejected',
  (level) => {
    expect(JSON.stringify(parseLens(level))).toMatch(/findings\[0\].*severity/);
  },
);

test.each(SEVERITIES)('an alert has the severity %s, also in the environment', (severity) => {
  const alert = {
    ...createHealthFinding('test', severity, [], {}),
    key: 'test',
    rule: 'test',
    sinceMs: 0,
    silentUntilMs: null,
  };
  const message = toAlertMessage('orders', { state: 'firing', atMs: 0, alert });
  expect(message.severity).toBe(severity);
  expect(toAlertEnvironmentVariables(message)).toEqual({
    ZOOSCOPE_ALERT_ENSEMBLE: 'orders',
    ZOOSCOPE_ALERT_STATE: 'firing',
    ZOOSCOPE_ALERT_RULE: 'test',
    ZOOSCOPE_ALERT_TITLE: message.title,
    ZOOSCOPE_ALERT_SEVERITY: severity,
    ZOOSCOPE_ALERT_TEXT: message.text,
  });
});

test.each(LEVELS)('an event of version 1 with the tone %s loads beside a new %s', async (tone, severity) => {
  const event = { kind: 'firing', atMs: 5, finding: createHealthFinding('test', severity) } as const;
  const version1 = JSON.stringify({ ...event, finding: { ...event.finding, severity: undefined, tone } });
  const folder = createInMemoryLogFolder(new Map([['k.events.0.v1.jsonl', [version1]]]));
  const later = { ...event, atMs: 6 };
  const writer = new StoredHealthTimeline(folder, 'k');
  writer.addEvent(later);
  await writer.flush();
  expect(folder.files.get('k.events.0.v2.jsonl')).toEqual([JSON.stringify(later)]);

  const reader = new StoredHealthTimeline(folder, 'k');
  await reader.load();
  expect(reader.timeline.getTimeSeries(0, 10, 10).events).toEqual([event, later]);
});

test.each(SEVERITIES)('the metrics page labels an alert with the severity %s', (severity) => {
  const alert = { ...createHealthFinding('test', severity), key: 'k', rule: 'r', sinceMs: 0, silentUntilMs: null };
  const input = {
    sample: { servers: [] },
    status: { servers: [] },
    health: { verdict: 'unknown' },
    states: new Map(),
    probes: new Map(),
    paths: new Map(),
    busiest: null,
    balancerReadings: [],
    backup: null,
  };
  expect(formatHealthMetricsPage({ paths: [] } as never, input as never, [alert])).toContain(
    `zooscope_alarm{key="k",rule="r",severity="${severity}"} 1\n`,
  );
});

test.each([
  ['error', { error: 3, warning: 3, info: 3 }],
  ['warning', { error: 0, warning: 1, info: 1 }],
  ['info', { error: 0, warning: 0, info: 1 }],
] as const)('check prints the state %s, and --fail-on applies to it', async (severity, codes) => {
  const points = [
    {
      point: 'acl',
      state: severity,
      confidence: 'confirmed',
      findings: [createHealthFinding('test', severity, [], {})],
    },
    { point: 'version', state: 'ok', confidence: 'confirmed', findings: [] },
  ];
  vi.mocked(runHealthCheck).mockResolvedValue({ points, requests: 0 } as never);
  for (const [level, exitCode] of Object.entries(codes)) {
    const command = parseCliArguments(['check', 'zk1', '--fail-on', level], '0');
    if (command.kind !== 'monitoring') throw new TypeError(JSON.stringify(command));
    const lines: string[] = [];
    const stdout = { write: (text: string) => lines.push(...text.trim().split('\n')) };
    expect(await runCheckCommand({} as never, { options: command.options, json: true, stdout } as never)).toBe(
      exitCode,
    );
    expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
      { state: severity, severity, findings: [{ severity }] },
      { state: 'ok', severity: null },
    ]);
  }
});
