/** The users and znodes of the production rig, and the other clients that stay connected to it. */

import { createHash } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { parseAcl, type Acl } from '#core/model/acl.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { connect, CreateMode, Op, ZooError, type ZooKeeper } from '#hosts/library/client.ts';
import { LARGE_VALUES, MID_SIZE_PRODUCTS } from './mid-size-site.ts';
import { ORDINARY_VALUES, PRIVATE_VALUES } from './ordinary-values.ts';
import { loadProductRecording } from './products/tree-fixture.ts';
import { getQueueItemPath, TIGHT_PATHS } from './tight-rig-tree.ts';

/** Digest credentials. `operator` is the user of Zooscope, and `app` owns the znodes. */
export const RIG_USERS = {
  operator: 'operator:operator-password',
  app: 'app:app-password',
  superuser: 'super:super-password',
} as const;

export interface RigContentOptions {
  /** Whether to create the recorded product trees, which have the only ephemeral znodes. The default is true. */
  readonly products?: boolean;
  /** Grows Kafka to 3,000 partitions and Dubbo to 500 services, and adds values of 200 kB. */
  readonly midSize?: boolean;
  /** The number of leaves below `/data`, three levels deep. The default is 17,000, or 500 on the tight rig. */
  readonly dataZnodes?: number;
  /** Whether a second client keeps writing below `/apps/shop`, and to the tight rig's queue. The default is true. */
  readonly writer?: boolean;
}

export interface RigClients {
  setSolrChurn(isOn: boolean): void;
  endSessionOf(path: string): Promise<void>;
  close(): Promise<void>;
}

interface RigZnode {
  readonly path: string;
  readonly data: Uint8Array;
  readonly acl: readonly Acl[];
  /** Names the session that owns the znode, if it is ephemeral. */
  readonly owner?: string | undefined;
}

const RECORDINGS = [
  'kafka',
  'dubbo-all',
  'solr',
  'clickhouse',
  'hdfs',
  'yarn',
  'hbase',
  'patroni',
  'helix',
  'curator',
  'spring-cloud',
].map((product) => `${product}-healthy`);
const WIDE_CHILDREN = 5_000;
const CREATES_PER_MULTI = 500;
const BYTES_PER_MULTI = 500_000;
const WRITE_INTERVAL_MS = 250;
const SOLR_CHURN_INTERVAL_MS = 1_000;
const QUEUE_LENGTH = 5;

/** Returns the ID that an ACL uses for `user:password`. */
export const hashDigestCredentials = (credentials: string): string =>
  `${credentials.split(':')[0]}:${createHash('sha1').update(credentials).digest('base64')}`;

const createAcl = (...others: string[]): Acl[] =>
  [`digest:${hashDigestCredentials(RIG_USERS.app)}:cdrwa`, ...others].map((entry) => parseAcl(entry) as Acl);

export const SHARED_ACL = createAcl('world:anyone:cdrw');
const OPERATOR_ACL = createAcl(`digest:${hashDigestCredentials(RIG_USERS.operator)}:cdrw`, 'world:anyone:r');
const LOCKED_ACL = createAcl('world:anyone:r');
const PRIVATE_ACL = createAcl();

const toZnodes = (acl: readonly Acl[], entries: Iterable<readonly [string, string]>): RigZnode[] =>
  Array.from(entries, ([path, value]) => ({ path, data: Buffer.from(value), acl }));
const pad = (index: number, digits: number): string => String(index).padStart(digits, '0');

