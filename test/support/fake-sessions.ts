/** The made-up clients of the fake backend: a broker, a worker whose connection is lost, one that nothing names. */

import type { CommandName } from '../../src/contract/contract.ts';
import type { ClientSession, SessionsReport } from '../../src/contract/sessions.ts';
import type { Handlers } from './fake-backend.ts';

type SessionHandlers = Pick<Handlers, Extract<CommandName, `sessions.${string}`>>;

const nowMs = (): number => Date.now();

const client = (session: bigint, of: Partial<ClientSession>): ClientSession => ({
  session,
  who: null,
  address: null,
  says: null,
  server: 'zk1:2181',
  beganOn: 'zk1:2181',
  connected: true,
  sinceMs: nowMs() - 3_600_000,
  lastOperation: 'PING',
  requests: 120,
  perSecond: 0.5,
  timeoutMs: 30_000,
  expiresAtMs: nowMs() + 28_000,
  ephemerals: 0,
  nodes: [],
  watches: null,
  last: null,
  own: false,
  ...of,
});

export const fakeClients = (): ClientSession[] => [
  client(0x1000a1f3c5e0041n, {
    who: 'worker-7',
    says: '10.0.5.21',
    server: null,
    connected: false,
    sinceMs: null,
    lastOperation: null,
    requests: null,
    perSecond: null,
    expiresAtMs: nowMs() + 12_000,
    ephemerals: 1,
    nodes: ['/locks/nightly-report/lock-0000000412'],
  }),
  client(0x1000a1f3c5e0003n, {
    who: 'Kafka broker 1',
    address: '10.0.4.11:43122',
    perSecond: 4210,
    requests: 9_000_000,
    ephemerals: 2,
    nodes: ['/brokers/ids/1', '/controller'],
  }),
  client(0x1000a1f3c5e0007n, { address: '10.0.9.4:60218', own: true }),
];

export function fakeSessions(): SessionHandlers {
  const report = (connectionId: string): SessionsReport => ({
    connectionId,
    atMs: nowMs(),
    servers: [{ server: 'zk1:2181', connections: 3, watches: 12, toldBy: 'cons', refused: [] }],
    sessions: fakeClients(),
    more: 0,
    nodesBy: 'servers',
    looked: [],
    dumpLeft: false,
    watchesAtMs: null,
    setting: null,
  });
  return {
    'sessions.list': ({ connectionId }) => report(connectionId),
    'sessions.watches': () => ({ atMs: nowMs(), watches: 12 }),
    'sessions.belongings': ({ session }) => ({
      nodes: fakeClients().find((each) => each.session === session)?.nodes ?? [],
      watched: null,
    }),
    'sessions.remembered': () => null,
    'sessions.who': ({ path }) => ({
      path,
      owner: null,
      watchers: null,
      setting: null,
      stat: {
        czxid: 1n,
        mzxid: 1n,
        pzxid: 1n,
        ctime: 0n,
        mtime: 0n,
        version: 0,
        cversion: 0,
        aversion: 0,
        ephemeralOwner: 0n,
        dataLength: 0,
        numChildren: 0,
      },
    }),
  };
}
