/** Tests an export whose connection is lost, with the real client. Three addresses lead to one simulated server. */
// @module-tag slow

import { beforeAll, expect, test } from 'vitest';
import type { ClientOptions, CompletedRequestRecord, ZooKeeper } from '#core/client/api.ts';
import { FIRST_PAUSE_MS } from '#core/client/large-read-loss.ts';
import {
  FULL_SPEED_AFTER_MS,
  MAX_LOSSES,
  MAX_WAIT_MS,
  ONE_ADDRESS_WAIT_MS,
  RETIRED_AFTER_MS,
} from '#core/client/loss-backoff.ts';
import { GENTLE_PAUSE_MS, RequestScheduler } from '#core/client/request-scheduler.ts';
import type { Transport } from '#core/client/transport.ts';
import { networkMessages } from '#core/messages/network.ts';
import { HEAVY_LIST_CHILDREN, HEAVY_VALUE_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import {
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  MemoryAppendLog,
  runTransferJob,
} from '../../unit/core/transfer/engine-helpers.ts';
import { DistantServer, listTreePaths } from './server.ts';

const LARGE_BYTES = 140_000;
const VALUES = 64;
const HEAVY_VALUES = 56;
const ONE_ADDRESS = { connectString: 'a:2181' };
const UNKNOWN_VERSION = { knownServer: { product: 'zookeeper', version: null } } as const;
let server: DistantServer;

beforeAll(async () => {
  server = await DistantServer.start({ roundTripMs: 20 });
  await server.populate([
    '/large',
    '/heavy',
    ...listTreePaths('/list', [HEAVY_LIST_CHILDREN]),
    ...listTreePaths('/shorter', [HEAVY_LIST_CHILDREN - 1]),
    ...listTreePaths('/small', [600]),
    ...listTreePaths('/wide', [WIDE_PARENT_CHILDREN + 1]),
  ]);
  await server.populate(listTreePaths('/large', [VALUES]).slice(1), LARGE_BYTES);
  await server.populate(listTreePaths('/heavy', [HEAVY_VALUES]).slice(1), HEAVY_VALUE_BYTES);
});

/** The faults on this machine, each with the failure of every connection attempt. */
const LOCAL_FAILURES = {
  tunnel: networkMessages.refused(),
  noAddress: networkMessages.addressUnavailable(),
  firewall: networkMessages.forbidden(),
};

/** `server` is the one that the job uses at that moment. */
type Fault = readonly [kind: 'server' | 'vpn' | keyof typeof LOCAL_FAILURES, durationMs: number];
const RESTART: Fault = ['server', 1_500];
const CRASH: Fault = ['server', Infinity];
const CUT: Fault = ['server', 0];
const VPN_DROP: Fault = ['vpn', 30_000];

/** Starts an export. It causes the next fault after every eighth large reply, or during the list of another root. */
function startExport(faults: readonly Fault[], options: Partial<ClientOptions> = {}, path = '/large') {
  const { clock } = server;
  const downUntilMs = new Map<string, number>();
  const isDown = (name: string): boolean => clock.nowMs < (downUntilMs.get(name) ?? 0);
  const transport: Transport = {
    connect(address, events) {
      if (isDown('vpn')) return { write: () => undefined, close: () => undefined };
      const [, failure] = Object.entries(LOCAL_FAILURES).find(([kind]) => isDown(kind)) ?? [];
      if (failure === undefined && !isDown(address.host)) return server.transport.connect(address, events);
      const reason = failure ?? networkMessages.refused();
      return { write: () => undefined, close: clock.after(1, () => events.onClose(reason)) };
    },
  };
  const scheduler = new RequestScheduler(clock);
  const connect = (own: Partial<ClientOptions> = {}) =>
    server.connect({
      scheduler,
      transport,
      connectString: 'a:2181,b:2181,c:2181',
      keepServerOrder: true,
      ...options,
      ...own,
    });
  const remaining = [...faults];
  /** The large replies since the last fault. */
  let large: CompletedRequestRecord[] = [];
  let faultAtMs = 0;
  const onRequest = (record: CompletedRequestRecord): void => {
    const hasValues = path === '/large' || path === '/heavy';
    // The second fault must not hit a heavy value that was in flight at the first, or that value is held.
    const due = path === '/heavy' && faultAtMs > 0 ? 20 : 8;
    const isDue =
      record.bytesIn > LARGE_BYTES ? large.push(record) === due : !hasValues && record.operation === 'getACL';
    // After a loss, the next large read follows a pause.
    const isSingle = path === '/heavy' && scheduler.readPolicy.backoff.loss !== null;
    if (isDue) causeFault(record.server!.host, isSingle ? GENTLE_PAUSE_MS + 10 : 10);
  };
  const causeFault = (host: string, delayMs: number): void => {
    const [kind, durationMs] = remaining.shift() ?? [];
    if (kind === undefined) return;
    clock.after(delayMs, () => {
      downUntilMs.set(kind === 'server' ? host : kind, clock.nowMs + durationMs!);
      server.disconnect();
      [large, faultAtMs] = [[], clock.wallMs()];
    });
  };
  const sessions: ZooKeeper[] = [];
  const open = () => {
    const session = connect();
    sessions.push(session);
    session.requests.on(onRequest);
    return Promise.resolve(session);
  };
  const from = createLiveEnsembleSubtreeRef(
    { name: 'zk', open, close: (session) => session.close(), juteMaxBuffer: 1_048_575, identities: [] },
    path,
  );
  const spec = { kind: 'export', from, to: new MemoryExportFile(), consistency: 'off' } as const;
  const runJob = async () => (await runTransferJob(spec, {}, { clock, log: new MemoryAppendLog() })).end;
  const { backoff } = scheduler.readPolicy;
  const wait = async (ms: number): Promise<void> => {
    const steps = Math.max(20, Math.min(ms / 5_000, 130));
    for (let step = 0; step < steps; step++) {
      await clock.advance(ms / steps);
      await server.run(server.sleep(100));
      backoff.update();
    }
  };
  /** Makes each further heavy request bring its server down for this long. Returns the servers that went down. */
  const makeFatal = (durationMs: number): string[] => {
    const deaths: string[] = [];
    const markSent = scheduler.markSent.bind(scheduler);
    scheduler.markSent = (request, nowMs) => {
      markSent(request, nowMs);
      if (!request.isHeavy) return;
      deaths.push(sessions.at(-1)!.server!.host);
      remaining.unshift(['server', durationMs]);
      causeFault(deaths.at(-1)!, 5);
    };
    return deaths;
  };
  const finish = async (job = runJob()) => {
    const end = await server.run(job);
    expect(remaining).toEqual([]);
    return { end, large, faultAtMs, backoff, connect, wait };
  };
  return { runJob, finish, makeFatal, backoff, connect, wait };
}

const exportWith = (...args: Parameters<typeof startExport>) => startExport(...args).finish();

test.each<[string, Fault[], Partial<ClientOptions>?]>([
  ['a retired server', [CRASH]],
  ['a rolling restart', [RESTART, RESTART, RESTART]],
  ['three VPN drops', [VPN_DROP, VPN_DROP, VPN_DROP]],
  ['two VPN drops and a restart of its only address', [VPN_DROP, RESTART, VPN_DROP], ONE_ADDRESS],
  ['two VPN drops that remove the local address', Array<Fault>(2).fill(['noAddress', 5_000]), ONE_ADDRESS],
  ['two VPN drops that block all connections', Array<Fault>(2).fill(['firewall', 5_000]), ONE_ADDRESS],
  ['a VPN drop while a server is away', [CRASH, VPN_DROP]],
  [
    'a tunnel that closes twice',
    [
      ['tunnel', 5_000],
      ['tunnel', 5_000],
    ],
  ],
  ['a rolling restart behind a balancer', [CUT, CUT, CUT], ONE_ADDRESS],
  ['its only address closing twice', Array<Fault>(2).fill(['tunnel', 4_000]), ONE_ADDRESS],
  ['a second server going down while the first is away', [CRASH, RESTART]],
  ['one loss fewer than the limit', Array<Fault>(MAX_LOSSES - 1).fill(CUT), ONE_ADDRESS],
  ['a restart, with a cache', [RESTART], UNKNOWN_VERSION],
  [
    'a retired server of 3.5, which has no cache',
    [CRASH],
    { knownServer: { product: 'zookeeper', version: '3.5.10' } },
  ],
])('an export comes through %s, with one large read at a time', async (_title, faults, options) => {
  const { end, large, backoff } = await exportWith(faults, options);
  expect(end).toMatchObject({ state: 'done', progress: { nodes: VALUES + 1 } });
  expect(backoff.restriction).toBeNull();
  const pauses = large.slice(1).map(({ atMs, latencyMs }, index) => atMs - latencyMs! - large[index]!.atMs);
  expect(Math.min(...pauses)).toBeCloseTo(GENTLE_PAUSE_MS, -1);
});

test.each<[string, Fault[], RegExp, Partial<ClientOptions>?]>([
  ['both of its addresses go down', [CRASH, CRASH], /cannot connect/, { connectString: 'a:2181,b:2181' }],
  ['a balancer keeps losing servers', Array<Fault>(MAX_LOSSES).fill(CUT), /repeatedly/, ONE_ADDRESS],
  ['its servers keep falling silent', Array<Fault>(MAX_LOSSES).fill(['vpn', 6_000]), /repeatedly/],
  ['a second server with a cache is lost', [RESTART, RESTART], /repeatedly/, UNKNOWN_VERSION],
  ['the link stays down', [VPN_DROP, ['vpn', Infinity]], /cannot connect/],
])('an export stops resumably if %s', async (_title, faults, message, options) => {
  const { end, large } = await exportWith(faults, options);
  expect(end).toMatchObject({ state: 'stopped', resumable: true });
  expect(end.failure?.message).toMatch(message);
  expect(large).toEqual([]);
});

test('the next server gets only uncached reads', async () => {
  const { large } = await exportWith([CRASH]);
  expect(new Set(large.map(({ operation, server: to }) => `${operation} ${to?.host}`))).toEqual(
    new Set(['multiRead b']),
  );
});

test('the first loss causes no wait, and full speed returns only once that server is back or retired', async () => {
  const restarted = await exportWith([RESTART]);
  expect(restarted.large[0]!.atMs - restarted.faultAtMs).toBeLessThan(1_000);
  restarted.connect();
  await restarted.wait(FULL_SPEED_AFTER_MS * 1.2);
  expect(restarted.backoff.loss).toBeNull();
  const { backoff, wait, connect } = await exportWith([CRASH]);
  connect();
  await wait(RETIRED_AFTER_MS / 2);
  expect(backoff.loss).not.toBeNull();
  await wait(RETIRED_AFTER_MS * 0.6);
  expect(backoff.loss).toBeNull();
});

test('a pause withholds only large unattended reads, and ends by itself', async () => {
  const { connect, wait } = await exportWith(Array<Fault>(MAX_LOSSES).fill(CUT), ONE_ADDRESS);
  const client = connect();
  const read = (session = client) => server.run(session.forPurpose('watch').getData('/large/n0'));
  await expect(read()).rejects.toThrow(/paused for 10 minutes: .*a:2181/);
  expect((await server.run(client.forPurpose('watch').getChildren('/small'))).children).toHaveLength(600);
  expect((await server.run(client.bulk.getData('/large/n0'))).data).toHaveLength(LARGE_BYTES);
  await wait(FIRST_PAUSE_MS);
  expect((await read(connect())).data).toHaveLength(LARGE_BYTES);
});

test.each([
  [RESTART, {}],
  [CUT, ONE_ADDRESS],
])(
  'a wide list that is lost at %j with %j stops its job, and is held until the user resumes',
  async (fault, options) => {
    const { end, large, connect, wait, backoff } = await exportWith([fault], options, '/wide');
    expect(end).toMatchObject({ resumable: true, failure: { code: 'Unreachable' } });
    expect(end.failure?.message).toMatch(/^\/wide was not listed again/);
    expect(large).toEqual([]);
    await wait(2 * FIRST_PAUSE_MS);
    const list = () => server.run(connect().bulk.getChildrenRaw('/wide'));
    await expect(list()).rejects.toThrow('was not listed again');
    backoff.reset();
    expect((await list()).count).toBe(WIDE_PARENT_CHILDREN + 1);
  },
);

test.each([
  [CUT, {}],
  [VPN_DROP, {}],
  [VPN_DROP, ONE_ADDRESS],
])('a wide list that is lost at %j with %j is repeated', async (fault, options) => {
  expect((await exportWith([fault], options, '/wide')).end.state).toBe('done');
});

test.each<[string, Fault[], Partial<ClientOptions>, number, number]>([
  ['two VPN drops', [VPN_DROP, VPN_DROP], {}, 30_000, 45_000],
  ['a rolling restart', [RESTART, RESTART, RESTART], {}, 4_000, 10_000],
  ['a restart behind its only address', [CUT], ONE_ADDRESS, ONE_ADDRESS_WAIT_MS, ONE_ADDRESS_WAIT_MS + 3_000],
])('an export of heavy values comes through %s after a wait', async (_title, faults, options, leastMs, mostMs) => {
  const { end, large, faultAtMs } = await exportWith(faults, options, '/heavy');
  expect(end).toMatchObject({ state: 'done', progress: { nodes: HEAVY_VALUES + 1 } });
  expect(large[0]!.atMs - faultAtMs).toBeGreaterThan(leastMs);
  expect(large[0]!.atMs - faultAtMs).toBeLessThan(mostMs);
});

test.each([
  ['/list', /^\/list was not listed again.*heaps.*--exclude/],
  ['/heavy', /^\/heavy\/n\d+ is not read again for 10 minutes.*heaps.*--exclude/],
])('a fatal read of %s stops its job after two deaths', async (path, message) => {
  const { makeFatal, finish, backoff } = startExport([], {}, path);
  const deaths = makeFatal(20_000);
  let losses = 0;
  backoff.changes.on((change) => change === 'waiting' && losses++);
  const { end } = await finish();
  expect(end).toMatchObject({ state: 'stopped', resumable: true });
  expect(end.failure?.message).toMatch(message);
  expect([losses, [...new Set(deaths)]]).toEqual([2, ['a', 'b']]);
});

test('while a dead server stays away, heavy reads wait in every session and lighter ones continue', async () => {
  const { makeFatal, runJob, connect, wait, backoff, finish } = startExport([], {}, '/list');
  const deaths = makeFatal(Infinity);
  const job = runJob();
  await server.runUntil(() => backoff.wait !== null);
  const client = connect();
  await expect(server.run(client.bulk.getData('/heavy/n0'))).rejects.toThrow('wait until the ensemble can spare');
  await expect(server.run(client.getChildren('/list'))).rejects.toThrow('wait');
  await expect(server.run(client.getData('/heavy/n0'))).rejects.toThrow('wait');
  await expect(server.run(client.getData('/missing'))).rejects.toMatchObject({ code: 'NoNode' });
  expect((await server.run(client.getData('/large/n0'))).data).toHaveLength(LARGE_BYTES);
  expect((await server.run(client.bulk.getChildren('/shorter'))).children).toHaveLength(HEAVY_LIST_CHILDREN - 1);
  expect((await server.run(client.forPurpose('watch').getData('/large/n0'))).data).toHaveLength(LARGE_BYTES);
  await wait(MAX_WAIT_MS);
  const { end } = await finish(job);
  expect(end).toMatchObject({ state: 'stopped', resumable: true, failure: { code: 'Unreachable' } });
  expect(end.failure?.message).toMatch(/a:2181 was lost while it read \/list.*heap.*--exclude.*Resume large reads/);
  const later = runJob();
  await server.run(server.sleep(10_000));
  expect(deaths).toEqual(['a']);
  backoff.reset();
  await server.runUntil(() => deaths.length > 1);
  await wait(MAX_WAIT_MS);
  await server.run(later);
});

test('a heavy read that was queued in another session is not sent after the loss', async () => {
  const { connect, backoff } = startExport([], {}, '/wide');
  const first = connect();
  const second = connect({ connectString: 'b:2181' });
  await server.run(Promise.all([first.ready(), second.ready()]));
  const stat = server.getStat('/wide');
  const lists = Promise.allSettled([first, second].map(({ bulk }) => bulk.getChildrenRaw('/wide', { stat })));
  server.clock.after(5, () => first.reconnect());
  expect(await server.run(lists)).toMatchObject([
    { reason: { category: 'transient' } },
    { reason: { rule: 'lostServer' } },
  ]);
  expect(backoff.wait?.loss.server).toBe('a:2181');
});

test('values that enter the cache wait for their server, although none is heavy', async () => {
  const { end, large, faultAtMs } = await exportWith([['server', 20_000]], UNKNOWN_VERSION);
  expect(end.state).toBe('done');
  expect(large[0]!.atMs - faultAtMs).toBeGreaterThan(20_000);
});

test('a job with small replies fails over at full speed', async () => {
  const { end, backoff } = await exportWith([CRASH], {}, '/small');
  expect([end.state, backoff.loss]).toEqual(['done', null]);
});
