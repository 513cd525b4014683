/** A sample cluster status for unit tests: a leader, a follower and a server that is down. */

import type { ClusterStatus, ServerStatus } from '../../src/app/ensemble/contract/cluster.ts';

function createServerStatus(name: string, fields: Partial<ServerStatus>): ServerStatus {
  return {
    server: name,
    reach: 'up',
    role: 'follower',
    observes: false,
    version: '3.8.4',
    zxid: 0x7_0000_04d2n,
    epoch: 7,
    counter: 1_234,
    lag: 0,
    latencyMs: { min: 0, avg: 0.4, max: 37 },
    roundTripMs: 1.3,
    connections: 12,
    outstanding: 0,
    nodeCount: 100_482,
    received: 88_120,
    sent: 88_341,
    watchCount: 31,
    ephemerals: 17,
    dataBytes: 4_812_004,
    syncedFollowers: null,
    refused: [],
    current: false,
    atMs: Date.now(),
    failure: null,
    ...fields,
  };
}

export function createFakeClusterStatus(connectionId: string): ClusterStatus {
  return {
    connectionId,
    atMs: Date.now(),
    members: null,
    takesWrites: true,
    servers: [
      createServerStatus('zk1.orders.internal:2181', { role: 'leader', syncedFollowers: 2, connections: 31 }),
      createServerStatus('zk2.orders.internal:2181', { current: true, lag: 2, counter: 1_232 }),
      createServerStatus('zk3.orders.internal:2181', {
        reach: 'down',
        role: null,
        version: null,
        zxid: null,
        epoch: null,
        counter: null,
        lag: null,
        latencyMs: null,
        roundTripMs: null,
        connections: null,
        outstanding: null,
        nodeCount: null,
        received: null,
        sent: null,
        watchCount: null,
        ephemerals: null,
        dataBytes: null,
        failure: {
          kind: 'transient',
          code: 'SocketFailed',
          message: 'connection refused',
          layer: 'socket',
          hint: 'hint.checkPort',
          path: null,
          retrySafe: true,
        },
      }),
    ],
  };
}
