import { expect, test } from 'vitest';
import { OPEN_ACL } from '../../../../src/core/model/acl.ts';
import { sessionsTable, sessionText } from '../../../../src/features/sessions/cli/text.ts';
import { sayingOf, whoOf } from '../../../../src/features/sessions/service/who-of.ts';
import { parseCons } from '../../../../src/app/service/server-queries/parse-cons.ts';
import { createHarness, text, type Harness } from '../harness.ts';
import { answerOf } from './answers.ts';

const srvr = (role: string, connections: number): string =>
  `Zookeeper version: 3.8.0-x, built on now\nConnections: ${connections}\nMode: ${role}\nNode count: 12\n`;
const SERVERS = { 'zk1:2181': 'member-1', 'zk2:2181': 'member-3' } as const;
const WORDS = ['cons', 'dump', 'wchs', 'wchc', 'wchp'];
const LINE = '4lw.commands.whitelist=srvr,ruok,mntr,cons,dump,wchs,conf,envi,dirs';

/** Two of three servers; those words that are not allowed are refused as Apache's server does. */
function answering(h: Harness, allowed: readonly string[]): void {
  for (const [server, place] of Object.entries(SERVERS)) {
    h.words.set(`${server} srvr`, srvr(place === 'member-3' ? 'leader' : 'follower', 2));
    for (const word of WORDS)
      h.words.set(
        `${server} ${word}`,
        allowed.includes(word)
          ? answerOf('apache-3.9.5', place, word)
          : `${word} is not executed because it is not in the whitelist.\n`,
      );
  }
}

test('one table over all servers: who, where, what is theirs, and how many a second', async () => {
  const h = createHarness();
  answering(h, WORDS);
  const connectionId = await h.open();
  const first = await h.call('sessions.list', { connectionId });
  expect(first).toMatchObject({ nodesBy: 'servers', setting: null, more: 0, dumpLeft: false, watchesAtMs: null });
  expect(first.servers.map(({ toldBy, connections }) => [toldBy, connections])).toEqual([
    ['cons', 2],
    ['cons', 2],
  ]);
  expect(
    first.sessions.map(({ server, who, ephemerals, connected, perSecond }) => [
      server,
      who,
      ephemerals,
      connected,
      perSecond,
    ]),
  ).toEqual(
    expect.arrayContaining([
      ['zk1:2181', null, 2, true, null],
      ['zk2:2181', 'Kafka broker 2', 1, true, null],
    ]),
  );
  const broker = first.sessions.find(({ who }) => who !== null);
  expect(await h.call('sessions.belongings', { connectionId, session: broker?.session ?? 0n })).toEqual({
    nodes: ['/brokers/ids/2'],
    watched: null,
  });

  const cons = answerOf('apache-3.9.5', 'member-3', 'cons');
  h.words.set(
    'zk2:2181 cons',
    cons.replace(/recved=(\d+),sent=(\d+),sid/, (_all, count: string) => `recved=${Number(count) + 50},sent=1,sid`),
  );
  await h.clock.advance(10_000);
  expect(await h.call('sessions.watches', { connectionId })).toMatchObject({ watches: 4 });
  const second = await h.call('sessions.list', { connectionId });
  expect(second.sessions[0]).toMatchObject({ who: 'Kafka broker 2', perSecond: 5, watches: 3 });
  expect(h.asked.filter((each) => each.endsWith('wchc'))).toHaveLength(2);
});

test('servers as Apache ships them: owners and machines from the nodes, the server from the id, and the line that is missing', async () => {
  const h = createHarness();
  answering(h, []);
  h.ensemble.put(
    '/zookeeper/config',
    'server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;2181',
  );
  h.ensemble.put('/locks', null);
  h.ensemble.put('/locks/a', null);
  h.ensemble.add('/locks/a/lock-0000000001', text('10.0.5.17'), OPEN_ACL, 0x200000000000041n);
  h.ensemble.put('/other', null);
  h.ensemble.add('/other/x', text('worker-3'), OPEN_ACL, 0x100000000000042n);
  const connectionId = await h.open();
  const report = await h.call('sessions.list', { connectionId });
  expect(report).toMatchObject({ nodesBy: 'reading', looked: ['/locks'], setting: LINE });
  expect(report.sessions).toMatchObject([
    {
      session: 0x200000000000041n,
      says: '10.0.5.17',
      beganOn: 'zk2:2181',
      server: null,
      connected: null,
      ephemerals: 1,
    },
  ]);
  const asked = h.asked.length;
  const reads = h.client.counts.get('getData');
  await h.call('sessions.list', { connectionId });
  expect(h.asked.slice(asked)).toEqual(['zk1:2181 srvr', 'zk2:2181 srvr']);
  expect(h.client.counts.get('getData')).toBe(reads);
  const further = await h.call('sessions.list', { connectionId, further: true });
  expect(further.sessions.map(({ who }) => who)).toContain('worker-3');
});

