/** Compares a walk that needs only names with one that reads every stat, with the real client on a simulated link. */

import { expect, test } from 'vitest';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { LiveSubtreeWalker } from '#core/transfer/walk/live-walk.ts';
import { listMixedTreePaths } from '../../support/mixed-tree.ts';
import { DistantServer, listTreePaths } from './server.ts';

const ROUND_TRIP_MS = 100;
const OPTIONS = { ephemerals: true, acl: false, data: false, within: null, kinds: null, since: null };

/** Returns the paths, the round trip in which each was reported, and the requests per znode. */
async function walk(server: DistantServer, needsStat: (() => boolean) | undefined) {
  const { clock } = server;
  const client = server.connect({ scheduler: new RequestScheduler(clock) });
  const open = () => Promise.resolve(client);
  const source = { name: 'zk', requestBytesMax: 1e6, identities: [], open, close: () => client.close() };
  const endpoint = new TransferEnsembleConnection(source, clock, new AbortController().signal);
  await endpoint.prepare();
  const startMs = clock.nowMs;
  const paths: string[] = [];
  const roundTrips: number[] = [];
  for await (const batch of new LiveSubtreeWalker(endpoint, '/t', { ...OPTIONS, needsStat }).read(null))
    for (const { path } of batch) {
      paths.push(path);
      roundTrips.push(Math.round((clock.nowMs - startMs) / ROUND_TRIP_MS));
    }
  await endpoint.close();
  return { paths, roundTrips, perZnode: endpoint.requests / paths.length };
}

test.each([
  { shape: 'a mixed tree', list: () => listMixedTreePaths('/t', 20_000), perZnode: 0.15, roundTrips: 32 },
  { shape: 'a uniform tree', list: () => listTreePaths('/t', [10, 20, 25]), perZnode: 0.06, roundTrips: 12 },
  { shape: 'a tree of parents', list: () => listTreePaths('/t', [1_000, 1, 4, 1]), perZnode: 0.7, roundTrips: 21 },
])(
  '$shape needs at most $perZnode requests per znode, and its first results come no later',
  async ({ list, perZnode, roundTrips }) => {
    const server = await DistantServer.start({ roundTripMs: ROUND_TRIP_MS });
    await server.populate(list());
    const withStats = await server.run(walk(server, undefined));
    const names = await server.run(walk(server, () => false));
    expect(names.paths).toEqual(withStats.paths);
    expect(names.perZnode).toBeLessThanOrEqual(perZnode);
    expect(names.roundTrips.at(-1)).toBeLessThanOrEqual(roundTrips);
    for (const index of [10, 100]) expect(names.roundTrips[index]).toBeLessThanOrEqual(withStats.roundTrips[index]!);
  },
  120_000,
);
