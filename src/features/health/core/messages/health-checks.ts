/** The English titles of the health checks. Each title states what is true if its check passes. */

export const HEALTH_CHECK_TITLES = {
  leader: 'The ensemble has exactly one leader',
  down: 'All servers are online',
  login: 'Authentication succeeds',
  lag: 'Followers keep up with the leader',
  errors: 'The error counters of all servers are zero',
  consistency: 'Servers at the same zxid have the same number of znodes',
  path: 'No path rule is violated',
  latency: 'Request latency is below the threshold',
  outstanding: 'The number of outstanding requests is below the threshold',
  fsync: 'The average fsync time is below the threshold',
  packet: 'Writes and responses are well below jute.maxbuffer',
  descriptors: 'File descriptor usage is below the threshold',
  memory: 'Heap usage is below the threshold',
  nodes: 'The znode count is below the threshold',
  data: 'The data size is below the threshold',
  watches: 'The watch count is below the threshold',
  clients: 'No client host is close to the maxClientCnxns limit',
  quotas: 'No quota is close to its limit',
  rollover: 'The zxid counter will not roll over within 7 days',
  sequences: 'No sequence counter will overflow within 30 days',
  growth: 'No value or child list will reach jute.maxbuffer within 30 days',
  sessions: 'Sessions do not expire or reconnect frequently',
  voters: 'The ensemble has three, five or seven voting members',
  hosts: 'Each voting member has a different host name',
  settings: 'All servers have the same version, membership, timeouts and limits',
  version: 'This ZooKeeper version has no known vulnerabilities',
  acl: 'The root znode and its children are not world-writable',
  purge: 'Old transaction logs and snapshots have not accumulated',
  snapshots: 'Servers appear to take a snapshot at least once a week',
  backup: 'The backup is current and has been verified',
  log: 'The transaction log has a separate directory (dataLogDir)',
  listed: 'All ensemble members were found',
  words: 'The four-letter commands needed for monitoring are enabled',
};

/** The English explanations of why a check could not be completed. */
export const HEALTH_CHECK_UNKNOWN_REASON_TEXTS = {
  noSession: 'znodes cannot be read without a session',
  nodes: 'this connection could not read all the required znodes',
  tolerance: 'some members are not reachable from here, so fault tolerance is not confirmed',
  members: 'the ensemble’s member list is empty or could not be read',
  noServer: 'no server reports that it is serving requests',
  oneServer: 'only one server reported its state',
  partial: 'this check requires every ensemble member to be reachable and to report its state',
  sampled: 'no reply through the load balancer exceeds the threshold, but the balancer may have skipped a server',
  untold: 'a server does not allow {needs}',
  noReply: 'no usable response to {needs} arrived from a server in time',
  unreported: 'a server’s response to {needs} does not include the required metric',
  release: 'this check requires ZooKeeper {needs} or later',
  keeper: 'ClickHouse Keeper does not report the required metric',
  idle: 'a server has not performed an fsync since it started',
  epoch: 'this check requires the leader and its followers to report zxids from the same epoch',
  zxid: 'this check requires all servers to be at the same zxid. Retry when there are fewer writes',
  otherPort: 'a server has two client ports, but the cons command lists the connections on only one port',
  advisories: 'Zooscope’s list of advisories does not cover this version. See zookeeper.apache.org/security.html',
  evidence: 'the growth is irregular, or has not been measured for long enough',
  backupStarting: 'the backup has not yet finished its first copy and verification',
  backupIdentity: 'the znodes that identify the archive do not exist here, so it may belong to another ensemble',
  backupUncompared:
    'no znode that this connection can read shows that the archive belongs to this ensemble. Check its source',
  backupFreshness:
    'neither the source server nor the ensemble has confirmed that the backup is current. Use the server’s zoo.cfg as the source',
  backupUnread: 'the archive is missing or unreadable',
};

export type HealthCheckName = keyof typeof HEALTH_CHECK_TITLES;
export const HEALTH_CHECK_NAMES = Object.keys(HEALTH_CHECK_TITLES) as readonly HealthCheckName[];

export const VERIFIED_RESTORE_TEXTS = {
  zxid: '{title} (restored up to zxid {zxid}, {age} ago)',
  export: '{title} (restored an export {age} ago)',
};
