/** Tests an export whose connection is lost, with the real client. Three addresses lead to one simulated server. */

import { beforeAll, expect, test } from 'vitest';
import type { ClientOptions, CompletedRequestRecord } from '#core/client/api.ts';
import {
  FIRST_PAUSE_MS,
  FULL_SPEED_AFTER_MS,
  MAX_UNEXPLAINED_LOSSES,
  RETIRED_AFTER_MS,
} from '#core/client/loss-backoff.ts';
import { GENTLE_PAUSE_MS, RequestScheduler } from '#core/client/request-scheduler.ts';
import type { Transport } from '#core/client/transport.ts';
import { networkMessages } from '#core/messages/network.ts';
import { WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import {
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  MemoryAppendLog,
  runTransferJob,
} from '../../unit/core/transfer/engine-helpers.ts';
import { DistantServer, listTreePaths } from './server.ts';

const LARGE_BYTES = 140_000;
const VALUES = 56;
const ONE_ADDRESS = { connectString: 'a:2181' };
const UNKNOWN_VERSION = { knownServer: { product: 'zookeeper', version: null } } as const;
let server: DistantServer;

beforeAll(async () => {
  server = await DistantServer.start({ roundTripMs: 20 });
  await server.populate([
    '/large',
    ...listTreePaths('/small', [600]),
    ...listTreePaths('/wide', [WIDE_PARENT_CHILDREN + 1]),
  ]);
  await server.populate(listTreePaths('/large', [VALUES]).slice(1), LARGE_BYTES);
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

/** Causes the next fault after every eighth large reply, or in another subtree, after the root's ACL. */
async function exportWith(faults: readonly Fault[], options: Partial<ClientOptions> = {}, path = '/large') {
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
  const connect = () =>
    server.connect({ scheduler, transport, connectString: 'a:2181,b:2181,c:2181', keepServerOrder: true, ...options });
  const remaining = [...faults];
  /** The large replies since the last fault. */
  let large: CompletedRequestRecord[] = [];
  let faultAtMs = 0;
  const onRequest = (record: CompletedRequestRecord): void => {
    const isDue =
      record.bytesIn > LARGE_BYTES ? large.push(record) === 8 : path !== '/large' && record.operation === 'getACL';
    const [kind, durationMs] = (isDue && remaining.shift()) || [];
    if (kind === undefined) return;
    clock.after(10, () => {
      downUntilMs.set(kind === 'server' ? record.server!.host : kind, clock.nowMs + durationMs!);
      server.disconnect();
      [large, faultAtMs] = [[], clock.wallMs()];
    });
  };
  const open = () => {
    const session = connect();
    session.requests.on(onRequest);
    return Promise.resolve(session);
  };
  const from = createLiveEnsembleSubtreeRef(
    { name: 'zk', open, close: (session) => session.close(), requestBytesMax: 1_048_575, identities: [] },
    path,
  );
  const spec = { kind: 'export', from, to: new MemoryExportFile(), consistency: 'off' } as const;
  const { end } = await server.run(runTransferJob(spec, {}, { clock, log: new MemoryAppendLog() }));
  expect(remaining).toEqual([]);
  const { backoff } = scheduler.readPolicy;
  const wait = async (ms: number): Promise<void> => {
    for (let step = 0; step < 20; step++) {
      await clock.advance(ms / 20);
      await server.run(server.sleep(100));
      backoff.update();
    }
  };
  return { end, large, faultAtMs, backoff, connect, wait };
}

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
  ['a restart and VPN drops, with a cache', [RESTART, VPN_DROP, VPN_DROP], UNKNOWN_VERSION],
  [
    'a retired server of 3.5, which has no cache',
    [CRASH],
    { knownServer: { product: 'zookeeper', version: '3.5.10' } },
  ],
])('an export comes through %s, with one large read at a time', async (_title, faults, options) => {
  const { end, large, backoff } = await exportWith(faults, options);
  expect(end).toMatchObject({ state: 'done', progress: { nodes: VALUES + 1 } });
  expect(backoff.pause).toBeNull();
  const pauses = large.slice(1).map(({ atMs, latencyMs }, index) => atMs - latencyMs! - large[index]!.atMs);
  expect(Math.min(...pauses)).toBeCloseTo(GENTLE_PAUSE_MS, -1);
});

test.each<[string, Fault[], RegExp, Partial<ClientOptions>?]>([
  ['one server goes down twice', [RESTART, RESTART], /a:2181 was lost repeatedly/, ONE_ADDRESS],
  ['a second goes down while the first is away', [CRASH, RESTART], /b:2181 went down.*a:2181 was still down/],
  ['both of its addresses go down', [CRASH, CRASH], /still down/, { connectString: 'a:2181,b:2181' }],
  ['a balancer keeps losing servers', Array<Fault>(MAX_UNEXPLAINED_LOSSES + 1).fill(CUT), /repeatedly/, ONE_ADDRESS],
  [
    'its only server keeps falling silent',
    Array<Fault>(MAX_UNEXPLAINED_LOSSES + 1).fill(['vpn', 6_000]),
    /repeatedly/,
    ONE_ADDRESS,
  ],
  ['a server with a cache stays away', [CRASH], /has not answered/, UNKNOWN_VERSION],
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
  await restarted.wait(FULL_SPEED_AFTER_MS * 1.2);
  expect(restarted.backoff.loss).toBeNull();
  const { backoff, wait } = await exportWith([CRASH]);
  await wait(RETIRED_AFTER_MS / 2);
  expect(backoff.loss).not.toBeNull();
  await wait(RETIRED_AFTER_MS * 0.6);
  expect(backoff.loss).toBeNull();
});

test('a pause withholds only large unattended reads, and ends by itself', async () => {
  const { connect, wait } = await exportWith([RESTART, RESTART], ONE_ADDRESS);
  const client = connect();
  const read = (session = client) => server.run(session.forPurpose('watch').getData('/large/n0'));
  await expect(read()).rejects.toThrow(/paused for 10 minutes: .*a:2181/);
  expect((await server.run(client.forPurpose('watch').getChildren('/small'))).children).toHaveLength(600);
  expect((await server.run(client.bulk.getData('/large/n0'))).data).toHaveLength(LARGE_BYTES);
  await wait(FIRST_PAUSE_MS);
  expect((await read(connect())).data).toHaveLength(LARGE_BYTES);
});

test.each([
  [RESTART, {}, 'rejected'],
  [CUT, ONE_ADDRESS, 'rejected'],
  [CUT, {}, 'fulfilled'],
  [VPN_DROP, {}, 'fulfilled'],
])('a wide list stops its job at %j with %j, and after the pause it is %s', async (fault, options, status) => {
  const { end, large, connect, wait, backoff } = await exportWith([fault], options, '/wide');
  expect(end.failure?.message).toMatch(/lost while it listed \/wide/);
  expect(large).toEqual([]);
  await wait(FIRST_PAUSE_MS);
  const list = () => connect().bulk.getChildrenRaw('/wide');
  expect(await server.run(Promise.allSettled([list()]))).toMatchObject([{ status }]);
  backoff.reset();
  expect((await server.run(list())).count).toBe(WIDE_PARENT_CHILDREN + 1);
});

test.each<[Fault, Partial<ClientOptions>, RegExp, boolean]>([
  [VPN_DROP, {}, /network link/, false],
  [['vpn', Infinity], {}, /network link/, false],
  [VPN_DROP, ONE_ADDRESS, /out of memory/, true],
  [RESTART, {}, /out of memory/, true],
  [CUT, {}, /out of memory/, true],
])('a wide list that is lost at %j with %j blames %s, and paused is %s', async (fault, options, message, isPaused) => {
  const { end, backoff } = await exportWith([fault], options, '/wide');
  expect(end.failure?.message).toMatch(message);
  await server.run(server.sleep(20_000));
  expect(backoff.pause !== null).toBe(isPaused);
});

test('a job with small replies fails over at full speed', async () => {
  const { end, backoff } = await exportWith([CRASH], {}, '/small');
  expect([end.state, backoff.loss]).toEqual(['done', null]);
});
