/**
 * The paths at which locks, elections, groups and services are commonly stored. They are inspected first, however large
 * the tree is.
 */

import type { Stat } from '../../../core/model/stat.ts';
import { NAME_TABLE_FOLDERS, SEQUENCE_FOLDERS } from '../../../core/recipes/naming.ts';
import { inNamespaces, NAMESPACE_CHILDREN_MAX } from '../../../app/core/discovery/namespaces.ts';
import { WELL_KNOWN } from '../../../app/core/discovery/well-known.ts';
import type { NodeReader } from '../../../app/service/scan/nodes.ts';

/** The paths that known products use, relative to the root. A path is inspected only if its first segment exists. */
const OF_PRODUCTS = [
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
const OF_APPLICATIONS = [
  ...WELL_KNOWN.locks,
  ...WELL_KNOWN.election,
  ...WELL_KNOWN.services,
  ...WELL_KNOWN.queue,
  'latch',
  'semaphore',
  'semaphores',
  'leases',
  'barrier',
  'barriers',
];
const ALL: readonly string[] = [...OF_APPLICATIONS, ...OF_PRODUCTS, ...NAME_TABLE_FOLDERS, ...SEQUENCE_FOLDERS];

/** Returns the well-known paths that are worth inspecting in this tree, judged by its top-level znodes. */
export async function usualPlaces(reader: NodeReader): Promise<string[]> {
  const names = (await reader.list('/'))?.names ?? [];
  const namesOf = async (path: string): Promise<readonly string[] | null | undefined> =>
    (await reader.list(path, false, NAMESPACE_CHILDREN_MAX))?.names;
  return [
    ...ALL.filter((place) => names.includes(place.split('/', 1)[0] as string)).map((place) => `/${place}`),
    ...(await inNamespaces(
      names.filter((name) => !ALL.includes(name)),
      OF_APPLICATIONS,
      namesOf,
    )),
  ];
}

const SERVICE_FOLDER = new RegExp(`^/(?:${WELL_KNOWN.services.join('|')})/[^/]+$`);

/** Returns whether a path has the usual form of a service's parent znode, such as `/services/NAME`. */
export const isServiceFolder = (path: string): boolean => SERVICE_FOLDER.test(path);

/**
 * Returns whether a znode is an empty parent: it once had children, or it belongs to a service that has never had an
 * instance.
 */
export const isEmptyFolder = (path: string, { numChildren, ephemeralOwner, cversion, dataLength }: Stat): boolean =>
  numChildren === 0 && ephemeralOwner === 0n && (cversion > 0 || (dataLength === 0 && isServiceFolder(path)));
