/** Where locks, elections, groups and services are kept: looked at without being asked, and nothing else is. */

import type { Stat } from '../../model/stat.ts';
import { NAME_TABLE_FOLDERS, SEQUENCE_FOLDERS } from '../../recipes/naming.ts';
import { WELL_KNOWN } from '../overview/well-known.ts';

/** Relative to the root; nothing below the last name of one is looked at unless the first is there. */
const OF_PRODUCTS = [
  'controller', 'brokers/ids', 'kafka/controller', 'kafka/brokers/ids',
  'hadoop-ha', 'yarn-leader-election', 'hbase/master', 'hbase/rs', 'hbase-unsecure/master', 'hbase-secure/master',
  'overseer_elect', 'live_nodes', 'solr/overseer_elect', 'solr/live_nodes', 'flink', 'dubbo',
  'mutex', 'latch', 'semaphore', 'semaphores', 'leases', 'barrier', 'barriers', 'groups', 'members', 'party',
] as const;

const ALL: readonly string[] = [...WELL_KNOWN.locks, ...WELL_KNOWN.election, ...WELL_KNOWN.services, ...WELL_KNOWN.queue, ...OF_PRODUCTS, ...NAME_TABLE_FOLDERS, ...SEQUENCE_FOLDERS];

/** @param names of the root's children */
export function placesBelow(names: readonly string[]): string[] {
  const present = new Set(names);
  return ALL.filter((place) => present.has(place.split('/', 1)[0] as string)).map((place) => `/${place}`);
}

const SERVICE_FOLDER = new RegExp(`^/(?:${WELL_KNOWN.services.join('|')})/[^/]+$`);

/** Whether a node stands where the folders of services usually do. */
export const isServiceFolder = (path: string): boolean => SERVICE_FOLDER.test(path);

/** It had children once; or it is that of a service that nobody has offered yet. */
export const isEmptyFolder = (path: string, { numChildren, ephemeralOwner, cversion, dataLength }: Stat): boolean =>
  numChildren === 0 && ephemeralOwner === 0n && (cversion > 0 || (dataLength === 0 && isServiceFolder(path)));
