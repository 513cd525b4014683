import { expect, test } from 'vitest';
import { OPEN_ACL } from '#core/model/acl.ts';
import {
  formatSessionsTable,
  formatSessionDetails,
  formatSessionTableNotes,
} from '#features/sessions/cli/format-sessions.ts';
import { parseClientIdentityHint, guessClientName } from '#features/sessions/service/client-name.ts';
import { parseCons } from '#app/ensemble/service/queries/parse-cons.ts';
import {
  createServiceHarness,
  toUtf8Bytes,
  type ServiceHarness,
} from '#test/unit/app/shared/service/service-harness.ts';
import { readRecordedReply } from './recorded-replies.ts';
import { describeIncompleteReasons } from '#core/model/completeness.ts';
import { MAX_AUTOMATIC_SCAN_NODES } from '#features/sessions/service/query-clients.ts';

const srvr = (role: string, connections: number, nodes: number): string =>
  `Zookeeper version: 3.8.0-x, built on now\nConnections: ${connections}\nMode: ${role}\nNode count: ${nodes}\n`;
const SERVERS = { 'zk1:2181': 'member-1', 'zk2:2181': 'member-3' } as const;
const FOUR_LETTER_COMMANDS = ['cons', 'dump', 'wchs', 'wchc', 'wchp'];
const WHITELIST_SETTING = '4lw.commands.whitelist=srvr,ruok,mntr,cons,dump,wchs,conf,envi,dirs';

/**
 * Stubs two of the ensemble's three servers. A four-letter command that is not in `allowed` gets the same "not in the
 * whitelist" reply that Apache's server sends.
 */
function stubServers(h: ServiceHarness, allowed: readonly string[], nodes = 12): void {
  for (const [server, member] of Object.entries(SERVERS)) {
    h.commandReplies.set(`${server} srvr`, srvr(member === 'member-3' ? 'leader' : 'follower', 2, nodes));
    for (const command of FOUR_LETTER_COMMANDS)
      h.commandReplies.set(
        `${server} ${command}`,
        allowed.includes(command)
          ? readRecordedReply('apache-3.9.5', member, command)
          : `${command} is not executed because it is not in the whitelist.\n`,
      );
  }
}

