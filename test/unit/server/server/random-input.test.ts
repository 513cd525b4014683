/** Tests that the server survives arbitrary input, keeps serving other clients, and can recover from its log. */

import { describe, expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { requestBodyEncoders, ENCODED_OPEN_ACL } from '#test/interop/server/scenario.ts';
import { juteEncoders } from '#test/support/raw-client.ts';
import { createMemoryDisk } from '../log/memory-disk.ts';
import { ServerHarness, waitUntilIdle } from './harness.ts';

/** The operation codes that do not close the connection. */
const NON_FATAL_OPS = [
  1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 14, 15, 16, 17, 18, 19, 21, 22, 101, 102, 103, 104, 105, 106, 107,
];
const OPS = [
  -11, -10, 0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20, 21, 22, 100, 101, 102, 103, 104, 105,
  106, 107,
];

describe.each([1, 2, 3])('the server with random input (seed %i)', (seed) => {
  test('keeps serving other clients and recovers the same tree after a restart', { tags: 'slow' }, async () => {
    const random = createSeededRandom(seed);
    const pick = <T>(items: readonly T[]): T => items[randomIntBelow(random, items.length)] as T;
    const bytes = (maxLength: number): Buffer =>
      Buffer.from(Array.from({ length: randomIntBelow(random, maxLength) }, () => randomIntBelow(random, 256)));
    const paths = [
      '/',
      '/a',
      '/a/b',
      '',
      'x',
      '/a/',
      '//',
      '/zookeeper/quota/a/zookeeper_limits',
      '/zookeeper/config',
      '/\0',
      '/\ud800',
    ];
    const bodies: readonly (() => Buffer)[] = [
      () =>
        requestBodyEncoders.create(
          pick(paths),
          pick(['x', null]),
          randomIntBelow(random, 9) - 1,
          pick([ENCODED_OPEN_ACL, juteEncoders.vector(null), bytes(30)]),
        ),
      () =>
        requestBodyEncoders.createTtl(
          pick(paths),
          BigInt(randomIntBelow(random, 100)) - 50n,
          randomIntBelow(random, 8),
        ),
      () => requestBodyEncoders.setData(pick(paths), 'count=1,bytes=2', randomIntBelow(random, 4) - 1),
      () => requestBodyEncoders.delete(pick(paths), randomIntBelow(random, 4) - 1),
      () => requestBodyEncoders.read(pick(paths), randomIntBelow(random, 2) === 1),
      () =>
        requestBodyEncoders.multi(
          [pick([1, 2, 5, 13, 15, 19, 21, 4]), bytes(40)],
          [1, requestBodyEncoders.create(pick(paths), 'x')],
        ),
      () =>
        requestBodyEncoders.multi(
          [1, requestBodyEncoders.create(pick(paths), 'x')],
          [2, requestBodyEncoders.delete(pick(paths))],
          [5, requestBodyEncoders.setData(pick(paths), 'y')],
        ),
      () => requestBodyEncoders.setWatches(BigInt(randomIntBelow(random, 50)), paths, paths, paths, paths, paths),
      () => requestBodyEncoders.pathInt(pick(paths), randomIntBelow(random, 8) - 1),
      () => requestBodyEncoders.auth(pick(['digest', 'ip', 'world', 'x']), pick(['a:b', '', null])),
      () => bytes(60),
    ];
    const maybeCorrupt = (payload: Buffer): Buffer => {
      if (randomIntBelow(random, 3) > 0 || payload.length < 9) return payload;
      const out = Buffer.from(payload);
      out[8 + randomIntBelow(random, out.length - 8)] = randomIntBelow(random, 256);
      return randomIntBelow(random, 4) === 0 ? out.subarray(0, 8 + randomIntBelow(random, out.length - 8)) : out;
    };
    const disk = createMemoryDisk();
    const config = { extendedTypesEnabled: 'true', enforceQuota: 'true', maxClientCnxns: '0', snapCount: '300' };
    const harness = await ServerHarness.start({ disk, config });
    const healthyClient = await harness.join();
    let sent = 0;
    for (let round = 0; round < 150; round++) {
      const client = await harness.join();
      for (let i = 0; i < 25 && !client.closed; i++, sent++) {
        const payload = Buffer.concat([
          juteEncoders.int(randomIntBelow(random, 100) - 10),
          juteEncoders.int(pick(randomIntBelow(random, 20) === 0 ? OPS : NON_FATAL_OPS)),
          pick(bodies)(),
        ]);
        client.sendFrame(maybeCorrupt(payload));
      }
      if (round % 3 === 0) client.destroy();
      harness.open()?.send(bytes(200));
      await waitUntilIdle();
      healthyClient.takeFrames();
      expect((await healthyClient.request(3, requestBodyEncoders.read('/'))).err).toBe(0);
    }
    expect(sent).toBeGreaterThan(2000);
    expect(harness.failures).toEqual([]);
    await harness.server.stop();
    const { nodeCount, digest, lastZxid } = harness.server.view.tree;
    const restarted = await ServerHarness.start({ disk, config });
    expect(restarted.server.view.tree).toMatchObject({ nodeCount, digest, lastZxid });
    expect(restarted.server.view.digestMismatches).toBe(0);
  });
});
