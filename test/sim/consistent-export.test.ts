/**
 * Runs consistent exports on the embedded server, with writes between any two requests and with delayed replies. An
 * export that claims a zxid must equal the server's tree at that zxid. ZOOSCOPE_SEED replays one run.
 */
// @module-tag slow

import { describe, expect, test, vi } from 'vitest';
import { createSeededRandom, randomIntBelow, type Random } from '../../src/core/base/random.ts';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import { connectZooKeeper } from '../../src/core/client/connect-zookeeper.ts';
import type { Transport } from '../../src/core/client/transport.ts';
import { OPEN_ACL, Perms } from '../../src/core/model/acl.ts';
import { ErrorCode } from '../../src/core/model/error-code.ts';
import { KeeperError } from '../../src/core/model/errors.ts';
import type { JobOptions, JobSpec } from '../../src/core/transfer/api.ts';
import { MIN_SETTLE_MS } from '../../src/core/transfer/consistent/subtree-watch.ts';
import { validateExportFile } from '../../src/core/transfer/format/open.ts';
import { isInRelativeSubtree, toAbsolutePath } from '../../src/core/model/relative-path.ts';
import { nodeJsTransferPlatformUtils } from '../../src/platform/transfer/tools.ts';
import type { StandaloneServer } from '../../src/server/standalone-server.ts';
import { listRandomTreePaths, writeToRandomTree } from '../support/random-tree-writes.ts';
import { pickValueForRegularOrSoakRun } from '../support/soak.ts';
import { FakeClock, flushPromises } from '../unit/core/client/fake-clock.ts';
import { MemoryAppendLog, MemoryExportFile, startTransferJob } from '../unit/core/transfer/engine-helpers.ts';
import { SimDisk } from './sim-disk.ts';
import { InMemoryNetwork } from './undo/network.ts';

const RUNS = Number(process.env['ZOOSCOPE_SEEDS'] ?? pickValueForRegularOrSoakRun({ regular: 24, soak: 1_000 }));
const SEEDS = process.env['ZOOSCOPE_SEED']?.split(',').map(Number) ?? Array.from({ length: RUNS }, (_, n) => n + 1);
const TREE = { root: '/app', width: 3 };
const UNREADABLE = [{ perms: Perms.ALL & ~Perms.READ & ~Perms.ADMIN, id: { scheme: 'world', id: 'anyone' } }];

class RewritableFile extends MemoryExportFile {
  prefersAscii = false;

  rewrite(copy: (draft: AsyncIterable<Uint8Array>) => Promise<void>): Promise<void> {
    const draft = new MemoryExportFile(this.bytes);
    this.bytes = new Uint8Array(0);
    return copy(draft.chunks());
  }
}

type ExportSettings = Partial<Extract<JobSpec, { kind: 'export' }>> & {
  readonly options?: Partial<JobOptions>;
  readonly chroot?: string;
  readonly log?: MemoryAppendLog;
  readonly file?: RewritableFile;
};
type StartedExport = ReturnType<typeof startTransferJob>;

class ExportWorld {
  readonly clock = new FakeClock();
  readonly random: Random;
  readonly #network = new InMemoryNetwork();
  readonly #disk: SimDisk;
  /** The subtree after each transaction. */
  readonly #history = new Map<bigint, ReturnType<ExportWorld['readSubtree']>>();
  #server!: StandaloneServer;
  #held: { readonly bytes: Uint8Array; readonly deliver: (bytes: Uint8Array) => void }[] = [];
  /** The version that new clients assume. If it is null, they ask the server. */
  version: string | null = '3.9.0';
  writer!: ZooKeeper;
  exporter!: ZooKeeper;

  private constructor(seed: number) {
    this.random = createSeededRandom(seed);
    this.#disk = new SimDisk(this.random);
  }

  static async start(seed: number): Promise<ExportWorld> {
    const world = new ExportWorld(seed);
    world.#server = await world.write(world.#network.startServer(world.clock, world.#disk));
    world.writer = world.#connect(world.#network.transportFor('other'), '');
    for (const path of listRandomTreePaths(TREE)) await world.write(world.writer.create(path, encodeUtf8(path)));
    return world;
  }

