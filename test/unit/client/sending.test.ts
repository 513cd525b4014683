/** Tests when requests are written, and that frames which share a buffer stay intact. */

import { describe, expect, test } from 'vitest';
import { joinBytes } from '../../../src/core/base/bytes.ts';
import { BUSY_FROM, HOLD_MS } from '../../../src/core/client/flusher.ts';
import { requestFrame } from '../../../src/core/client/request-frame.ts';
import { encodeFrame, part } from '../../../src/core/wire/framing.ts';
import { buffer, int } from '../../../src/core/wire/jute/codec.ts';
import { Op } from '../../../src/core/wire/operations.ts';
import { openWorld } from './client-world.ts';
import { settle } from './fake-clock.ts';

/** Creates a session with `inFlight` requests in flight, and issues one more request in a later tick. */
async function oneBehind(inFlight: number) {
  const world = openWorld();
  const link = await world.accept();
  const ask = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) world.zk.delete('/a', -1).catch(() => undefined);
    await settle();
  };
  await ask(inFlight);
  await ask(1);
  return { ...world, link, ask };
}

test('a request is sent immediately when few are in flight', async () => {
  expect((await oneBehind(BUSY_FROM - 1)).link.requests()).toHaveLength(BUSY_FROM);
});

describe('a request issued while many are in flight', () => {
  test('is delayed by at most the hold time', async () => {
    const { link, clock } = await oneBehind(30);
    expect(link.requests()).toHaveLength(30);
    await clock.advance(HOLD_MS);
    expect(link.requests()).toHaveLength(31);
  });

  test('is sent when enough further requests are queued', async () => {
    const { link, ask } = await oneBehind(30);
    await ask(9);
    expect(link.requests()).toHaveLength(40);
  });

  test('is sent when few requests remain in flight', async () => {
    const { link } = await oneBehind(BUSY_FROM);
    link.reply(1, 1n, 0);
    expect(link.requests()).toHaveLength(BUSY_FROM + 1);
  });

  test('is not overtaken by an auth packet or by closeSession', async () => {
    const { link, zk, ask } = await oneBehind(30);
    void zk.addAuth('digest', Uint8Array.of(1));
    await ask(1);
    void zk.close();
    expect(
      link
        .requests()
        .slice(30)
        .map(({ type }) => type),
    ).toEqual([Op.delete, Op.auth, Op.delete, Op.closeSession]);
  });

  test('leaves no timer behind when the client is abandoned', async () => {
    const { zk, clock } = await oneBehind(30);
    zk.abandon();
    expect(clock.timers).toBe(0);
  });
});

test('frames of any length stay intact while later frames are built or rejected', () => {
  const values = Array.from({ length: 200 }, (_, n) => new Uint8Array(n % 50 === 49 ? 40_000 : n * 7).fill(n));
  const frames = values.map((value, n) => {
    if (n % 9 === 0) expect(() => requestFrame(1, buffer, value, 4)).toThrow('jute.maxbuffer');
    return requestFrame(1, buffer, value, 50_000);
  });
  const wanted = values.map((value) => encodeFrame(part(int, 0), part(int, 1), part(buffer, value)));
  for (let n = 0; n < values.length; n++)
    expect(Buffer.concat(wanted.slice(n, n + 3)).equals(joinBytes(frames.slice(n, n + 3))), `from ${n}`).toBe(true);
});
