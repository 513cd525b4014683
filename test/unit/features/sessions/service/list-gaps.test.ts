/** Tests that a session is reported as disconnected only if every connection of the ensemble was listed. */

import { describe, expect, test } from 'vitest';
import { createEmptyScanCounts } from '#app/sources/contract/scan.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { ConnectionLostError } from '#core/model/errors.ts';
import type { MonitoringCommandSender } from '#app/shared/service/ports.ts';
import { findMatchingNodes } from '#features/search/service/find-nodes.ts';
import type { ScanContext } from '#app/shared/service/znodes/scan-source.ts';
import { findSessionIdsForFilteredHosts } from '#features/search/service/host-sessions.ts';
import { queryEnsembleClients } from '#features/sessions/service/query-clients.ts';
import type { ServerQueryDeps } from '#app/ensemble/service/queries/server-queries.ts';
import { lookUpSessions } from '#features/sessions/service/find-sessions.ts';
import { parseSessionDump } from '#features/sessions/service/parse-dump.ts';
import { createServiceHarness } from '#test/unit/app/shared/service/service-harness.ts';
import { createFakeClock } from '#test/unit/app/shared/service/fake-clock.ts';

type Replies = Readonly<Record<string, string | string[]>>;

const srvr = (connections: number, mode = 'standalone'): string =>
  `Zookeeper version: 3.9.5-x, built on now\nConnections: ${connections}\nMode: ${mode}\nNode count: 9\n`;
const consLine = (session: number): string =>
  ` /10.0.0.${session}:4000[1](queued=0,recved=1,sent=1,sid=0x${session})\n`;
const QUERY_LINE = ' /10.0.0.9:5000[0](queued=0,recved=1,sent=0)\n';
const CONS = `${consLine(1)}${QUERY_LINE}\n`;
const ONE_PORT = 'clientPort=2181\nsecureClientPort=-1\n';
const TWO_PORTS = 'clientPort=2181\nsecureClientPort=2281\n';
const DUMP =
  'SessionTracker dump:\nSession Sets (1)/(2):\n2 expire at Mon Dec 21 15:00:40 UTC 2026:\n\t0x1\n\t0x2\n' +
  'ephemeral nodes dump:\nSessions with Ephemerals (2):\n0x1:\n\t/a\n0x2:\n\t/b\nConnections dump:\n';

/**
 * Creates a query context with one fake server. `replies` maps each four-letter command to its reply, or to an array of
 * replies for successive requests. The server refuses any command that is not in `replies`.
 */
function createQueryContext(replies: Replies, config = ''): ServerQueryDeps {
  const ask: MonitoringCommandSender = ({ host }, command) => {
    if (host !== 'zk1') return Promise.reject(new ConnectionLostError('no route to host', false));
    const reply = replies[command] ?? `${command} is not executed because it is not in the whitelist.\n`;
    return Promise.resolve(typeof reply === 'string' ? reply : (reply.shift() ?? ''));
  };
  return {
    clock: createFakeClock(),
    servers: [{ host: 'zk1', port: 2181 }],
    refused: new Map(),
    config: () => Promise.resolve(config),
    ask,
    askAdmin: (server, command, options) =>
      command === 'connections' && command in replies
        ? ask(server, command, options)
        : Promise.reject(new ConnectionLostError('no AdminServer', false)),
  };
}

async function findSecondSession(replies: Replies, config?: string): Promise<unknown> {
  const { at, gap } = await lookUpSessions(createQueryContext(replies, config), [2n]);
  return [at.get(2n)?.connected, gap];
}

test('a client on the other port is noted even if no session owns an ephemeral znode', async () => {
  const context = createQueryContext({ srvr: srvr(3), cons: CONS, conf: TWO_PORTS });
  expect(await queryEnsembleClients(context, 'requested')).toMatchObject({ dump: null, gap: 'otherPort' });
});

