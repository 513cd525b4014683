/** Creates the status of a server about which nothing is known. */

import type { ServerStatus } from '../contract/cluster.ts';

export function createEmptyStatus(server: string, current: boolean, atMs: number): ServerStatus {
  return {
    server,
    current,
    atMs,
    reach: 'unknown',
    role: null,
    observes: false,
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
    syncedFollowers: null,
    refused: [],
    failure: null,
  };
}
