/** Tests that forecasts give a date for steady growth, and that bursts, elections and recreated znodes raise no warning. */

import { describe, expect, test } from 'vitest';
import { MS_PER_DAY, MS_PER_HOUR, MS_PER_MINUTE } from '#core/base/units.ts';
import type { ClusterStatus } from '#app/ensemble/contract/cluster.ts';
import type { Stat } from '#core/model/stat.ts';
import { formatSequenceSuffix } from '#core/model/znode-path.ts';
import { makeZxid } from '#core/model/zxid.ts';
import type { Forecast, HealthCheckReport } from '#features/health/contract.ts';
import { checkForecasts, createForecast } from '#features/health/core/forecasts/forecasts.ts';
import { GrowthHistory } from '#features/health/core/forecasts/growth-history.ts';
import {
  buildZnodeSeries,
  buildZxidSeries,
  listTransactionTimes,
  type GrowthSeries,
  type SampledZnode,
  type ZnodeForecastKind,
} from '#features/health/core/forecasts/growth-series.ts';
import { formatHealthCheckReport, formatHealthFinding } from '#features/health/core/messages/format-findings.ts';

const NOW = Date.UTC(2026, 5, 1);
const LIMIT = 1_000_000;

function describeOutcome(forecast: Forecast): string {
  const outcome = checkForecasts([forecast]);
  if (!Array.isArray(outcome)) return 'unknown';
  return outcome.map((finding) => `${finding.severity}: ${formatHealthFinding(finding).title}`).join() || 'passed';
}

test.each(['unknown', 'flat'])('the report says how to get a rate only if one is missing (trend %s)', (trend) => {
  const forecast = { kind: 'zxid', path: null, used: 1, limit: LIMIT, trend, periodMs: 0, confidence: 'unknown' };
  const point = { point: 'rollover', state: 'ok', confidence: 'confirmed', findings: [], forecasts: [forecast] };
  const text = formatHealthCheckReport({ points: [point] } as unknown as HealthCheckReport);
  expect(text.includes('Keep this connection open in the Zooscope app')).toBe(trend === 'unknown');
});

const createStat = (ageMs: number, fields: Partial<Stat> = {}): Stat => ({
  czxid: 1n,
  mzxid: 1n,
  pzxid: 99n,
  ctime: BigInt(NOW - Math.round(ageMs)),
  mtime: BigInt(NOW - Math.round(ageMs)),
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0n,
  dataLength: 0,
  numChildren: 0,
  ...fields,
});

const withChildren = (created: number, numChildren: number): Partial<Stat> => ({
  cversion: (2 * created - numChildren) | 0,
  numChildren,
});

function forecastZnode(
  kind: ZnodeForecastKind,
  ageMs: number,
  [before, after = before]: readonly [Partial<Stat>, Partial<Stat>?],
  children: SampledZnode['children'] = [],
): Forecast {
  const first = { atMs: NOW - 2_000, stat: createStat(ageMs, before) };
  const second = { atMs: NOW, stat: createStat(ageMs, after) };
  const transactions = children.flatMap(({ stat }) => listTransactionTimes(stat));
  return createForecast(
    buildZnodeSeries(kind, { path: '/a', first, second, bytesPerChild: 20, children }, transactions, LIMIT),
  );
}

/** Samples 24 of `count` sequential children that were created at even intervals between two ages. */
const sampleChildren = (count: number, oldestMs: number, newestMs: number): SampledZnode['children'] =>
  Array.from({ length: 24 }, (_, index) => ({
    name: `n-${formatSequenceSuffix(Math.round((index * (count - 1)) / 23))}`,
    stat: createStat(oldestMs + ((newestMs - oldestMs) * index) / 23, { czxid: BigInt(76 + index) }),
  }));

describe('a sequence counter', () => {
  const perYear = 2_050_000_000;

  test('with a negative cversion gets a date from the lower of its average and current rates', () => {
    const forecast = forecastZnode('sequence', 365 * MS_PER_DAY, [
      withChildren(perYear - 20_000, 3),
      withChildren(perYear, 3),
    ]);
    expect(forecast).toMatchObject({ used: perYear, ratePerSecond: 65, periodMs: 365 * MS_PER_DAY });
    expect(describeOutcome(forecast)).toBe('warning: The sequence counter of /a will overflow in about 17 d');
  });

  test('that was raised by a copy a moment ago has no date', () => {
    const forecast = forecastZnode('sequence', MS_PER_HOUR, [withChildren(1e9, 0)]);
    expect([forecast.remainingMs, describeOutcome(forecast)]).toEqual([null, 'unknown']);
  });

  test('at its maximum is an error', () => {
    expect(describeOutcome(forecastZnode('sequence', MS_PER_DAY, [withChildren(0x7fff_ffff, 1)]))).toBe(
      'error: The sequence counter of /a has overflowed',
    );
  });
});

