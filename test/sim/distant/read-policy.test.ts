/** Tests the read policy with the real client and scheduler on a simulated link. */
// @module-tag slow

import { beforeAll, describe, expect, test, vi } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import type { ClientOptions, CompletedRequestRecord, ZooKeeper } from '#core/client/api.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { HUGE_LIST_CHILDREN, HUGE_LIST_NOTICE_MS, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { JobController } from '#core/transfer/control.ts';
import { NodeReader, type WalkSession } from '#core/transfer/walk/node-reader.ts';
import type { TransferJob } from '#app/jobs/contract/jobs.ts';
import { withJobResult } from '#app/jobs/service/job-record.ts';
import { scanForDeletion } from '#app/znodes/service/delete-scan.ts';
import {
  createLiveEnsembleSubtreeRef,
  MemoryExportFile,
  MemoryAppendLog,
  runTransferJob,
} from '../../unit/core/transfer/engine-helpers.ts';
import { DistantServer, listTreePaths } from './server.ts';

const LARGE_BYTES = 400_000;
const LARGE = listTreePaths('/large', [12]).slice(1);
const SMALL = listTreePaths('/small', [300]);
let server: DistantServer;

beforeAll(async () => {
  server = await DistantServer.start({ roundTripMs: 20 });
  await server.populate(['/large', ...SMALL, '/p', '/p/a', ...listTreePaths('/p/wide', [WIDE_PARENT_CHILDREN + 1])]);
  await server.populate(LARGE, LARGE_BYTES);
});

/** Opens a connection with a policy of its own, and records the requests that its sessions send. */
async function connect(options: Partial<ClientOptions> = {}) {
  const scheduler = new RequestScheduler(server.clock);
  const sent: CompletedRequestRecord[] = [];
  const open = (): ZooKeeper => {
    const session = server.connect({ scheduler, ...options });
    session.requests.on((record) => record.xid > 0 && sent.push(record));
    return session;
  };
  const client = open();
  await server.run(client.ready());
  return { client, open, sent, listOperations: () => sent.splice(0).map(({ operation }) => operation) };
}

const getSendTime = ({ atMs, latencyMs }: CompletedRequestRecord): number => atMs - (latencyMs ?? 0);
const withChildren = (numChildren: number): Stat => ({ ...(server.getStat('/small') as Stat), numChildren });

describe('a bulk read', () => {
  test.each<[string, Partial<ClientOptions>, string[]]>([
    ['avoids the response caches', {}, ['exists', 'multiRead', 'exists', 'getChildren']],
    [
      'is plain on 3.5',
      { knownServer: { product: 'zookeeper', version: '3.5.10' } },
      ['exists', 'getData', 'exists', 'getChildren2'],
    ],
    [
      'never tries multiRead on an unknown version',
      { knownServer: { product: 'zookeeper', version: null } },
      ['exists', 'getData', 'exists', 'getChildren'],
    ],
    ['of the library is sent as given', { isVerbatim: true }, ['getData', 'getChildren2']],
  ])('%s', async (_title, options, operations) => {
    const { client, listOperations } = await connect({ connectString: 'zk:2181/large', ...options });
    expect((await server.run(client.bulk.getData('/n0'))).data).toHaveLength(LARGE_BYTES);
    expect(await server.run(client.bulk.getChildren('/'))).toMatchObject({
      children: { length: 12 },
      stat: { numChildren: 12 },
    });
    expect(listOperations()).toEqual(operations);
  });

  test('reports and logs a missing znode', async () => {
    const { client, sent } = await connect();
    const read = client.bulk.getData('/missing', { replyBytes: 0 });
    await expect(server.run(read)).rejects.toMatchObject({ code: 'NoNode', path: '/missing' });
    expect(sent).toMatchObject([{ operation: 'multiRead', path: '/missing', err: -101, purpose: 'job' }]);
  });

  test.each([undefined, 20])('sets its watch (size %s)', async (replyBytes) => {
    const { client } = await connect();
    const paths: unknown[] = [];
    await server.run(client.bulk.getData('/p/a', { replyBytes, watch: ({ path }) => paths.push(path) }));
    await server.run(client.setData('/p/a', new Uint8Array(20), -1).then(() => server.sleep(1)));
    expect(paths).toEqual(['/p/a']);
  });
});

