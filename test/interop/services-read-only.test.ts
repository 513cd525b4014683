/** What the app shows and does when the ensemble has lost its quorum, and its last server is read-only. */

import { expect, test } from 'vitest';
import { direct } from '../../src/app/contract/access.ts';
import type { ProfileDraft } from '../../src/app/contract/connections.ts';
import { nodeRandom } from '../../src/platform/runtime/node-random.ts';
import { nodeWays } from '../../src/platform/routes/node-way.ts';
import { apacheLauncher } from '../support/apache.ts';
import { embeddedLauncher } from '../support/embedded.ts';
import { Authority } from '../support/certificates.ts';
import { freePorts } from '../support/ports.ts';
import { describeWith } from '../support/requirements.ts';
import { startServers } from '../support/server-group.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { text } from '../unit/services/harness.ts';
import { startApp, until } from './services-app.ts';
import { NETTY, pemStores } from './tls-support.ts';

const READ_ONLY = ['-Dreadonlymode.enabled=true'];
const KINDS = {
  // Apache's server gives no read-only session without local ones.
  apache: {
    kind: 'apache',
    launcher: apacheLauncher,
    jvm: READ_ONLY,
    config: { localSessionsEnabled: 'true', localSessionsUpgradingEnabled: 'true' },
  },
  ours: { kind: 'embedded', launcher: embeddedLauncher, jvm: READ_ONLY, config: {} },
} as const;

interface Access {
  readonly config: (id: number) => Record<string, string>;
  readonly nameOf: (server: ServerHandle) => string;
  readonly access: ProfileDraft['access'];
}

const plain: Access = { config: () => ({}), nameOf: (server) => server.connectString, access: direct() };

async function secured(): Promise<Access> {
  const authority = new Authority();
  const certificate = authority.issue({
    subject: '/CN=server',
    names: 'DNS:zk1.example,DNS:zk2.example,DNS:zk3.example',
  });
  const ports = await freePorts(3);
  return {
    config: (id) => ({
      ...NETTY,
      ...pemStores(authority, certificate),
      'ssl.clientAuth': 'none',
      secureClientPort: String(ports[id - 1]),
    }),
    nameOf: ({ id }) => `zk${id}.example:2281`,
    access: {
      ...direct(),
      tls: { trustFile: authority.own.certificateFile, certificateFile: null, keyFile: null, accepted: [] },
      addresses: ports.map((port, index) => ({ name: `ZK${index + 1}.example`, address: `127.0.0.1:${port}` })),
    },
  };
}

describeWith(['java', 'zookeeper', 'openssl'], 'the app on what is left of an ensemble', () => {
  test.each(['apache', 'ours'] as const)(
    '%s: it says so, reads, and refuses to write, until there is a quorum again',
    async (kind) => {
      // Apache's over TLS, by names that only the connection knows: the search for a server that writes must go the same way.
      const { config, nameOf, access } = kind === 'apache' ? await secured() : plain;
      const member = KINDS[kind];
      const members = [1, 2, 3].map((id) => ({
        ...member,
        config: { maxSessionTimeout: '60000', ...member.config, ...config(id) },
      }));
      await using servers = await startServers({ name: kind, quorum: true, members });
      const names = [1, 2, 3].map((id) => nameOf(servers.server(id)));
      // The session has to outlive the outage, however long servers take to start.
      const draft = { canBeReadOnly: true, access, sessionTimeoutMs: 60_000 };
      await using app = startApp(undefined, undefined, undefined, nodeWays({ random: nodeRandom }));
      await app.call('settings.set', { clusterPollMs: 200 });
      const stateOf = async (id: string) =>
        (await app.call('connections.list', {})).find((each) => each.connectionId === id);
      const before = await app.open(names.join(), draft);
      const kept = { path: '/kept', acl: null, ttlMs: null, parents: false } as const;
      await app.call('node.create', { connectionId: before, ...kept, kind: 'persistent', data: text('x') });
      // With an ephemeral the session is the ensemble's, and no server's own.
      await app.call('node.create', { connectionId: before, ...kept, path: '/mine', kind: 'ephemeral', data: null });
      // Whoever is left must have it: a follower may be a moment behind.
      await until('all have it', async () => {
        const { servers: rows } = await app.call('cluster.status', { connectionId: before });
        return new Set(rows.map(({ zxid }) => zxid)).size === 1 && rows[0]?.zxid != null;
      });
      const sessionId = (await stateOf(before))?.sessionId;
      await Promise.all([1, 3].map((id) => servers.server(id).kill()));
      // One that led takes a moment to see that it is alone, and takes sessions until then.
      await until('who is left knows it', async () => (await servers.server(2).mode()) === 'read-only');

      const connectionId = await app.open(names.join(), draft);
      const at = { connectionId, path: '/kept' };
      expect(await stateOf(connectionId)).toMatchObject({ state: 'connectedReadOnly', server: names[1] });
      // No read-only server takes up a session of the ensemble: it waits for the quorum, and keeps what it has.
      expect(await stateOf(before)).toMatchObject({ state: 'connecting', sessionId });
      expect((await app.call('node.read', { ...at, watch: false })).data).toEqual(text('x'));
      // It has no leader to catch up with.
      expect(await app.fail('node.read', { ...at, watch: false, newest: true })).toMatchObject({ code: 'NotReadOnly' });
      expect(await app.fail('node.write', { ...at, data: text('y'), version: 0 })).toMatchObject({
        layer: 'session',
        code: 'NotReadOnly',
        hint: 'hint.noQuorum',
      });
      const { servers: rows } = await app.call('cluster.status', { connectionId });
      expect(rows.map(({ server, reach, role }) => [server, reach, role])).toEqual([
        [names[0], 'down', null],
        [names[1], 'up', 'read-only'],
        [names[2], 'down', null],
      ]);
      expect(rows.find(({ current }) => current)?.server).toBe(names[1]);

      await Promise.all([1, 3].map((id) => servers.server(id).start()));
      await until(
        'both connected',
        async () => (await app.call('connections.list', {})).every(({ state }) => state === 'connected'),
        40_000,
      );
      expect((await stateOf(before))?.sessionId).toBe(sessionId);
      expect(await app.call('node.write', { ...at, data: text('y'), version: 0 })).toMatchObject({ kind: 'written' });
      expect(await app.call('node.read', { ...at, watch: false, newest: true })).toMatchObject({
        data: text('y'),
        newest: true,
      });
      const asked = await app.call('requests.history', { connectionId, afterSeq: 0 });
      expect(asked.slice(-2).map(({ operation, result }) => [operation, result])).toEqual([
        ['sync', 'Ok'],
        ['getData', 'Ok'],
      ]);
      await until('no server is read-only', async () =>
        (await app.call('cluster.status', { connectionId })).servers.every(
          ({ role }) => role === 'leader' || role === 'follower',
        ),
      );
      await app.call('connections.close', { connectionId });
    },
    120_000,
  );
});