test('an AdminServer tells the same where no four-letter word does', async () => {
  const h = createHarness();
  answering(h, []);
  for (const [server, place] of Object.entries(SERVERS)) {
    for (const command of ['connections', 'dump', 'watches'])
      h.words.set(`${server.replace('2181', '8080')} ${command}`, answerOf('apache-3.9.5', place, `${command}.http`));
  }
  const connectionId = await h.open();
  const report = await h.call('sessions.list', { connectionId });
  expect(report).toMatchObject({
    nodesBy: 'servers',
    setting: null,
    servers: [{ toldBy: 'adminServer' }, { toldBy: 'adminServer' }],
  });
  expect(report.sessions.map(({ ephemerals }) => ephemerals).toSorted()).toEqual([1, 2]);
  expect(await h.call('sessions.watches', { connectionId })).toMatchObject({ watches: 4 });
});

test('whose a node is and who watches it; on a node of nobody it says so', async () => {
  const h = createHarness();
  answering(h, WORDS);
  const owner = parseCons(answerOf('apache-3.9.5', 'member-3', 'cons'))?.find(({ session }) => session !== null);
  h.ensemble.put('/brokers', null);
  h.ensemble.put('/brokers/ids', null);
  h.ensemble.add('/brokers/ids/2', text('{"host":"10.0.5.18"}'), OPEN_ACL, owner?.session ?? 0n);
  const connectionId = await h.open();
  const people = await h.call('sessions.who', { connectionId, path: '/brokers/ids/2', watchers: true });
  expect(people.owner).toMatchObject({
    who: 'Kafka broker 2',
    address: owner?.address,
    server: 'zk2:2181',
    says: '10.0.5.18',
    nodes: ['/brokers/ids/2'],
  });
  expect(people.watchers?.map(({ address }) => address)).toContain(owner?.address);
  expect(await h.call('sessions.who', { connectionId, path: '/brokers', watchers: false })).toMatchObject({
    owner: null,
    watchers: null,
    setting: null,
  });
});

test('a name from a value is short and plain, an address is a machine', () => {
  expect(sayingOf(text('10.0.3.7:4711'))).toEqual({ name: null, machine: '10.0.3.7' });
  expect(sayingOf(text('worker-3 (holds it)'))).toEqual({ name: 'worker-3 (holds it)', machine: null });
  expect(sayingOf(text('{"address":"a.example","port":1}'))).toEqual({ name: null, machine: 'a.example' });
  expect(sayingOf(new Uint8Array([0, 1, 0, 1]))).toEqual({ name: null, machine: null });
  expect(whoOf(['/kafka/controller', '/kafka/brokers/ids/7'], undefined)).toBe('Kafka broker 7');
  expect(whoOf(['/services/checkout/0c6e'], { name: 'x', machine: null })).toBe('checkout');
});

test('a refused command is tried again after 30 seconds', async () => {
  const h = createHarness();
  answering(h, []);
  const connectionId = await h.open();
  const listSources = async (): Promise<unknown[]> =>
    (await h.call('sessions.list', { connectionId })).servers.map(({ toldBy }) => toldBy);
  expect(await listSources()).toEqual([null, null]);
  answering(h, WORDS);
  await h.clock.advance(29_000);
  expect(await listSources()).toEqual([null, null]);
  await h.clock.advance(1_000);
  expect(await listSources()).toEqual(['cons', 'cons']);
});

test('a name guessed from a path is labelled, and a list of znodes without dump is marked as partial', async () => {
  const h = createHarness();
  answering(h, []);
  for (const path of ['/hbase', '/hbase/rs', '/locks']) h.ensemble.put(path, null);
  h.ensemble.add('/hbase/rs/rs1,16020,1', null, OPEN_ACL, 7n);
  h.ensemble.add('/locks/lock-1', text('worker-3'), OPEN_ACL, 8n);
  const report = await h.call('sessions.list', { connectionId: await h.open() });
  expect(sessionsTable(report)).toContain('HBase region server rs1 [inferred]');
  expect(sessionsTable(report)).toMatch(/worker-3 +unknown/);
  const session = report.sessions[0] ?? expect.unreachable();
  expect(sessionText(session, session.nodes, null, 0)).toContain('may be incomplete');
  expect(sessionText({ ...session, countsAllEphemerals: true }, session.nodes, null, 0)).toMatch(/rs1,16020,1\n$/);
});
