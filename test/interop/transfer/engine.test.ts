/**
 * Tests the transfer engine on real servers: round trips of every kind of znode, network faults, size limits and
 * concurrent jobs.
 */

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { createSeededRandom, randomIntBelow } from '#core/base/random.ts';
import { encodeUtf8 } from '#core/base/utf8.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { connectZooKeeper } from '#core/client/connect-zookeeper.ts';
import type { Acl, Id } from '#core/model/acl.ts';
import { CreateMode } from '#core/model/create-mode.ts';
import { createFileExportInput } from '#platform/transfer/export-input.ts';
import { createFileExportOutput } from '#platform/transfer/export-output.ts';
import type { JobSessionProvider } from '#core/transfer/endpoint.ts';
import type { NodeKindResolver } from '#core/transfer/source.ts';
import { BATCHING_THRESHOLDS } from '#core/transfer/batching-thresholds.ts';
import { listKafkaTopicPaths } from '#test/support/kafka-topics.ts';
import { SERVER_TOPOLOGIES, type ServerGroupHandle } from '../../support/embedded.ts';
import { startFaultProxy } from '../../support/fault-proxy.ts';
import { isSoakTestRun, pickValueForRegularOrSoakRun } from '../../support/soak.ts';
import {
  listJobOutcomesForPath,
  createLiveEnsembleSubtreeRef,
  MemoryAppendLog,
  runTransferJob,
  startTransferJob,
} from '../../unit/core/transfer/engine-helpers.ts';
import {
  defineSuiteForServerTopology,
  nodeJsClock,
  cryptoRandomGenerator,
  connectTestClient,
  testTransport,
  waitForCondition,
} from '../client/support.ts';

const JVM = [
  '-Dzookeeper.extendedTypesEnabled=true',
  '-Dznode.container.checkIntervalMs=200',
  '-Dznode.container.maxNeverUsedIntervalMs=0',
];
const SECRET = { scheme: 'digest', auth: encodeUtf8('user:pass') };
const USER: Id = { scheme: 'digest', id: 'user:smGaoVKd/cQkjm7b88GyorAUz20=' };
const OPEN: Acl = { perms: 31, id: { scheme: 'world', id: 'anyone' } };

interface SourceOptions {
  readonly identities?: readonly Id[];
  readonly sessionTimeoutMs?: number;
  readonly juteMaxBuffer?: number;
}

function createEndpointSource(
  connectString: string,
  { identities = [], sessionTimeoutMs = 8_000, juteMaxBuffer = 1_048_575 }: SourceOptions = {},
): JobSessionProvider {
  return {
    name: connectString,
    open: () =>
      Promise.resolve(
        connectZooKeeper({
          connectString,
          sessionTimeoutMs,
          transport: testTransport,
          clock: nodeJsClock,
          random: cryptoRandomGenerator,
          auth: identities.length > 0 ? [SECRET] : [],
        }),
      ),
    close: (client) => client.close(),
    juteMaxBuffer,
    identities,
  };
}

/** Reads a subtree with plain client calls. Maps each relative path to its data and ACL. */
async function dumpSubtree(client: ZooKeeper, root: string): Promise<Map<string, string>> {
  const out = new Map<string, string>();
  const visit = async (path: string): Promise<void> => {
    const [{ data, stat }, { acl }] = await Promise.all([client.getData(path), client.getACL(path)]);
    out.set(
      path.slice(root.length),
      `${data === null ? 'null' : Buffer.from(data).toString('base64')} ${JSON.stringify(acl)}`,
    );
    if (stat.numChildren === 0) return;
    const { children } = await client.getChildren(path);
    await Promise.all(children.map((name) => visit(`${path}/${name}`)));
  };
  await visit(root);
  return out;
}

const NAMES = [
  'plain',
  'with space',
  '%2Fencoded%3A',
  'שלום',
  '配置',
  'a'.repeat(200),
  '"quoted"',
  '{json}',
  '￠',
  '.hidden',
  'x=y',
];
const ACLS: readonly (readonly Acl[])[] = [
  [OPEN],
  [OPEN],
  [{ perms: 31, id: USER }],
  [
    { perms: 1, id: OPEN.id },
    { perms: 31, id: USER },
  ],
  [OPEN, { perms: 1, id: { scheme: 'ip', id: '10.0.0.0/8' } }],
  [
    { perms: 31, id: { scheme: 'ip', id: '127.0.0.1' } },
    { perms: 31, id: USER },
  ],
];

