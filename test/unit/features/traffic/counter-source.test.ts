/** Tests the live traffic source on simulated servers. */

import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { toEnglish } from '#core/base/keyed-message.ts';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import { TrafficReport } from '#features/traffic/contract/report.ts';
import { CounterTally, RETAINED_ENTRIES } from '#features/traffic/core/counters/tally.ts';
import { CounterSource } from '#features/traffic/service/counter-source.ts';

let nextPort = 1;

class FakeServer {
  version = '3.8.0';
  isUp = true;
  hasMetricsProvider = true;
  usesPrometheus = false;
  refused: string[] = [];
  members = 3;
  packets = 1_000;
  connects = 0;
  uptimeMs = 100_000;
  readonly counts = new Map<string, number>();
  readonly clients = new Map<number, { port: number; received: number }>();
  role: string;

  constructor(role: string) {
    this.role = role;
  }

  connect(session: number): void {
    this.clients.set(session, { port: nextPort++, received: 1 });
    this.connects++;
    this.packets++;
  }

  send(session: number, requests: number): void {
    this.clients.get(session)!.received += requests;
    this.packets += requests;
  }

  count(access: 'read' | 'write', name: string, requests: number): void {
    this.counts.set(`${access}/${name}`, requests + (this.counts.get(`${access}/${name}`) ?? 0));
  }

  reply(command: string): string {
    if (!this.isUp) throw new ConnectionLostError('connection refused', false);
    this.packets++;
    if (this.refused.includes(command)) return `${command} is not executed because it is not in the whitelist.\n`;
    if (command === 'srvr')
      return `Zookeeper version: ${this.version}-1\nReceived: ${this.packets}\nConnections: ${this.clients.size + 1}\nMode: ${this.role}\n`;
    if (command === 'conf') return 'clientPort=2181\n';
    if (command === 'mntr') return this.#listMetrics().join('');
    const lines = [...this.clients].map(
      ([id, { port, received }]) =>
        ` /10.0.0.${id % 2}:${port}[1](queued=0,recved=${received},sid=0x${id.toString(16)})\n`,
    );
    return `${lines.join('')} /127.0.0.1:9[0](queued=0,recved=1,sent=0)\n`;
  }

  #listMetrics(): string[] {
    const metrics: [string, number][] = [['packets_received', this.packets]];
    if (this.hasMetricsProvider && !this.version.startsWith('3.4')) {
      metrics.push(['uptime', this.uptimeMs], ['connection_request_count', this.connects]);
      if (this.role === 'leader') metrics.push(['learners', this.members - 1]);
      for (const [key, count] of this.counts) {
        const [access = '', name = ''] = key.split('/');
        const metric = `${access}_per_namespace`;
        metrics.push(
          [this.usesPrometheus ? `${metric}_count{key="${name}"}` : `cnt_${name}_${metric}`, count],
          [this.usesPrometheus ? `${metric}_sum{key="${name}"}` : `sum_${name}_${metric}`, 10 * count],
        );
      }
    }
    return metrics.map(([key, value]) => `zk_${key}\t${value}\r\n`);
  }
}

function createFixture(servers: readonly FakeServer[], overrides: Partial<ServerQueryDeps> = {}) {
  let nowMs = 0;
  const queries: ServerQueryDeps = {
    clock: { monotonicMs: () => nowMs, wallMs: () => 1e12 + nowMs, after: () => () => undefined },
    servers: servers.map((_server, port) => ({ host: 'localhost', port })),
    ask: ({ port }, command) => Promise.resolve().then(() => servers[port]!.reply(command)),
    askAdmin: () => Promise.reject(new Error('the default port of this machine must not be queried')),
    config: () => Promise.resolve(''),
    refused: new Map(),
    ...overrides,
  };
  const source = new CounterSource({ queries: () => queries, windowMs: 2_000 });
  return {
    source,
    /** Lets a second pass, takes a sample and returns the totals. */
    async sample(): Promise<TrafficReport> {
      nowMs += 1_000;
      for (const server of new Set(servers)) server.uptimeMs += 1_000;
      await source.sample();
      return v.parse(TrafficReport, source.report());
    },
  };
}

const createEnsemble = (): [FakeServer, FakeServer, FakeServer] => [
  new FakeServer('follower'),
  new FakeServer('leader'),
  new FakeServer('follower'),
];
const getNotes = ({ source }: TrafficReport): string => source.notVisible.map(({ text }) => text).join('\n');
const listPaths = ({ paths }: TrafficReport) => paths.map(({ path, reads, writes }) => [path, reads, writes]);

