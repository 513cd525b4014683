/** Applications keep their locks, services and configuration below a name of their own, as `/shop/locks`. */

import { HBASE_ROOTS, KAFKA_ROOTS, PRODUCTS, WELL_KNOWN } from './well-known.ts';

/** Of the root's children, so many are looked into. */
const NAMESPACES_MAX = 12;
/** A node with more children is no application's home, and is not listed for this. */
export const NAMESPACE_CHILDREN_MAX = 2_000;
const USUAL: readonly string[] = Object.values(WELL_KNOWN).flat();
/** What products keep below theirs under such names is their lens's to explain. */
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
 * Paths one level down that have one of the wanted names.
 *
 * @param rootNames the root's children
 * @param namesOf the children of a node; nothing where they cannot be read, or are too many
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
