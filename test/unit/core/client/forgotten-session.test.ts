/** Tests the client against servers that have lost its session but do not report it as expired. */

import { expect, test } from 'vitest';
import { createClientFixture, type ClientFixture } from './client-fixture.ts';
import { flushPromises } from './fake-clock.ts';

/** Creates a client that has just lost its connection. Its session timeout is 9 s, and its last seen zxid is 50. */
async function createDisconnectedClient(): Promise<ClientFixture> {
  const fixture = createClientFixture();
  const link = await fixture.accept();
  void fixture.zk.delete('/a', -1);
  await flushPromises();
  link.reply(1, 50n, 0);
  link.drop();
  return fixture;
}

/**
 * Drops each handshake until the client sends a probe, which is a handshake with zxid 0.
 *
 * @returns The elapsed time in milliseconds.
 */
async function dropUntilProbe({ clock, net }: ClientFixture): Promise<number> {
  for (let elapsedMs = 0; elapsedMs < 60_000; elapsedMs += 100) {
    await clock.advance(100);
    if (net.last.state !== 'opening') continue;
    net.last.open();
    if (net.last.readConnectRequest().lastZxidSeen === 0n) return elapsedMs + 100;
    net.last.drop();
  }
  throw new Error('never asked');
}

test('the session expires when the server replies with a different session id', async () => {
  const { zk, clock, accept } = await createDisconnectedClient();
  await clock.advance(0);
  await accept({ sessionId: 0x2_0002n });
  expect(zk).toMatchObject({ state: 'expired', sessionId: 0x1_0001n });
});

test('the client probes for its session with zxid 0 after servers have dropped it for twice the session timeout', async () => {
  const fixture = await createDisconnectedClient();
  expect(await dropUntilProbe(fixture)).toBeGreaterThanOrEqual(18_000);
  const [refused, probe] = fixture.net.links.slice(-2);
  expect([probe?.address, probe?.readConnectRequest().sessionId]).toEqual([refused?.address, 0x1_0001n]);
  probe?.sendConnectResponse({ timeoutMs: 0, sessionId: 0n });
  expect(fixture.zk.state).toBe('expired');
});

test('the client closes a successful probe, and does not probe again before the session could expire', async () => {
  const fixture = await createDisconnectedClient();
  const { zk, net, clock } = fixture;
  await dropUntilProbe(fixture);
  void zk.getData('/a').catch(() => undefined);
  const probe = net.last;
  probe.sendConnectResponse();
  expect([zk.state, probe.state, probe.requests()]).toEqual(['connecting', 'closedByClient', []]);
  expect(await dropUntilProbe(fixture)).toBeGreaterThanOrEqual(18_000);

  // Servers without a quorum drop every handshake, including the probe with zxid 0. The session resumes when the
  // servers recover.
  net.last.drop();
  while (net.last.state !== 'opening') await clock.advance(100);
  expect((await fixture.accept()).readConnectRequest().lastZxidSeen).toBe(50n);
  expect(zk.state).toBe('connected');
});
