/**
 * Which paths are looked at to tell what an ensemble is used for: names that products and recipes give their nodes.
 * Nothing else is read, so that a large ensemble costs no more than a small one.
 */

/** What stands below the root, or one level further down, under one of these names is read as that. */
export const WELL_KNOWN = {
  locks: ['locks', 'lock', 'mutex', 'mutexes'],
  election: ['election', 'elections', 'leader', 'leader-election', 'leader_election'],
  services: ['services', 'service', 'discovery', 'registry'],
  queue: ['queue', 'queues'],
  config: ['config', 'configs', 'configuration'],
} as const;

/** Kafka's own nodes, wherever its chroot is. */
export const KAFKA_ROOTS = ['kafka'] as const;

/** The usual values of HBase's zookeeper.znode.parent. */
export const HBASE_ROOTS = ['hbase', 'hbase-unsecure', 'hbase-secure'] as const;

/** Products without a lens, by a node that they make: at the root, or below the name that their manuals give. */
export const PRODUCTS: readonly { readonly product: string; readonly path: string }[] = [
  { product: 'Hive', path: '/hiveserver2' },
  { product: 'Pulsar', path: '/managed-ledgers' },
  { product: 'BookKeeper', path: '/ledgers' },
  { product: 'Druid', path: '/druid' },
  { product: 'Flink', path: '/flink' },
  { product: 'Storm', path: '/storm' },
  { product: 'Mesos', path: '/mesos' },
  { product: 'NiFi', path: '/nifi' },
  { product: 'Accumulo', path: '/accumulo' },
];
