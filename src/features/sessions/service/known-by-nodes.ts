/**
 * Finds the owners of ephemeral znodes by reading the tree, for servers that refuse `dump`. It reads a limited number
 * of znodes breadth first, samples long child lists, and sets no watches.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { ZooKeeper } from '../../../core/client/api.ts';
import { KeeperError } from '../../../core/model/errors.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import { inNamespaces, NAMESPACE_CHILDREN_MAX } from '../../../app/core/discovery/namespaces.ts';
import { HBASE_ROOTS, KAFKA_ROOTS, PRODUCTS, WELL_KNOWN } from '../../../app/core/discovery/well-known.ts';
import { sayingOf, type Saying } from './who-of.ts';

const READS_MAX = 300;
const FURTHER_READS_MAX = 5_000;
const AT_ONCE_MAX = 16;
/** The maximum number of children that are read under one znode. */
const SAMPLED_MAX = 100;
/** These top-level znodes are not expected to have ephemeral descendants. */
const OWNERLESS = ['zookeeper', ...WELL_KNOWN.config];

export type NodeReader = Pick<ZooKeeper, 'getData' | 'getChildren'>;

export interface KnownByNodes {
  readonly ephemerals: ReadonlyMap<bigint, readonly string[]>;
  readonly sayings: ReadonlyMap<bigint, Saying>;
  /** The paths of the subtrees that were scanned. */
  readonly looked: readonly string[];
}

/**
 * Scans the well-known paths for ephemeral znodes and their owners.
 *
 * @param deepScan Whether to scan below all top-level znodes, with a budget of thousands of reads.
 * @throws Any error of the client except KeeperError.
 */
export async function readOwners(client: NodeReader, further: boolean, signal?: CancelSignal): Promise<KnownByNodes> {
  const ephemerals = new Map<bigint, string[]>();
  const sayings = new Map<bigint, Saying>();
  const names = (await childrenOf(client, '/', signal)).filter((name) => !OWNERLESS.includes(name));
  const looked = (further ? names : names.filter((name) => USUAL.has(name))).map((name) => `/${name}`);
  if (!further)
    looked.push(
      ...(await inNamespaces(
        names.filter((name) => !USUAL.has(name)),
        OF_APPLICATIONS,
        (path) => fewChildrenOf(client, path, signal),
      )),
    );
  let left = further ? FURTHER_READS_MAX : READS_MAX;
  let level: readonly string[] = looked;
  while (level.length > 0 && left > 0) {
    const now = level.slice(0, left);
    left -= now.length;
    const below = await mapPooled(now, AT_ONCE_MAX, signal, async (path) => {
      const node = await orNull(() => client.getData(path, { signal }));
      if (node === null) return [];
      const owner = node.stat.ephemeralOwner;
      if (owner !== 0n) {
        ephemerals.set(owner, [...(ephemerals.get(owner) ?? []), path]);
        sayings.set(owner, { ...sayingOf(node.data), ...withoutNulls(sayings.get(owner)) });
      }
      if (node.stat.numChildren === 0) return [];
      return (await childrenOf(client, path, signal)).slice(0, SAMPLED_MAX).map((name) => joinPath(path, name));
    });
    level = below.flat();
  }
  return { ephemerals, sayings, looked };
}

const OF_APPLICATIONS = [...WELL_KNOWN.locks, ...WELL_KNOWN.election, ...WELL_KNOWN.services];
const USUAL: ReadonlySet<string> = new Set([
  ...OF_APPLICATIONS,
  ...KAFKA_ROOTS,
  ...HBASE_ROOTS,
  'brokers',
  'controller',
  'live_nodes',
  ...PRODUCTS.map(({ path }) => path.split('/')[1] ?? ''),
]);

const withoutNulls = (saying: Saying | undefined): Partial<Saying> =>
  Object.fromEntries(Object.entries(saying ?? {}).filter(([, value]) => value !== null));

const childrenOf = async (
  client: NodeReader,
  path: string,
  signal: CancelSignal | undefined,
): Promise<readonly string[]> => (await orNull(() => client.getChildren(path, { signal })))?.children ?? [];

async function fewChildrenOf(
  client: NodeReader,
  path: string,
  signal: CancelSignal | undefined,
): Promise<readonly string[]> {
  const count = (await orNull(() => client.getData(path, { signal })))?.stat.numChildren ?? 0;
  return count === 0 || count > NAMESPACE_CHILDREN_MAX ? [] : childrenOf(client, path, signal);
}

async function orNull<T>(read: () => Promise<T>): Promise<T | null> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof KeeperError) return null;
    throw error;
  }
}
