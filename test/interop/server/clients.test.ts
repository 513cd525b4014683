/** Tests kazoo's basic operations and the lifetime of sessions on our server. kazoo-suite.test.ts covers the recipes. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startEmbeddedStandalone, type ServerGroupHandle } from '../../support/embedded.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { startKazoo } from '../../support/kazoo.ts';
import { connectRaw } from '../../support/raw-client.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import { requestBodyEncoders } from './scenario.ts';

const jvm = ['-Dzookeeper.extendedTypesEnabled=true'];
/** The digest id of bob:bobsecret. */
const BOB = 'bob:WGAwC+XYxdw8bJ5K6KcPh8oL58U=';

describeWithPrerequisites(['kazoo'], 'kazoo', () => {
  let group: ServerGroupHandle;
  beforeAll(async () => {
    group = await startEmbeddedStandalone({ jvm });
  });
  afterAll(() => group?.stopAll());

  test('creates, reads, changes, deletes, with versions and ACLs', async () => {
    await using kazoo = await startKazoo(group.connectString, { auth: [['digest', 'bob:bobsecret']] });
    expect(await kazoo.create('/kz/a/b', 'deep', { makepath: true })).toBe('/kz/a/b');
    expect(await kazoo.create('/kz/seq-', '', { sequence: true })).toBe('/kz/seq-0000000001');
    expect(await kazoo.create('/kz/eph', '', { ephemeral: true })).toBe('/kz/eph');
    const protectedPath = await kazoo.create('/kz/own', 'mine', { acl: [{ perms: 31, scheme: 'digest', id: BOB }] });
    expect((await kazoo.getAcl(protectedPath)).acl).toEqual([{ perms: 31, scheme: 'digest', id: BOB }]);
    expect((await kazoo.set('/kz/a', 'x', 0)).version).toBe(1);
    await expect(kazoo.set('/kz/a', 'y', 0)).rejects.toThrow('BadVersionError');
    await expect(kazoo.delete('/kz/a')).rejects.toThrow('NotEmptyError');
    await expect(kazoo.create('/kz/a')).rejects.toThrow('NodeExistsError');
    expect(await kazoo.children('/kz')).toEqual(['a', 'eph', 'own', 'seq-0000000001']);
    expect((await kazoo.exists('/kz/eph'))?.ephemeralOwner).toBe(String(kazoo.sessionId));
    await using anonymous = await startKazoo(group.connectString);
    await expect(anonymous.get('/kz/own')).rejects.toThrow('NoAuthError');
    await expect(anonymous.exists('/kz/own')).rejects.toThrow('NoAuthError');
    await kazoo.delete('/kz', { recursive: true });
  });

  test('receives one event for each watch', async () => {
    await using watcher = await startKazoo(group.connectString);
    await using changer = await startKazoo(group.connectString);
    await changer.create('/watched', 'x');
    await watcher.watch('/watched', 'data');
    await watcher.watch('/watched', 'children');
    await watcher.watch('/not-yet', 'exists');
    await changer.create('/watched/c');
    await changer.set('/watched', 'y');
    await changer.create('/not-yet');
    await expect.poll(() => watcher.events.length).toBe(3);
    expect(watcher.events.map(({ type, path }) => `${type} ${path}`)).toEqual([
      'CHILD /watched',
      'CHANGED /watched',
      'CREATED /not-yet',
    ]);
  });

  test('keeps its session and its ephemerals after a disconnect', async () => {
    await using proxy = await startFaultProxy({ port: group.server(1).clientPort });
    await using kazoo = await startKazoo(`${proxy.host}:${proxy.port}`, { timeoutSeconds: 10 });
    await kazoo.create('/kept', '', { ephemeral: true });
    proxy.cut();
    const result = await kazoo.run(`
import time
for _ in range(200):
    try:
        result = [str(zk.client_id[0]), str(zk.exists('/kept').ephemeralOwner)]
        break
    except Exception:
        time.sleep(0.05)
`);
    expect(result).toEqual([String(kazoo.sessionId), String(kazoo.sessionId)]);
  });
});

describe('sessions', () => {
  test('expire within one tick after their timeout, and their ephemerals are deleted', async () => {
    await using group = await startEmbeddedStandalone({ config: { tickTime: '200' } });
    const server = group.server(1);
    const silent = await connectRaw(server.host, server.clientPort);
    const watcher = await connectRaw(server.host, server.clientPort);
    await watcher.connectSession({ timeoutMs: 4_000 });
    const { timeoutMs } = await silent.connectSession({ timeoutMs: 600 });
    expect(timeoutMs).toBe(600);
    // The timeout starts when the server receives the request, which is between these two times.
    const sentMs = performance.now();
    expect((await silent.request(1, requestBodyEncoders.create('/mine', '', 1))).err).toBe(0);
    const repliedMs = performance.now();
    await watcher.request(3, requestBodyEncoders.read('/mine', true));
    const event = await watcher.readFrame();
    const expiredMs = performance.now();
    expect(event.readInt32BE(16)).toBe(2);
    expect(expiredMs - sentMs).toBeGreaterThan(550);
    expect(expiredMs - repliedMs).toBeLessThan(600 + 200 + 400);
    await silent.closed;
    expect((await watcher.request(3, requestBodyEncoders.read('/mine'))).err).toBe(-101);
    watcher.destroy();
  });

  test('survive a restart of the server, as do their ephemerals', async () => {
    await using group = await startEmbeddedStandalone();
    const server = group.server(1);
    const before = await connectRaw(server.host, server.clientPort);
    const session = await before.connectSession({ timeoutMs: 8_000 });
    await before.request(1, requestBodyEncoders.create('/mine', '', 1));
    await server.kill();
    await server.start();
    const after = await connectRaw(server.host, server.clientPort);
    const again = await after.connectSession({
      timeoutMs: 8_000,
      sessionId: session.sessionId,
      password: session.password,
    });
    expect(again.sessionId).toBe(session.sessionId);
    expect((await after.request(3, requestBodyEncoders.read('/mine'))).err).toBe(0);
    expect((await after.request(-11)).err).toBe(0);
    const other = await connectRaw(server.host, server.clientPort);
    await other.connectSession();
    expect((await other.request(3, requestBodyEncoders.read('/mine'))).err).toBe(-101);
    other.destroy();
  });
});
