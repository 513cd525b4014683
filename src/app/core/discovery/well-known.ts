/**
 * The znode names that products and recipes commonly use, from which an ensemble's usage is detected. Nothing else is
 * read, so a large ensemble costs no more than a small one.
 */

/** A znode at the first or second level that has one of these names is assumed to be of that kind. */
export const WELL_KNOWN_NODE_NAMES = {
  locks: ['locks', 'lock', 'mutex', 'mutexes'],
  election: ['election', 'elections', 'leader', 'leader-election', 'leader_election'],
  services: ['services', 'service', 'discovery', 'registry'],
  queue: ['queue', 'queues'],
  config: ['config', 'configs', 'configuration'],
} as const;

/** The usual name of Kafka's chroot. */
export const KAFKA_ROOT_NAMES = ['kafka'] as const;

/** The usual values of HBase's zookeeper.znode.parent. */
export const HBASE_ROOT_NAMES = ['hbase', 'hbase-unsecure', 'hbase-secure'] as const;

/** The products that have no lens, each with a top-level znode that it creates by default. */
export const PRODUCT_MARKER_PATHS: readonly { readonly product: string; readonly path: string }[] = [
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
