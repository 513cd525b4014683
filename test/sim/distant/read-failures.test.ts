/** Tests what bulk reads do after a cancellation, a refusal or a lost server. */
// @module-tag slow

import { beforeAll, expect, test, vi } from 'vitest';
import type { ClientOptions, ZooKeeper } from '#core/client/api.ts';
import { GENTLE_PAUSE_MS, RequestScheduler } from '#core/client/request-scheduler.ts';
import type { Transport } from '#core/client/transport.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { KeeperError } from '#core/model/errors.ts';
import { HEAVY_VALUE_BYTES, LARGE_REPLY_BYTES, WIDE_PARENT_CHILDREN } from '#core/model/read-cost.ts';
import type { Stat } from '#core/model/stat.ts';
import { scanForDeletion } from '#app/znodes/service/delete-scan.ts';
import { DistantServer } from './server.ts';

let server: DistantServer;

beforeAll(async () => {
  server = await DistantServer.start({ roundTripMs: 20 });
  await server.populate(['/p', '/p/a', '/p/b']);
  await server.populate(['/large'], LARGE_REPLY_BYTES);
});

async function connect(options: Partial<ClientOptions> = {}): Promise<ZooKeeper> {
  const client = server.connect({ scheduler: new RequestScheduler(server.clock), ...options });
  await server.run(client.ready().then(() => client.identifyServer()));
  return client;
}

const readLarge = ({ bulk }: ZooKeeper) => bulk.getData('/large', { replyBytes: LARGE_REPLY_BYTES });
const withChildren = (numChildren: number): Stat => ({ ...(server.getStat('/p') as Stat), numChildren });
const scan = (client: ZooKeeper) =>
  server.run(
    scanForDeletion({ client }, ['/p'], 10, new AbortController().signal, () => undefined, { checkAcls: true }),
  );

async function loseConnectionDuring(work: Promise<unknown>): Promise<void> {
  server.clock.after(5, () => server.disconnect());
  await expect(server.run(work)).rejects.toMatchObject({ category: 'transient' });
}

function failAclRead({ bulk }: ZooKeeper, failing: string, code: ErrorCode): void {
  const getAcl = bulk.getACL.bind(bulk);
  vi.spyOn(bulk, 'getACL').mockImplementation((path, options) =>
    path === failing ? Promise.reject(new KeeperError(code, path)) : getAcl(path, options),
  );
}

test('a wide list that is withdrawn on an idle connection holds no other session back', async () => {
  const scheduler = new RequestScheduler(server.clock);
  const client = await connect({ scheduler });
  const other = await connect({ scheduler });
  const list = client.bulk.getChildren('/p', { stat: withChildren(WIDE_PARENT_CHILDREN + 1), isWithdrawn: () => true });
  await expect(server.run(list)).rejects.toMatchObject({ code: 'Cancelled' });
  expect(await server.measureMs(Promise.race([other.bulk.exists('/p'), server.sleep(500)]))).toBeLessThan(100);
});

test('a scan that waited for room sends nothing to the next server', async () => {
  const client = await connect();
  const readTwice = () => Promise.all([readLarge(client), readLarge(client)]);
  await loseConnectionDuring(client.scheduler.map(Array.from({ length: 500 }), undefined, readTwice));
  await server.run(server.sleep(2));
  expect(client.load).toMatchObject({ inFlight: 0, queued: 0 });
});

test('a producer that waited for room continues after a loss', async () => {
  const client = await connect();
  const reads = Promise.all(Array.from({ length: 500 }, () => readLarge(client)));
  const room = client.scheduler.waitForRoom();
  await loseConnectionDuring(reads);
  expect(await server.measureMs(Promise.race([room, server.sleep(500)]))).toBeLessThan(100);
});

test('the library is not slowed down after a loss', async () => {
  const client = await connect({ isVerbatim: true });
  await loseConnectionDuring(readLarge(client));
  await server.run(client.ready());
  expect(await server.measureMs(Promise.all([readLarge(client), readLarge(client)]))).toBeLessThan(GENTLE_PAUSE_MS);
});

test('a server that does not answer srvr is back once it answers a handshake', async () => {
  const transport: Transport = {
    connect(address, events) {
      const socket = server.transport.connect(address, events);
      return { ...socket, write: (bytes) => (bytes.length <= 5 ? events.onClose('reset') : socket.write(bytes)) };
    },
  };
  const client = await connect({ transport, connectString: 'a:2181,b:2181,c:2181' });
  const readHeavy = () => client.bulk.getData('/large', { replyBytes: HEAVY_VALUE_BYTES });
  await loseConnectionDuring(readHeavy());
  await expect(server.run(readHeavy())).rejects.toMatchObject({ rule: 'lostServer' });
  await server.run(server.sleep(10_000));
  expect(client.readPolicy.backoff.wait).toBeNull();
});

test('a deletion scan fails on a throttled read, instead of planning to delete the znode unrecorded', async () => {
  const client = await connect();
  failAclRead(client, '/p/a', ErrorCode.ThrottledOp);
  await expect(scan(client)).rejects.toMatchObject({ code: 'ThrottledOp' });
});

test('a deletion scan leaves out an unreadable znode that has vanished', async () => {
  const client = await connect();
  failAclRead(client, '/p/a', ErrorCode.NoAuth);
  vi.spyOn(client.bulk, 'exists').mockImplementation(() => client.exists('/missing'));
  expect(await scan(client)).toMatchObject({ planned: [{ path: '/p' }, { path: '/p/b' }], found: 2, unreadable: [] });
});

test.each(['first', 'second'])('a wide list that is withdrawn as the %s to wait holds nobody back', async (place) => {
  const scheduler = new RequestScheduler(server.clock);
  const client = await connect({ scheduler });
  const other = await connect({ scheduler });
  const listHalf = () => other.bulk.getChildren('/p', { stat: withChildren(WIDE_PARENT_CHILDREN / 2 + 1) });
  const busy = Promise.all([listHalf(), server.sleep(place === 'first' ? 6 : 2).then(listHalf)]);
  await server.run(server.sleep(4));
  const list = client.bulk.getChildren('/p', { stat: withChildren(WIDE_PARENT_CHILDREN + 1), isWithdrawn: () => true });
  expect(await server.measureMs(Promise.race([Promise.allSettled([busy, list]), server.sleep(500)]))).toBeLessThan(100);
});

test('the lists in flight together have no more names than one that is not wide', async () => {
  const { bulk, scheduler } = await connect();
  const list = () => bulk.getChildren('/p', { stat: withChildren(WIDE_PARENT_CHILDREN / 2), replyBytes: 1 });
  const lists = Promise.all([list(), list(), list()]);
  await server.run(server.sleep(5));
  expect(scheduler.inFlight).toBe(2);
  await server.run(lists);
});