describe('a session that cons does not list', () => {
  test.each<[string, Replies]>([
    ['cons accounts for every connection', { srvr: srvr(2), cons: CONS, conf: TWO_PORTS }],
    ['the server has one port', { srvr: srvr(3), cons: CONS, conf: ONE_PORT }],
    ['a connection closed during the reply', { srvr: srvr(2), cons: ` null[0](queued=0)\n${CONS}` }],
    ['a second cons does not list it either', { srvr: srvr(2), cons: CONS, dump: DUMP }],
  ])('is disconnected if %s', async (_condition, replies) => {
    expect(await findSecondSession(replies)).toEqual([false, null]);
  });

  test.each<[string, Replies, string]>([
    ['the other port has a client', { srvr: srvr(3), cons: CONS, conf: TWO_PORTS }, 'otherPort'],
    ['the counts differ and conf is refused', { srvr: srvr(3), cons: CONS }, 'otherPort'],
    ['only another query makes the counts equal', { srvr: srvr(3), cons: QUERY_LINE + CONS }, 'otherPort'],
    ['the reply is empty', { srvr: srvr(1), cons: '', conf: ONE_PORT }, 'noList'],
    ['the reply is HTTP', { srvr: srvr(1), cons: 'HTTP/1.1 400 Bad Request\r\n', conf: ONE_PORT }, 'noList'],
    ['the reply is truncated', { srvr: srvr(2), cons: `${consLine(1)} /10.0.0.2:4000[1](que` }, 'noList'],
    ['the members are unknown', { srvr: srvr(2, 'leader'), cons: CONS }, 'membersUnknown'],
  ])('is unknown if %s', async (_condition, replies, gap) => {
    expect(await findSecondSession(replies)).toEqual([null, gap]);
  });

  test('is unknown if a member is not reachable from here', async () => {
    const config = 'server.1=zk1:2888:3888;2181\nserver.2=zk2:2888:3888;2181';
    expect(await findSecondSession({ srvr: srvr(2, 'leader'), cons: CONS }, config)).toEqual([null, 'membersMissing']);
  });

  test('is connected if it arrived between cons and dump', async () => {
    const replies = { srvr: [srvr(2), srvr(3)], cons: [CONS, consLine(2) + CONS], dump: DUMP };
    expect(await findSecondSession(replies)).toEqual([true, null]);
  });

  test('is connected if the AdminServer lists it on the secure port', async () => {
    const secure = [{ remote_socket_address: '10.0.0.2:4000', session_id: 2 }];
    const connections = JSON.stringify({ command: 'connections', connections: [], secure_connections: secure });
    expect(await findSecondSession({ srvr: srvr(3), cons: CONS, connections })).toEqual([true, null]);
  });
});

test('a truncated dump is unknown, and one with CRLF line ends is parsed', () => {
  for (const end of ['ephemeral nodes dump', '0x2:', 'b\nConnections'])
    expect(parseSessionDump(DUMP.slice(0, DUMP.indexOf(end)), 0), end).toBeNull();
  expect(parseSessionDump(DUMP.replaceAll('\n', '\r\n'), 0)).toEqual(parseSessionDump(DUMP, 0));
  expect(parseSessionDump(DUMP, 0)?.ephemerals.get(2n)).toEqual(['/b']);
});

