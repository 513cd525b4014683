/** Tests the client against servers that have lost its session but do not report it as expired. */

import { expect, test } from 'vitest';
import { openWorld, type World } from './client-world.ts';
import { settle } from './fake-clock.ts';

/** Creates a client with a 9 s session that has seen zxid 50 and has just lost its connection. */
async function cutOff(): Promise<World> {
  const world = openWorld();
  const link = await world.accept();
  void world.zk.delete('/a', -1);
  await settle();
  link.reply(1, 50n, 0);
  link.drop();
  return world;
}

/**
 * Drops each handshake until the client sends a probe, which is a handshake with zxid 0.
 *
 * @returns The elapsed time in milliseconds.
 */
async function hangUpUntilAsked({ clock, net }: World): Promise<number> {
  for (let passedMs = 0; passedMs < 60_000; passedMs += 100) {
    await clock.advance(100);
    if (net.last.state !== 'opening') continue;
    net.last.open();
    if (net.last.greeting().lastZxidSeen === 0n) return passedMs + 100;
    net.last.drop();
  }
  throw new Error('never asked');
}

test('the session expires when the server replies with a different session id', async () => {
  const { zk, clock, accept } = await cutOff();
  await clock.advance(0);
  await accept({ sessionId: 0x2_0002n });
  expect(zk).toMatchObject({ state: 'expired', sessionId: 0x1_0001n });
});

test('the client probes for its session with zxid 0 after servers have dropped it for twice the session timeout', async () => {
  const world = await cutOff();
  expect(await hangUpUntilAsked(world)).toBeGreaterThanOrEqual(18_000);
  const [refused, asked] = world.net.links.slice(-2);
  expect([asked?.address, asked?.greeting().sessionId]).toEqual([refused?.address, 0x1_0001n]);
  asked?.welcome({ timeoutMs: 0, sessionId: 0n });
  expect(world.zk.state).toBe('expired');
});

test('the client closes a successful probe, and does not probe again before the session could expire', async () => {
  const world = await cutOff();
  const { zk, net, clock } = world;
  await hangUpUntilAsked(world);
  void zk.getData('/a').catch(() => undefined);
  const asked = net.last;
  asked.welcome();
  expect([zk.state, asked.state, asked.requests()]).toEqual(['connecting', 'closedByClient', []]);
  expect(await hangUpUntilAsked(world)).toBeGreaterThanOrEqual(18_000);

  // Servers without a quorum also drop the probe. The session resumes when they recover.
  net.last.drop();
  while (net.last.state !== 'opening') await clock.advance(100);
  expect((await world.accept()).greeting().lastZxidSeen).toBe(50n);
  expect(zk.state).toBe('connected');
});
