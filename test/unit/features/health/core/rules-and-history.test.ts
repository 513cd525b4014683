import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { MS_PER_DAY, MS_PER_HOUR, MS_PER_MINUTE } from '#core/base/units.ts';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { findSecurityAdvisories } from '#features/health/core/checkup/security-advisories.ts';
import { createHealthFinding } from '#features/health/core/rules/create-finding.ts';
import { formatTimeSeriesCsv, formatTimeSeriesJson } from '#features/health/core/exports/time-series-export.ts';
import { HealthTimeline } from '#features/health/core/history/timeline.ts';
import { HEALTH_METRIC_NAMES, type HealthSample } from '#features/health/core/metrics.ts';
import { formatAlertRules, parseAlertRules } from '#features/health/core/rules/rules-file.ts';
import {
  DEFAULT_ALERT_RULES,
  ALERT_RULE_NAMES,
  BUILT_IN_ALERT_RULES,
  type AlertRulesConfig,
} from '#features/health/core/rules/rules.ts';
import { createLogFolderOnDisk } from '#platform/transfer/log-folder.ts';
import { StoredHealthTimeline } from '#features/health/service/stored-timeline.ts';
import { buildHealthChartRows } from '#features/health/view/chart-geometry.ts';
import { toAlertRulesForm, parseAlertRulesForm } from '#features/health/view/rules-form.ts';
import { createInMemoryLogFolder } from '#test/unit/app/shared/service/memory-logs.ts';

const ROOT = join(import.meta.dirname, '../../../../..');

describe('alert rules', () => {
  test('are parsed regardless of case, whitespace and comments', () => {
    const text =
      '# ours\r\n  Latency>1.5s FOR 5min # slow\r\n\r\nIN "/a b/" at least 2 nodes\r\nbelow /c never value "# for 1 h"\r\nprobe\r\n';
    const { rules, problems } = parseAlertRules(text);
    expect(problems).toEqual([]);
    expect(rules).toMatchObject({
      settings: { latency: { limit: 1_500, forMs: 5 * MS_PER_MINUTE } },
      probe: '/',
      paths: [
        { path: '/a b', deep: false, count: 2, filter: { on: 'all', of: [] } },
        { demand: 'never', forMs: MS_PER_MINUTE },
      ],
    });
  });

  test.each([
    ['latncy > 1 s', 'rule'],
    ['latency > 200', 'ms'],
    ['latency < 2 s', 'limit'],
    ['down > 3', 'duration'],
    ['memory > 120%', 'percent'],
    ['in /a 3', 'demand'],
    ['in a never x', { filter: 'path' }],
    ['in /a only', { filter: 'condition' }],
    ['in /a never size big', { filter: 'size' }],
    ['webhook chat', 'webhook'],
    ['command ../page', 'command'],
    ['webhook https://chat.example slack', 'webhookFormat'],
    ['webhook https://chat.example wecom secret abc', 'webhookFormat'],
    ['version 4', 'version'],
  ])('reject %s with its line number', (line, expected) => {
    expect(parseAlertRules(`\n${line}`)).toEqual({ rules: DEFAULT_ALERT_RULES, problems: [{ line: 2, expected }] });
  });

  test('round-trip through the file format and the dialog form', () => {
    const random = createSeededRandom(21);
    for (let round = 0; round < 100; round++) {
      const settings = ALERT_RULE_NAMES.map((name) => {
        const unit = BUILT_IN_ALERT_RULES[name].limit?.[1];
        const limit =
          unit === undefined
            ? 0
            : (randomIntBelow(random, 400) / 4) * (unit === 'percent' ? 1 : 10 ** randomIntBelow(random, 9));
        return [name, { on: randomIntBelow(random, 3) > 0, limit, forMs: randomIntBelow(random, 500) * 1_500 }];
      });
      const rules: AlertRulesConfig = {
        ...DEFAULT_ALERT_RULES,
        settings: Object.fromEntries(settings) as AlertRulesConfig['settings'],
        probe: '/a #b',
        webhooks: ['https://a.example/#x'],
        desktop: round % 3 > 0,
      };
      expect(parseAlertRules(formatAlertRules(rules, round % 2 === 0)).rules).toEqual(rules);
      expect(parseAlertRulesForm(toAlertRulesForm(rules)).rules).toEqual(rules);
    }
  });

  test('have their defaults listed in the manual', () => {
    const manual = readFileSync(join(ROOT, 'docs/reference/alert-rules.md'), 'utf8');
    for (const line of formatAlertRules(DEFAULT_ALERT_RULES, true).trim().split('\n').slice(1))
      expect(manual).toContain(`\`${line}\``);
  });
});

