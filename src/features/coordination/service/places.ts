/** Where locks, elections, groups and services are kept: these paths are inspected first, however large the tree is. */

import type { Stat } from '../../../core/model/stat.ts';
import { NAME_TABLE_FOLDERS, SEQUENCE_FOLDERS } from '../../../core/recipes/naming.ts';
import { inNamespaces, NAMESPACE_CHILDREN_MAX } from '../../../app/core/discovery/namespaces.ts';
import { WELL_KNOWN } from '../../../app/core/discovery/well-known.ts';
import type { NodeReader } from '../../../app/service/scan/nodes.ts';

/** Relative to the root; nothing below the last name of one is looked at unless the first is there. */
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

/** At the root, or below an application's own name. */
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

/** Those that this tree has. */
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

/** Whether a node stands where the folders of services usually do. */
export const isServiceFolder = (path: string): boolean => SERVICE_FOLDER.test(path);

/** It had children once; or it is that of a service that nobody has offered yet. */
export const isEmptyFolder = (path: string, { numChildren, ephemeralOwner, cversion, dataLength }: Stat): boolean =>
  numChildren === 0 && ephemeralOwner === 0n && (cversion > 0 || (dataLength === 0 && isServiceFolder(path)));
