/** Sample client sessions for unit tests: a broker, a disconnected worker and an unidentified client. */

import type { ClientSession } from '../../src/features/sessions/contract.ts';

const nowMs = (): number => Date.now();

const createSession = (session: bigint, overrides: Partial<ClientSession>): ClientSession => ({
  session,
  who: null,
  whoFromPath: false,
  address: null,
  hostFromData: null,
  server: 'zk1:2181',
  originServer: 'zk1:2181',
  connected: true,
  sinceMs: nowMs() - 3_600_000,
  lastOperation: 'PING',
  requests: 120,
  perSecond: 0.5,
  timeoutMs: 30_000,
  expiresAtMs: nowMs() + 28_000,
  ephemerals: 0,
  countsAllEphemerals: true,
  nodes: [],
  watches: null,
  last: null,
  own: false,
  ...overrides,
});

export const createFakeClientSessions = (): ClientSession[] => [
  createSession(0x1000a1f3c5e0041n, {
    who: 'worker-7',
    hostFromData: '10.0.5.21',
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
  createSession(0x1000a1f3c5e0003n, {
    who: 'Kafka broker 1',
    whoFromPath: true,
    address: '10.0.4.11:43122',
    perSecond: 4210,
    requests: 9_000_000,
    ephemerals: 2,
    nodes: ['/brokers/ids/1', '/controller'],
  }),
  createSession(0x1000a1f3c5e0007n, { address: '10.0.9.4:60218', own: true }),
];