describe('the counts', () => {
  test.each([1, 2, 3, 4, 5])('are exact while sessions move and crst runs (seed %i)', async (seed) => {
    const random = createSeededRandom(seed);
    const below = (bound: number): number => randomIntBelow(random, bound);
    const servers = createEnsemble();
    servers[0].usesPrometheus = true;
    const { sample } = createFixture(servers);
    const sent = new Map<bigint, number>();
    const expected = { reads: 0, writes: 0 };
    let report = await sample();
    for (let round = 0; round < 15; round++) {
      for (let session = 1; session <= Math.min(round + 1, 6); session++) {
        let server = servers.find(({ clients }) => clients.has(session));
        if (server === undefined || below(4) === 0) {
          server?.clients.delete(session);
          server = servers[below(3)]!;
          server.connect(session);
        }
        const reads = below(50);
        const writes = below(5);
        const client = server.clients.get(session)!;
        if (client.received > 60 && below(3) === 0) client.received = 0;
        server.send(session, reads + writes);
        server.count('read', 'my app_1', reads);
        for (const member of servers) member.count('write', 'my app_1', writes);
        expected.reads += reads;
        expected.writes += writes;
        sent.set(BigInt(session), reads + writes + (sent.get(BigInt(session)) ?? 0));
      }
      report = await sample();
    }
    expect(new Map(report.clients.map(({ sessionId, requests }) => [sessionId, requests]))).toEqual(sent);
    const rates = report.clients.map(({ requestsPerSecond }) => requestsPerSecond);
    expect(rates).toEqual(rates.toSorted((a, b) => b - a));
    expect(report.paths).toMatchObject([
      { path: '/my app_1', kind: 'subtree', ...expected, bytes: 10 * (expected.reads + expected.writes) },
    ]);
    expect(report.durationMs).toBe(15_000);
    expect(getNotes(report)).not.toMatch(/missing|too low|went back/);
  });

  test("leave out the probes and a server's second name", async () => {
    const server = new FakeServer('standalone');
    server.connect(1);
    const { sample } = createFixture([server, server]);
    await sample();
    server.send(1, 40);
    server.count('read', 'a', 3);
    const report = await sample();
    expect(report).toMatchObject({ clients: [{ requests: 40 }], paths: [{ requests: 3 }] });
    // Only the probes that were sent under the second name remain.
    expect(report.totals.requests).toBe(40 + 3);
  });

  test('leave out the interval of a restart, in which the server replays its log, and that of srst', async () => {
    const server = new FakeServer('standalone');
    const { sample } = createFixture([server]);
    await sample();
    server.uptimeMs = -500;
    server.count('write', 'replayed', 50_000);
    await sample();
    server.count('write', 'replayed', 2);
    await sample();
    server.packets = 0;
    server.counts.clear();
    const report = await sample();
    expect(report).toMatchObject({ durationMs: 1_000, paths: [{ writes: 2, requestsPerSecond: 2 }] });
    expect(getNotes(report)).toContain('The counters of localhost:0 went back');
  });

  test('leave a gap in the series for the time around a restart, instead of a rate of zero', async () => {
    const server = new FakeServer('standalone');
    const { sample } = createFixture([server]);
    server.connect(1);
    await sample();
    server.send(1, 40);
    await sample();
    server.isUp = false;
    await sample();
    server.isUp = true;
    server.uptimeMs = -500;
    await sample();
    server.send(1, 50);
    const rates = [40, null, null, 50];
    expect((await sample()).series).toMatchObject({ total: rates, topClient: { values: rates } });
  });

  test('take the writes from a follower while the leader does not respond, and say what is missing', async () => {
    const servers = createEnsemble();
    const { sample } = createFixture(servers);
    await sample();
    const notes: string[] = [];
    for (const isUp of [false, true, true]) {
      servers[1].isUp = isUp;
      for (const server of servers) server.count('write', 'a', 5);
      const report = await sample();
      notes.push(getNotes(report));
      expect(listPaths(report)).toEqual([['/a', 0, 5 * notes.length]]);
    }
    expect(notes[0]).toContain('The traffic of localhost:1 is missing: connection refused');
    expect(notes[2]).toContain('localhost:1 did not respond to every sample');
  });

  test('name maxClientCnxns if the server drops a connection before it is reported as open', async () => {
    const error = new ConnectionLostError('localhost:0: connection closed while sending (broken pipe)', false);
    const { sample } = createFixture([new FakeServer('standalone')], { ask: () => Promise.reject(error) });
    expect(getNotes(await sample())).toContain('maxClientCnxns');
  });

  test('span an outage of all servers, and a recent report forgets old intervals', async () => {
    const server = new FakeServer('standalone');
    const { source, sample } = createFixture([server]);
    await sample();
    server.count('read', 'lock-0000000001', 4);
    server.count('read', 'lock-0000000002', 4);
    server.isUp = false;
    await sample();
    expect(toEnglish(source.failure ?? '')).toBe('localhost:0: connection refused');
    server.isUp = true;
    expect((await sample()).paths).toMatchObject([{ path: '/lock-{seq}', kind: 'pattern', requestsPerSecond: 4 }]);
    expect(source.failure).toBeNull();
    await sample();
    expect(listPaths(await sample())).toHaveLength(1);
    expect(source.report({ recent: true })).toMatchObject({ paths: [], durationMs: 2_000 });
  });

  test('keep the busiest sessions and the sum of the others in bounded memory', () => {
    const total = new CounterTally();
    for (let first = 0; first < 3 * RETAINED_ENTRIES; first += RETAINED_ENTRIES) {
      const interval = new CounterTally();
      for (let id = first; id < first + RETAINED_ENTRIES; id++)
        interval.addSession(BigInt(id), { address: 'a:1', server: 's', requests: id === 15_000 ? 9 : 1 });
      total.add(interval);
    }
    expect(total.sessions.size).toBe(RETAINED_ENTRIES);
    expect(total.sessions.get(15_000n)?.requests).toBe(9);
    expect(total.evictedRequests).toBe(2 * RETAINED_ENTRIES);
  });
});

