/** The English titles of the health checks. Each title states what is true if its check passes. */

export const HEALTH_CHECK_TITLES = {
  leader: 'There is one leader',
  down: 'Every server that was asked serves',
  login: 'The login is accepted',
  lag: 'Followers keep up with the leader',
  errors: 'The error counters of all servers are zero',
  consistency: 'Servers at the same zxid have the same number of znodes',
  path: 'The path rules hold',
  latency: 'Requests are answered quickly',
  outstanding: 'Requests do not queue up',
  fsync: 'Disks confirm writes quickly',
  packet: 'Writes and replies stay well below jute.maxbuffer',
  descriptors: 'There are file descriptors to spare',
  memory: 'There is memory to spare',
  nodes: 'The number of nodes is moderate',
  data: 'The data is of moderate size',
  watches: 'The number of watches is moderate',
  clients: 'No machine is near maxClientCnxns',
  quotas: 'No quota is nearly used up',
  sessions: 'Sessions are steady',
  voters: 'Three, five or seven servers vote',
  hosts: 'Each voter has its own host name',
  settings: 'Servers agree in version, members, times and limits',
  version: 'No advisory is known for this release',
  acl: 'Strangers cannot change the top of the tree',
  purge: 'Old logs and snapshots have not piled up',
  snapshots: 'There is no sign of a week without a snapshot',
  log: 'The transaction log has its own directory',
  listed: 'Every member was asked',
  words: 'Servers tell their figures, settings and clients',
};

/** The English explanations of why a check could not be completed. */
export const HEALTH_CHECK_UNKNOWN_REASON_TEXTS = {
  noSession: 'there is no session to read nodes with',
  nodes: 'this connection could not read all the znodes that it needs',
  tooLarge: 'there are more znodes than the check-up reads; those that it read are fine',
  members: 'it needs the member list, which is empty or could not be read',
  noServer: 'no server says that it serves',
  oneServer: 'only one server reported its state',
  partial: 'it needs every member to be in the connect string and to report its state',
  untold: 'a server did not report the value: it refuses, or gave no usable reply to, {needs}',
  unreported: 'a server did not report the value, although it replied to {needs}',
  release: 'it needs ZooKeeper {needs} or later',
  keeper: 'ClickHouse Keeper does not report the value',
  idle: 'a server has not synced a write to disk since it started',
  epoch: 'it needs the leader and its followers to report zxids of the same epoch',
  zxid: 'it needs all servers at the same zxid; run it again when there are fewer writes',
  otherPort: 'cons lists only one of the two client ports of a server',
  advisories: 'the built-in list does not cover this release; see zookeeper.apache.org/security.html',
};

export type HealthCheckName = keyof typeof HEALTH_CHECK_TITLES;
export const HEALTH_CHECK_NAMES = Object.keys(HEALTH_CHECK_TITLES) as readonly HealthCheckName[];