describe('a child list at 60% of the limit', () => {
  const full = withChildren(30_000, 30_000);

  test('that has grown for 30 days gets a date', () => {
    const forecast = forecastZnode(
      'childList',
      30 * MS_PER_DAY,
      [full],
      sampleChildren(30_000, 30 * MS_PER_DAY, 9_000),
    );
    expect(describeOutcome(forecast)).toBe('warning: The child list of /a will reach jute.maxbuffer in about 20 d');
  });

  test('that was loaded in one step yesterday has no growth', () => {
    const children = sampleChildren(30_000, MS_PER_DAY, MS_PER_DAY - MS_PER_MINUTE);
    const forecast = forecastZnode('childList', MS_PER_DAY, [full], children);
    expect([forecast.trend, forecast.remainingMs, describeOutcome(forecast)]).toEqual(['flat', null, 'passed']);
  });

  test.each([MS_PER_MINUTE, 9 * MS_PER_DAY])(
    'in a burst that began a minute ago, at the age %i, is no warning',
    (age) => {
      const children = sampleChildren(29_000, MS_PER_MINUTE, 2_000);
      expect(describeOutcome(forecastZnode('childList', age, [withChildren(29_000, 29_000), full], children))).toBe(
        'unknown',
      );
    },
  );

  test('of a busy queue is unknown, although all its children are recent', () => {
    const samples = [withChildren(9e6, 30_000), withChildren(9e6 + 9, 30_002)] as const;
    expect(forecastZnode('childList', MS_PER_DAY, samples, sampleChildren(30_000, MS_PER_HOUR, 0)).trend).toBe(
      'unknown',
    );
  });
});

describe('a value', () => {
  const written = (version: number, dataLength: number): Partial<Stat> => ({
    version,
    dataLength,
    mzxid: BigInt(version),
    mtime: BigInt(NOW - 2_500),
  });

  test('that is appended to gets a date', () => {
    const forecast = forecastZnode('value', 2 * MS_PER_HOUR, [written(7_198, 719_800), written(7_200, 720_000)]);
    expect(describeOutcome(forecast)).toBe('warning: The value of /a will reach jute.maxbuffer in about 47 min');
  });

  test('that is rewritten with varying sizes is unknown', () => {
    const forecast = forecastZnode('value', 2 * MS_PER_HOUR, [written(7_198, 715_000), written(7_200, 720_000)]);
    expect(forecast).toMatchObject({ trend: 'unknown', ratePerSecond: null, remainingMs: null, confidence: 'unknown' });
  });

  test('that is close to the limit but does not change is only info', () => {
    expect(describeOutcome(forecastZnode('value', MS_PER_DAY, [{ dataLength: 950_000 }]))).toBe(
      'info: The value of /a has reached 95% of jute.maxbuffer',
    );
  });
});

describe('the zxid counter', () => {
  const poll = (ageMs: number, epoch: number, counter: number, uptime = NaN): ClusterStatus =>
    ({
      atMs: NOW - ageMs,
      servers: [{ role: 'leader', zxid: makeZxid(epoch, counter), epoch, counter, figures: { uptime } }],
    }) as unknown as ClusterStatus;
  const forecastZxid = (...args: Parameters<typeof buildZxidSeries>): Forecast =>
    createForecast(buildZxidSeries(...args) as GrowthSeries);

  test('gets a date from the uptime of the leader, or with only srvr from the stats of its epoch', () => {
    const earlier = poll(1_000, 5, 3_456_000_000 - 4_000);
    const stats = [{ zxid: makeZxid(5, 0), atMs: NOW - 10 * MS_PER_DAY }];
    expect([
      describeOutcome(forecastZxid(earlier, poll(0, 5, 3_456_000_000, 10 * MS_PER_DAY), [])),
      describeOutcome(forecastZxid(earlier, poll(0, 5, 3_456_000_000), stats)),
    ]).toEqual(Array(2).fill('warning: The zxid counter will roll over in about 2.4 d'));
  });

  test('is unknown after an election between the samples', () => {
    const stats = [{ zxid: makeZxid(5, 1), atMs: NOW - MS_PER_DAY }];
    expect(forecastZxid(poll(1_000, 5, 7), poll(0, 6, 9_000, 500), stats)).toMatchObject({ trend: 'unknown' });
  });

  test('of a quiet ensemble passes without a date', () => {
    const forecast = forecastZxid(poll(1_000, 5, 9_000), poll(0, 5, 9_000, MS_PER_DAY), []);
    expect([forecast.remainingMs, describeOutcome(forecast)]).toEqual([null, 'passed']);
  });
});

describe('with ten days of stored measurements, a value', () => {
  function forecastFromHistory(getSize: (daysAgo: number) => number, storedGeneration = 'a'): Forecast {
    const history = new GrowthHistory();
    const current = { kind: 'value', path: '/a', generation: 'a', value: getSize(0) } as const;
    for (let index = 480; index > 0; index--) {
      const measurement = { ...current, generation: storedGeneration, value: getSize(index / 48) };
      history.add({ atMs: NOW - index * 30 * MS_PER_MINUTE, measurements: [measurement] });
    }
    return createForecast(history.extend({ current, atMs: NOW, past: [], limit: LIMIT, scale: 1 }));
  }

  test('that began to grow three days ago gets a date from those days', () => {
    expect(describeOutcome(forecastFromHistory((days) => 600_000 - 100_000 * Math.min(days, 3)))).toBe(
      'warning: The value of /a will reach jute.maxbuffer in about 4 d',
    );
  });

  test('that jumped once gets no date, whenever that happened', () => {
    for (let jump = 0.01; jump < 10; jump += 0.11)
      expect(forecastFromHistory((days) => (days < jump ? 800_000 : 100_000)).remainingMs).toBeNull();
  });

  test('ignores the measurements of an earlier znode with the same path', () => {
    expect(forecastFromHistory((days) => 800_000 - 50_000 * days, 'b').trend).toBe('unknown');
  });
});