test.each<[string, Partial<FakeServer>, string, RegExp]>([
  ['cons disabled', { refused: ['cons'] }, 'mntr on 1 server', /Add cons to 4lw\.commands\.whitelist/],
  ['mntr disabled', { refused: ['mntr'] }, 'cons on 1 server', /Add mntr to 4lw[^]*--admin-port 8080[^]*include pings/],
  ['both disabled', { refused: ['mntr', 'cons'] }, 'no counters by path or client', /Add mntr, cons to 4lw/],
  ['an old release', { version: '3.4.14', refused: ['mntr'] }, 'cons on 1 server', /^ZooKeeper 3\.4\.14 has no/],
  ['NullMetricsProvider', { hasMetricsProvider: false }, 'cons on 1 server', /Remove metricsProvider\.className/],
  ['only the leader', { role: 'leader' }, 'mntr and cons on 1 server', /lists 1 of the 3 servers/],
  ['only a follower', { role: 'follower' }, 'mntr and cons on 1 server', /may have servers that/],
])('with %s, the report names its source and what it lacks', async (_name, settings, description, note) => {
  const { sample } = createFixture([Object.assign(new FakeServer('standalone'), settings)]);
  await sample();
  const report = await sample();
  expect(report.source.description.text).toBe(description);
  expect(getNotes(report)).toMatch(note);
  expect(report.totals.requests).toBe(0);
});

test('if no AdminServer replies on a port that the user has named, the report says so', async () => {
  const server = Object.assign(new FakeServer('standalone'), { refused: ['mntr', 'cons'] });
  const { sample } = createFixture([server], { adminPorts: [9], askAdmin: () => Promise.resolve('') });
  expect(getNotes(await sample())).toMatch(/No AdminServer replied.*admin\.enableServer/);
});

describe('the findings', () => {
  test.each([
    ['standalone', 'confirmed'],
    ['leader', 'inferred'],
  ])('name a busy session on a %s server as %s, but never its path', async (role, confidence) => {
    const server = new FakeServer(role);
    for (const session of [1, 2]) server.connect(session);
    const { sample } = createFixture([server]);
    await sample();
    server.send(2, 90);
    server.send(1, 10);
    server.count('read', 'hot', 90);
    const { findings, clients, series } = await sample();
    expect(findings).toMatchObject([{ kind: 'busyClient', confidence, sessionId: 2n, path: null }]);
    expect(clients[0]?.paths).toEqual([]);
    expect(series).toMatchObject({ total: [100], topClient: { id: '0x2', values: [90] } });
  });

  test('infer short sessions, but not from many clients that start and stay', async () => {
    const server = new FakeServer('standalone');
    const { sample } = createFixture([server]);
    await sample();
    for (let session = 1; session <= 50; session++) server.connect(session);
    expect((await sample()).findings).toEqual([]);
    server.connects += 40;
    server.packets += 1_000;
    const report = await sample();
    expect(report.findings).toMatchObject([{ kind: 'sessionPerRequest', confidence: 'inferred', client: null }]);
    expect(getNotes(report)).toContain('100% of the requests belong to no listed client');
  });
});
