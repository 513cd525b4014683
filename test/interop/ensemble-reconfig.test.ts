/** Reconfiguration of a running ensemble, by zkCli's words, of our servers and in a mixture with Apache's. */

import { expect, test } from 'vitest';
import { KazooError, startKazoo } from '../support/kazoo.ts';
import { PlainSession } from '../support/plain-session.ts';
import { prepareReconfigurable, reconfig, type Kind } from '../support/reconfigurable.ts';
import { describeWith } from '../support/requirements.ts';
import type { ServerHandle } from '../support/server-process.ts';
import { isSoak } from '../support/soak.ts';
import { figure, treeOf, until, writeSome } from './ensemble-support.ts';
import { startApp } from './services-app.ts';

async function configOf(server: ServerHandle): Promise<string> {
  await using session = await PlainSession.open(server);
  await session.sync();
  return (await session.getData('/zookeeper/config')).data.toString();
}

/**
 * Removes a server through another one, and waits until one of the remaining voters (at most two) leads. If the
 * leader leaves, every client connection closes, and may do so just before or just after the reply. A session that is
 * opened before the handover is complete would lose its connection as well.
 */
async function remove(leaving: ServerHandle, at: ServerHandle, remaining: readonly ServerHandle[]): Promise<void> {
  await reconfig(at, '', String(leaving.id)).catch((error: unknown) => {
    if (!(error instanceof KazooError && error.kazooType === 'ConnectionLoss')) throw error;
  });
  await leaderOf(remaining);
  for (const server of remaining) expect(await configOf(server)).not.toContain(`server.${leaving.id}=`);
}

describeWith(['java', 'zookeeper', 'kazoo'], 'the app on an ensemble that is reconfigured', () => {
  test('its list of servers follows, the session goes on, and the saved connection waits for a click', async () => {
    await using group = await prepareReconfigurable({ kinds: ['apache', 'embedded', 'apache'], members: 3 });
    await Promise.all(group.servers.map((server) => server.start()));
    const leader = await leaderOf(group.servers);
    const [leaving, staying] = group.servers.filter((server) => server !== leader) as [ServerHandle, ServerHandle];
    const named = (...servers: ServerHandle[]): string[] => servers.map(({ connectString }) => connectString);
    await using app = startApp();
    await app.open(named(leaving, leader).join());
    const state = async () => (await app.call('connections.list', {}))[0];
    await until('the third is known', async () => (await state())?.servers.length === 3);
    const before = await state();
    expect(before?.ensemble).toMatchObject({ added: named(staying), removed: [] });

    await reconfig(leader, '', String(leaving.id));
    await until('it is gone', async () => (await state())?.servers.length === 2);
    await leaving.kill();
    await until('the session goes on', async () => (await state())?.state === 'connected');
    const after = await state();
    expect(after).toMatchObject({ sessionId: before?.sessionId, servers: named(leader, staying) });
    expect(after?.ensemble).toMatchObject({
      connectString: named(leader, staying).join(),
      added: named(staying),
      removed: named(leaving),
    });
  });
});

type Case = readonly [string, readonly Kind[]];

const CASES: Case[] = [['two of each', ['embedded', 'apache', 'embedded', 'apache']]];
if (isSoak) {
  CASES.push(
    ['four of ours', ['embedded', 'embedded', 'embedded', 'embedded']],
    ['two of each, the other way round', ['apache', 'embedded', 'apache', 'embedded']],
  );
}