describe('automatic reads', () => {
  test('stop at the budget, and leave room for the open znode', async () => {
    const { client } = await connect();
    const results = await server.run(
      Promise.allSettled(LARGE.map((path) => client.forPurpose('report').getData(path))),
    );
    expect(results.slice(3, 5)).toMatchObject([{ status: 'fulfilled' }, { reason: { rule: 'budget' } }]);
    expect(client.readPolicy.getAvailableBytes('openZnode')).toBeGreaterThan(300_000);
    expect(client.readPolicy.listTraffic()).toMatchObject([{ purpose: 'report', requests: 16 }]);
  });

  test('wait for lists that are shorter than assumed, instead of being withheld', async () => {
    const { client } = await connect();
    const lists = Array.from({ length: 50 }, () => client.forPurpose('report').getChildren('/small'));
    expect(await server.run(Promise.all(lists))).toHaveLength(50);
  });

  test('stay within the budget if names are longer than assumed', async () => {
    await server.populate(
      ['/urls', ...Array.from({ length: 1_000 }, (_, at) => `/urls/${`${at}`.padEnd(600, 'x')}`)],
      600,
    );
    const { client, sent } = await connect();
    await server.run(
      Promise.allSettled(Array.from({ length: 6 }, () => client.forPurpose('report').getChildren('/urls'))),
    );
    expect(sent.filter(({ bytesIn }) => bytesIn > 600_000)).toHaveLength(3);
  });

  test.each([1, 2])('stay within the budget and all settle, in a random sequence (seed %i)', async (seed) => {
    const random = createSeededRandom(seed);
    const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
    const { client, sent } = await connect();
    const startMs = server.clock.nowMs;
    const reads: Promise<unknown>[] = [];
    for (let step = 0; step < 300; step++) {
      const view = client.forPurpose(pick(['openZnode', 'poll', 'report', 'readAhead'] as const));
      const abort = new AbortController();
      const read = pick([true, false])
        ? view.getData(pick(pick([LARGE, SMALL])), { signal: abort.signal })
        : view.getChildren('/small', { signal: abort.signal });
      reads.push(read.catch(() => undefined));
      await server.run(server.sleep(pick([0, 5, 25, 100])));
      if (step % 5 === 0) abort.abort();
      if (step % 70 === 69) server.disconnect();
      client.readPolicy.backoff.reset();
      const bytes = sent.reduce((sum, { bytesIn, bytesOut }) => sum + bytesIn + bytesOut, 0);
      expect(bytes).toBeLessThanOrEqual(2e6 + 50 * (server.clock.nowMs - startMs));
    }
    await server.run(Promise.all(reads));
    // A leaked reservation would hold this read back for ever.
    const replyBytes = client.readPolicy.getAvailableBytes('openZnode') - 200;
    await server.run(client.forPurpose('openZnode').getData('/p', { replyBytes }));
  });
});

