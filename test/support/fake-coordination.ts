/** Locks, elections and services as the view gets them: a holder that is gone, a deadlock, a service without an instance. */

import type { Coordination, CoordinationReport, Participant } from '../../src/contract/coordination.ts';
import type { Handlers } from './fake-backend.ts';

const MINUTE_MS = 60_000;

interface Somebody {
  readonly who: string;
  readonly machine: number;
  readonly minutes: number;
  readonly gone?: boolean;
}

const participant = (path: string, { who, machine, minutes, gone = false }: Somebody): Participant => ({
  node: `${path}/_c_0a1b2c3d-0000-4000-8000-0000000000${machine}-lock-00000000${machine}`,
  session: 0x3000_a1f3_c5e0_0000n + BigInt(machine),
  lasting: false,
  address: gone ? null : `10.0.5.${machine}:40112`,
  server: gone ? null : 'zk2.internal:2181',
  connected: !gone,
  expiresAtMs: Date.now() + (gone ? 12_000 : 30_000),
  who,
  sinceMs: Date.now() - minutes * MINUTE_MS,
  mode: null,
  instance: null,
});

function lock(
  path: string,
  kind: Coordination['kind'],
  holders: readonly Somebody[],
  waiting: readonly Somebody[],
): Coordination {
  return {
    path,
    kind,
    madeBy: 'Curator InterProcessMutex',
    limit: 1,
    untilMs: null,
    usualMs: 11 * MINUTE_MS,
    holders: holders.map((each) => participant(path, each)),
    holdersTotal: holders.length,
    waiting: waiting.map((each) => participant(path, each)),
    waitingTotal: waiting.length,
  };
}

const found = (): Coordination[] => [
  lock(
    '/election/scheduler',
    'election',
    [{ who: 'scheduler-a', machine: 31, minutes: 15_840 }],
    [{ who: 'scheduler-b', machine: 32, minutes: 15_800 }],
  ),
  lock(
    '/locks/invoices',
    'lock',
    [{ who: 'worker-3', machine: 17, minutes: 6 }],
    [{ who: 'worker-9', machine: 23, minutes: 6 }],
  ),
  lock(
    '/locks/nightly-report',
    'lock',
    [{ who: 'worker-7', machine: 21, minutes: 134, gone: true }],
    [
      { who: 'worker-4', machine: 18, minutes: 112 },
      { who: 'worker-2', machine: 16, minutes: 52 },
    ],
  ),
  lock(
    '/locks/stock',
    'lock',
    [{ who: 'worker-9', machine: 23, minutes: 6 }],
    [{ who: 'worker-3', machine: 17, minutes: 6 }],
  ),
  { ...lock('/services/inventory', 'service', [], []), madeBy: 'Curator' },
  offered(
    lock(
      '/services/payment',
      'service',
      [
        { who: 'payment', machine: 41, minutes: 540 },
        { who: 'payment', machine: 42, minutes: 540 },
      ],
      [],
    ),
  ),
];

const offered = (service: Coordination): Coordination => ({
  ...service,
  madeBy: 'Curator',
  holders: service.holders.map((one, at) => ({
    ...one,
    node: `${service.path}/9f2c41d${at}`,
    instance: {
      id: `9f2c41d${at}`,
      address: `10.0.3.1${at}:8443`,
      enabled: true,
      says: [
        { name: 'version', value: '5.1.0' },
        { name: 'zone', value: 'eu-west-1b' },
        { name: 'api-key', value: 'k-1234' },
      ],
    },
  })),
});

function report(all: readonly Coordination[]): CoordinationReport {
  const node = (path: string) => ({ subject: { kind: 'node' as const, path }, repair: 'open' as const });
  const findings: CoordinationReport['findings'] = [
    {
      ...node('/locks/nightly-report'),
      code: 'holderGone',
      tone: 'wrong',
      paths: [],
      facts: {
        path: '/locks/nightly-report',
        who: 'worker-7',
        next: 'worker-4',
        waiting: 2,
        expiresAtMs: Date.now() + 12_000,
      },
    },
    {
      ...node('/locks/invoices'),
      code: 'deadlock',
      tone: 'wrong',
      paths: ['/locks/invoices', '/locks/stock'],
      facts: { clients: 2, who: 'worker-3', other: 'worker-9' },
    },
    {
      ...node('/services/inventory'),
      code: 'noInstance',
      tone: 'wrong',
      paths: [],
      facts: { path: '/services/inventory' },
    },
  ];
  const paths = all.map(({ path }) => path);
  return {
    found: [...all],
    findings: findings.filter(({ subject }) => subject.kind === 'node' && paths.includes(subject.path)),
    places: ['/locks', '/election', '/services'],
    unreadable: [],
    unreadableTotal: 0,
    setting: null,
    requests: 46,
    more: false,
    atMs: Date.now(),
  };
}

export const fakeCoordination = (): Pick<
  Handlers,
  'coordination.find' | 'coordination.read' | 'walk.cost' | 'coordination.search'
> => ({
  'coordination.find': () => report(found()),
  'coordination.read': ({ path }) => {
    const one = found().find((each) => each.path === path);
    return one === undefined ? null : report([one]);
  },
  'walk.cost': () => ({ nodes: 48_210 }),
  'coordination.search': () => report(found()),
});
