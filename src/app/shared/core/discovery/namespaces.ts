/**
 * Searches application namespaces: the top-level znodes below which applications keep their locks, services and
 * configuration, as in `/shop/locks`.
 */

import { reportLimit, type IncompleteReasons } from '#core/model/completeness.ts';
import { HBASE_ROOT_NAMES, KAFKA_ROOT_NAMES, PRODUCT_MARKER_PATHS, WELL_KNOWN_NODE_NAMES } from './well-known.ts';

/** The maximum number of top-level znodes that are searched. */
const MAX_NAMESPACES = 12;
/**
 * A top-level znode with more children than this limit does not count as an application's namespace. Its children are
 * not searched.
 */
export const MAX_CHILDREN_OF_APP_NAMESPACE = 2_000;
const WELL_KNOWN_NAMES: readonly string[] = Object.values(WELL_KNOWN_NODE_NAMES).flat();
/**
 * The top-level znode names that are not application namespaces. Most belong to known products, such as Kafka or HBase.
 */
const EXCLUDED_NAMES = new Set([
  'zookeeper',
  'brokers',
  'solr',
  'collections',
  'overseer',
  'overseer_elect',
  'dubbo',
  'clickhouse',
  ...KAFKA_ROOT_NAMES,
  ...HBASE_ROOT_NAMES,
  ...WELL_KNOWN_NAMES,
  ...PRODUCT_MARKER_PATHS.map(({ path }) => path.slice(1)),
]);

/** Returns the reason why `findPathsInNamespaces` leaves out some of the root's children, if it does. */
export const reportSkippedNamespaces = (rootNames: readonly string[]): IncompleteReasons =>
  reportLimit(
    rootNames.filter((name) => !EXCLUDED_NAMES.has(name)).length > MAX_NAMESPACES,
    'children',
    MAX_NAMESPACES,
    '/',
  );

/**
 * Returns the second-level paths that have one of the wanted names.
 *
 * @param rootNames The children of the root.
 * @param listChildren Returns the children of a znode, or nothing if they are unreadable or too many.
 */
export async function findPathsInNamespaces(
  rootNames: readonly string[],
  wanted: readonly string[],
  listChildren: (path: string) => Promise<readonly string[] | null | undefined>,
): Promise<string[]> {
  const namespaces = rootNames
    .filter((name) => !EXCLUDED_NAMES.has(name))
    .sort()
    .slice(0, MAX_NAMESPACES);
  const found = await Promise.all(
    namespaces.map(async (namespace) => {
      const names = (await listChildren(`/${namespace}`)) ?? [];
      return wanted.filter((name) => names.includes(name)).map((name) => `/${namespace}/${name}`);
    }),
  );
  return found.flat();
}