describeWith(['java', 'zookeeper', 'kazoo'], 'a reconfiguration', () => {
  test.each(CASES)('%s: one joins, another leaves, the leader leaves', async (_name, kinds) => {
    await using group = await prepareReconfigurable({ kinds, members: 3 });
    const { servers, line } = group;
    const [first, second, third, fourth] = servers as [ServerHandle, ServerHandle, ServerHandle, ServerHandle];
    await Promise.all([first, second, third].map((server) => server.start()));
    await until('a leader', async () =>
      (await Promise.all([first, second, third].map((server) => server.mode()))).includes('leader'),
    );
    expect(await configOf(first)).toMatch(/version=1\d{8}$/);
    await writeSome(first, '/before', 20);

    await fourth.start({ waitServing: false });
    await until('the newcomer is in step', async () => (await fourth.mode()) === 'follower');
    const joined = await reconfig(first, line(4), '');
    expect(joined).toContain(line(4));
    await until('everybody has it', async () =>
      (await Promise.all(servers.map(configOf))).every((config) => config === joined),
    );
    await writeSome(fourth, '/with-four', 20);

    const leader = await leaderOf(servers);
    const follower = servers.find((server) => server !== leader) as ServerHandle;
    const left = await reconfig(leader, '', String(follower.id));
    expect(left).not.toContain(`server.${follower.id}=`);
    await follower.kill();
    const rest = servers.filter((server) => server !== follower);
    await writeSome(leader, '/with-three', 20);

    const successor = rest.find((server) => server !== leader) as ServerHandle;
    const two = rest.filter((server) => server !== leader);
    await remove(leader, successor, two);
    await leader.kill();
    await writeSome(successor, '/with-two', 20);
    for (const server of two) await server.restart({ waitServing: false });
    await until('both serve again', async () =>
      (await Promise.all(two.map((server) => server.mode()))).every((mode) => mode === 'leader' || mode === 'follower'),
    );
    for (const server of two) expect(await configOf(server)).not.toContain(`server.${leader.id}=`);
    await writeSome(successor, '/again', 5);
  });
});

describeWith(['java', 'zookeeper', 'kazoo'], 'a server that begins alone, as operators make ensembles', () => {
  test.each([
    ['ours', 'participant', ['embedded', 'apache', 'embedded']],
    ['Apache’s', 'observer', ['apache', 'embedded', 'embedded']],
  ] as const)(
    '%s: two join that call themselves %s, and all but the last leave, with writes all the time',
    async (_name, newcomer, kinds) => {
      await using group = await prepareReconfigurable({ kinds, members: 1, newcomer });
      const { servers, line } = group;
      const [first, ...others] = servers as [ServerHandle, ...ServerHandle[]];
      await first.start();
      expect(await configOf(first)).toBe(`${line(1)}\nversion=100000000`);
      for (const server of others) {
        await server.start();
        expect(await reconfig(first, line(server.id), '')).toContain(line(server.id));
        await until('it follows', async () => (await server.mode()) === 'follower');
        await writeSome(server, `/with-${server.id}`, 20);
      }
      await expectSameTree(servers);
      const last = others[1] as ServerHandle;
      for (const server of [first, others[0] as ServerHandle]) {
        await remove(
          server,
          last,
          servers.filter(({ id }) => id > server.id),
        );
        await server.kill();
        await writeSome(last, `/without-${server.id}`, 20);
      }
      expect([await last.mode(), (await configOf(last)).split('\n')[0]]).toEqual(['leader', line(3)]);
    },
  );
});