function listApplicationZnodes(dataZnodes: number): RigZnode[] {
  const getRecordPath = (index: number): string =>
    `/data/region-${pad(index % 20, 2)}/shard-${pad(Math.floor(index / 20) % 25, 2)}/record-${pad(index, 6)}`;
  return [
    ...toZnodes(OPERATOR_ACL, [
      ['/apps/shop/config.json', '{"port":8080,"features":{"search":true}}'],
      ['/apps/shop/db/url', 'jdbc:postgresql://db-1/shop'],
      ['/apps/shop/db/password', 'shop-password'],
      ['/apps/shop/heartbeat', '0'],
      ['/apps/shop/queue', ''],
    ]),
    ...['billing', 'payments'].flatMap((name) =>
      toZnodes(LOCKED_ACL, [
        [`/apps/${name}/config.yaml`, `name: ${name}\nworkers: 4\n`],
        [`/apps/${name}/db/url`, `jdbc:postgresql://db-2/${name}`],
        [`/apps/${name}/limits/daily`, '1000'],
      ]),
    ),
    ...toZnodes(OPERATOR_ACL, Object.entries(ORDINARY_VALUES)),
    ...toZnodes(PRIVATE_ACL, Object.entries(PRIVATE_VALUES)),
    ...toZnodes(PRIVATE_ACL, [['/apps/vault/keys/signing', 'signing-key']]),
    ...toZnodes(
      OPERATOR_ACL,
      Array.from({ length: WIDE_CHILDREN }, (_, index) => [`/wide/key-${pad(index, 4)}`, `value ${index}`]),
    ),
    ...toZnodes(
      OPERATOR_ACL,
      Array.from({ length: dataZnodes }, (_, id) => [getRecordPath(id), JSON.stringify({ id, state: 'active' })]),
    ),
  ];
}

const listProductZnodes = (midSize: boolean): RigZnode[] =>
  RECORDINGS.flatMap((name) => {
    const { scene } = loadProductRecording(name);
    const added = midSize ? MID_SIZE_PRODUCTS[name]?.(scene) : undefined;
    return Object.entries({ ...scene, ...added }).map(([path, { data, session }]) => ({
      path,
      data,
      acl: SHARED_ACL,
      owner: session ? `${name} ${session}` : undefined,
    }));
  });

/** Puts each znode after its parents. A parent that is not listed gets the ACL of its first descendant. */
function addParents(znodes: readonly RigZnode[]): RigZnode[] {
  const byPath = new Map<string, RigZnode>();
  for (const znode of znodes) {
    for (const path of listPathsFromRoot(znode.path))
      if (!byPath.has(path)) byPath.set(path, { path, data: new Uint8Array(), acl: znode.acl });
    byPath.set(znode.path, znode);
  }
  byPath.delete('/');
  return [...byPath.values()];
}

async function createAll(client: ZooKeeper, znodes: readonly RigZnode[]): Promise<void> {
  const batch = [];
  let bytes = 0;
  for (const [index, { path, data, acl, owner }] of znodes.entries()) {
    batch.push(
      Op.create(path, data, { acl, mode: owner === undefined ? CreateMode.PERSISTENT : CreateMode.EPHEMERAL }),
    );
    bytes += path.length + data.length;
    if (batch.length < CREATES_PER_MULTI && bytes < BYTES_PER_MULTI && index < znodes.length - 1) continue;
    await client.multi(batch.splice(0));
    bytes = 0;
  }
}

/** Repeats a write until the signal aborts, also through elections. */
async function repeat(intervalMs: number, signal: AbortSignal, write: (count: number) => Promise<void>): Promise<void> {
  for (let count = 1; !signal.aborted; count++) {
    try {
      await write(count);
    } catch (error) {
      // Servers stop, and the user may delete these znodes.
      if (!(error instanceof ZooError)) throw error;
    }
    await delay(intervalMs, undefined, { signal }).catch(() => undefined);
  }
}

/** Updates a heartbeat and keeps a short queue moving. */
function keepWriting(client: ZooKeeper, signal: AbortSignal): Promise<void> {
  const queue: string[] = [];
  return repeat(WRITE_INTERVAL_MS, signal, async (count) => {
    const data = Buffer.from(String(count));
    await client.setData('/apps/shop/heartbeat', data, -1, { signal });
    const options = { acl: OPERATOR_ACL, mode: CreateMode.PERSISTENT_SEQUENTIAL, signal };
    queue.push((await client.create('/apps/shop/queue/job-', data, options)).path);
    if (queue.length > QUEUE_LENGTH) await client.delete(queue.shift() as string, -1, { signal });
  });
}

