/**
 * The paths at which locks, elections, groups and services are commonly stored. They are inspected first, however large
 * the tree is.
 */

import type { Stat } from '../../../core/model/stat.ts';
import { NAME_TABLE_PARENT_NAMES, ID_SEQUENCE_PARENT_NAMES } from '../../../core/recipes/recognize-naming.ts';
import { findPathsInNamespaces, MAX_NAMESPACE_CHILDREN } from '../../../app/core/discovery/namespaces.ts';
import { WELL_KNOWN_NODE_NAMES } from '../../../app/core/discovery/well-known.ts';
import type { BudgetedNodeReader } from '../../../app/service/scan/budgeted-reader.ts';

/** The paths that known products use, relative to the root. A path is inspected only if its first segment exists. */
const PRODUCT_PATHS = [
  'controller',
  'brokers/ids',
  'kafka/controller',
  'kafka/brokers/ids',
  'hadoop-ha',
  'yarn-leader-election',
  'hbase/master',
  'hbase/rs',
  'hbase-unsecure/master',
  'hbase-secure/master',
  'overseer_elect',
  'live_nodes',
  'solr/overseer_elect',
  'solr/live_nodes',
  'flink',
  'dubbo',
  'groups',
  'members',
  'party',
] as const;

/** The names that applications commonly use, either at the root or below their own top-level znode. */
const APPLICATION_PATHS = [
  ...WELL_KNOWN_NODE_NAMES.locks,
  ...WELL_KNOWN_NODE_NAMES.election,
  ...WELL_KNOWN_NODE_NAMES.services,
  ...WELL_KNOWN_NODE_NAMES.queue,
  'latch',
  'semaphore',
  'semaphores',
  'leases',
  'barrier',
  'barriers',
];
const ALL_PATHS: readonly string[] = [
  ...APPLICATION_PATHS,
  ...PRODUCT_PATHS,
  ...NAME_TABLE_PARENT_NAMES,
  ...ID_SEQUENCE_PARENT_NAMES,
];

/** Returns the well-known paths that are worth inspecting in this tree, judged by its top-level znodes. */
export async function findWellKnownRecipePaths(reader: BudgetedNodeReader): Promise<string[]> {
  const names = (await reader.list('/'))?.names ?? [];
  const listChildren = async (path: string): Promise<readonly string[] | null | undefined> =>
    (await reader.list(path, false, MAX_NAMESPACE_CHILDREN))?.names;
  return [
    ...ALL_PATHS.filter((candidate) => names.includes(candidate.split('/', 1)[0] as string)).map(
      (candidate) => `/${candidate}`,
    ),
    ...(await findPathsInNamespaces(
      names.filter((name) => !ALL_PATHS.includes(name)),
      APPLICATION_PATHS,
      listChildren,
    )),
  ];
}

const SERVICE_PARENT_PATTERN = new RegExp(`^/(?:${WELL_KNOWN_NODE_NAMES.services.join('|')})/[^/]+$`);

/** Returns whether a path has the usual form of a service's parent znode, such as `/services/NAME`. */
export const isServiceParentPath = (path: string): boolean => SERVICE_PARENT_PATTERN.test(path);

/**
 * Returns whether a znode is an empty parent: it once had children, or it belongs to a service that has never had an
 * instance.
 */
export const isEmptyRecipeParent = (
  path: string,
  { numChildren, ephemeralOwner, cversion, dataLength }: Stat,
): boolean =>
  numChildren === 0 && ephemeralOwner === 0n && (cversion > 0 || (dataLength === 0 && isServiceParentPath(path)));
