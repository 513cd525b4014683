/** Where locks, elections, groups and services are kept: looked at without being asked, and nothing else is. */

import { WELL_KNOWN } from '../overview/well-known.ts';

/** Relative to the root; nothing below the last name of one is looked at unless the first is there. */
const OF_PRODUCTS = [
  'controller', 'brokers/ids', 'kafka/controller', 'kafka/brokers/ids',
  'hadoop-ha', 'yarn-leader-election', 'hbase/master', 'hbase/rs', 'hbase-unsecure/master', 'hbase-secure/master',
  'overseer_elect', 'live_nodes', 'solr/overseer_elect', 'solr/live_nodes', 'flink', 'dubbo',
  'mutex', 'latch', 'semaphore', 'semaphores', 'leases', 'barrier', 'barriers', 'groups', 'members', 'party',
] as const;

const ALL: readonly string[] = [...WELL_KNOWN.locks, ...WELL_KNOWN.election, ...WELL_KNOWN.services, ...WELL_KNOWN.queue, ...OF_PRODUCTS];

/** @param names of the root's children */
export function placesBelow(names: readonly string[]): string[] {
  const present = new Set(names);
  return ALL.filter((place) => present.has(place.split('/', 1)[0] as string)).map((place) => `/${place}`);
}