/** Adds items to the long queue of the tight rig, and takes the oldest. */
function keepQueueBusy(client: ZooKeeper, signal: AbortSignal): Promise<void> {
  let oldest = 0;
  return repeat(WRITE_INTERVAL_MS, signal, async (count) => {
    const options = { acl: SHARED_ACL, mode: CreateMode.PERSISTENT_SEQUENTIAL, signal };
    await client.create(`${TIGHT_PATHS.queue}/queue-`, Buffer.from(`job ${count}`), options);
    await client.delete(getQueueItemPath(oldest++), -1, { signal });
  });
}

/** Lets an additional Solr node join and leave in turn while `isOn` returns true. */
function churnSolrNode(client: ZooKeeper, isOn: () => boolean, signal: AbortSignal): Promise<void> {
  const path = `${TIGHT_PATHS.liveNodes}/127.0.0.1:17367_solr`;
  let isLive = false;
  return repeat(SOLR_CHURN_INTERVAL_MS, signal, async () => {
    if (!isLive && !isOn()) return;
    isLive = !isLive;
    if (isLive) await client.create(path, new Uint8Array(), { acl: SHARED_ACL, mode: CreateMode.EPHEMERAL, signal });
    else await client.delete(path, -1, { signal });
  });
}

/**
 * Fills the tree. Each recorded session of a product becomes a real session, so that its ephemeral znodes stay.
 *
 * @param tightPaths The znodes in the snapshot of the tight rig, which already exist.
 */
export async function startRigClients(
  connectString: string,
  options: RigContentOptions,
  tightPaths?: Pick<ReadonlySet<string>, 'has'>,
): Promise<RigClients> {
  const {
    products = true,
    midSize = false,
    dataZnodes = tightPaths === undefined ? 17_000 : 500,
    writer = true,
  } = options;
  const znodes = addParents([
    ...listApplicationZnodes(dataZnodes),
    ...(products ? listProductZnodes(midSize) : []),
    ...(midSize ? toZnodes(OPERATOR_ACL, Object.entries(LARGE_VALUES)) : []),
  ]).filter(({ path }) => tightPaths?.has(path) !== true);
  const sessions = new Map<string | undefined, ZooKeeper>();
  const stopWriting = new AbortController();
  const writers: Promise<void>[] = [];
  let isSolrChurning = false;
  const close = async (): Promise<void> => {
    stopWriting.abort();
    await Promise.all(writers);
    await Promise.all([...sessions.values()].map((session) => session.close()));
  };
  try {
    const auth = [{ scheme: 'digest', auth: Buffer.from(RIG_USERS.app) }];
    // The session without an owner's name comes first, and creates the persistent znodes.
    for (const owner of new Set(znodes.map((znode) => znode.owner))) {
      const session = await connect(connectString, { auth, signal: AbortSignal.timeout(60_000) });
      sessions.set(owner, session);
      await createAll(
        session,
        znodes.filter((znode) => znode.owner === owner),
      );
    }
    const application = sessions.get(undefined) as ZooKeeper;
    await application.setACL('/', SHARED_ACL, -1);
    const { signal } = stopWriting;
    if (writer) writers.push(keepWriting(application, signal));
    if (writer && tightPaths !== undefined) writers.push(keepQueueBusy(application, signal));
    writers.push(churnSolrNode(application, () => isSolrChurning, signal));
  } catch (error) {
    await close();
    throw error;
  }
  return {
    setSolrChurn: (isOn) => void (isSolrChurning = isOn),
    async endSessionOf(path) {
      const owner = znodes.find((znode) => znode.path === path)?.owner;
      if (owner === undefined) throw new Error(`${path} is not an ephemeral znode of the rig.`);
      await sessions.get(owner)?.close();
    },
    close,
  };
}
