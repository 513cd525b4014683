/** Counts the round trips of jobs at 100 ms. With 128 requests in flight, an export would need about 50. */
// @module-tag slow

import { expect, test, vi } from 'vitest';
import type { JobSpec } from '#core/transfer/api.ts';
import { listKafkaTopicPaths } from '../../support/kafka-topics.ts';
import {
  AS_COMMAND,
  createExportFileSubtreeRef,
  createLiveEnsembleSubtreeRef,
  MemoryAppendLog,
  MemoryExportFile,
  runTransferJob,
} from '../../unit/core/transfer/engine-helpers.ts';
import { DistantServer, listTreePaths } from './server.ts';

const WRITE = { kind: 'write', policy: 'overwrite', removeExtra: false, only: null } as const;

const createLiveRefFactory = (server: DistantServer) => (path: string) =>
  createLiveEnsembleSubtreeRef(
    {
      name: 'zk',
      open: () => Promise.resolve(server.connect()),
      close: (client) => client.close(),
      juteMaxBuffer: 1_048_575,
      identities: [],
    },
    path,
  );

test('jobs fill the link', async () => {
  const server = await DistantServer.start({ roundTripMs: 100 });
  const paths = listTreePaths('/t', [10, 20, 21]);
  await server.populate(paths);
  const live = createLiveRefFactory(server);
  const countRoundTrips = async (spec: JobSpec): Promise<number> => {
    const job = runTransferJob(spec, {}, { clock: server.clock });
    const durationMs = await server.measureMs(job);
    expect((await job).end).toMatchObject({ state: 'done', progress: { nodes: paths.length } });
    return Math.round(durationMs / 100);
  };
  const file = new MemoryExportFile();
  const counts = {
    export: await countRoundTrips({ kind: 'export', from: live('/t'), to: file }),
    import: await countRoundTrips({ ...WRITE, from: createExportFileSubtreeRef(file), to: live('/imported') }),
    copy: await countRoundTrips({ ...WRITE, from: live('/t'), to: live('/copy') }),
    diff: await countRoundTrips({ kind: 'compare', a: live('/imported'), b: live('/copy') }),
  };
  for (const [name, count] of Object.entries(counts)) expect(count, name).toBeLessThanOrEqual(40);
});

test('an import of Kafka topics takes few requests, and a second one hardly more than its dry run', async () => {
  const server = await DistantServer.start({ roundTripMs: 100 });
  const paths = listKafkaTopicPaths('/topics', 500, 10);
  await server.populate(paths, 80);
  const live = createLiveRefFactory(server);
  const run = async (spec: JobSpec, dryRun = false) =>
    (await server.run(runTransferJob(spec, { dryRun, ...AS_COMMAND }, { clock: server.clock }))).end.progress;
  const file = new MemoryExportFile();
  await run({ kind: 'export', from: live('/topics'), to: file });
  const spec = { ...WRITE, from: createExportFileSubtreeRef(file), to: live('/imported') };

  const first = await run(spec);
  expect(first.counts.create).toBe(paths.length);
  expect(first.requests / paths.length).toBeLessThanOrEqual(0.15);

  await server.run(server.connectDirectly().setData('/imported/topic-0250/partitions/5/state', null, -1));
  const dryRun = await run(spec, true);
  const second = await run(spec);
  expect(second.counts).toMatchObject({ change: 1, same: paths.length - 1 });
  expect(second.requests / dryRun.requests).toBeLessThanOrEqual(1.01);
});

test('an export of a few large values saves its progress, so that resuming does not read them again', async () => {
  const server = await DistantServer.start({ roundTripMs: 20 });
  await server.populate(['/t']);
  await server.populate(listTreePaths('/t', [12]).slice(1), 400_000);
  const client = server.connect();
  const open = () => Promise.resolve(client);
  const source = { name: 'zk', open, close: () => client.close(), juteMaxBuffer: 1_048_575, identities: [] };
  const to = new MemoryExportFile();
  const checkpoint = vi.spyOn(to, 'checkpoint');
  const spec = { kind: 'export', from: createLiveEnsembleSubtreeRef(source, '/t'), to, consistency: 'off' } as const;
  const job = runTransferJob(spec, { nodesPerSecondMax: 4 }, { clock: server.clock, log: new MemoryAppendLog() });
  expect(await server.measureMs(job)).toBeLessThan(5_000);
  expect(checkpoint.mock.calls.length).toBeGreaterThan(1);
});