  /** Completes a request of the other client, while the export receives nothing. */
  async write<T>(request: Promise<T>): Promise<T> {
    let isDone = false;
    void Promise.allSettled([request]).then(() => (isDone = true));
    for (await this.#commit(); !isDone; await this.#commit()) {
      const link = this.#network.findPending('other');
      if (link === undefined) await this.clock.advance(1);
      else link.deliverNext();
    }
    return request;
  }

  /** Runs an export of /app, and calls `interfere` before each step of its connection. */
  async export(settings: ExportSettings, interfere: (started: StartedExport) => unknown) {
    const { options, chroot = '', log = null, file = new RewritableFile(), ...spec } = settings;
    const source = {
      name: 'zk',
      open: () => Promise.resolve((this.exporter = this.#connect(this.#holdReplies(), chroot))),
      close: (client: ZooKeeper) => client.close(),
      juteMaxBuffer: 1_048_575,
      identities: [],
    };
    const from = { kind: 'live', source, path: chroot === '' ? TREE.root : '/' } as const;
    const started = startTransferJob({ kind: 'export', from, to: file, consistency: 'try', ...spec }, options, {
      clock: this.clock,
      log,
    });
    let isDone = false;
    const result = started.job.run().finally(() => (isDone = true));
    while (!isDone) {
      await interfere(started);
      await this.#step();
    }
    return { ...(await result), items: started.items, file };
  }

  /** Checks an export that claims consistency against the server's tree at its zxid. */
  async verify(result: Awaited<ReturnType<ExportWorld['export']>>, { options, only }: ExportSettings = {}) {
    const { consistency, file, items, progress, changed, failure } = result;
    expect({ failure, changed, ...consistency }).toMatchObject({ failure: null, changed: 0, consistent: true });
    const checked = await validateExportFile(file, nodeJsTransferPlatformUtils, () => undefined);
    expect(checked.metadata).toMatchObject({ ...consistency });
    const all = this.#history.get(checked.metadata.zxid ?? 0n) ?? [];
    const expected = all
      .filter(({ stat }) => options?.ephemerals === true || stat.ephemeralOwner === 0n)
      .filter(({ path }) => path === '' || only === undefined || isInRelativeSubtree(path, only?.[0]?.path ?? ''))
      .map((node) => (options?.acl === false ? { ...node, acl: null } : node));
    const records = [];
    for await (const batch of checked.records()) records.push(...batch);
    expect(records.map(({ path, data, stat, acl }) => ({ path, data, stat, acl }))).toEqual(expected);
    expect(items.filter(({ reason }) => reason !== 'ephemeral')).toEqual([]);
    expect(progress.counts.create).toBe(expected.length);
    if (only === undefined) expect(progress.counts.leave).toBe(all.length - expected.length);
    expect(checked.metadata.isPartial).toBe(only === undefined ? undefined : true);
  }

  readSubtree() {
    const { tree } = this.#server.view;
    const listPaths = (path: string): string[] => [
      path,
      ...(tree.children(toAbsolutePath(TREE.root, path)) ?? [])
        .toSorted()
        .flatMap((name) => listPaths(path === '' ? name : `${path}/${name}`)),
    ];
    return listPaths('').flatMap((path) => {
      const absolute = toAbsolutePath(TREE.root, path);
      const node = tree.node(absolute);
      const stat = tree.stat(absolute);
      return node === undefined || stat === undefined ? [] : [{ path, data: node.data, stat, acl: node.acl }];
    });
  }

  /** Delivers one request, or several replies and events in one chunk. */
  async #step(): Promise<void> {
    const link = this.#network.findPending('app');
    if (link !== undefined && (this.#held.length === 0 || randomIntBelow(this.random, 3) > 0)) link.deliverNext();
    else if (this.#held.length > 0) {
      const [first] = this.#held;
      const count = 1 + randomIntBelow(this.random, this.#held.length * 2);
      const taken = this.#held.filter(({ deliver }, index) => index < count && deliver === first?.deliver);
      this.#held = this.#held.filter((each) => !taken.includes(each));
      first?.deliver(new Uint8Array(Buffer.concat(taken.map(({ bytes }) => bytes))));
    } else await this.write(this.clock.advance(5));
    await this.#commit();
  }

  async #commit(): Promise<void> {
    for (await flushPromises(); this.#disk.waiting > 0; await flushPromises()) this.#disk.step();
    const zxid = (this.#server as StandaloneServer | undefined)?.view.tree.lastZxid;
    if (zxid !== undefined && !this.#history.has(zxid)) this.#history.set(zxid, this.readSubtree());
  }

  #holdReplies(): Transport {
    const transport = this.#network.transportFor('app');
    return {
      connect: (address, events) => {
        const deliver = (bytes: Uint8Array): void => events.onData(bytes);
        const onData = (bytes: Uint8Array): void => void this.#held.push({ bytes, deliver });
        return transport.connect(address, {
          onOpen: () => events.onOpen(),
          onClose: (why) => {
            for (const held of this.#held) if (held.deliver === deliver) deliver(held.bytes);
            this.#held = this.#held.filter((held) => held.deliver !== deliver);
            events.onClose(why);
          },
          onData,
        });
      },
    };
  }

  #connect(transport: Transport, chroot: string): ZooKeeper {
    const { clock, random, version } = this;
    const knownServer = version === null ? undefined : ({ product: 'zookeeper', version, standalone: true } as const);
    return connectZooKeeper({ connectString: `zk:2181${chroot}`, clock, random, transport, knownServer });
  }
}

/** Returns an `interfere` callback that acts once, when the walk has read every znode. */
function afterWalk(act: (started: StartedExport) => unknown): (started: StartedExport) => unknown {
  let hasActed = false;
  return (started) => {
    if (hasActed || started.job.progress.phase !== 'verifying') return;
    hasActed = true;
    return act(started);
  };
}

test.each(SEEDS)('an export under random writes equals the tree at its zxid (seed %i)', async (seed) => {
  const world = await ExportWorld.start(seed);
  const chance = (oneIn: number): boolean => randomIntBelow(world.random, oneIn) === 0;
  const settings: ExportSettings = {
    options: { ephemerals: chance(2), acl: !chance(4) },
    chroot: chance(3) ? TREE.root : '',
    file: Object.assign(new RewritableFile(), { prefersAscii: chance(3) }),
    consistency: chance(2) ? 'try' : 'require',
    ...(chance(5) && { only: [{ path: 'a', below: true }] }),
  };
  const writeOneIn = 2 + randomIntBelow(world.random, 4);
  const result = await world.export(settings, async () => {
    if (chance(writeOneIn)) await world.write(writeToRandomTree(world.writer, world.random, TREE).catch(() => null));
  });
  await world.verify(result, settings);
});

describe('a consistent export', () => {
  test('succeeds although znodes change between any two of its requests', async () => {
    const world = await ExportWorld.start(1);
    const result = await world.export({}, async () => {
      for (const path of ['/app', '/app/a/a']) await world.write(world.writer.setData(path, encodeUtf8('new'), -1));
    });
    await world.verify(result);
  });

  test('reads the ACL of a changed znode again', async () => {
    const world = await ExportWorld.start(1);
    const acl = [...OPEN_ACL, { perms: Perms.READ, id: { scheme: 'ip', id: '10.0.0.1' } }];
    const change = async (): Promise<void> => {
      await world.write(world.writer.setACL('/app/a', acl, -1));
      await world.write(world.writer.setData('/app/a', null, -1));
    };
    await world.verify(await world.export({}, afterWalk(change)));
  });

  test('does not warn about the masked ACL of a znode that is deleted after the walk', async () => {
    const world = await ExportWorld.start(1);
    const acl = [
      { perms: Perms.ALL, id: { scheme: 'digest', id: 'app:aGFzaA==' } },
      { perms: Perms.READ, id: { scheme: 'world', id: 'anyone' } },
    ];
    for (const path of ['/app/gone', '/app/kept']) await world.write(world.writer.create(path, null, { acl }));
    const remove = () => world.write(world.writer.delete('/app/gone', -1));
    const { warnings } = await world.export({}, afterWalk(remove));
    expect(warnings).toEqual([{ kind: 'aclNotSaved', count: 1, paths: ['/app/kept'] }]);
  });

  test('gives up in time if each new znode is deleted before it can be read', async () => {
    const world = await ExportWorld.start(1);
    let next = 0;
    const result = await world.export({ consistency: 'require' }, async () => {
      await world.write(world.writer.create(`/app/job-${++next}`, null));
      await world.write(world.writer.delete(`/app/job-${next - 1}`, -1).catch(() => null));
      await world.clock.advance(20);
    });
    expect(result).toMatchObject({ state: 'stopped', failure: { code: 'NotConsistent' }, resumable: false });
    expect(result.consistency).toEqual({ consistent: false, reason: 'busy' });
    expect(result.progress.elapsedMs).toBeLessThan(2 * MIN_SETTLE_MS);
    expect(result.file).toMatchObject({ finished: false, bytes: new Uint8Array(0) });
  });

  test('notices an unreadable znode, even if it is created after the walk and sends no event', async () => {
    const world = await ExportWorld.start(1);
    const create = () => world.write(world.writer.create('/app/a/secret', null, { acl: UNREADABLE }));
    for (const interfere of [afterWalk(create), () => undefined]) {
      const result = await world.export({}, interfere);
      expect(result).toMatchObject({ state: 'done', consistency: { consistent: false, reason: 'unreadable' } });
      const { metadata } = await validateExportFile(result.file, nodeJsTransferPlatformUtils, () => undefined);
      expect(metadata.consistent).toBeUndefined();
    }
  });

  test('is labelled after a lost connection, or starts again if consistency is required', async () => {
    const world = await ExportWorld.start(1);
    const missEvent = async (): Promise<void> => {
      world.exporter.reconnect();
      await world.write(world.writer.setData('/app/a', encodeUtf8('missed'), -1));
    };
    const tried = await world.export({}, afterWalk(missEvent));
    expect(tried).toMatchObject({ state: 'done', consistency: { consistent: false, reason: 'disconnected' } });
    await world.verify(await world.export({ consistency: 'require' }, afterWalk(missEvent)));
  });

  test.each([1, 2, 3, 4, 5, 6])('identifies the server again after a connection loss in step %i', async (lostAt) => {
    const world = Object.assign(await ExportWorld.start(1), { version: null });
    let step = 0;
    const result = await world.export(
      { consistency: 'require' },
      () => step++ === lostAt && world.exporter.reconnect(),
    );
    await world.verify(result);
  });

  test('starts again if the server throttles the request for the watch', async () => {
    const world = await ExportWorld.start(1);
    let step = 0;
    const throttle = () =>
      vi.spyOn(world.exporter.bulk, 'addWatch').mockRejectedValueOnce(new KeeperError(ErrorCode.ThrottledOp));
    await world.verify(await world.export({ consistency: 'require' }, () => step++ === 1 && void throttle()));
    expect(world.exporter.bulk.addWatch).toHaveBeenCalledTimes(2);
  });

  test('lists the changed znodes on a server without recursive watches', async () => {
    const world = Object.assign(await ExportWorld.start(1), { version: '3.5.10' });
    const result = await world.export({}, () => world.write(world.writer.setData('/app/a', null, -1)));
    expect(result).toMatchObject({ changed: 1, consistency: { consistent: false, reason: 'unsupported' } });
    expect(result.items).toMatchObject([{ path: 'a', reason: 'changed' }]);
  });

  test('can be paused for any time, and cancelled', async () => {
    const world = await ExportWorld.start(1);
    const pause = async ({ job }: StartedExport): Promise<void> => {
      job.pause();
      await world.write(world.writer.setData('/app/a', null, -1));
      world.clock.after(2 * MIN_SETTLE_MS, () => job.resume());
    };
    await world.verify(await world.export({}, afterWalk(pause)));
    const cancel = async ({ job }: StartedExport): Promise<void> => {
      job.cancel();
      await world.write(world.writer.setData('/app/a', null, -1));
    };
    expect(await world.export({}, afterWalk(cancel))).toMatchObject({ state: 'cancelled', file: { finished: false } });
  });

  test('makes no claim after it was resumed', async () => {
    const world = await ExportWorld.start(1);
    const settings = { log: new MemoryAppendLog(), file: new RewritableFile() };
    await world.export({ ...settings, options: { nodesPerSecondMax: 2 } }, ({ job }) => {
      if (settings.file.durable > 0) job.cancel();
    });
    const resumed = await world.export(settings, () => undefined);
    expect(resumed).toMatchObject({ state: 'done', consistency: { consistent: false, reason: 'resumed' } });
  });
});
