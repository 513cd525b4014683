/** Directories written under load and kills: the tree of a moment is the one that Apache's own code has at that zxid. */

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import type { ZooKeeper } from '../../src/core/client/api.ts';
import type { DataTree } from '../../src/server/tree/data-tree.ts';
import { appDataDisk } from '../../src/features/data-dir/node/app-data-disk.ts';
import { OPEN_ACL } from '../../src/core/model/acl.ts';
import { CreateMode } from '../../src/core/model/create-mode.ts';
import { joinPath } from '../../src/core/model/zpath.ts';
import { formatId } from '../../src/core/model/zxid.ts';
import { findChanges } from '../../src/features/data-dir/core/changes.ts';
import { DataDir } from '../../src/features/data-dir/core/data-dir.ts';
import { treeAt } from '../../src/features/data-dir/core/moments.ts';
import { quickJava, startApacheEnsemble, startApacheStandalone } from '../support/apache.ts';
import { startEmbeddedStandalone } from '../support/embedded.ts';
import { describeWith, requireParts } from '../support/requirements.ts';
import type { ServersHandle } from '../support/server-group.ts';
import { bySuite } from '../support/soak.ts';
import { bytes, readyClient, until } from './client-support.ts';
import { allNodeKinds } from './disk-support.ts';

const MOMENTS = Number(process.env['ZOOSCOPE_MOMENTS'] ?? bySuite({ regular: 10, soak: 40 }));
const IS_LONG = MOMENTS > 40;
const WRITES_PER_LIFE = IS_LONG ? 2_000 : bySuite({ regular: 1_000, soak: 2_000 });
const watch = { signal: new AbortController().signal };

let state = Number(process.env['ZOOSCOPE_SEED'] ?? 1);
const below = (bound: number): number => (state = (state * 48_271) % 0x7fff_ffff) % bound;

/** Few names, so that nodes come and go while a snapshot is written. */
function write(client: ZooKeeper): Promise<unknown> {
  const path = Array.from({ length: 1 + below(3) }, () => `/节${below(7)}`).join('');
  const data = below(9) === 0 ? null : bytes('x'.repeat(below(300)));
  const writes = [
    () => client.create(path, data),
    () => client.create(path, data, { mode: CreateMode.CONTAINER }),
    () => client.create(`${path}-`, data, { mode: CreateMode.EPHEMERAL_SEQUENTIAL }),
    () => client.create(path, data, { mode: CreateMode.PERSISTENT_WITH_TTL, ttlMs: 500n }),
    () => client.setData(path, data, -1),
    () => client.setACL(path, [...OPEN_ACL, { perms: 1, id: { scheme: 'ip', id: `10.0.0.${below(200)}` } }], -1),
    () => client.delete(path, -1),
    () =>
      client.multi([
        { type: 2, request: { path, version: -1 } },
        { type: 1, request: { path, data, acl: [...OPEN_ACL], flags: 0 } },
      ]),
  ];
  return (writes[below(writes.length)] as () => Promise<unknown>)();
}

async function killUnderLoad({ servers, connectString }: ServersHandle): Promise<void> {
  const clients = await Promise.all([0, 1, 2].map(() => readyClient(connectString)));
  let done = 0;
  const load = clients.flatMap((client) =>
    Array.from({ length: 12 }, async () => {
      for (; client.state === 'connected'; done++)
        await write(client).catch(() => new Promise((next) => void setImmediate(next)));
    }),
  );
  await until('half of the writes', () => done > WRITES_PER_LIFE / 2, 90_000);
  await clients[0]?.close();
  await until('the writes', () => done > WRITES_PER_LIFE, 90_000);
  await Promise.all(servers.map((server) => server.kill()));
  for (const client of clients) client.abandon();
  await Promise.all(load);
}

/** As TreesAt.java. */
function hashOf(tree: DataTree, path = '/', hash = createHash('sha256')): typeof hash {
  const node = tree.node(path);
  if (node === undefined || path === '/zookeeper') return hash;
  const fields: unknown[] = [
    path,
    node.data === null,
    Object.values(tree.stat(path) ?? {}),
    node.acl.map(({ perms, id }) => [perms, id.scheme, id.id]),
  ];
  hash.update(`[${fields.flat(2).join(', ')}]`).update(node.data ?? '');
  for (const name of tree.children(path)?.toSorted() ?? []) hashOf(tree, joinPath(path, name), hash);
  return hash;
}

const options = (...more: string[]): { jvm: string[] } => ({
  jvm: [
    ...allNodeKinds,
    '-Dznode.container.checkIntervalMs=200',
    ...['snapCount=400', 'preAllocSize=64', ...more].map((each) => `-Dzookeeper.${each}`),
  ],
});
const WRITERS: readonly (readonly [string, () => Promise<ServersHandle>])[] = [
  ['Apache, gz', () => startApacheStandalone(options('snapshot.compression.method=gz'))],
  ['ours, snappy', () => startEmbeddedStandalone(options('snapshot.compression.method=snappy'))],
  [
    'Apache, in the format before 3.6',
    () => startApacheStandalone(options('digest.enabled=false', 'closeSessionTxn.enabled=false')),
  ],
  ['three of Apache', () => startApacheEnsemble({ servers: 3, ...options() })],
];

describeWith(['java', 'zookeeper'], 'the tree of a moment', () => {
  it.each(IS_LONG ? WRITERS : WRITERS.slice(0, 2))(
    '%s',
    async (_name, begin) => {
      const group = await begin();
      const home = await mkdtemp(join(tmpdir(), 'zooscope-moments-'));
      try {
        for (let life = 0; life < (IS_LONG ? 4 : 2); life++) {
          if (life > 0) await Promise.all(group.servers.map((server) => server.start()));
          await killUnderLoad(group);
        }
        const folder = join(group.servers.at(-1)?.dataDir ?? '', 'version-2');
        const dir = await DataDir.open(await appDataDisk(home).open(folder, watch.signal), watch.signal);
        const logged: bigint[] = [];
        for await (const { header } of findChanges(dir, {}, watch)) logged.push(header.zxid);
        // Right behind its name a snapshot is at its fuzziest.
        const zxids = new Set(dir.snapshots.map(({ zxid }) => zxid + 1n).filter((zxid) => logged.includes(zxid)));
        expect(zxids.size).toBeGreaterThan(2);
        for (const wanted = Math.min(logged.length, zxids.size + MOMENTS); zxids.size < wanted;)
          zxids.add(logged[below(logged.length)] ?? 0n);
        const { java, zookeeper } = requireParts('java', 'zookeeper');
        const program = fileURLToPath(new URL('../support/TreesAt.java', import.meta.url));
        const { stdout } = await promisify(execFile)(
          java.command,
          [...quickJava(), ...allNodeKinds, '-cp', zookeeper.classpath, program, folder, ...[...zxids].map(String)],
          { maxBuffer: 1e8 },
        );
        const wrong: string[] = [];
        for (const zxid of zxids) {
          const { tree, precision } = await treeAt(dir, zxid, watch);
          if (precision !== 'exact' || !stdout.includes(`tree ${zxid} ${hashOf(tree).digest('base64')}`))
            wrong.push(`${formatId(zxid)} ${precision}`);
        }
        expect(wrong).toEqual([]);
      } finally {
        await group.stopAll();
        await rm(home, { recursive: true });
      }
    },
    900_000,
  );
});
