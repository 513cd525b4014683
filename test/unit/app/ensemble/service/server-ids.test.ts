/**
 * Tests how servers are matched with ensemble members when all run on one host and the `server.N` lines have no client
 * port. The `conf` command then supplies each server's id.
 */

import { expect, test } from 'vitest';
import { createServiceHarness, type ServiceHarness } from '../../shared/service/service-harness.ts';

const SERVERS = ['127.0.0.1:2181', '127.0.0.1:2182', '127.0.0.1:2183'] as const;
const CONFIG = [1, 2, 3].map((id) => `server.${id}=127.0.0.1:288${id}:388${id}:participant`).join('\n');

/**
 * Opens a connection to a fake ensemble whose servers report their ids through `conf`.
 *
 * @param ids The id of each server, or null for a server that refuses `conf`.
 */
async function openEnsemble(ids: readonly (number | null)[]): Promise<{ h: ServiceHarness; connectionId: string }> {
  const h = createServiceHarness();
  h.ensemble.put('/zookeeper/config', `${CONFIG}\nversion=0`);
  for (const [index, server] of SERVERS.entries()) {
    const mode = index === 0 ? 'leader' : 'follower';
    const id = ids[index] ?? null;
    h.commandReplies.set(`${server} srvr`, `Zookeeper version: 3.8.0-x, built on now\nConnections: 1\nMode: ${mode}\n`);
    h.commandReplies.set(`${server} cons`, ' /127.0.0.1:5000[0](queued=0,recved=1,sent=0)\n\n');
    h.commandReplies.set(
      `${server} conf`,
      id === null ? 'conf is not executed because it is not in the whitelist.\n' : `serverId=${id}\n`,
    );
  }
  return { h, connectionId: await h.open({ connectString: SERVERS.join(',') }) };
}

test.each([
  ['every server reports its id', [3, 1, 2], [SERVERS[1], SERVERS[2], SERVERS[0]], null],
  ['one server refuses conf', [1, 2, null], [SERVERS[0], SERVERS[1], null], 'membersMissing'],
  ['two addresses lead to one server', [1, 2, 2], [SERVERS[0], SERVERS[1], null], 'membersMissing'],
  ['one server is not a member', [1, 2, 9], [SERVERS[0], SERVERS[1], null], 'membersMissing'],
])('Health and Sessions match the same members if %s', async (_condition, ids, servers, gap) => {
  const { h, connectionId } = await openEnsemble(ids);
  const { members } = await h.call('cluster.status', { connectionId });
  expect(members?.map(({ server }) => server)).toEqual(servers);
  expect((await h.call('sessions.list', { connectionId })).gap).toBe(gap);
});

test('the poll samples each id four times to detect a balancer, keeps it while the server is down, and queries it again after a restart', async () => {
  const { h, connectionId } = await openEnsemble([1, 2, 3]);
  const readMembers = async (): Promise<unknown> =>
    (await h.call('cluster.status', { connectionId })).members?.map(({ server }) => server);
  const countQueries = (): number => h.sentCommands.filter((line) => line.endsWith(' conf')).length;
  await readMembers();
  const srvr = h.commandReplies.get(`${SERVERS[2]} srvr`) ?? expect.unreachable();
  h.commandReplies.delete(`${SERVERS[2]} srvr`);
  expect([await readMembers(), countQueries()]).toEqual([SERVERS, 12]);
  h.commandReplies.set(`${SERVERS[2]} srvr`, srvr);
  expect([await readMembers(), countQueries()]).toEqual([SERVERS, 13]);
});