const LARGE_VALUES = pickValueForRegularOrSoakRun({ regular: 1, soak: 3 });

/** Creates a deep and wide tree with unusual names, all kinds of data, and values just below the size limit. */
async function createEdgeCaseTree(client: ZooKeeper, root: string, largeValues = LARGE_VALUES): Promise<void> {
  const random = createSeededRandom(5);
  await client.create(root, encodeUtf8('root'));
  const creates: Promise<unknown>[] = [];
  const parents = [root];
  for (let i = 0; i < 600; i++) {
    const parent = parents[randomIntBelow(random, Math.min(parents.length, 40))] as string;
    const path = `${parent}/${NAMES[i % NAMES.length] as string}-${i}`;
    const kind = i % 7;
    const data =
      kind === 0
        ? null
        : kind === 1
          ? new Uint8Array(0)
          : Uint8Array.from({ length: randomIntBelow(random, 300) }, () => randomIntBelow(random, 256));
    creates.push(client.create(path, data, { acl: ACLS[randomIntBelow(random, ACLS.length)] as readonly Acl[] }));
    parents.push(path);
  }
  let deep = `${root}/deep`;
  for (let i = 0; i < 60; i++, deep += '/d') creates.push(client.create(deep, encodeUtf8(String(i))));
  for (let i = 0; i < largeValues; i++)
    creates.push(client.create(`${root}/big-${i}`, new Uint8Array(1_048_000 - i).fill(i + 1)));
  await Promise.all(creates);
}

const CUTS = 6;
const WRITE_OPTIONS = { policy: 'skip', removeExtra: false, only: null } as const;

/**
 * The topologies to test. The regular suite needs only one, because transfer/faults.test.ts covers an ensemble, and
 * the browser tests and the manual's examples transfer trees on the embedded server.
 */
const TOPOLOGY_NAMES = pickValueForRegularOrSoakRun({
  regular: ['Apache standalone'],
  soak: ['Apache 3 nodes', 'embedded standalone'],
});

