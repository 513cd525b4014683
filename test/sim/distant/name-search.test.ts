/** Compares a walk that needs only names with one that reads every stat, with the real client on a simulated link. */
// @module-tag slow

import { expect, test } from 'vitest';
import { openLiveScanSource, type ScanSource } from '#app/shared/service/znodes/scan-source.ts';
import { createEmptyScanCounts } from '#app/sources/contract/scan.ts';
import { RequestScheduler } from '#core/client/request-scheduler.ts';
import { parseFilter } from '#core/filter/parse-filter.ts';
import { CancelledError } from '#core/model/errors.ts';
import { JobController } from '#core/transfer/control.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { LiveSubtreeWalker } from '#core/transfer/walk/live-walk.ts';
import type { SearchHit } from '#features/search/contract.ts';
import { findMatchingNodes } from '#features/search/service/find-nodes.ts';
import { listKafkaTopicPaths } from '../../support/kafka-topics.ts';
import { listMixedTreePaths } from '../../support/mixed-tree.ts';
import { DistantServer, listTreePaths } from './server.ts';

const ROUND_TRIP_MS = 100;
const OPTIONS = { ephemerals: true, acl: false, data: false, within: null, kinds: null, since: null };

async function connect(server: DistantServer, signal: JobController['signal'] = new AbortController().signal) {
  const client = server.connect({ scheduler: new RequestScheduler(server.clock) });
  const open = () => Promise.resolve(client);
  const source = { name: 'zk', juteMaxBuffer: 1e6, identities: [], open, close: () => client.close() };
  const endpoint = new TransferEnsembleConnection(source, server.clock, signal);
  await endpoint.prepare();
  return endpoint;
}

/** Returns the paths, the round trip in which each was reported, and the requests per znode. */
async function walk(server: DistantServer, needsStat: (() => boolean) | undefined) {
  const { clock } = server;
  const endpoint = await connect(server);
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
  { shape: 'a mixed tree', list: () => listMixedTreePaths('/t', 20_000), perZnode: 0.19, roundTrips: 29, lag: 5 },
  { shape: 'a uniform tree', list: () => listTreePaths('/t', [10, 20, 25]), perZnode: 0.07, roundTrips: 12, lag: 2 },
  {
    shape: 'a tree of parents',
    list: () => listTreePaths('/t', [1_000, 1, 4, 1]),
    perZnode: 0.7,
    roundTrips: 19,
    lag: 4,
  },
])(
  '$shape needs at most $perZnode requests per znode, and its first results come no later',
  async ({ list, perZnode, roundTrips, lag }) => {
    const server = await DistantServer.start({ roundTripMs: ROUND_TRIP_MS });
    await server.populate(list());
    const withStats = await server.run(walk(server, undefined));
    const names = await server.run(walk(server, () => false));
    expect(names.paths).toEqual(withStats.paths);
    expect(names.perZnode).toBeLessThanOrEqual(perZnode);
    expect(names.roundTrips.at(-1)).toBeLessThanOrEqual(roundTrips);
    for (const index of [10, 100]) expect(names.roundTrips[index]).toBeLessThanOrEqual(withStats.roundTrips[index]!);
    const lags = names.roundTrips.map((roundTrip, index) => roundTrip - withStats.roundTrips[index]!);
    expect(Math.max(...lags)).toBeLessThanOrEqual(lag);
  },
  120_000,
);

/** Searches like `zooscope find --limit`, which cancels the scan at its last hit. */
async function findUpTo(server: DistantServer, name: string, limit: number, readsEveryStat: boolean) {
  const { clock } = server;
  const control = new JobController(clock, null, () => undefined);
  const endpoint = await connect(server, control.signal);
  const live = await openLiveScanSource(endpoint);
  const entries: ScanSource['entries'] = (root, fields) =>
    live.entries(root, readsEveryStat ? { ...fields, needsStat: undefined } : fields);
  const context = { source: { ...live, entries }, control, counts: createEmptyScanCounts(), onStep: async () => {} };
  const filter = parseFilter(`below /t and name ${name}`).filter!;
  const startMs = clock.nowMs;
  const hits: string[] = [];
  const onHit = (hit: SearchHit): void => {
    if (hits.length < limit && hits.push(`${hit.path} ${hit.stat?.czxid}`) === limit) control.cancel();
  };
  const filterContext = { nowMs: 0, zoneMinutes: 0, sessionsOf: new Map() };
  const search = findMatchingNodes(context, filter, filterContext, onHit, { mayStopEarly: true });
  await expect(search).rejects.toThrow(CancelledError);
  const roundTrips = Math.round((clock.nowMs - startMs) / ROUND_TRIP_MS);
  const { requests } = endpoint;
  await server.sleep(5 * ROUND_TRIP_MS);
  expect(endpoint.requests).toBe(requests);
  await endpoint.close();
  return { hits, roundTrips, requests };
}

test('a search with a limit finds the same hits with fewer requests, and then sends none', async () => {
  const server = await DistantServer.start({ roundTripMs: ROUND_TRIP_MS });
  await server.populate(listMixedTreePaths('/t', 20_000));
  for (const { name, limit, lag } of [
    { name: 'block-7', limit: 1, lag: 0 },
    { name: 'part-7', limit: 2, lag: 0 },
    { name: 'metadata', limit: 10, lag: 4 },
    { name: 'item-7', limit: 1, lag: 0 },
  ]) {
    const withStats = await server.run(findUpTo(server, name, limit, true));
    const names = await server.run(findUpTo(server, name, limit, false));
    expect(names.hits).toEqual(withStats.hits);
    expect(names.requests, name).toBeLessThan(withStats.requests / 2);
    expect(names.roundTrips, name).toBeLessThanOrEqual(withStats.roundTrips + lag);
  }
}, 120_000);

test("a search that reaches its limit early in Kafka's topics reads few stats ahead", async () => {
  const server = await DistantServer.start({ roundTripMs: ROUND_TRIP_MS });
  await server.populate(listKafkaTopicPaths('/t', 3_000, 1));

  const withStats = await server.run(findUpTo(server, 'state', 5, true));
  const names = await server.run(findUpTo(server, 'state', 5, false));
  expect(names.hits).toEqual(withStats.hits);
  expect(names.requests).toBeLessThan(withStats.requests / 3);
  expect(names.roundTrips).toBeLessThanOrEqual(withStats.roundTrips);
}, 120_000);
