/**
 * Prepares the tight variant of the production rig: a snapshot of a large tree, and a heap that the tree mostly fills.
 * Creating the znodes through a client would be slow, and would leave the last transactions in the servers' memory.
 */

import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { serializeSnapshotFile } from '../../src/server/log/snapshot-writer.ts';
import type { SnapshotNode } from '../../src/server/txn/snapshot-content.ts';
import { SHARED_ACL } from './production-rig-tree.ts';
import type { ServerHandle } from './server-process.ts';
import { EMPTY_TIGHT_TREE, listTightZnodes, type TightTree } from './tight-rig-tree.ts';

export interface TightRigOptions extends Partial<TightTree> {
  /** The size of each heap. By default, the tree fills about 60% of it. */
  readonly heapMegabytes?: number;
}

/** Leaked locks whose list the server has no memory to send. It exits if a client asks for it. */
export const UNLISTABLE_LOCKS: TightRigOptions = { ...EMPTY_TIGHT_TREE, leakedLocks: 150_000, lockNameLength: 230 };

/** The znodes by path, with parents first. The root's path is empty, as in a snapshot. */
type Znodes = Map<string, { readonly data: Uint8Array; children: number }>;

const MEGABYTE = 2 ** 20;
const HEAP_FILL = 0.6;
/** These two were measured on Apache 3.9.7 and Java 17. The first includes the rest of the rig's tree. */
const BASE_HEAP_BYTES = 16 * MEGABYTE;
const ZNODE_OVERHEAD_BYTES = 260;
const FIRST_ZXID = 0x1_0000_0000n;
const SHARED_ACL_KEY = 1n;
const OPEN_ACL_KEY = -1n;
const TREE_AGE_MS = 7 * 24 * 3_600_000;
const NO_DATA: Uint8Array = new Uint8Array();

function buildTree(options: TightRigOptions): Znodes {
  const znodes: Znodes = new Map([['', { data: NO_DATA, children: 0 }]]);
  const add = (path: string, data = NO_DATA): { children: number } => {
    const parent = path.slice(0, path.lastIndexOf('/'));
    (znodes.get(parent) ?? add(parent)).children++;
    const znode = { data, children: 0 };
    znodes.set(path, znode);
    return znode;
  };
  add('/zookeeper/quota');
  add('/zookeeper/config');
  for (const [path, data] of listTightZnodes(options)) add(path, data);
  return znodes;
}

function* toSnapshotNodes(znodes: Znodes): IterableIterator<SnapshotNode> {
  const createdAt = BigInt(Date.now() - TREE_AGE_MS);
  let counter = FIRST_ZXID;
  for (const [path, { data, children }] of znodes) {
    const isBuiltIn = path === '' || path.startsWith('/zookeeper');
    const [zxid, time] = isBuiltIn ? [0n, 0n] : [++counter, createdAt];
    yield {
      path: Buffer.from(path),
      data,
      aclKey: isBuiltIn ? OPEN_ACL_KEY : SHARED_ACL_KEY,
      czxid: zxid,
      mzxid: zxid,
      pzxid: zxid + BigInt(children),
      ctime: time,
      mtime: time,
      version: 0,
      cversion: children,
      aversion: 0,
      ephemeralOwner: 0n,
    };
  }
}

function estimateLiveBytes(znodes: Znodes): number {
  let bytes = BASE_HEAP_BYTES;
  for (const [path, { data }] of znodes) {
    // The server stores both the path and the name. G1 gives an array of more than half a region the whole region.
    bytes += ZNODE_OVERHEAD_BYTES + 2 * path.length - path.lastIndexOf('/');
    bytes += data.length > MEGABYTE / 2 ? MEGABYTE : data.length;
  }
  return bytes;
}

async function writeSnapshots(znodes: Znodes, servers: readonly ServerHandle[]): Promise<void> {
  // A leader serves the member list of its snapshot, and not that of its zoo.cfg.
  const members = readFileSync(servers[0]!.configFile, 'utf8').match(/^server\..*/gm) ?? [];
  const config = [
    ...members.map((line) => (line.includes(':observer') ? line : `${line}:participant`)),
    'version=0',
  ].join('\n');
  znodes.set('/zookeeper/config', { data: Buffer.from(config), children: 0 });
  const zxid = FIRST_ZXID + BigInt(znodes.size);
  const chunks = serializeSnapshotFile({
    zxid,
    sessions: [],
    acls: [{ key: SHARED_ACL_KEY, acl: SHARED_ACL }],
    nodes: () => toSnapshotNodes(znodes),
    digest: () => null,
    lastZxid: () => zxid,
    release: () => undefined,
  });
  let firstFile: string | undefined;
  for (const directory of servers.map(({ dataDir }) => join(dataDir, 'version-2'))) {
    mkdirSync(directory, { recursive: true });
    for (const name of ['currentEpoch', 'acceptedEpoch']) writeFileSync(join(directory, name), '1');
    const file = join(directory, `snapshot.${zxid.toString(16)}`);
    if (firstFile === undefined) await writeFile(file, chunks);
    else copyFileSync(firstFile, file);
    firstFile ??= file;
  }
}

/** Returns the servers' JVM options, the paths of the tree, and a function that writes it into the data directories. */
export function planTightServers(options: TightRigOptions) {
  const znodes = buildTree(options);
  const { heapMegabytes = Math.ceil(estimateLiveBytes(znodes) / HEAP_FILL / MEGABYTE) } = options;
  const heap = [`-Xms${heapMegabytes}m`, `-Xmx${heapMegabytes}m`, '-XX:+ExitOnOutOfMemoryError'];
  // Without the last option, a full collection leaves some garbage, which would count as live heap.
  const jvm = [...heap, '-XX:-UseSerialGC', '-XX:+UseG1GC', '-XX:MarkSweepDeadRatio=0'];
  return { jvm, paths: znodes, prepare: (servers: readonly ServerHandle[]) => writeSnapshots(znodes, servers) };
}