for (const topology of SERVER_TOPOLOGIES.filter(({ name }) => TOPOLOGY_NAMES.includes(name))) {
  defineSuiteForServerTopology(topology, () => {
    let servers: ServerGroupHandle;
    let folder: string;
    let client: ZooKeeper;
    /** The original contents of the edge-case tree at /ugly. Every test but the last leaves that tree as it was. */
    let before: Map<string, string>;
    const createUserSource = (): JobSessionProvider =>
      createEndpointSource(servers.connectString, { identities: [USER] });
    const connect = async (): Promise<ZooKeeper> => connectTestClient(servers.connectString, { auth: [SECRET] });

    beforeAll(async () => {
      servers = await topology.start({ jvm: JVM, config: { forceSync: 'no' } });
      folder = await mkdtemp(join(tmpdir(), 'transfer-engine-'));
      client = await connect();
      await createEdgeCaseTree(client, '/ugly');
      before = await dumpSubtree(client, '/ugly');
    });
    afterAll(async () => {
      await servers?.stopAll();
      await rm(folder, { recursive: true, force: true });
    });

    // In the regular suite, roundtrip.test.ts does the same through the command line.
    if (isSoakTestRun)
      test('export, delete and import restore every byte and ACL', async () => {
        client = await connect();
        const file = join(folder, 'ugly.jsonl.gz');
        const to = createFileExportOutput({ file, compression: 'gzip', overwrite: false });
        const exported = await runTransferJob({
          kind: 'export',
          from: createLiveEnsembleSubtreeRef(createUserSource(), '/ugly'),
          to,
        });
        expect(exported.end).toMatchObject({ state: 'done', changed: 0 });
        expect(exported.end.progress).toMatchObject({ nodes: before.size, nodesTotal: before.size });
        const deleted = await runTransferJob({
          kind: 'delete',
          at: createLiveEnsembleSubtreeRef(createUserSource(), '/ugly'),
        });
        expect(deleted.end.progress.counts).toMatchObject({ remove: before.size, fail: 0, leave: 0 });
        expect(deleted.images).toHaveLength(before.size);
        expect((await client.exists('/ugly')).stat).toBeNull();
        const input = createFileExportInput(file);
        const imported = await runTransferJob({
          kind: 'write',
          from: { kind: 'file', input, below: '' },
          to: createLiveEnsembleSubtreeRef(createUserSource(), '/ugly'),
          ...WRITE_OPTIONS,
        });
        expect(imported.end.progress.counts).toMatchObject({ create: before.size, fail: 0, leave: 0 });
        expect(await dumpSubtree(client, '/ugly')).toEqual(before);
        const compared = await runTransferJob({
          kind: 'compare',
          a: { kind: 'file', input, below: '' },
          b: createLiveEnsembleSubtreeRef(createUserSource(), '/ugly'),
        });
        expect(compared.end.progress.counts).toEqual({
          create: 0,
          change: 0,
          remove: 0,
          same: before.size,
          leave: 0,
          fail: 0,
        });
      });

    test('a session without credentials can import protected znodes, and they end up with their ACLs', async () => {
      client = await connect();
      for (const path of ['/closed', '/closed/a', '/closed/a/b'])
        await client.create(path, encodeUtf8(path), { acl: [{ perms: 31, id: USER }] });
      const file = join(folder, 'closed.jsonl');
      await runTransferJob({
        kind: 'export',
        from: createLiveEnsembleSubtreeRef(createUserSource(), '/closed'),
        to: createFileExportOutput({ file, compression: 'none', overwrite: false }),
      });
      const work = {
        kind: 'write',
        from: { kind: 'file', input: createFileExportInput(file), below: '' },
        to: createLiveEnsembleSubtreeRef(createEndpointSource(servers.connectString), '/closed2'),
        ...WRITE_OPTIONS,
      } as const;
      const { end } = await runTransferJob(work);
      expect(end.progress.counts).toMatchObject({ create: 3, fail: 0 });
      expect(await dumpSubtree(client, '/closed2')).toEqual(await dumpSubtree(client, '/closed'));
    });

    test('recreates containers and TTL znodes when their kinds come from outside the protocol', async () => {
      client = await connect();
      await client.create('/kinds', null);
      await client.create('/kinds/container', null, { mode: CreateMode.CONTAINER });
      await client.create('/kinds/container/child', null);
      await client.create('/kinds/ttl', encodeUtf8('t'), { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 3_600_000n });
      for (const path of ['/kinds/container', '/kinds/ttl'])
        expect((await client.exists(path)).stat?.ephemeralOwner).toBe(0n);
      const kindResolver: NodeKindResolver = {
        kindOf: (path) => {
          if (path === '/kinds/container') return { kind: 'container', ttlMs: null };
          return path === '/kinds/ttl' ? { kind: 'ttl', ttlMs: 300n } : null;
        },
      };
      const from = { ...createLiveEnsembleSubtreeRef(createUserSource(), '/kinds'), kinds: kindResolver };
      const { end } = await runTransferJob({
        kind: 'write',
        from,
        to: createLiveEnsembleSubtreeRef(createUserSource(), '/kinds2'),
        ...WRITE_OPTIONS,
      });
      expect(end.progress.counts).toMatchObject({ create: 4, fail: 0 });
      // The server deletes a TTL znode when it expires, and a container when its last child is deleted.
      await client.delete('/kinds2/container/child', -1);
      await waitForCondition('both are gone', async () => (await client.getChildren('/kinds2')).children.length === 0);
    });

    test("does not send a znode that exceeds the target's request size limit", async () => {
      client = await connect();
      await client.create('/long', null);
      await client.create('/long/just', new Uint8Array(1_048_575 - 100));
      const { items, end } = await runTransferJob({
        kind: 'write',
        from: createLiveEnsembleSubtreeRef(createUserSource(), '/long'),
        to: createLiveEnsembleSubtreeRef(createUserSource(), `/${'l'.repeat(200)}`),
        ...WRITE_OPTIONS,
      });
      expect(listJobOutcomesForPath(items, 'just')).toEqual(['fail tooBig']);
      expect(end).toMatchObject({ state: 'done', progress: { sessionsLost: 0 } });
    });

    // In the regular suite, faults.test.ts cuts the connections of real jobs.
    if (isSoakTestRun)
      test('loses nothing and repeats nothing when the connection is cut repeatedly', async () => {
        client = await connect();
        // A job stops after six connection losses during large reads, so this tree has no large values.
        await createEdgeCaseTree(client, '/small', 0);
        const expected = await dumpSubtree(client, '/small');
        const port = servers.servers[0]?.clientPort as number;
        await using proxy = await startFaultProxy({ port });
        const proxiedSource = (): JobSessionProvider =>
          createEndpointSource(proxy.connectString, { identities: [USER] });
        // Limit the number of connection cuts. They are so frequent that the job barely progresses, and unlimited cuts
        // would make the test take minutes.
        let cutsLeft = CUTS;
        const cutting = setInterval(() => {
          // Count a cut only if it hit a connection. Otherwise a slow reconnect would use up the cuts.
          if (cutsLeft > 0 && proxy.cut() > 0) cutsLeft--;
        }, 60);
        try {
          const copy = await runTransferJob(
            {
              kind: 'write',
              from: createLiveEnsembleSubtreeRef(proxiedSource(), '/small'),
              to: createLiveEnsembleSubtreeRef(proxiedSource(), '/cut'),
              ...WRITE_OPTIONS,
            },
            {},
            { log: new MemoryAppendLog() },
          );
          expect(copy.end).toMatchObject({ state: 'done', progress: { counts: { create: expected.size, fail: 0 } } });
          expect(await dumpSubtree(client, '/cut')).toEqual(expected);
          cutsLeft = CUTS;
          const deleted = await runTransferJob({
            kind: 'delete',
            at: createLiveEnsembleSubtreeRef(proxiedSource(), '/cut'),
          });
          expect(deleted.end.progress.counts).toMatchObject({ remove: expected.size, leave: 0, fail: 0 });
        } finally {
          clearInterval(cutting);
        }
        expect(proxy.counters().accepted).toBeGreaterThan(5);
      });

    // In the regular suite, faults.test.ts lets the session of a real job expire.
    if (isSoakTestRun)
      test('replaces an expired session and continues the job', async () => {
        client = await connect();
        const port = servers.servers[0]?.clientPort as number;
        await using proxy = await startFaultProxy({ port });
        const proxiedSource = createEndpointSource(proxy.connectString, {
          identities: [USER],
          sessionTimeoutMs: 1_000,
        });
        const marker = '/alive-while-the-session-is';
        const opened: ZooKeeper[] = [];
        const watched: JobSessionProvider = {
          ...proxiedSource,
          open: async () => (opened.push(await proxiedSource.open()), opened[opened.length - 1] as ZooKeeper),
        };
        const { job } = startTransferJob(
          {
            kind: 'write',
            from: createLiveEnsembleSubtreeRef(watched, '/ugly'),
            to: createLiveEnsembleSubtreeRef(watched, '/expired'),
            ...WRITE_OPTIONS,
          },
          { nodesPerSecondMax: 100 },
        );
        const running = job.run();
        await waitForCondition('the job is in progress', () => job.progress.nodes > 50);
        await opened[0]?.create(marker, null, { mode: CreateMode.EPHEMERAL });
        const sessions = proxy.counters().accepted;
        await proxy.refuse();
        proxy.cut();
        await waitForCondition('it waits', () => job.progress.state === 'waiting');
        // The marker znode is ephemeral, so its deletion shows that the server has expired the session.
        await waitForCondition('the session has expired', async () => (await client.exists(marker)).stat === null);
        await proxy.heal();
        job.setNodesPerSecondMax(null);
        const end = await running;
        expect(end.state).toBe('done');
        expect(end.progress.sessionsLost).toBeGreaterThanOrEqual(1);
        expect(proxy.counters().accepted).toBeGreaterThan(sessions);
        expect(await dumpSubtree(client, '/expired')).toEqual(before);
      });

    test('two concurrent jobs on one subtree both finish with the expected result', async () => {
      client = await connect();
      const work = () =>
        ({
          kind: 'write',
          from: createLiveEnsembleSubtreeRef(createUserSource(), '/ugly'),
          to: createLiveEnsembleSubtreeRef(createUserSource(), '/twice'),
          ...WRITE_OPTIONS,
        }) as const;
      const [one, two] = await Promise.all([runTransferJob(work()), runTransferJob(work())]);
      expect(one.end.state).toBe('done');
      expect(two.end.state).toBe('done');
      expect(await dumpSubtree(client, '/twice')).toEqual(before);
      expect(one.end.progress.counts.fail + two.end.progress.counts.fail).toBe(0);
      const [a, b] = await Promise.all([
        runTransferJob({ kind: 'delete', at: createLiveEnsembleSubtreeRef(createUserSource(), '/twice') }),
        runTransferJob({ kind: 'delete', at: createLiveEnsembleSubtreeRef(createUserSource(), '/twice') }),
      ]);
      expect(a.end.progress.counts.fail + b.end.progress.counts.fail).toBe(0);
      expect((await client.exists('/twice')).stat).toBeNull();
    });

    test('batches small leaves, and creates all but the conflicting znode when a batch fails', async () => {
      client = await connect();
      const leaves = BATCHING_THRESHOLDS.createsBeforeBatching + 500;
      await client.create('/leaves', null);
      await Promise.all(
        Array.from({ length: leaves }, (_, n) =>
          client.create(`/leaves/${n}`, n % 9 === 0 ? null : encodeUtf8(`${n}`), { acl: ACLS[n % ACLS.length]! }),
        ),
      );
      const session = await connect();
      const multi = session.bulk.multi.bind(session.bulk);
      vi.spyOn(session.bulk, 'multi')
        .mockImplementationOnce(multi)
        .mockImplementationOnce((ops) => {
          void session.create(ops[1]!.request.path, encodeUtf8('in the way'));
          return multi(ops);
        });
      const from = createLiveEnsembleSubtreeRef(createUserSource(), '/leaves');
      const copied = await runTransferJob({
        kind: 'write',
        from,
        to: createLiveEnsembleSubtreeRef({ ...createUserSource(), open: () => Promise.resolve(session) }, '/grouped'),
        ...WRITE_OPTIONS,
      });
      expect(copied.end.progress.counts).toMatchObject({ create: leaves, leave: 1, fail: 0 });
      await client.sync('/');
      const read = (root: string): Promise<string[]> =>
        Promise.all(
          Array.from({ length: leaves }, async (_, n) => (await dumpSubtree(client, `${root}/${n}`)).get('')!),
        );
      const expected = await read('/leaves');
      const actual = await read('/grouped');
      expect(actual.filter((text, n) => text !== expected[n])).toEqual([
        `${btoa('in the way')} ${JSON.stringify([OPEN])}`,
      ]);
    });

    test('batches parents with their children, also those that are in flight behind a failed batch', async () => {
      client = await connect();
      const paths = listKafkaTopicPaths('/topics', 160, 4);
      await Promise.all(paths.map((path) => client.create(path, encodeUtf8(path))));
      const session = await connect();
      const multi = session.bulk.multi.bind(session.bulk);
      // The batches depend on timing, so the contested znode is the first late topic that is in one.
      let contested: string | undefined;
      vi.spyOn(session.bulk, 'multi').mockImplementation((ops) => {
        if (contested === undefined) {
          contested = ops.map(({ request }) => request.path).find((path) => /\/topic-01[2-5]\d$/.test(path));
          if (contested !== undefined) void session.bulk.create(contested, null);
        }
        return multi(ops);
      });
      const from = createLiveEnsembleSubtreeRef(createUserSource(), '/topics');
      const source = { ...createUserSource(), open: () => Promise.resolve(session) };
      const to = createLiveEnsembleSubtreeRef(source, '/topics-copy');
      const { end } = await runTransferJob({ kind: 'write', from, to, ...WRITE_OPTIONS, policy: 'overwrite' });
      expect(end.progress.counts).toMatchObject({ create: paths.length - 1, change: 1, leave: 0, fail: 0 });
      const b = createLiveEnsembleSubtreeRef(createUserSource(), to.path);
      const compared = await runTransferJob({ kind: 'compare', a: from, b, counters: true });
      expect(compared.end.progress.counts).toMatchObject({ same: paths.length });
    });

    test('a move copies the whole subtree and then deletes the source', async () => {
      client = await connect();
      const { end } = await runTransferJob({
        kind: 'move',
        from: createLiveEnsembleSubtreeRef(createUserSource(), '/ugly'),
        to: createLiveEnsembleSubtreeRef(createUserSource(), '/moved'),
        policy: 'stop',
      });
      expect(end).toMatchObject({ state: 'done', failure: null });
      expect(await dumpSubtree(client, '/moved')).toEqual(before);
      expect((await client.exists('/ugly')).stat).toBeNull();
    });
  });
}
