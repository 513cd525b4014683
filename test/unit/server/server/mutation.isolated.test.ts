/**
 * Sends mutated copies of captured requests to a complete server. A malformed request must affect only its own
 * connection. The server must not leak connections, sessions or memory.
 */

import { expect, test } from 'vitest';
import { randomIntBelow, createSeededRandom } from '#core/base/random.ts';
import { requestBodyEncoders } from '#test/interop/server/scenario.ts';
import { addFuzzedLengthPrefix, mutateFrame } from '#test/support/mutate.ts';
import { encodeConnectPayload } from '#test/support/raw-client.ts';
import { getFrameBytes, loadCapturedFrames } from '../../core/wire/vectors.ts';
import { ServerHarness, waitUntilIdle } from './harness.ts';
import { pickValueForRegularOrSoakRun } from '#test/support/soak.ts';

const FRAMES = Number(process.env['ZOOSCOPE_FRAMES'] ?? pickValueForRegularOrSoakRun({ regular: 6_000, soak: 60_000 }));
const FRAMES_PER_CONNECTION = 60;
const MAX_RETAINED_BYTES = 60 * 1024 * 1024;

test.each([1, 2])('the server survives mutated requests without leaks (seed %i)', async (seed) => {
  const random = createSeededRandom(seed);
  const requests = loadCapturedFrames()
    .filter(({ direction }) => direction === 'request')
    .map(getFrameBytes);
  const config = { extendedTypesEnabled: 'true', enforceQuota: 'true', maxClientCnxns: '0', snapCount: '5000' };
  const harness = await ServerHarness.start({ config });
  const healthyClient = await harness.join({ timeoutMs: 20_000 });
  const sendMutatedFrames = async (frames: number): Promise<void> => {
    for (let sent = 0; sent < frames;) {
      const client = harness.open();
      if (client === undefined) throw new Error('no connection');
      sent++;
      const connectPayload = encodeConnectPayload({ timeoutMs: 4000 });
      client.send(
        addFuzzedLengthPrefix(
          random,
          randomIntBelow(random, 10) === 0 ? mutateFrame(random, connectPayload, requests) : connectPayload,
        ),
      );
      await waitUntilIdle();
      for (let i = 0; i < FRAMES_PER_CONNECTION && !client.closed; i++, sent++) {
        const request = requests[randomIntBelow(random, requests.length)] as Uint8Array;
        const bytes = addFuzzedLengthPrefix(
          random,
          randomIntBelow(random, 4) === 0 ? request : mutateFrame(random, request, requests),
        );
        // The frame is split into two chunks at a random position.
        const cut = randomIntBelow(random, bytes.length);
        client.send(bytes.subarray(0, cut));
        client.send(bytes.subarray(cut));
      }
      await waitUntilIdle();
      client.destroy();
      healthyClient.takeFrames();
      expect((await healthyClient.request(3, requestBodyEncoders.read('/'))).err, `seed ${seed}`).toBe(0);
    }
  };
  await sendMutatedFrames(FRAMES / 10);
  globalThis.gc?.();
  const before = process.memoryUsage().heapUsed;
  await sendMutatedFrames(FRAMES / 2);
  expect(harness.failures).toEqual([]);
  globalThis.gc?.();
  expect(process.memoryUsage().heapUsed - before).toBeLessThan(MAX_RETAINED_BYTES);
  expect(harness.server.view.connections().length).toBe(1);
  // Wait for the maximum session timeout, because a mutated connect request may have asked for it.
  for (let i = 0; i < 3; i++) {
    await healthyClient.request(11);
    await harness.clock.advance(9000);
  }
  expect(harness.server.view.sessionCount).toBe(1);
  expect(harness.server.view.outstanding).toBe(0);
  const { nodeCount, digest } = harness.server.view.tree;
  await harness.server.stop();
  const restarted = await ServerHarness.start({ config, disk: harness.disk });
  expect(restarted.server.view.tree).toMatchObject({ nodeCount, digest });
  expect(restarted.server.view.digestMismatches).toBe(0);
});
