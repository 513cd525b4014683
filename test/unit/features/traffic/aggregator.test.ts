import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { EventType } from '#core/model/watch.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { formatTrafficReport, formatTrafficScreen } from '#features/traffic/cli/format-report.ts';
import { TrafficReport, type TrafficFigures } from '#features/traffic/contract/report.ts';
import { toPathPattern } from '#features/traffic/core/aggregate/path-patterns.ts';
import { TrafficAggregator, type ReportOptions } from '#features/traffic/core/aggregator.ts';
import { toTrafficJson } from '#features/traffic/core/report-json.ts';
import { SeriesRecorder } from '#features/traffic/core/series.ts';
import type { ConnectionSink } from '#features/traffic/core/sink.ts';
import { readTxnTraffic } from '#features/traffic/core/txn-traffic.ts';
import { buildCreateTxnBody, DataDirFixture, FIXTURE_TXN_LOG_NAMES } from '#test/support/data-dir-files.ts';
import { NEVER_CANCELLED_OPTIONS, openTestDataDir } from '#test/support/inspect-data-dir.ts';

const START_MS = 1_700_000_000_000;
const UUID = '0f8fad5b-d9cb-469f-a165-70867728950e';
const SOURCE = { kind: 'capture' as const, description: { key: 'test', params: {}, text: 'test' }, notVisible: [] };

interface Exchange {
  readonly watch?: boolean;
  readonly error?: number;
  readonly detail?: number;
  readonly latencyMs?: number;
}

/** Sends requests to an aggregator. Each request takes `stepMs`. */
class Traffic {
  readonly aggregator: TrafficAggregator;
  nowMs = START_MS;
  stepMs = 10;
  #ports = 0;

  constructor(windowMs?: number) {
    this.aggregator = new TrafficAggregator({ windowMs });
  }