describe('a wide parent', () => {
  test.each(['reread', 'detection', 'watch'] as const)('is not listed for the purpose %s', async (purpose) => {
    const { client, listOperations } = await connect();
    const list = client.forPurpose(purpose).getChildren('/p/wide', { replyBytes: 1 });
    await expect(server.run(list)).rejects.toMatchObject({ rule: 'wideParent' });
    expect(listOperations()).toEqual(['exists']);
  });

  test('is listed with no other bulk request in flight, although another session is busy', async () => {
    const { client, open, sent } = await connect();
    const other = open();
    const busy = other.scheduler.map([...SMALL, ...SMALL, ...SMALL, ...SMALL], undefined, (path) =>
      other.bulk.exists(path),
    );
    await server.run(Promise.all([busy, server.sleep(30).then(() => client.bulk.getChildrenRaw('/p/wide'))]));
    const list = sent.find(({ operation }) => operation === 'getChildren') as CompletedRequestRecord;
    expect(sent.filter((each) => each.atMs > getSendTime(list) && getSendTime(each) < list.atMs)).toEqual([list]);
    expect(sent.at(-1)).not.toBe(list);
  });

  test('holds no other session back after its listing was cancelled', async () => {
    const { client, open } = await connect();
    const other = open();
    const busy = other.scheduler.map(SMALL, undefined, (path) => other.bulk.exists(path));
    await server.runUntil(() => other.scheduler.inFlight > 0);
    const abort = new AbortController();
    const list = client.bulk.getChildren('/small', { stat: withChildren(30_000), signal: abort.signal });
    server.clock.after(25, () => abort.abort());
    await expect(server.run(list)).rejects.toMatchObject({ code: 'Cancelled' });
    expect(await server.run(busy)).toHaveLength(SMALL.length);
  });

  test('is not listed by a deletion scan whose limit it exceeds', async () => {
    const { client, sent } = await connect();
    const scan = scanForDeletion({ client }, ['/p'], 500, new AbortController().signal, () => undefined);
    expect(await server.run(scan)).toMatchObject({ truncated: true, found: WIDE_PARENT_CHILDREN + 4 });
    expect(sent.filter(({ path }) => path === '/p/wide')).toMatchObject([{ operation: 'exists' }]);
  });

  test.each([
    ['resume', 'fulfilled', ['getChildren']],
    ['cancel', 'rejected', []],
  ] as const)('is held back by a pause during its announcement, until %s', async (action, status, operations) => {
    const { client, listOperations } = await connect();
    const control = new JobController(server.clock, null, () => undefined);
    const endpoint = { control, signal: control.signal, read: (request) => request(client.bulk) } as WalkSession;
    let notices = 0;
    client.readPolicy.hugeLists.on(({ phase }) => phase === 'announced' && notices++);
    let whilePaused: string[] | undefined;
    server.clock.after(100, () => control.pause());
    server.clock.after(3 * HUGE_LIST_NOTICE_MS, () => {
      whilePaused = listOperations();
      control[action]();
    });
    const list = new NodeReader(endpoint, false).readChildren('/small', withChildren(HUGE_LIST_CHILDREN + 1));
    expect(await server.run(Promise.allSettled([list]))).toMatchObject([{ status }]);
    expect([whilePaused, listOperations()]).toEqual([[], operations]);
    expect(notices).toBe(1 + operations.length);
  });

  test('that is huge is announced to a user, who can cancel, but a script does not wait', async () => {
    const { client, listOperations } = await connect();
    const abort = new AbortController();
    const list = () =>
      client.bulk.getChildren('/small', { stat: withChildren(HUGE_LIST_CHILDREN + 1), signal: abort.signal });
    expect(await server.measureMs(list())).toBeLessThan(100);
    const notices: string[] = [];
    client.readPolicy.hugeLists.on(({ phase, message }) => phase === 'announced' && notices.push(message.text));
    server.clock.after(100, () => client.readPolicy.declineHugeLists());
    await expect(server.run(list())).rejects.toMatchObject({
      rule: 'wideParent',
      message: 'you cancelled the request for the 100,001 children of /small',
    });
    notices.pop();
    server.clock.after(HUGE_LIST_NOTICE_MS - 1, () => abort.abort());
    await expect(server.run(list())).rejects.toMatchObject({ code: 'Cancelled' });
    expect(notices).toEqual([expect.stringMatching(/^Listing 100,001 children \(about 6\.\d MB\) in 8 s: \/small/)]);
    expect(listOperations()).toEqual(['getChildren']);
  });

  test('that is huge stays in the list of notices until its reply, and cannot be declined once it is sent', async () => {
    const { client } = await connect();
    const { readPolicy } = client;
    const phases: string[][] = [];
    readPolicy.hugeLists.on(() => phases.push(readPolicy.listHugeLists().map(({ phase }) => phase)));
    server.clock.after(HUGE_LIST_NOTICE_MS + 1, () => readPolicy.declineHugeLists());
    await server.run(client.bulk.getChildren('/small', { stat: withChildren(HUGE_LIST_CHILDREN + 1) }));
    expect(phases).toEqual([['announced'], ['sent'], []]);
  });

  test('that the user declines makes its job cancelled, not failed', async () => {
    const { client } = await connect();
    client.readPolicy.hugeLists.on(() => server.clock.after(100, () => client.readPolicy.declineHugeLists()));
    const list = client.bulk.getChildrenRaw.bind(client.bulk);
    const stat = withChildren(HUGE_LIST_CHILDREN + 1);
    vi.spyOn(client.bulk, 'getChildrenRaw').mockImplementation((path, options) => list(path, { ...options, stat }));
    const open = () => Promise.resolve(client);
    const source = { name: 'zk', open, close: () => client.close(), juteMaxBuffer: 1_048_575, identities: [] };
    const from = createLiveEnsembleSubtreeRef(source, '/p');
    const spec = { kind: 'export', from, to: new MemoryExportFile(), consistency: 'off' } as const;
    const { end } = await server.run(runTransferJob(spec, {}, { clock: server.clock, log: new MemoryAppendLog() }));
    expect(withJobResult({} as TransferJob, end, 0)).toMatchObject({ state: 'cancelled', failure: null });
  });
});

test.each([
  { bitsPerSecond: 10e6, startsWithStat: true, least: 1, most: 1 },
  { bitsPerSecond: 10e6, startsWithStat: false, least: 1, most: 1 },
  { bitsPerSecond: 200e6, startsWithStat: true, least: 4, most: 16 },
])('the large replies in flight follow the bandwidth: %j', async ({ bitsPerSecond, startsWithStat, least, most }) => {
  const far = await DistantServer.start({ roundTripMs: 100, bitsPerSecond });
  await far.populate(['/value'], LARGE_BYTES);
  const { bulk, scheduler } = far.connect();
  if (startsWithStat) await far.run(bulk.exists('/value'));
  // This takes longer than the lowest latency is remembered.
  await far.run(
    scheduler.map(Array.from({ length: 80 }), undefined, () =>
      bulk.getData('/value', { replyBytes: LARGE_BYTES }).then(() => null),
    ),
  );
  const replies = Math.ceil(far.maxReplyBytes / LARGE_BYTES - 0.01);
  expect(replies).toBeGreaterThanOrEqual(least);
  expect(replies).toBeLessThanOrEqual(most);
});