test("the session list merges all servers, with each client's name, server, znodes and request rate", async () => {
  const h = createServiceHarness();
  stubServers(h, FOUR_LETTER_COMMANDS);
  const connectionId = await h.open();
  const first = await h.call('sessions.list', { connectionId });
  expect(first).toMatchObject({
    nodesBy: 'servers',
    setting: null,
    more: 0,
    incomplete: [],
    isScanDue: false,
    watchesAtMs: null,
  });
  expect(first.servers.map(({ listSource, connections }) => [listSource, connections])).toEqual([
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
  expect(await h.call('sessions.paths', { connectionId, session: broker?.session ?? 0n })).toEqual({
    nodes: ['/brokers/ids/2'],
    watched: null,
  });

  const cons = readRecordedReply('apache-3.9.5', 'member-3', 'cons');
  h.commandReplies.set(
    'zk2:2181 cons',
    cons.replace(/recved=(\d+),sent=(\d+),sid/, (_all, count: string) => `recved=${Number(count) + 50},sent=1,sid`),
  );
  await h.clock.advance(10_000);
  expect(await h.call('sessions.watches', { connectionId })).toMatchObject({ watches: 4 });
  const second = await h.call('sessions.list', { connectionId });
  expect(second.sessions[0]).toMatchObject({ who: 'Kafka broker 2', perSecond: 5, watches: 3 });
  expect(h.sentCommands.filter((sent) => sent.endsWith('wchc'))).toHaveLength(2);
});

test("with Apache's default whitelist, sessions are derived from znodes and session ids, and the missing setting is suggested", async () => {
  const h = createServiceHarness();
  stubServers(h, []);
  h.ensemble.put(
    '/zookeeper/config',
    'server.1=zk1:2888:3888:participant;2181\nserver.2=zk2:2888:3888:participant;2181',
  );
  h.ensemble.put('/locks', null);
  h.ensemble.put('/locks/a', null);
  h.ensemble.add('/locks/a/lock-0000000001', toUtf8Bytes('10.0.5.17'), OPEN_ACL, 0x200000000000041n);
  h.ensemble.put('/other', null);
  h.ensemble.add('/other/x', toUtf8Bytes('worker-3'), OPEN_ACL, 0x100000000000042n);
  const connectionId = await h.open();
  const report = await h.call('sessions.list', { connectionId });
  expect(report).toMatchObject({ nodesBy: 'reading', scannedPaths: ['/locks'], setting: WHITELIST_SETTING });
  expect(report.sessions).toMatchObject([
    {
      session: 0x200000000000041n,
      hostFromData: '10.0.5.17',
      originServer: 'zk2:2181',
      server: null,
      connected: null,
      ephemerals: 1,
    },
  ]);
  const commandCount = h.sentCommands.length;
  const reads = h.client.counts.get('getData');
  await h.call('sessions.list', { connectionId });
  expect(h.sentCommands.slice(commandCount)).toEqual(['zk1:2181 srvr', 'zk2:2181 srvr']);
  expect(h.client.counts.get('getData')).toBe(reads);
  const withApplication = await h.call('sessions.list', { connectionId, applicationPaths: ['/other', '/locks/a'] });
  expect(withApplication.scannedPaths).toEqual(['/locks', '/other']);
  expect(withApplication.sessions.map(({ who }) => who)).toContain('worker-3');
});

test('the AdminServer provides the same information when four-letter commands are refused', async () => {
  const h = createServiceHarness();
  stubServers(h, []);
  for (const [server, member] of Object.entries(SERVERS)) {
    for (const command of ['connections', 'dump', 'watches'])
      h.commandReplies.set(
        `${server.replace('2181', '8080')} ${command}`,
        readRecordedReply('apache-3.9.5', member, `${command}.http`),
      );
  }
  const connectionId = await h.open();
  const report = await h.call('sessions.list', { connectionId });
  expect(report).toMatchObject({
    nodesBy: 'servers',
    setting: null,
    servers: [{ listSource: 'adminServer' }, { listSource: 'adminServer' }],
  });
  expect(report.sessions.map(({ ephemerals }) => ephemerals).toSorted()).toEqual([1, 2]);
  expect(await h.call('sessions.watches', { connectionId })).toMatchObject({ watches: 4 });
});

test("sessions.who returns a znode's owner and watchers, and no owner for a persistent znode", async () => {
  const h = createServiceHarness();
  stubServers(h, FOUR_LETTER_COMMANDS);
  const owner = parseCons(readRecordedReply('apache-3.9.5', 'member-3', 'cons'))?.find(
    ({ session }) => session !== null,
  );
  h.ensemble.put('/brokers', null);
  h.ensemble.put('/brokers/ids', null);
  h.ensemble.add('/brokers/ids/2', toUtf8Bytes('{"host":"10.0.5.18"}'), OPEN_ACL, owner?.session ?? 0n);
  const connectionId = await h.open();
  const result = await h.call('sessions.who', { connectionId, path: '/brokers/ids/2', watchers: true });
  expect(result.owner).toMatchObject({
    who: 'Kafka broker 2',
    address: owner?.address,
    server: 'zk2:2181',
    hostFromData: '10.0.5.18',
    nodes: ['/brokers/ids/2'],
  });
  expect(result.watchers?.map(({ address }) => address)).toContain(owner?.address);
  expect(await h.call('sessions.who', { connectionId, path: '/brokers', watchers: false })).toMatchObject({
    owner: null,
    watchers: null,
    setting: null,
  });
});

test('a short text value gives a client name, and an address gives a host', () => {
  expect(parseClientIdentityHint(toUtf8Bytes('10.0.3.7:4711'))).toEqual({ name: null, machine: '10.0.3.7' });
  expect(parseClientIdentityHint(toUtf8Bytes('worker-3 (holds it)'))).toEqual({
    name: 'worker-3 (holds it)',
    machine: null,
  });
  expect(parseClientIdentityHint(toUtf8Bytes('{"address":"a.example","port":1}'))).toEqual({
    name: null,
    machine: 'a.example',
  });
  expect(parseClientIdentityHint(new Uint8Array([0, 1, 0, 1]))).toEqual({ name: null, machine: null });
  expect(guessClientName(['/kafka/controller', '/kafka/brokers/ids/7'], undefined)).toBe('Kafka broker 7');
  expect(guessClientName(['/services/checkout/0c6e'], { name: 'x', machine: null })).toBe('checkout');
});

test('a refused command is tried again after a reconnect, but not after some time', async () => {
  const h = createServiceHarness();
  stubServers(h, []);
  const connectionId = await h.open();
  const listSources = async (): Promise<unknown[]> =>
    (await h.call('sessions.list', { connectionId })).servers.map(({ listSource }) => listSource);
  expect(await listSources()).toEqual([null, null]);
  stubServers(h, FOUR_LETTER_COMMANDS);
  await h.clock.advance(600_000);
  expect(await listSources()).toEqual([null, null]);
  h.client.change('connecting', 'the server closed the connection');
  h.client.change('connected', null);
  expect(await listSources()).toEqual(['cons', 'cons']);
});

test('a name guessed from a path is labelled, and a list of znodes without dump is marked as partial', async () => {
  const h = createServiceHarness();
  stubServers(h, []);
  for (const path of ['/hbase', '/hbase/rs', '/locks']) h.ensemble.put(path, null);
  h.ensemble.add('/hbase/rs/rs1,16020,1', null, OPEN_ACL, 7n);
  h.ensemble.add('/locks/lock-1', toUtf8Bytes('worker-3'), OPEN_ACL, 8n);
  const report = await h.call('sessions.list', { connectionId: await h.open() });
  expect(formatSessionsTable(report)).toContain('HBase region server rs1 [inferred]');
  expect(formatSessionsTable(report)).toMatch(/worker-3 +unknown/);
  const session = report.sessions[0] ?? expect.unreachable();
  expect(formatSessionDetails(session, session.nodes, null, 0)).toContain('may be incomplete');
  expect(formatSessionDetails({ ...session, countsAllEphemerals: true }, session.nodes, null, 0)).toMatch(
    /rs1,16020,1\n$/,
  );
});

/** Sets up servers that report `nodes` znodes. Sessions 7 and 8 own a znode, of which only one is at a well-known path. */
async function setUpOwners(nodes: number, allowed: readonly string[] = []) {
  const h = createServiceHarness();
  stubServers(h, allowed, nodes);
  for (const path of ['/locks', '/shop/eu/pool']) h.ensemble.put(path, null);
  h.ensemble.add('/locks/lock-1', null, OPEN_ACL, 7n);
  h.ensemble.add('/shop/eu/pool/w', toUtf8Bytes('worker-8'), OPEN_ACL, 8n);
  const connectionId = await h.open();
  return {
    h,
    connectionId,
    list: (rescan = false) => h.call('sessions.list', { connectionId, rescan }),
    scan: (isConfirmed: boolean) => h.call('sessions.scan', { connectionId, isConfirmed }),
  };
}

test('a tree of 5,000 znodes is due for a scan, whose owners stay listed until a refresh repeats it', async () => {
  const { list, scan } = await setUpOwners(5_000);
  expect(await list()).toMatchObject({
    isScanDue: true,
    manyEphemerals: null,
    incomplete: [{ kind: 'scope', paths: ['/locks'] }],
    sessions: [{ session: 7n, countsAllEphemerals: false }],
  });
  await scan(false);
  const sessions = [{ session: 7n }, { session: 8n, who: 'worker-8', ephemerals: 1, countsAllEphemerals: true }];
  expect(await list()).toMatchObject({ isScanDue: false, incomplete: [], sessions });
  expect(await list(true)).toMatchObject({ isScanDue: true, sessions });
});

test('if mntr cannot count the ephemeral znodes among 22,000, the view neither sends dump nor scans unasked', async () => {
  const { h, list, scan } = await setUpOwners(22_000, ['dump']);
  expect(await list()).toMatchObject({ nodesBy: 'reading', isScanDue: false });
  expect(h.sentCommands).not.toContain('zk2:2181 dump');
  await scan(true);
  expect(h.sentCommands).toContain('zk2:2181 dump');
});

test('a parent of 450,000 locks is named and listed only on request, and only small ephemeral values are read', async () => {
  const { h, list, scan } = await setUpOwners(12);
  h.ensemble.put('/locks/leak', 'persistent');
  h.ensemble.add('/locks/large', new Uint8Array(500_000), OPEN_ACL, 9n);
  Object.assign(h.ensemble.node('/locks/leak').stat, { numChildren: 450_000 });
  const reads: string[] = [];
  h.ensemble.before = (operation, path) => {
    if (operation !== 'exists' && path?.startsWith('/locks/')) reads.push(`${operation} ${path}`);
  };
  const note = /\/locks\/leak has 450,000 children.*--deep/s;
  expect(formatSessionTableNotes(await list())).toMatch(note);
  await scan(false);
  expect(formatSessionTableNotes(await list())).toMatch(note);
  expect(reads).toEqual([]);
  await scan(true);
  expect(reads).toEqual(['getChildren2 /locks/leak']);
});

test('polls do not repeat connection lists that exceed the budget, but Refresh does', { tags: 'slow' }, async () => {
  const { h, connectionId, list } = await setUpOwners(12, ['cons', 'dump']);
  h.commandReplies.set('zk1:2181 cons', readRecordedReply('apache-3.9.5', 'member-1', 'cons').repeat(10_000));
  const { atMs } = await h.call('sessions.list', { connectionId });
  await h.clock.advance(120_000);
  expect((await h.call('sessions.list', { connectionId })).atMs).toBe(atMs);
  expect((await list(true)).atMs).toBeGreaterThan(atMs);
});

test('a really large tree is scanned only on request, and its size is given as the reason', async () => {
  const { h, list, scan } = await setUpOwners(2_000_000);
  const report = await list();
  expect(report).toMatchObject({ isScanDue: false, manyEphemerals: null, sessions: [{ session: 7n }] });
  expect(formatSessionTableNotes(report)).toMatch(
    /only the znodes below \/locks were read.\nthe tree has 2,000,000 znodes/,
  );
  expect(h.sentCommands).not.toContain('zk2:2181 dump');
  await scan(true);
  expect((await list()).sessions).toHaveLength(2);
});

test('a large dump is sent only on request, and the next polls keep its owners', async () => {
  const { h, list, scan } = await setUpOwners(40_000, ['dump']);
  h.commandReplies.set('zk2:2181 mntr', 'zk_ephemerals_count\t30000\n');
  expect(await list()).toMatchObject({ isScanDue: false, manyEphemerals: 30_000 });
  await scan(true);
  await list();
  const report = await list();
  expect(report.incomplete).toEqual([]);
  expect(report.sessions.map(({ who }) => who)).toContain('Kafka broker 2');
  expect(h.sentCommands.filter((command) => command.endsWith(' dump'))).toHaveLength(1);
});

test('a scan names the subtree that it may not read', async () => {
  const { h, list, scan } = await setUpOwners(22_000);
  h.ensemble.put('/vault', null, [{ perms: 31, id: { scheme: 'digest', id: 'bob:x' } }]);
  h.ensemble.put('/vault/keys', null);
  await list();
  await scan(false);
  expect((await list()).incomplete).toEqual([{ kind: 'denied', count: 1, path: '/vault' }]);
});

test('listing the watches says which servers refused it, and why another failed', async () => {
  const { h, connectionId } = await setUpOwners(12);
  h.commandReplies.set('zk2:2181 wchc', 'This ZooKeeper instance is not currently serving requests\n');
  const { incomplete } = await h.call('sessions.watches', { connectionId });
  expect(describeIncompleteReasons(incomplete).text).toBe(
    'a read failed: zk2:2181: This ZooKeeper instance is not currently serving requests; the command wchc is not allowed on zk1:2181',
  );
});

test('a cancelled scan stops reading, keeps the known owners and does not start again by itself', async () => {
  const { h, connectionId, list } = await setUpOwners(22_000);
  for (let index = 0; index < 5_000; index++) h.ensemble.put(`/data/${index}`);
  await list();
  let reads = 0;
  h.ensemble.before = () => {
    if (++reads === 100) h.dispatcher.cancel('scan');
  };
  await h.dispatcher.call('scan', 'sessions.scan', { connectionId, isConfirmed: false });
  expect(reads).toBeLessThan(2_000);
  expect(await list()).toMatchObject({
    isScanDue: false,
    incomplete: [{ kind: 'cancelled' }],
    sessions: [{ session: 7n }],
  });
});

test('an automatic scan stops at its limit if the tree is larger than the servers said', { tags: 'slow' }, async () => {
  const { h, list, scan } = await setUpOwners(12);
  for (let index = 0; index < MAX_AUTOMATIC_SCAN_NODES; index++) h.ensemble.put(`/data/${index % 200}/${index}`);
  await list();
  await scan(false);
  expect((await list()).incomplete).toEqual([{ kind: 'limit', unit: 'znodes', max: MAX_AUTOMATIC_SCAN_NODES }]);
});
