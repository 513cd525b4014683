/** Starts Apache servers from a snapshot, so that both builds find the same znodes, with the same zxids and times. */

import { mkdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import { serializeSnapshotFile } from '#server/log/snapshot-writer.ts';
import type { SnapshotNode } from '#server/txn/snapshot-content.ts';
import { apacheLauncher } from '../support/apache.ts';
import { startServers, type ServerGroupHandle } from '../support/server-group.ts';
import { EMPTY_TIGHT_TREE } from '../support/tight-rig-tree.ts';
import { planTightServers } from '../support/tight-rig.ts';
import { SUPERUSER_CREDENTIALS } from './other-client.ts';
import type { Scenario, SeededZnode, ServerSpec, Tree } from './scenario.ts';
import { below, toDigest } from './trees.ts';

/** The znodes by path, with parents first. The root's path is empty, as in a snapshot. */
type Znodes = Map<string, { znode: SeededZnode; children: number }>;

export interface Snapshot {
  readonly fileName: string;
  readonly chunks: readonly Uint8Array[];
}

const OPEN_ACL_KEY = -1n;
const DAY_MS = 24 * 3_600_000;
/** On a busy machine, no session may expire, and no write should wait for the disk. */
const CONFIG = { tickTime: '2000', maxSessionTimeout: '3600000', forceSync: 'no' };

/** Returns the path below which the scenario's tree is. */
export function getRoot({ name, tree, isReadOnly }: Scenario): string {
  return isReadOnly === true ? `/${tree.name}` : `/${name.replace('/', '-')}`;
}

function collectZnodes(trees: readonly Tree[]): Znodes {
  const znodes: Znodes = new Map([['', { znode: {}, children: 0 }]]);
  const ensure = (path: string): { znode: SeededZnode; children: number } => {
    const existing = znodes.get(path);
    if (existing !== undefined) return existing;

    ensure(path.slice(0, path.lastIndexOf('/'))).children++;
    const entry = { znode: {}, children: 0 };
    znodes.set(path, entry);
    return entry;
  };

  ensure('/zookeeper/quota');
  ensure('/zookeeper/config');
  for (const tree of trees)
    for (const [path, znode] of Object.entries(tree))
      ensure(`/${path}`).znode = typeof znode === 'string' ? { data: znode } : znode;
  return znodes;
}

function parseAclList(text: string): Acl[] {
  return text.split(',').map((entry) => {
    const acl = parseAcl(entry);
    if (acl === null) throw new Error(`A scenario's tree has the invalid ACL entry "${entry}".`);
    return acl;
  });
}

function* toSnapshotNodes(znodes: Znodes, acls: readonly string[]): IterableIterator<SnapshotNode> {
  const now = Date.now();
  let zxid = 0n;
  for (const [path, { znode, children }] of znodes) {
    const { data = '', acl, counter = children, version = 0, ageDays = 1 } = znode;
    const time = BigInt(now - ageDays * DAY_MS);
    zxid++;
    yield {
      path: Buffer.from(path),
      data: typeof data === 'string' ? Buffer.from(data) : data,
      aclKey: acl === undefined ? OPEN_ACL_KEY : BigInt(acls.indexOf(acl) + 1),
      czxid: zxid,
      mzxid: zxid,
      pzxid: zxid + BigInt(children),
      ctime: time,
      mtime: time,
      version,
      cversion: counter,
      aversion: 0,
      ephemeralOwner: 0n,
    };
  }
}

/** @param scenarios All that use the server, because the cost of a command can depend on the server's size. */
export function createSnapshot(spec: ServerSpec, scenarios: readonly Scenario[]): Snapshot {
  const treesByRoot = new Map(scenarios.map((scenario) => [getRoot(scenario).slice(1), scenario.tree]));
  const trees = [...treesByRoot].map(([root, tree]) => ({ [root]: '', ...below(root, tree()) }));
  const znodes = collectZnodes([spec.tree?.() ?? {}, ...trees]);

  const acls = [...new Set([...znodes.values()].flatMap(({ znode }) => znode.acl ?? []))];
  const zxid = BigInt(znodes.size);
  const chunks = serializeSnapshotFile({
    zxid,
    sessions: [],
    acls: acls.map((text, index) => ({ key: BigInt(index + 1), acl: parseAclList(text) })),
    nodes: () => toSnapshotNodes(znodes, acls),
    digest: () => null,
    lastZxid: () => zxid,
    release: () => undefined,
  });
  return { fileName: `snapshot.${zxid.toString(16)}`, chunks: Array.from(chunks, (chunk) => Buffer.from(chunk)) };
}

export function startServer({ name, heapMegabytes }: ServerSpec, snapshot: Snapshot): Promise<ServerGroupHandle> {
  const heap =
    heapMegabytes === undefined ? ['-Xmx512m'] : planTightServers({ ...EMPTY_TIGHT_TREE, heapMegabytes }).jvm;
  return startServers({
    name: `Apache, ${name}`,
    quorum: false,
    members: [{ kind: 'apache', launcher: apacheLauncher }],
    config: CONFIG,
    jvm: [...heap, `-Dzookeeper.DigestAuthenticationProvider.superDigest=${toDigest(SUPERUSER_CREDENTIALS)}`],
    async prepare(servers) {
      for (const directory of servers.map(({ dataDir }) => join(dataDir, 'version-2'))) {
        mkdirSync(directory);
        await writeFile(join(directory, snapshot.fileName), snapshot.chunks);
      }
    },
  });
}
