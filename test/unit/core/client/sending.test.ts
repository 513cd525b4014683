/**
 * Tests when the client writes requests to the socket. Also checks that frames which share a buffer do not overwrite
 * each other.
 */

import { describe, expect, test } from 'vitest';
import { joinBytesAvoidingCopy } from '#core/base/bytes.ts';
import { MIN_IN_FLIGHT_TO_DELAY_FLUSH, MAX_FLUSH_DELAY_MS } from '#core/client/flush-scheduler.ts';
import { encodeRequestFrame } from '#core/client/request-frame.ts';
import { encodeFrame, toFramePart } from '#core/wire/framing.ts';
import { bufferCodec, intCodec } from '#core/wire/jute/codec.ts';
import { OpCode } from '#core/wire/op-code.ts';
import { createClientFixture } from './client-fixture.ts';
import { flushPromises } from './fake-clock.ts';

/**
 * Creates a session that has `inFlight` outstanding requests. Then issues one more request in a later event loop tick.
 */
async function queueBehindInFlight(inFlight: number) {
  const fixture = createClientFixture();
  const link = await fixture.accept();
  const sendRequests = async (count: number): Promise<void> => {
    for (let i = 0; i < count; i++) fixture.zk.delete('/a', -1).catch(() => undefined);
    await flushPromises();
  };
  await sendRequests(inFlight);
  await sendRequests(1);
  return { ...fixture, link, ask: sendRequests };
}

test('a request is sent immediately when few are in flight', async () => {
  expect((await queueBehindInFlight(MIN_IN_FLIGHT_TO_DELAY_FLUSH - 1)).link.requests()).toHaveLength(
    MIN_IN_FLIGHT_TO_DELAY_FLUSH,
  );
});

describe('a request issued while many are in flight', () => {
  test('is delayed by at most the hold time', async () => {
    const { link, clock } = await queueBehindInFlight(30);
    expect(link.requests()).toHaveLength(30);
    await clock.advance(MAX_FLUSH_DELAY_MS);
    expect(link.requests()).toHaveLength(31);
  });

  test('is sent when enough further requests are queued', async () => {
    const { link, ask: sendRequests } = await queueBehindInFlight(30);
    await sendRequests(9);
    expect(link.requests()).toHaveLength(40);
  });

  test('is sent when few requests remain in flight', async () => {
    const { link } = await queueBehindInFlight(MIN_IN_FLIGHT_TO_DELAY_FLUSH);
    link.reply(1, 1n, 0);
    expect(link.requests()).toHaveLength(MIN_IN_FLIGHT_TO_DELAY_FLUSH + 1);
  });

  test('is not overtaken by an auth packet or by closeSession', async () => {
    const { link, zk, ask: sendRequests } = await queueBehindInFlight(30);
    void zk.addAuth('digest', Uint8Array.of(1));
    await sendRequests(1);
    void zk.close();
    expect(
      link
        .requests()
        .slice(30)
        .map(({ type }) => type),
    ).toEqual([OpCode.delete, OpCode.auth, OpCode.delete, OpCode.closeSession]);
  });

  test('leaves no timer behind when the client is abandoned', async () => {
    const { zk, clock } = await queueBehindInFlight(30);
    zk.abandon();
    expect(clock.timers).toBe(0);
  });
});

test('frames of any length stay intact while later frames are built or rejected', () => {
  const values = Array.from({ length: 200 }, (_, n) => new Uint8Array(n % 50 === 49 ? 40_000 : n * 7).fill(n));
  const frames = values.map((value, n) => {
    if (n % 9 === 0) expect(() => encodeRequestFrame(1, bufferCodec, value, 4)).toThrow('jute.maxbuffer');
    return encodeRequestFrame(1, bufferCodec, value, 50_000);
  });
  const expected = values.map((value) =>
    encodeFrame(toFramePart(intCodec, 0), toFramePart(intCodec, 1), toFramePart(bufferCodec, value)),
  );
  for (let n = 0; n < values.length; n++)
    expect(
      Buffer.concat(expected.slice(n, n + 3)).equals(joinBytesAvoidingCopy(frames.slice(n, n + 3))),
      `from ${n}`,
    ).toBe(true);
});
