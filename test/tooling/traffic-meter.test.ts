/** The production rig's record of requests and replies, and the back-pressure of its link. */

import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { OpCode } from '#core/wire/op-code.ts';
import { startFaultProxy } from '../support/fault-proxy.ts';
import { NetworkLink } from '../support/network-link.ts';
import { juteEncoders } from '../support/raw-client.ts';
import { TrafficMeter } from '../support/traffic-meter.ts';

const { int, bool, string } = juteEncoders;
const frame = (...parts: Buffer[]): Buffer => Buffer.concat([int(Buffer.concat(parts).length), ...parts]);
const reply = (xid: number, bytes: number): Buffer => frame(int(xid), Buffer.alloc(bytes - 8));
const readPart = (path: string): Buffer[] => [int(OpCode.getData), bool(false), int(-1), string(path), bool(false)];

test.each([1, 7, 10_000])('the meter matches replies to requests in chunks of %i bytes', (step) => {
  const meter = new TrafficMeter();
  using recording = meter.record();
  const tap = meter.openTap();
  const sent = Buffer.concat([
    frame(Buffer.alloc(45)),
    frame(int(1), int(OpCode.getChildren2), string('/a'), bool(true)),
    frame(int(2), int(OpCode.multiRead), ...readPart('/b'), ...readPart('/c'), int(-1), bool(true), int(-1)),
    frame(int(-2), int(OpCode.ping)),
  ]);
  const received = Buffer.concat([reply(0, 41), reply(-1, 30), reply(1, 100), reply(2, 900).subarray(0, 50)]);
  for (let at = 0; at < sent.length; at += step) tap.onSent(sent.subarray(at, at + step));
  for (let at = 0; at < received.length; at += step) tap.onReceived(received.subarray(at, at + step));
  const status = meter.openTap();
  status.onSent(Buffer.from('srvr'));
  status.onReceived(Buffer.from('Mode: leader'));

  expect(
    recording.exchanges.map((one) => [one.operation, one.paths, one.replyBytes, one.repliedAt !== undefined]),
  ).toEqual([
    ['connect', [], 41, true],
    ['getChildren2', ['/a'], 100, true],
    ['multiRead', ['/b', '/c'], 900, false],
    ['ping', [], 0, false],
    ['notification', [], 30, true],
    ['srvr', [], 12, true],
  ]);
  expect(recording).toMatchObject({ bytesToServer: sent.length + 4, bytesToClient: received.length + 12 });
});

test('a narrow link reads from the server only as fast as it delivers', async () => {
  const server = createServer((socket) => socket.on('error', () => {}).write(Buffer.alloc(8e6))).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const link = new NetworkLink({ bitsPerSecond: 8e6 });
  await using proxy = await startFaultProxy({ port: (server.address() as AddressInfo).port }, { link });
  connect(proxy.port, proxy.host)
    .on('error', () => {})
    .resume();
  await expect.poll(() => proxy.counters().bytesToClient, { timeout: 20_000 }).toBeGreaterThan(200_000);
  // Each millisecond of this delay stands for 1 kB that the link has accepted.
  expect(link.openFlow().send('toClient', 0).arrivesAt - performance.now()).toBeLessThan(200);
});
