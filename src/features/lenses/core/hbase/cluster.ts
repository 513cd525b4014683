/** Reads the state of an HBase cluster from its znodes (ZNodePaths, ZKReplicationQueueStorage). */

import type { ZnodeLookupResult } from '../kit/reader.ts';
import type { LensZnodeMetadata, LensTree } from '../kit/tree.ts';
import {
  decodeHBaseMaster,
  decodeHBaseMetaLocation,
  decodeHBasePeer,
  decodeHBasePeerState,
  decodeHBaseRegionServer,
  decodeHBaseOnOffSwitch,
  type HBaseValueDecoder,
} from './values.ts';

export const HBASE_META_NODE_NAME = 'meta-region-server';
/**
 * The znodes that store HBase's on/off switches. HBase 2.6 moves the switches into the master's own store and deletes
 * these znodes. So if a znode is missing, the state of its switch is unknown, and must not be assumed to be "on".
 */
export const HBASE_ON_OFF_SWITCH_PATHS = [
  'balancer',
  'normalizer',
  'switch/split',
  'switch/merge',
  'snapshot-cleanup',
] as const;

type Decoded<Decode> = Decode extends HBaseValueDecoder<infer Value> ? LensZnodeMetadata & Value : never;
export type HBaseMaster = Decoded<typeof decodeHBaseMaster>;
export type HBaseMetaLocation = Decoded<typeof decodeHBaseMetaLocation>;

/** A registered server or a replication peer. The decoded fields are missing if its znode data could not be read. */
type ListedNode<Decode> = Partial<Decoded<Decode>> & { readonly name: string; readonly path: string };

export type HBaseReplicationPeer = ListedNode<typeof decodeHBasePeer> & { readonly enabled: boolean | undefined };

export interface HBaseReplicationQueue {
  readonly name: string;
  readonly path: string;
  readonly peer: string;
  readonly server: string;
  /** The number of write-ahead logs that are not completely replicated, including the current one. */
  readonly wals: number | undefined;
}

/** The state of an HBase cluster. A list is undefined if it could not be read. */
export interface HBaseClusterState {
  readonly root: string;
  readonly isRunning: boolean | undefined;
  readonly master: ZnodeLookupResult<HBaseMaster>;
  readonly backupMasters: readonly ListedNode<typeof decodeHBaseMaster>[] | undefined;
  readonly regionServers: readonly ListedNode<typeof decodeHBaseRegionServer>[] | undefined;
  readonly draining: readonly string[] | undefined;
  readonly meta: ZnodeLookupResult<HBaseMetaLocation>;
  readonly metaReplicas: readonly HBaseMetaLocation[];
  readonly switches: ReadonlyMap<string, ZnodeLookupResult<Decoded<typeof decodeHBaseOnOffSwitch>>>;
  readonly peers: readonly HBaseReplicationPeer[];
  readonly queues: readonly HBaseReplicationQueue[];
}

/**
 * Reads and decodes a znode. If the value cannot be decoded, it is recorded as malformed and the result is undefined.
 */
async function readValue<Value>(
  tree: LensTree,
  path: string,
  decode: HBaseValueDecoder<Value>,
): Promise<ZnodeLookupResult<LensZnodeMetadata & Value>> {
  const znode = await tree.read(path);
  if (znode == null) return znode;
  // HBase creates some znodes empty and writes their values in a second request.
  if (znode.data.length === 0) return undefined;
  const value = decode(znode.data);
  if (value === null) tree.reader.malformed.add(znode.path);
  return value === null ? undefined : { ...znode, ...value };
}

async function readChildren<Value>(tree: LensTree | undefined, parent: string, decode: HBaseValueDecoder<Value>) {
  const names = await tree?.listChildren(parent);
  if (tree === undefined || names === undefined) return undefined;
  return tree.mapConcurrently(names, async (name) => {
    const path = tree.path(`${parent}/${name}`);
    const value = await readValue(tree, path, decode);
    const known: Partial<LensZnodeMetadata & Value> = value ?? {};
    return value === null ? null : { ...known, name, path };
  });
}

async function readPeers(tree: LensTree): Promise<HBaseReplicationPeer[]> {
  return tree.mapConcurrently(await readChildren(tree, 'replication/peers', decodeHBasePeer), async (peer) => ({
    ...peer,
    enabled: (await readValue(tree, `${peer.path}/peer-state`, decodeHBasePeerState))?.enabled,
  }));
}

async function readQueues(tree: LensTree): Promise<HBaseReplicationQueue[]> {
  const queues = await tree.mapConcurrently(await tree.listChildren(''), async (server) =>
    (await tree.listChildren(server))?.map((name) => ({ server, name, path: tree.path(`${server}/${name}`) })),
  );
  // A queue that was taken over is named PEER-DEADSERVER. Peer IDs cannot contain a hyphen.
  return tree.mapConcurrently(queues.flat(), async (queue) => ({
    ...queue,
    peer: queue.name.split('-')[0] ?? '',
    wals: await tree.countChildren(queue.path),
  }));
}

/**
 * Reads the state of an HBase cluster. The most important znodes are read first, because a large cluster can exhaust
 * the request budget.
 */
export async function readHBaseCluster(tree: LensTree): Promise<HBaseClusterState> {
  const { live } = tree;
  const replicaNames = (await tree.listChildren(''))?.filter((name) => name.startsWith(`${HBASE_META_NODE_NAME}-`));
  const [running, meta, switches, master, backupMasters, draining, metaReplicas, peers] = await Promise.all([
    tree.stat('running'),
    readValue(tree, HBASE_META_NODE_NAME, decodeHBaseMetaLocation),
    tree.mapConcurrently(
      HBASE_ON_OFF_SWITCH_PATHS,
      async (name) => [name, await readValue(tree, name, decodeHBaseOnOffSwitch)] as const,
    ),
    live?.readLeader('master', (path) => readValue(live, path, decodeHBaseMaster)),
    readChildren(live, 'backup-masters', decodeHBaseMaster),
    tree.listChildren('draining'),
    tree.mapConcurrently(replicaNames, (name) => readValue(tree, name, decodeHBaseMetaLocation)),
    readPeers(tree),
  ]);
  const [regionServers, queues] = await Promise.all([
    readChildren(live, 'rs', decodeHBaseRegionServer),
    readQueues(tree.subtree('replication/rs')),
  ]);
  return {
    root: tree.root,
    isRunning: running === undefined ? undefined : running !== null,
    meta,
    switches: new Map(switches),
    master,
    backupMasters,
    draining,
    metaReplicas,
    regionServers,
    peers,
    queues,
  };
}

/**
 * Returns whether a server is missing from the list of region servers, ignoring case. Returns false if the list could
 * not be read.
 */
export function isRegionServerUnregistered({ regionServers }: HBaseClusterState, server: string): boolean {
  const lowerCaseName = server.toLowerCase();
  return regionServers?.every(({ name }) => name.toLowerCase() !== lowerCaseName) ?? false;
}
