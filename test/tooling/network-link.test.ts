/** The production rig's link, on simulated time. */

import { expect, test } from 'vitest';
import { NetworkLink, type LinkFlow } from '../support/network-link.ts';

/** Sends one request on each flow at the same time, and then delivers the replies. */
function exchange(...flows: LinkFlow[]): void {
  for (const request of flows.map((flow) => flow.send('toServer', 10))) request.onDelivered();
  for (const reply of flows.map((flow) => flow.send('toClient', 10))) reply.onDelivered();
}

test('requests that are sent together count as one round trip, and so does a handshake', async () => {
  const link = new NetworkLink({ roundTripMs: 100 }, () => 0);
  const count = (action: () => void): Promise<number> => link.countRoundTrips(async () => action());
  const first = link.openFlow();
  const second = link.openFlow();
  expect(await count(() => exchange(first, second))).toBe(2);
  expect(await count(() => exchange(first, first, second))).toBe(1);
  expect(await count(() => [first, second, first].forEach((flow) => exchange(flow)))).toBe(3);
  expect(await count(() => first.send('toClient', 10).onDelivered())).toBe(0);
});

test('the first bytes wait for the handshake, and all connections share the bandwidth of a direction', () => {
  let now = 0;
  const link = new NetworkLink({ roundTripMs: 100, bitsPerSecond: 8_000_000 }, () => now);
  const first = link.openFlow();
  const second = link.openFlow();
  expect(first.send('toServer', 0).arrivesAt).toBe(150);
  now = 1_000;
  expect(first.send('toClient', 200_000).arrivesAt).toBe(1_250);
  expect(second.send('toClient', 1_000).arrivesAt).toBe(1_251);
  expect(second.send('toServer', 1_000).arrivesAt).toBe(1_051);
});

test('the bytes that are sent during a stall arrive together, and the other direction is not affected', () => {
  let now = 0;
  const link = new NetworkLink({ roundTripMs: 100 }, () => now);
  const flow = link.openFlow();
  now = 1_000;
  link.stall('toServer', 500);
  const sendAt = (ms: number): number => {
    now = ms;
    return flow.send('toServer', 10).arrivesAt;
  };
  expect(flow.send('toClient', 10).arrivesAt).toBe(1_050);
  expect([1_000, 1_400, 1_600].map(sendAt)).toEqual([1_550, 1_550, 1_650]);
});

test('only a link with limited bandwidth splits writes into segments, of at least one packet', () => {
  const getSegmentBytes = (bitsPerSecond: number): number =>
    new NetworkLink({ bitsPerSecond }).openFlow().getSegmentBytes();
  expect([Infinity, 10e6, 56e3].map(getSegmentBytes)).toEqual([Infinity, 2_500, 1_460]);
});
