/** Tests the app's services on three real Apache ZooKeeper servers: roles, lag, and the loss of the leader. */

import { afterAll, beforeAll, expect, test } from 'vitest';
import { startApacheEnsemble } from '../../support/apache.ts';
import { describeWithPrerequisites, requirePrerequisites } from '../../support/requirements.ts';
import type { ServerGroupHandle } from '../../support/server-group.ts';
import { toUtf8Bytes } from '../../unit/app/shared/service/service-harness.ts';
import { startInteropApp, pollUntilValueAvailable, type InteropTestApp } from './app.ts';

describeWithPrerequisites(['java', 'zookeeper'], 'services on three Apache servers', () => {
  let apache: ServerGroupHandle;
  let app: InteropTestApp;

  beforeAll(async () => {
    // By default, servers allow only `srvr`.
    apache = await startApacheEnsemble({
      servers: 3,
      config: { '4lw.commands.whitelist': 'srvr', maxSessionTimeout: '60000' },
    });
    app = startInteropApp();
  });
  afterAll(async () => {
    await app?.close();
    await apache?.stopAll();
  });

  test('reports roles, epochs and lag, and keeps the session and its data when the leader is killed', async () => {
    await app.call('settings.set', { clusterPollMs: 200 });
    const connectionId = await app.open(apache.connectString);
    const target = { connectionId, path: '/survives' };
    await app.call('node.create', {
      ...target,
      kind: 'ephemeral',
      data: toUtf8Bytes('before'),
      acl: null,
      ttlMs: null,
      parents: false,
    });
    await app.call('watches.add', { ...target, kind: 'persistent' });

    const status = await app.call('cluster.status', { connectionId });
    expect(status.servers.map(({ role }) => role).sort()).toEqual(['follower', 'follower', 'leader']);
    expect(status.servers.map(({ server }) => server).join()).toBe(apache.connectString);
    for (const server of status.servers) {
      expect(server).toMatchObject({
        reach: 'up',
        version: requirePrerequisites('zookeeper').zookeeper.version,
        refused: ['mntr'],
        failure: null,
        watchCount: null,
      });
      expect(server.roundTripMs).toBeGreaterThanOrEqual(0);
      expect(server.nodeCount).toBeGreaterThanOrEqual(5);
    }
    const [state] = await app.call('connections.list', {});
    expect(status.servers.filter(({ current }) => current).map(({ server }) => server)).toEqual([state?.server]);
    const leaderRow = status.servers.find(({ role }) => role === 'leader');
    expect(leaderRow?.lag).toBe(0);

    await app.call('cluster.watch', { connectionId, on: true });
    const leader = await apache.leader();
    expect(leaderRow?.server).toBe(leader.connectString);
    await leader.kill();
    const after = await pollUntilValueAvailable(
      'a new leader in the panel',
      () =>
        app
          .getEvents('cluster.changed')
          .findLast(({ servers }) =>
            servers.some(({ role, server }) => role === 'leader' && server !== leader.connectString),
          ),
      40_000,
    );
    expect(after.servers.find(({ server }) => server === leader.connectString)).toMatchObject({
      reach: 'down',
      role: null,
      failure: { layer: 'socket' },
    });
    const newEpoch = after.servers.find(({ role }) => role === 'leader')?.epoch ?? 0;
    expect(newEpoch).toBeGreaterThanOrEqual(leaderRow?.epoch ?? 0);

    const reconnected = await pollUntilValueAvailable('connected again', async () => {
      const [each] = await app.call('connections.list', {});
      return each?.state === 'connected' && each.server !== leader.connectString ? each : null;
    });
    expect(reconnected.sessionId).toBe(state?.sessionId);
    expect((await app.call('node.read', { ...target })).data).toEqual(toUtf8Bytes('before'));
    expect(await app.call('node.write', { ...target, data: toUtf8Bytes('after'), version: 0 })).toMatchObject({
      kind: 'written',
    });
    await pollUntilValueAvailable('the watch', async () =>
      (await app.call('feed.history', { connectionId, afterSeq: 0 })).find(({ type }) => type === 'NodeDataChanged'),
    );
    expect((await app.call('watches.list', { connectionId }))[0]).toMatchObject({ path: '/survives', ended: null });

    await leader.start();
    await pollUntilValueAvailable(
      'three servers up again',
      () =>
        app
          .getEvents('cluster.changed')
          .at(-1)
          ?.servers.every(({ reach }) => reach === 'up'),
      40_000,
    );
    await app.call('cluster.watch', { connectionId, on: false });
    const statusEvents = app.getEvents('cluster.changed');
    expect(new Set(statusEvents.map(({ atMs }) => atMs)).size).toBeGreaterThan(3);
    await app.call('connections.close', { connectionId });
  }, 180_000);

  test('reports a lost quorum, holds requests, and resumes the session when the quorum returns', async () => {
    // A request waits only as long as the session timeout, which must therefore cover the restart of two JVMs.
    const connectionId = await app.open(apache.connectString, { sessionTimeoutMs: 60_000 });
    const leader = await apache.leader();
    const [survivor, ...others] = apache.servers.filter((server) => server !== leader);
    await Promise.all([leader, ...others].map((server) => server.kill()));
    const status = await pollUntilValueAvailable(
      'the survivor is silent',
      async () => {
        const { servers } = await app.call('cluster.status', { connectionId });
        return servers.find(({ server, reach }) => server === survivor?.connectString && reach === 'silent');
      },
      40_000,
    );
    expect(status.failure?.message).toContain('running but has not joined the quorum');
    await pollUntilValueAvailable(
      'connecting',
      async () => (await app.call('connections.list', {}))[0]?.state === 'connecting',
    );
    const before = (await app.call('connections.list', {}))[0]?.sessionId;
    const waiting = app.call('node.stat', { connectionId, path: '/' });
    await Promise.all([leader, ...others].map((server) => server.start()));
    expect(await waiting).not.toBeNull();
    expect((await app.call('connections.list', {}))[0]?.sessionId).toBe(before);
    await app.call('connections.close', { connectionId });
  }, 180_000);
});