test('security advisories are matched by numeric version', () => {
  expect(
    ['3.4.9', '3.4.14', '3.8.4', '3.8.6', '3.9.5', '3.10.0'].map(
      (release) => findSecurityAdvisories(release)?.faults.length,
    ),
  ).toEqual([4, 1, 12, 10, 10, undefined]);
});

describe('the health history', () => {
  const START_MS = 20_000 * MS_PER_DAY;
  const sample = (afterMs: number, value: number, joined = true, server = 'a:1'): HealthSample => ({
    atMs: START_MS + afterMs,
    joined,
    leader: server,
    epoch: 1,
    servers: [server],
    values: HEALTH_METRIC_NAMES.map(() => value),
  });
  const readFullSpan = (timeline: HealthTimeline, pointsMax = 100_000) =>
    timeline.getTimeSeries(START_MS, START_MS + 50 * MS_PER_DAY, pointsMax);

  test('is bounded, and downsampling keeps peaks and sums', () => {
    const timeline = new HealthTimeline();
    for (let minute = 0; minute < 40 * 1_440; minute++)
      timeline.add(sample(minute * MS_PER_MINUTE, minute === 20_001 ? 900 : 0));
    expect(Math.abs(readFullSpan(timeline).points.length - (34 * 288 + 1_440))).toBeLessThan(10);
    const { points, lines } = readFullSpan(timeline, 300);
    expect(points.length).toBeLessThanOrEqual(301);
    expect([lines['latency'], lines['expired']].map((line) => line?.[0]?.filter((value) => value !== 0))).toEqual([
      [900],
      [900],
    ]);
  });

  test('is reloaded despite corrupt lines, deleting expired files and keeping unknown ones', async () => {
    const folder = createInMemoryLogFolder(new Map([['k.raw.1.v2.jsonl', ['newer']]]));
    const first = new StoredHealthTimeline(folder, 'k');
    for (let step = 0; step < 2_500; step++)
      await first.add(
        sample(step * 2 * MS_PER_MINUTE, step % 7),
        step === 9 ? [{ kind: 'down', atMs: START_MS, server: 'a:1' }] : [],
      );
    for (const lines of folder.files.values()) lines.splice(1, 0, '[17,tr', '{}');
    const second = new StoredHealthTimeline(folder, 'k');
    await second.load();
    expect(readFullSpan(second.timeline)).toEqual(readFullSpan(first.timeline));
    expect((await folder.names()).filter((name) => name.includes('raw'))).toEqual([
      'k.raw.1.v2.jsonl',
      'k.raw.20002.v1.jsonl',
      'k.raw.20003.v1.jsonl',
    ]);
  });

  test('deletes expired events of both versions, and keeps those of a newer one', async () => {
    const names = [1, 2, 3].map((version) => `k.events.1.v${version}.jsonl`);
    const folder = createInMemoryLogFolder(new Map(names.map((name) => [name, ['{}']])));
    await new StoredHealthTimeline(folder, 'k').add(sample(0, 0), []);
    expect((await folder.names()).filter((name) => name.includes('events'))).toEqual(['k.events.1.v3.jsonl']);
  });

  test('and the rules of version 1 load completely', async () => {
    const folder = join(ROOT, 'test/vectors/stored/bbddf0b/health');
    const stored = new StoredHealthTimeline(createLogFolderOnDisk(folder), 'c1');
    await stored.load();
    expect(stored.timeline.getTimeSeries(0, Infinity, 10)).toMatchObject({
      lines: { latency: [[9, 2.5]], nodes: [[100, 120]], errors: [[0, 1]] },
      events: [{ leaderlessMs: 2_400 }],
    });
    const text = readFileSync(join(folder, 'c1.rules'), 'utf8');
    expect(formatAlertRules(parseAlertRules(text).rules, false)).toBe(text.replace('version 1', 'version 3'));
  });

  test('loads stored measurements for forecasts, and rules of version 3', async () => {
    const stored = new StoredHealthTimeline(
      createLogFolderOnDisk(join(ROOT, 'test/vectors/stored/55c8ee88/health')),
      'c1',
    );
    await stored.load();
    const current = { kind: 'value', path: '/a', generation: '100000002', value: 0 } as const;
    const { past } = stored.growth.extend({ current, atMs: 0, past: [], limit: 1, scale: 1 });
    expect(past.map(({ value }) => value)).toEqual([500_000, 510_000]);
    const text = readFileSync(join(ROOT, 'test/vectors/stored/7794245e/health/c1.rules'), 'utf8');
    expect(formatAlertRules(parseAlertRules(text).rules, false)).toBe(text);
  });

  test('keeps the confidence of a stored alert', async () => {
    const stored = new StoredHealthTimeline(
      createLogFolderOnDisk(join(ROOT, 'test/vectors/stored/1c41545/health')),
      'c1',
    );
    await stored.load();
    expect(stored.timeline.getTimeSeries(0, Infinity, 10).events).toMatchObject([
      { finding: { code: 'down', confidence: 'confirmed' } },
    ]);
  });

  test.each([
    ['c689059a', 5],
    ['bbddf0b', undefined],
  ])('lists the election stored by commit %s with the epoch %s', async (commit, epoch) => {
    const folder = createLogFolderOnDisk(join(ROOT, 'test/vectors/stored', commit, 'health'));
    const stored = new StoredHealthTimeline(folder, 'c1');
    await stored.load();
    expect(stored.timeline.listElections().map((election) => election.epoch)).toEqual([epoch]);
  });

  test('is charted with its gaps, and highlighted above the limit', () => {
    const timeline = new HealthTimeline();
    for (const each of [
      sample(0, 1),
      sample(MS_PER_MINUTE, 1),
      sample(MS_PER_HOUR, 1, false),
      sample(MS_PER_HOUR + MS_PER_MINUTE, 500),
    ])
      timeline.add(each);
    const [latency] = buildHealthChartRows(readFullSpan(timeline), null, DEFAULT_ALERT_RULES, {
      fromMs: START_MS,
      toMs: START_MS + 100 * MS_PER_MINUTE,
      left: 0,
      right: 100,
    });
    expect([latency?.paths.leads, latency?.paths.beyond].map((path) => path?.replace(/ [\d.]+/g, ''))).toEqual([
      'M0L0L1M60L60',
      'M60L61',
    ]);
  });

  test('is exported as JSON with the severity of each alert', () => {
    const finding = createHealthFinding('test', 'warning');
    const events = [{ kind: 'firing', atMs: 1, finding } as const, { kind: 'down', atMs: 2, server: 'a:1' } as const];
    const json = formatTimeSeriesJson({ ...readFullSpan(new HealthTimeline()), events }, () => 'T');
    expect((JSON.parse(json) as { events: unknown }).events).toEqual([
      { time: 'T', kind: 'firing', finding: { ...finding, severity: 'warning' } },
      { time: 'T', kind: 'down', server: 'a:1' },
    ]);
  });

  test('is exported as CSV with formulas escaped and unknown values empty', () => {
    const timeline = new HealthTimeline();
    timeline.add(sample(0, NaN, false, '-a:1'));
    expect(formatTimeSeriesCsv(readFullSpan(timeline), () => 'T').split('\r\n')[1]).toBe(
      `"T","'-a:1",false,true,${','.repeat(HEALTH_METRIC_NAMES.length)}`,
    );
  });
});
