/**
 * Searches application namespaces: the top-level znodes below which applications keep their locks, services and
 * configuration, as in `/shop/locks`.
 */

import { HBASE_ROOTS, KAFKA_ROOTS, PRODUCTS, WELL_KNOWN } from './well-known.ts';

/** The maximum number of top-level znodes that are searched. */
const NAMESPACES_MAX = 12;
/** A znode with more children than this is not treated as an application's namespace, and is not listed. */
export const NAMESPACE_CHILDREN_MAX = 2_000;
const USUAL: readonly string[] = Object.values(WELL_KNOWN).flat();
/**
 * The top-level names that are not application namespaces. The znodes of a product are explained by its lens instead.
 */
const NO_NAMESPACE = new Set([
  'zookeeper',
  'brokers',
  'solr',
  'collections',
  'overseer',
  'overseer_elect',
  'dubbo',
  'clickhouse',
  ...KAFKA_ROOTS,
  ...HBASE_ROOTS,
  ...USUAL,
  ...PRODUCTS.map(({ path }) => path.slice(1)),
]);

/**
 * Returns the second-level paths that have one of the wanted names.
 *
 * @param rootNames The children of the root.
 * @param listChildren Returns the children of a znode, or nothing if they are unreadable or too many.
 */
export async function inNamespaces(
  rootNames: readonly string[],
  wanted: readonly string[],
  namesOf: (path: string) => Promise<readonly string[] | null | undefined>,
): Promise<string[]> {
  const namespaces = rootNames
    .filter((name) => !NO_NAMESPACE.has(name))
    .sort()
    .slice(0, NAMESPACES_MAX);
  const found = await Promise.all(
    namespaces.map(async (namespace) => {
      const names = (await namesOf(`/${namespace}`)) ?? [];
      return wanted.filter((name) => names.includes(name)).map((name) => `/${namespace}/${name}`);
    }),
  );
  return found.flat();
}
