/**
 * Tests a client session across several servers: resuming it, and surviving the loss of its own server or of the
 * leader.
 */

import { connect, createServer, type AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { WatchedEvent } from '#core/client/api.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { SessionExpiredError } from '#core/model/errors.ts';
import { AddWatchMode } from '#core/model/watch.ts';
import { SERVER_TOPOLOGIES, type ServerGroupHandle } from '../../support/embedded.ts';
import { startApacheEnsemble } from '../../support/apache.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { describeWithPrerequisites } from '../../support/requirements.ts';
import {
  toUtf8Bytes,
  getErrorCode,
  defineSuiteForServerTopology,
  openTestClient,
  connectTestClient,
  createWatchRecorder,
  fromUtf8Bytes,
  waitForCondition,
} from './support.ts';

for (const topology of SERVER_TOPOLOGIES) {
  defineSuiteForServerTopology(topology, () => {
    let servers: ServerGroupHandle;
    let connectString: string;

    beforeAll(async () => {
      servers = await topology.start();
      connectString = servers.connectString;
    }, 120_000);
    afterAll(() => servers?.stopAll());

    test('resumes a session with its id and password, and rejects any other password', async () => {
      const first = await connectTestClient(connectString);
      const path = (await first.create('/taken-', null, { mode: CreateMode.EPHEMERAL_SEQUENTIAL })).path;
      const session = { id: first.sessionId, password: first.sessionPassword };
      first.abandon();
      const second = await connectTestClient(connectString, { session });
      expect(second.sessionId).toBe(session.id);
      await second.sync('/');
      expect(await second.getEphemerals('/')).toEqual([path]);

      const wrongPasswordClient = openTestClient(connectString, {
        session: { id: session.id, password: new Uint8Array(16) },
      });
      await expect(wrongPasswordClient.ready()).rejects.toBeInstanceOf(SessionExpiredError);
      expect(wrongPasswordClient.state).toBe('expired');
      // The rejected attempt must not affect the session.
      await waitForCondition(
        'the rightful handle is back',
        async () => (await getErrorCode(second.exists(path))) === 'fulfilled',
      );
      expect(second.sessionId).toBe(session.id);
    });

    test('connects to the IPv6 loopback address in brackets', async (context) => {
      const relay = createServer((socket) => {
        const upstream = connect(servers.server(1).clientPort, servers.server(1).host);
        socket.pipe(upstream).pipe(socket);
        for (const end of [socket, upstream]) end.on('error', () => end.destroy());
      });
      const listening = await new Promise<boolean>((resolve) => {
        relay.once('error', () => resolve(false));
        relay.listen(0, '::1', () => resolve(true));
      });
      if (!listening) {
        process.stderr.write('skipped: no IPv6 loopback on this machine\n');
        context.skip();
        return;
      }
      const { port } = relay.address() as AddressInfo;
      const zk = await connectTestClient(`[::1]:${port}/zookeeper`);
      expect(zk.server).toEqual({ host: '::1', port });
      expect((await zk.exists('/quota')).stat).not.toBeNull();
      await zk.close();
      relay.close();
    });

    test('resolves a host name and tries all of its addresses', async () => {
      // localhost may resolve to ::1 first, where no server listens.
      const zk = await connectTestClient(`localhost:${servers.server(1).clientPort}`);
      expect((await zk.exists('/')).stat).not.toBeNull();
      const unresolvable = openTestClient('no-such-host.invalid:2181');
      const reason = await new Promise<string | null>((resolve) =>
        unresolvable.stateChanges.on((change) => resolve(change.reason)),
      );
      expect(reason).toMatch(/^no-such-host\.invalid:2181: host name not found/);
    });

    if (topology.serverCount === 1) return;

    const victims = { 'the server it is on': 'own', 'the leader': 'leader' } as const;

    test.each(Object.keys(victims) as (keyof typeof victims)[])('a session survives the loss of %s', async (victim) => {
      const zk = await connectTestClient(servers.connectString, { sessionTimeoutMs: 10_000 });
      const base = (await zk.create('/killed-', toUtf8Bytes('before'), { mode: CreateMode.PERSISTENT_SEQUENTIAL }))
        .path;
      await zk.create(`${base}/mine`, null, { mode: CreateMode.EPHEMERAL });
      const id = zk.sessionId;
      const data = createWatchRecorder();
      const child = createWatchRecorder();
      const recursive = createWatchRecorder();
      await zk.getData(base, { watch: data.watcher });
      await zk.getChildren(base, { watch: child.watcher });
      // Up to ZooKeeper 3.8, a recursive watch replaces a child watch on the same path. So the recursive watch gets its
      // own path.
      await zk.create(`${base}/wide`, null);
      expect(child.lines.splice(0)).toHaveLength(1);
      await zk.getChildren(base, { watch: child.watcher });
      await zk.addWatch(`${base}/wide`, AddWatchMode.PERSISTENT_RECURSIVE, recursive.watcher);
      const states: string[] = [];
      zk.stateChanges.on((change) => states.push(change.state));

      const ownServer = servers.servers.find((each) => each.clientPort === zk.server?.port)!;
      const killed = victims[victim] === 'own' ? ownServer : await servers.leader();
      await killed.kill();
      onTestFinished(() => killed.start());
      // Retry the write until the remaining servers have a quorum and the writer is connected.
      const writer = await connectTestClient(
        servers.servers
          .filter((each) => each !== killed)
          .map((each) => each.connectString)
          .join(),
      );
      await waitForCondition(
        'a write goes through',
        async () => (await getErrorCode(writer.setData(base, toUtf8Bytes('after'), -1))) === 'fulfilled',
      );
      await waitForCondition('the session is connected', () => zk.state === 'connected');
      await waitForCondition('the change is seen', () => data.lines.length > 0);

      expect(zk.sessionId).toBe(id);
      expect(states).not.toContain('expired');
      expect(fromUtf8Bytes((await zk.getData(base)).data)).toBe('after');
      expect((await zk.exists(`${base}/mine`)).stat?.ephemeralOwner).toBe(id);
      await writer.create(`${base}/new`, null);
      await writer.create(`${base}/wide/new`, null);
      await waitForCondition('the recursive watch lives', () =>
        recursive.lines.includes(`NodeCreated ${base}/wide/new`),
      );
      await zk.sync(base);
      expect(data.lines).toEqual([`NodeDataChanged ${base}`]);
      expect(child.lines).toEqual([`NodeChildrenChanged ${base}`]);
    });

    test('successive writes get increasing zxids, and the client tracks the last one', async () => {
      const zk = await connectTestClient(servers.connectString);
      const zxids: bigint[] = [];
      const path = (await zk.create('/time-', null, { mode: CreateMode.PERSISTENT_SEQUENTIAL })).path;
      for (let i = 0; i < 50; i++) zxids.push((await zk.setData(path, toUtf8Bytes(String(i)), i)).stat.mzxid);
      expect([...zxids].sort((a, b) => (a < b ? -1 : 1))).toEqual(zxids);
      expect(zk.lastZxid).toBe(zxids.at(-1));
    });
  });
}

describeWithPrerequisites(['java', 'zookeeper'], 'two Apache servers after one is killed', () => {
  test('a read-only server without local sessions keeps one outstanding request, however often it is tried', async () => {
    await using group = await startApacheEnsemble({ servers: 2, jvm: ['-Dreadonlymode.enabled=true'] });
    const survivor = group.server(2);
    await group.server(1).kill();
    await waitForCondition('the last one is read-only', async () => (await survivor.mode()) === 'read-only');
    const countOutstanding = async () => Number(/Outstanding: (\d+)/.exec(await survivor.fourLetterWord('srvr'))?.[1]);
    const before = await countOutstanding();
    await using proxy = await startFaultProxy({ port: survivor.clientPort });
    const zk = openTestClient(proxy.connectString, { canBeReadOnly: true });
    await proxy.whenAccepted(5, 60_000);
    await zk.close();
    expect(await countOutstanding()).toBe(before + 1);
  });

  test(
    'a client with canBeReadOnly uses the read-only server until the quorum returns',
    { timeout: 120_000 },
    async () => {
      const group = await startApacheEnsemble({
        servers: 2,
        jvm: ['-Dreadonlymode.enabled=true'],
        // Without local sessions, a read-only server refuses every session.
        config: { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true' },
      });
      try {
        const plain = await connectTestClient(group.connectString, { sessionTimeoutMs: 10_000 });
        await plain.create('/ro', toUtf8Bytes('kept'));
        const events: WatchedEvent[] = [];
        await plain.close();
        await group.server(1).kill();
        await waitForCondition('the last one is read-only', async () => (await group.server(2).mode()) === 'read-only');

        const zk = openTestClient(group.connectString, { canBeReadOnly: true, sessionTimeoutMs: 10_000 });
        await zk.ready();
        expect(zk.state).toBe('connectedReadOnly');
        expect(fromUtf8Bytes((await zk.getData('/ro', { watch: (event) => events.push(event) })).data)).toBe('kept');
        expect(await getErrorCode(zk.setData('/ro', null, -1))).toBe('NotReadOnly');
        const readOnlySessionId = zk.sessionId;

        await group.server(1).start({ waitServing: false });
        await waitForCondition('a server that takes writes is found', () => zk.state === 'connected', 60_000);
        expect(zk.sessionId).not.toBe(readOnlySessionId);
        await zk.setData('/ro', toUtf8Bytes('new'), 0);
        expect(fromUtf8Bytes((await zk.getData('/ro')).data)).toBe('new');
      } finally {
        await group.stopAll();
      }
    },
  );
});