  open(host = '10.0.0.1'): ConnectionSink {
    return this.aggregator.openConnection({ host, port: ++this.#ports, server: 'zk:2181' });
  }

  openMany(count: number): ConnectionSink[] {
    return Array.from({ length: count }, () => this.open());
  }

  send(client: ConnectionSink, operation: keyof typeof OpCode, path: string | null, exchange: Exchange = {}): void {
    const { watch = false, error = 0, detail = 0, latencyMs = 0 } = exchange;
    const request = client.request(this.nowMs, OpCode[operation], path, watch, 10);
    client.reply(request, this.nowMs + latencyMs, error, 90, detail);
    this.nowMs += this.stepMs;
  }

  report(options?: ReportOptions): TrafficReport {
    return v.parse(TrafficReport, this.aggregator.report(SOURCE, options));
  }

  listFindings(): string[] {
    return this.report().findings.map(
      ({ kind, confidence, client, path }) => `${kind} ${confidence} ${client} ${path}`,
    );
  }
}

function repeat(count: number, action: (index: number) => void): void {
  for (let index = 0; index < count; index++) action(index);
}

const toSequence = (index: number): string => String(index).padStart(10, '0');
const sum = (rows: readonly (TrafficFigures | null)[], field: 'requests' | 'bytes'): number =>
  rows.reduce((total, row) => total + (row?.[field] ?? 0), 0);
const listPaths = ({ paths }: TrafficReport): string[] => paths.map(({ path, requests }) => `${path} ${requests}`);

describe('path patterns', () => {
  it.each([
    ['/jobs/job-0000000012', '/jobs/job-{seq}'],
    ['/jobs/node10000000012/state', '/jobs/node1{seq}/state'],
    [`/locks/_c_${UUID}-lock-0000000412`, '/locks/_c_{uuid}-lock-{seq}'],
    ['/locks/8d2e41a7c9f04b6e8a13570fb2c4d9e6__lock__0000000003', '/locks/{id}__lock__{seq}'],
    [`/tasks/${UUID.toUpperCase()}`, '/tasks/{uuid}'],
    ['/services/pay/10.20.5.21:8443', '/services/pay/{address}'],
    ['/live_nodes/10.0.0.7:8983_solr', '/live_nodes/{address}_solr'],
    ['/services/[2001:db8::7]:80', '/services/{address}'],
    ['/services/2001:db8::7', '/services/{address}'],
    ['/services/pay-3.example.com:8443', '/services/{address}'],
    ['/hbase/rs/rs-1.example.com,16020,1700000000001', '/hbase/rs/{address},{id}'],
    ['/providers/dubbo%3A%2F%2F10.0.0.7%3A20880%2FPay', '/providers/dubbo%3A%2F%2F{address}%2FPay'],
  ])('folds %s', (path, pattern) => expect(toPathPattern(path)).toBe(pattern));

  it.each(['/', '/brokers/ids/1001', '/app/v1.2.3/2026-01-31', '/shard:12', '/deadbeef/配置'])('keeps %s', (path) =>
    expect(toPathPattern(path)).toBe(path),
  );

  it('cuts very long and very deep paths', () => {
    const traffic = new Traffic();
    for (const unit of ['a', '1.', '/a', 'a:', '0-']) traffic.send(traffic.open(), 'getData', `/${unit.repeat(1e5)}`);
    expect(traffic.report().paths.map(({ path, kind }) => path.length < 500 && kind)).toEqual(Array(5).fill('pattern'));
  });

  it('folds many siblings into {name}, but keeps a hot one and the paths of a small parent', () => {
    const traffic = new Traffic();
    const client = traffic.open();
    repeat(2_000, (index) => traffic.send(client, 'getData', `/users/u${index}/profile`));
    repeat(40, () => traffic.send(client, 'getData', '/users/admin/profile'));
    for (const path of ['/', '/', '/users']) traffic.send(client, 'exists', path);
    const report = traffic.report();
    expect(listPaths(report)).toEqual(['/users/{name}/profile 2000', '/users/admin/profile 40', '/ 2', '/users 1']);
    expect(report.clients[0]?.paths.slice(0, 2)).toEqual([
      { path: '/users/{name}/profile', requests: 2_000 },
      { path: '/users/admin/profile', requests: 40 },
    ]);
  });
});

describe('the aggregator', () => {
  it('counts requests, latency and errors, and keeps pings and the parts of a multi apart', () => {
    const traffic = new Traffic();
    const reader = traffic.open('::1');
    const writer = traffic.open();
    repeat(200, (index) =>
      traffic.send(reader, 'getChildren2', '/a', { latencyMs: index < 197 ? 1 : 8 + (index % 2) }),
    );
    traffic.send(reader, 'getData', '/b', { error: ErrorCode.NoNode });
    writer.setSession(0x1fn);
    writer.ping(traffic.nowMs);
    const multi = writer.request(traffic.nowMs, OpCode.multi, null, false, 50);
    for (const operation of [OpCode.create, OpCode.delete]) writer.multiPart(multi, operation, '/c', 20);
    traffic.aggregator.nameSessions(new Map([['[::1]:1', 0x2an]]));
    const report = traffic.report({ nowMs: START_MS + 4_000 });
    expect(report.totals).toMatchObject({ requests: 202, requestsPerSecond: 50.5, reads: 201, writes: 1, pings: 1 });
    expect(listPaths(report)).toEqual(['/a 200', '/c 2', '/b 1']);
    expect(report.paths[0]).toMatchObject({ bytes: 20_000, latency: { meanMs: 1.115, maxMs: 9 } });
    expect(report.paths[0]?.latency?.p99Ms).toSatisfy((p99Ms: number) => p99Ms >= 8 && p99Ms < 8.8);
    expect(report.operations[0]?.operation).toBe('getChildren');
    expect(toTrafficJson(report)).toMatchObject({
      source: 'test',
      clients: [
        { address: '[::1]:1', sessionId: '0x2a', errors: { NoNode: 1 } },
        { sessionId: '0x1f', requests: 1, pings: 1 },
      ],
    });
  });

  it('reports latency and errors as unknown if no reply was seen', () => {
    const traffic = new Traffic();
    traffic.open().request(START_MS, OpCode.getData, '/a', false, 10);
    expect(traffic.report().paths).toMatchObject([{ latency: null, errors: null }]);
  });

  it('keeps exact totals and finds a late heavy hitter when its tables overflow', () => {
    const random = createSeededRandom(40);
    const traffic = new Traffic();
    const randomPath = (): string => `/${[0, 1, 2, 3].map(() => randomIntBelow(random, 30)).join('/')}`;
    const late = traffic.open('10.9.9.9');
    repeat(9_000, (index) => {
      const client = traffic.open();
      // This reply arrives after the request's rows may have been evicted.
      const pending = client.request(traffic.nowMs, OpCode.setData, randomPath(), false, 10);
      if (index >= 8_000) traffic.send(late, 'setData', '/late');
      client.reply(pending, traffic.nowMs, 0, 90, -1);
    });
    const report = traffic.report({ limit: 10 });
    for (const field of ['requests', 'bytes'] as const) {
      expect(sum([...report.clients, report.otherClients], field)).toBe(report.totals[field]);
      expect(sum([...report.paths, report.otherPaths], field)).toBe(report.totals[field]);
    }
    expect([report.totals.requests, listPaths(report)[0]]).toEqual([10_000, '/late 1000']);
    expect(report.clients[0]).toMatchObject({ address: '10.9.9.9:1', requests: 1_000 });
    expect(report.hosts[0]).toMatchObject({ host: '10.0.0.1', connections: 9_000, requests: 9_000 });
  });

  it('drops old traffic and its findings from the recent report, but not from the totals', () => {
    const traffic = new Traffic(2_000);
    const client = traffic.open();
    repeat(300, () => traffic.send(client, 'getData', '/old'));
    repeat(300, () => traffic.send(client, 'setData', '/new'));
    const recent = traffic.report({ recent: true });
    expect([listPaths(recent), recent.findings, recent.hosts[0]?.connections]).toEqual([['/new 200'], [], 1]);
    expect(traffic.report({ recent: true, nowMs: traffic.nowMs + 60_000 }).totals.requests).toBe(0);
    expect([traffic.report().totals.requests, traffic.report().findings.length]).toEqual([600, 1]);
  });

  it('bounds the series, and keeps its sum when the clock jumps', () => {
    const series = new SeriesRecorder();
    series.add(START_MS + 2_000, 100, 'a', 2_000);
    expect(series.toSeries('a')).toMatchObject({ total: [50, 50], topClient: { values: [50, 50] } });
    series.add(0, 28, 'b');
    series.extendTo(START_MS + 20_000_000);
    const { total, stepMs } = series.toSeries(null);
    expect([total.length, stepMs, total[0]]).toEqual([156, 128_000, 1]);
  });
});

describe('anti-patterns', () => {
  it('names the client that polls, and omits one that polls far less', () => {
    const traffic = new Traffic();
    const poller = traffic.open();
    const minor = traffic.open();
    repeat(400, (index) => {
      traffic.send(poller, 'getData', `/config/${UUID}`);
      if (index % 15 === 0) traffic.send(minor, 'exists', '/flag', { error: ErrorCode.NoNode });
    });
    expect(traffic.listFindings()).toEqual([`polling confirmed 10.0.0.1:1 /config/${UUID}`]);
    expect(traffic.report().findings[0]?.evidence.text).toMatch(/400 times .*94 per second.* did not change/);
  });

  it.each([
    ['getData', '/config', []],
    ['getChildren', '/config/child', []],
    ['getData', '/other', ['polling confirmed 10.0.0.1:1 /config']],
  ] as const)('judges %s on /config after bursts of events for %s', (operation, eventPath, findings) => {
    const traffic = new Traffic();
    const client = traffic.open();
    repeat(30, () => {
      repeat(10, () => client.watchEvent(traffic.nowMs, EventType.NodeCreated, eventPath));
      repeat(10, () => traffic.send(client, operation, '/config'));
    });
    expect(traffic.listFindings()).toEqual(findings);
  });

  it('uses the same minimum period in a finding and in the lists, and says so', () => {
    const traffic = new Traffic();
    const client = traffic.open();
    traffic.stepMs = 0;
    repeat(100, () => traffic.send(client, 'getData', '/config'));
    const { source, paths, findings } = traffic.report();
    expect(paths[0]?.requestsPerSecond).toBe(1_000);
    expect(findings[0]?.evidence.text).toContain('(990 per second)');
    expect(source.notVisible.map(({ key }) => key)).toEqual(['trafficReport.shortPeriod']);
  });

  it('names a herd when each release of a lock wakes all waiters', () => {
    const traffic = new Traffic();
    const clients = traffic.openMany(30);
    repeat(3, (round) => {
      for (const client of clients) client.watchEvent(traffic.nowMs, EventType.NodeChildrenChanged, '/lock');
      for (const client of clients) traffic.send(client, 'getChildren', '/lock', { watch: true, detail: 30 });
      expect(traffic.listFindings()).toEqual([`herd ${round < 2 ? 'inferred' : 'confirmed'} null /lock`]);
    });
  });

  it('names the client that re-reads a large child list', () => {
    const traffic = new Traffic();
    const client = traffic.open();
    repeat(5, () => traffic.send(client, 'getChildren', '/queue', { watch: true, detail: 5_000 }));
    expect(traffic.listFindings()).toEqual(['largeChildList confirmed 10.0.0.1:1 /queue']);
  });

  it('names the host that opens sessions one after another, but not one whose short sessions overlap', () => {
    const traffic = new Traffic();
    const readAndClose = (client: ConnectionSink): void => {
      traffic.send(client, 'getData', '/config');
      traffic.send(client, 'closeSession', null);
    };
    const overlapping = traffic.openMany(30);
    for (const client of overlapping) client.connect(traffic.nowMs, true);
    overlapping.forEach(readAndClose);
    repeat(10, () => {
      const client = traffic.open('10.0.0.2');
      client.connect(traffic.nowMs, true);
      readAndClose(client);
    });
    expect(traffic.listFindings()).toEqual(['sessionPerRequest confirmed 10.0.0.2 /config']);
  });

  const ORDINARY: Record<string, (traffic: Traffic, client: ConnectionSink) => void> = {
    'a watch and a re-read of all children': (traffic, client) =>
      repeat(120, () => {
        client.watchEvent(traffic.nowMs, EventType.NodeChildrenChanged, '/services');
        traffic.send(client, 'getChildren', '/services', { watch: true, detail: 2 });
        for (const name of ['a', 'b']) traffic.send(client, 'getData', `/services/${name}`);
      }),
    'a lock queue': (traffic) => {
      const clients = traffic.openMany(30);
      repeat(900, (turn) => {
        const client = clients[turn % 30] as ConnectionSink;
        client.watchEvent(traffic.nowMs, EventType.NodeDeleted, `/lock/lock-${toSequence(turn)}`);
        traffic.send(client, 'getChildren', '/lock', { detail: 30 });
        traffic.send(client, 'delete', `/lock/lock-${toSequence(turn + 1)}`);
        traffic.send(client, 'create', `/lock/lock-${toSequence(0)}`);
        traffic.send(client, 'getChildren', '/lock', { detail: 30 });
        traffic.send(client, 'getData', `/lock/lock-${toSequence(turn + 30)}`, { watch: true });
      });
    },
    'a counter that reads before each write': (traffic, client) =>
      repeat(120, () => {
        traffic.send(client, 'getData', '/counter', { detail: -1 });
        traffic.send(client, 'setData', '/counter');
      }),
    'a cache warm-up': (traffic) => {
      for (const client of traffic.openMany(25)) {
        client.connect(traffic.nowMs, true);
        traffic.send(client, 'getChildren', '/cache', { watch: true, detail: 5_000 });
        repeat(30, (index) => traffic.send(client, 'getData', `/cache/${index}`, { watch: true }));
      }
    },
    'a scan of sequential znodes': (traffic, client) =>
      repeat(300, (index) => {
        traffic.send(client, 'getData', `/tree/item-${toSequence(index)}`);
        traffic.send(client, 'getChildren', `/tree/item-${toSequence(index)}`);
      }),
  };

  it.each(Object.entries(ORDINARY))('finds none in %s', (_name, generate) => {
    const traffic = new Traffic();
    generate(traffic, traffic.open());
    expect(traffic.listFindings()).toEqual([]);
  });
});

describe('the text of a report', () => {
  it('relates shares to all requests, and does not present missing counters as no load', () => {
    const traffic = new Traffic();
    const client = traffic.open();
    traffic.send(client, 'getData', '/known');
    repeat(19, () => client.request(traffic.nowMs, OpCode.getData, null, false, 10));
    const report = traffic.report();
    expect(formatTrafficReport(report, 20, [])).toMatch(/ 5% .*getData +\/known/);
    expect(formatTrafficReport({ ...report, source: { ...SOURCE, kind: 'none' } }, 20, [])).toContain('is unknown');
  });

  it.each([
    ['subtree', 'pattern'],
    ['pattern', 'subtree'],
  ] as const)('names every row if a %s is followed by a %s', (...kinds) => {
    const traffic = new Traffic();
    const client = traffic.open();
    for (const path of ['/a', '/a', '/b']) traffic.send(client, 'getData', path);
    const report = traffic.report();
    const names = { subtree: '/kafka', pattern: '/job-{uuid}' };
    const paths = kinds.map((kind, at) => ({ ...report.paths[at]!, kind, path: names[kind] }));
    const lines = formatTrafficReport({ ...report, paths }, 20, []).split('\n');
    const top = lines.findIndex((line) => line.endsWith('SUBTREE'));
    const column = lines.slice(top + 1, top + 3).map((line) => line.slice(lines[top]?.indexOf('SUBTREE')));
    expect(column).toEqual(kinds.map((kind) => names[kind]));
  });

  it('escapes control characters, and fits every screen', () => {
    const traffic = new Traffic();
    for (const [index, client] of traffic.openMany(40).entries())
      repeat(index === 0 ? 100 : 1, () => traffic.send(client, 'getData', `/\x1b[2J\n\t${index}/${'x'.repeat(99)}`));
    const report = traffic.report();
    expect(formatTrafficReport(report, 20, [])).toMatch(/^[^\p{Cc}]+(\n+[^\p{Cc}]+)+\n$/u);
    for (const size of [
      { columns: 80, rows: 24 },
      { columns: 200, rows: 60 },
      { columns: 10, rows: 3 },
    ]) {
      const lines = formatTrafficScreen(report, size, ['footer']);
      expect(lines.length).toBeLessThanOrEqual(size.rows);
      expect(lines.filter((line) => line.length > size.columns || /\p{Cc}/u.test(line))).toEqual([]);
      if (size.rows > 3) expect(lines.join('\n')).toMatch(/Polling.*TOP PATH.*OPERATIONS.*\(others\).*footer$/s);
    }
  });
});

describe('transaction logs', () => {
  it('shows writes by session and path within a time range, and reports a gap', async () => {
    const home = mkdtempSync(join(tmpdir(), 'zooscope-traffic-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const fixture = new DataDirFixture(join(home, 'data'));
    fixture.append({ type: OpCode.multi, parts: [buildCreateTxnBody('/a', 5), { type: OpCode.delete, path: '/a' }] });
    fixture.append({ type: OpCode.error, err: ErrorCode.NodeExists });
    fixture.remove(FIXTURE_TXN_LOG_NAMES[1]);
    const dir = await openTestDataDir(home, fixture.dataDir);
    const all = await readTxnTraffic(dir, {}, NEVER_CANCELLED_OPTIONS);
    const late = await readTxnTraffic(dir, { sinceMs: START_MS + 48_000 }, NEVER_CANCELLED_OPTIONS);
    const empty = await readTxnTraffic(dir, { untilMs: 1 }, NEVER_CANCELLED_OPTIONS, {
      formatTime: (timeMs) => new Date(timeMs).toISOString(),
    });
    await dir.files.close();
    expect(empty.source.notVisible[0]?.text).toMatch(
      /^No transaction .* cover 2023-11-14T22:13\S+ to 2023-11-14T22:14/,
    );
    expect(all.clients).toMatchObject([{ sessionId: 7n, address: null, writes: 34, reads: null, latency: null }]);
    expect(all.source.notVisible[1]?.text).toMatch(/missing or unreadable in 1 place/);
    expect([listPaths(late), late.source.notVisible.length]).toEqual([['/a 2', '/app/47 1'], 1]);
    expect(late.totals).toMatchObject({ requests: 3, bytes: 605, errors: { NodeExists: 1 } });
  });
});