describe('ClickHouse Keeper', () => {
  const keeperSrvr = (connections: number): string =>
    srvr(connections).replace('Zookeeper version: 3.9.5', 'ClickHouse Keeper version: v24.1.1.2048');

  test('has its cons and dump parsed, and no server is derived from its session ids', async () => {
    const result = await queryEnsembleClients(
      createQueryContext({
        srvr: keeperSrvr(2),
        cons:
          ' 10.0.0.1:4000(recved=7,sent=7,sid=0x0000000000000001,lop=List,est=1636454787393,to=30000,avglat=0)\n' +
          ' [::1]:5000(recved=0,sent=0,sid=0xffffffffffffffff,lop=NA)\n\n',
        dump:
          'Sessions dump (2):\n0x0000000000000001\n0x0000000000000002\n' +
          'Sessions with Ephemerals (1):\n0x0000000000000001\n\t/clickhouse/is_active\n',
      }),
      'requested',
    );
    expect(result.servers[0]?.clients).toMatchObject([
      { address: '10.0.0.1:4000', session: 1n, lastOperation: 'List', received: 7, timeoutMs: 30_000 },
      { address: '[::1]:5000', session: null },
    ]);
    expect(result.dump?.sessions).toEqual(new Set([1n, 2n]));
    expect(result.dump?.ephemerals).toEqual(new Map([[1n, ['/clickhouse/is_active']]]));
    expect([result.gap, result.members.size]).toEqual([null, 0]);
  });

  test('has a complete list after an empty cons only if srvr counts no connection', async () => {
    expect(await findSecondSession({ srvr: keeperSrvr(0), cons: '\n' })).toEqual([false, null]);
    expect(await findSecondSession({ srvr: keeperSrvr(1), cons: '\n' })).toEqual([null, 'noList']);
  });
});

test('the watches of a session are unknown if its server did not list them, or if it is newer than the list', async () => {
  const h = createServiceHarness();
  for (const [session, server] of ['zk1:2181', 'zk2:2181'].entries()) {
    h.commandReplies.set(`${server} srvr`, srvr(2, 'follower'));
    h.commandReplies.set(`${server} cons`, consLine(session + 1));
    for (const command of ['wchc', 'wchp'])
      h.commandReplies.set(`${server} ${command}`, session === 0 ? '\n' : 'Bad Request\n');
  }
  const connectionId = await h.open();
  await h.call('sessions.list', { connectionId });
  await h.call('sessions.watches', { connectionId });
  const listedAtMs = h.clock.wallMs();
  await h.clock.advance(60_000);
  h.commandReplies.set('zk1:2181 cons', consLine(1) + consLine(3));
  const report = await h.call('sessions.list', { connectionId });
  expect(report.sessions).toMatchObject([
    { session: 3n, watches: null },
    { session: 1n, watches: 0, ephemerals: null },
    { session: 2n, watches: null, ephemerals: null },
  ]);
  expect(report.watchesAtMs).toBe(listedAtMs);
  expect(report.listsAllSessions).toBe(false);
  expect(await h.call('sessions.who', { connectionId, path: '/', watchers: true })).toMatchObject({
    watchers: [],
    listsAllWatchers: false,
  });
});

describe('a search by the address of the owner', () => {
  /**
   * Runs a search over two ephemeral znodes. Session 1, at 10.0.0.1, owns /a. Session 2 owns /b, and is missing from
   * the output of `cons`.
   */
  async function search(text: string, conf: string) {
    const filter = parseFilter(text).filter!;
    const entries = ['a', 'b'].map((path, index) => ({ path, stat: { ephemeralOwner: BigInt(index + 1) } }));
    const scanContext = {
      source: { endpoint: null, entries: () => [entries] },
      control: { acquire: (count: number) => count },
      counts: createEmptyScanCounts(),
      onStep: () => undefined,
    } as unknown as ScanContext;
    const queryContext = createQueryContext({ srvr: srvr(3), cons: CONS, conf });
    const owners = await findSessionIdsForFilteredHosts(filter, queryContext, new AbortController().signal);
    const paths: string[] = [];
    await findMatchingNodes(scanContext, filter, { nowMs: 0, zoneMinutes: 0, ...owners }, ({ path }) =>
      paths.push(path),
    );
    return { paths, skipped: scanContext.counts.ownerUnknown?.path, unreadable: scanContext.counts.unreadable };
  }

  test.each([
    ['owner 10.0.0.1', ['/a']],
    ['not owner 10.0.0.1', []],
  ])('for "%s" skips and reports a znode whose owner may be on another port', async (filter, paths) => {
    expect(await search(filter, TWO_PORTS)).toEqual({ paths, skipped: '/b', unreadable: 0 });
  });

  test('decides every znode if all connections are listed', async () => {
    expect(await search('not owner 10.0.0.1', ONE_PORT)).toEqual({ paths: ['/b'], unreadable: 0 });
  });
});