describeWith(['java', 'zookeeper', 'kazoo'], 'a follower', () => {
  const cases: Case[] = [
    ['of Apache’s among ours', ['embedded', 'embedded', 'embedded', 'apache']],
    ['of ours among both', ['embedded', 'apache', 'embedded', 'embedded']],
  ];
  if (isSoak) {
    cases.push(
      ['of ours', ['embedded', 'embedded', 'embedded', 'embedded']],
      ['of Apache’s', ['apache', 'apache', 'apache', 'apache']],
      ['of ours among Apache’s', ['apache', 'apache', 'apache', 'embedded']],
    );
  }
  test.each(cases)('%s keeps its clients when it gets a vote and when it loses it', async (_name, kinds) => {
    await using group = await prepareReconfigurable({ kinds, members: 3 });
    const { servers, line } = group;
    const fourth = servers[3] as ServerHandle;
    const voters = servers.slice(0, 3);
    await Promise.all(voters.map((server) => server.start()));
    const leader = await leaderOf(voters);
    await fourth.start({ waitServing: false });
    await until('the newcomer is in step', async () => (await fourth.mode()) === 'follower');
    // zk_synced_followers includes followers without a vote.
    expect(await figure(leader, 'zk_synced_non_voting_followers')).toBe(1);
    expect(await figure(leader, 'zk_synced_followers')).toBe(3);
    await using session = await startKazoo(fourth.connectString);
    await session.run('states = []\nzk.add_listener(lambda state: states.append(str(state)) and None)');
    for (const [joining, leaving] of [
      [line(4), ''],
      ['', '4'],
    ] as const) {
      const config = await reconfig(leader, joining, leaving);
      await session.run("zk.sync('/')");
      expect(await configOf(fourth)).toBe(config);
      await writeSome(fourth, joining === '' ? '/without-a-vote' : '/with-a-vote', 5);
    }
    expect(await session.run('result = states')).toEqual([]);
  });
});

describeWith(['java', 'zookeeper', 'kazoo'], 'an observer', () => {
  const cases: Case[] = [
    ['Apache’s among ours', ['embedded', 'embedded', 'embedded', 'apache']],
    ['ours among both', ['embedded', 'apache', 'apache', 'embedded']],
  ];
  if (isSoak) cases.push(['ours among Apache’s', ['apache', 'apache', 'apache', 'embedded']]);
  test.each(cases)(
    '%s: joins, becomes a voter that counts, and an observer again, with a session on it',
    async (_name, kinds) => {
      await using group = await prepareReconfigurable({
        kinds,
        members: 3,
        newcomer: 'observer',
        config: { maxSessionTimeout: '60000' },
      });
      const { servers, line } = group;
      const fourth = servers[3] as ServerHandle;
      const voters = servers.slice(0, 3);
      await Promise.all(voters.map((server) => server.start()));
      const leader = await leaderOf(voters);
      await writeSome(leader, '/before', 20);
      await fourth.start();
      expect(await reconfig(leader, line(4, 'observer'), '')).toContain(line(4, 'observer'));
      await until('it observes', async () => (await fourth.mode()) === 'observer');
      await using session = await startKazoo(fourth.connectString, { timeoutSeconds: 60 });
      await session.create('/mine', '', { ephemeral: true });

      expect(await reconfig(leader, line(4), '')).toContain(line(4));
      await until('it follows', async () => (await fourth.mode()) === 'follower');
      // Of four voters three must agree: without another of them, nothing is written but with the new one.
      const other = voters.find((server) => server !== leader) as ServerHandle;
      await other.kill();
      await writeSome(fourth, '/with-its-vote', 20);
      await until('the session is back', async () => (await session.exists('/mine').catch(() => null)) !== null);
      expect((await session.get('/mine')).stat.ephemeralOwner).toBe(String(session.sessionId));
      await other.start();

      await reconfig(leader, line(4, 'observer'), '');
      await until('it observes again', async () => (await fourth.mode()) === 'observer');
      await writeSome(fourth, '/observed', 20);
      await until('the session is back', async () => (await session.exists('/mine').catch(() => null)) !== null);
      await expectSameTree(servers);
    },
  );
});

async function expectSameTree(servers: readonly ServerHandle[]): Promise<void> {
  const [first, ...others] = await Promise.all(servers.map((server) => treeOf(server)));
  for (const other of others) expect(other).toEqual(first);
  for (const server of servers)
    expect(await figure(server, 'zk_digest_mismatches_count'), `server ${server.id}`).toBe(0);
}

async function leaderOf(servers: readonly ServerHandle[]): Promise<ServerHandle> {
  let leader: ServerHandle | undefined;
  await until('one of the servers leads', async () => {
    const modes = await Promise.all(servers.map((server) => server.mode()));
    leader = servers[modes.indexOf('leader')];
    return leader !== undefined;
  });
  return leader as ServerHandle;
}
