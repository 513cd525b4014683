/** Reads the state of an HBase cluster from its znodes (ZNodePaths, ZKReplicationQueueStorage). */

import type { Seen } from '../kit/reader.ts';
import type { NodeFacts, Tree } from '../kit/tree.ts';
import {
  decodeMaster,
  decodeMetaLocation,
  decodePeer,
  decodePeerState,
  decodeRegionServer,
  decodeSwitch,
  type Decoder,
} from './values.ts';

export const META = 'meta-region-server';
/**
 * HBase 2.6 moves these switches into the master's own store and deletes the znodes, so a missing znode does not mean
 * "on".
 */
export const SWITCHES = ['balancer', 'normalizer', 'switch/split', 'switch/merge', 'snapshot-cleanup'] as const;

type Decoded<Decode> = Decode extends Decoder<infer Value> ? NodeFacts & Value : never;
export type Master = Decoded<typeof decodeMaster>;
export type MetaLocation = Decoded<typeof decodeMetaLocation>;

/** A registered server or a peer. Its value is missing if it could not be read. */
type Listed<Decode> = Partial<Decoded<Decode>> & { readonly name: string; readonly path: string };

export type Peer = Listed<typeof decodePeer> & { readonly enabled: boolean | undefined };

export interface ReplicationQueue {
  readonly name: string;
  readonly path: string;
  readonly peer: string;
  readonly server: string;
  /** The number of write-ahead logs that are not completely replicated, including the current one. */
  readonly wals: number | undefined;
}

/** The state of an HBase cluster. A list is undefined if it could not be read. */
export interface Cluster {
  readonly root: string;
  readonly isRunning: boolean | undefined;
  readonly master: Seen<Master>;
  readonly backupMasters: readonly Listed<typeof decodeMaster>[] | undefined;
  readonly regionServers: readonly Listed<typeof decodeRegionServer>[] | undefined;
  readonly draining: readonly string[] | undefined;
  readonly meta: Seen<MetaLocation>;
  readonly metaReplicas: readonly MetaLocation[];
  readonly switches: ReadonlyMap<string, Seen<Decoded<typeof decodeSwitch>>>;
  readonly peers: readonly Peer[];
  readonly queues: readonly ReplicationQueue[];
}

/**
 * Reads and decodes a znode. If the value cannot be decoded, it is recorded as malformed and the result is undefined.
 */
async function readValue<Value>(tree: Tree, path: string, decode: Decoder<Value>): Promise<Seen<NodeFacts & Value>> {
  const znode = await tree.read(path);
  if (znode == null) return znode;
  // HBase creates some znodes empty and writes their values in a second request.
  if (znode.data.length === 0) return undefined;
  const value = decode(znode.data);
  if (value === null) tree.reader.malformed.add(znode.path);
  return value === null ? undefined : { ...znode, ...value };
}

async function readChildren<Value>(tree: Tree | undefined, parent: string, decode: Decoder<Value>) {
  const names = await tree?.names(parent);
  if (tree === undefined || names === undefined) return undefined;
  return tree.each(names, async (name) => {
    const path = tree.path(`${parent}/${name}`);
    const value = await readValue(tree, path, decode);
    const known: Partial<NodeFacts & Value> = value ?? {};
    return value === null ? null : { ...known, name, path };
  });
}

async function readPeers(tree: Tree): Promise<Peer[]> {
  return tree.each(await readChildren(tree, 'replication/peers', decodePeer), async (peer) => ({
    ...peer,
    enabled: (await readValue(tree, `${peer.path}/peer-state`, decodePeerState))?.enabled,
  }));
}

async function readQueues(tree: Tree): Promise<ReplicationQueue[]> {
  const queues = await tree.each(await tree.names(''), async (server) =>
    (await tree.names(server))?.map((name) => ({ server, name, path: tree.path(`${server}/${name}`) })),
  );
  // A queue that was taken over is named PEER-DEADSERVER. Peer IDs cannot contain a hyphen.
  return tree.each(queues.flat(), async (queue) => ({
    ...queue,
    peer: queue.name.split('-')[0] ?? '',
    wals: await tree.count(queue.path),
  }));
}

/** Reads the most important znodes first, because a large cluster can exhaust the request budget. */
export async function readCluster(tree: Tree): Promise<Cluster> {
  const running = await tree.stat('running');
  const meta = await readValue(tree, META, decodeMetaLocation);
  const replicaNames = (await tree.names(''))?.filter((name) => name.startsWith(`${META}-`));
  const switches = await tree.each(
    SWITCHES,
    async (name) => [name, await readValue(tree, name, decodeSwitch)] as const,
  );
  const { live } = tree;
  return {
    root: tree.root,
    isRunning: running === undefined ? undefined : running !== null,
    meta,
    switches: new Map(switches),
    master: live && (await live.readLeader('master', (path) => readValue(live, path, decodeMaster))),
    backupMasters: await readChildren(live, 'backup-masters', decodeMaster),
    draining: await tree.names('draining'),
    metaReplicas: await tree.each(replicaNames, (name) => readValue(tree, name, decodeMetaLocation)),
    regionServers: await readChildren(live, 'rs', decodeRegionServer),
    peers: await readPeers(tree),
    queues: await readQueues(tree.at('replication/rs')),
  };
}

/** Whether the list of region servers is known and lacks this server. Host names are not case-sensitive. */
export function isUnregistered({ regionServers }: Cluster, server: string): boolean {
  const wanted = server.toLowerCase();
  return regionServers?.every(({ name }) => name.toLowerCase() !== wanted) ?? false;
}
