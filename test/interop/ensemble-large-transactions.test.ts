/** Transactions that are longer than what members take for a packet: they must not cost an ensemble its quorum (ZOOKEEPER-4306). */

import { expect, test } from 'vitest';
import { startKazoo } from '../support/kazoo.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { bySuite } from '../support/soak.ts';
import { expectEqualTrees, expectNoMismatch, figure, until } from './ensemble-support.ts';
import { startWithLeader3, type Kind } from './quorum-support.ts';

/** Either way the paths add up to 3 MB, three times jute.maxbuffer. */
const SESSION_NODES = bySuite({ regular: 4_000, soak: 40_000 });
const NAME_LENGTH = 2_800_000 / SESSION_NODES;
const NODES_PER_MULTI = SESSION_NODES / 40;

/** Many ephemerals with long names, made through a follower. The session is closed when this resolves. */
async function comeAndGo(servers: ServersHandle, leaderId: number): Promise<void> {
  const follower = servers.servers.find(({ id }) => id !== leaderId);
  const kazoo = await startKazoo(follower?.connectString ?? '');
  await kazoo.create('/e', 'x');
  await kazoo.run(`
for part in range(${SESSION_NODES / NODES_PER_MULTI}):
    t = zk.transaction()
    for i in range(${NODES_PER_MULTI}):
        t.create('/e/%s-%05d' % ('n' * ${NAME_LENGTH}, part * ${NODES_PER_MULTI} + i), b'', ephemeral=True)
    t.commit()
`);
  const leader = await servers.leader();
  await until('they are there', async () => (await figure(leader, 'zk_ephemerals_count')) === SESSION_NODES);
  await kazoo.close();
}

const epochOf = async (servers: ServersHandle): Promise<string> =>
  /^Zxid: 0x(\w+)\w{8}$/m.exec(await (await servers.leader()).fourLetterWord('srvr'))?.[1] ?? '';

describeWith(['java', 'zookeeper', 'kazoo'], 'a session with more ephemerals than a transaction can name', () => {
  test.each([
    ['ours', ['embedded', 'embedded', 'embedded']],
    ['two of Apache’s that follow ours', ['apache', 'apache', 'embedded']],
  ] as const)(
    'is closed, and nobody elects anew: %s',
    async (_who, kinds: readonly Kind[]) => {
      await using servers = await startWithLeader3(kinds);
      const leader = await servers.leader();
      const epoch = await epochOf(servers);
      await comeAndGo(servers, leader.id);
      await until('they are gone everywhere', async () =>
        (await Promise.all(servers.servers.map((server) => figure(server, 'zk_ephemerals_count')))).every(
          (count) => count === 0,
        ),
      );
      expect(await epochOf(servers)).toBe(epoch);
      await expectEqualTrees(servers);
      await expectNoMismatch(servers);
    },
    180_000,
  );
});
