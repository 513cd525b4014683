/** The labels and znode descriptions of the HBase lens. */

export const HBASE_LABELS = {
  regionServers: ['{n} region server | {n} region servers', '{n} 个 RegionServer'],
  running: [
    'An active master and {n} region server are registered | An active master and {n} region servers are registered',
    '已注册 1 个活动 Master 和 {n} 个 RegionServer',
  ],
  shutDown: ['The cluster is shut down', '集群已关闭'],
  notRunning: ['The cluster is not marked as running', '集群未标记为运行中'],
  noMaster: ['No master is active', '没有活动的 Master'],
  metaUnavailable: ['hbase:meta is not available', 'hbase:meta 不可用'],
  location: ['{server} ({state})', '{server}（{state}）'],
  lastLocation: ['last on {server}, which is no longer registered', '最后位于 {server}，该服务器已不在注册列表中'],
  notStored: [
    'ZooKeeper does not store it; run balancer_enabled in the HBase shell',
    'ZooKeeper 中没有此开关；请在 HBase Shell 中执行 balancer_enabled',
  ],
  active: ['active', '活动'],
  backup: ['backup', '备用'],
  enabled: ['enabled', '已启用'],
  disabled: ['disabled', '已禁用'],
} as const;

export const HBASE_DIAGNOSTIC_QUESTIONS = {
  master: ['Which master is active?', '哪个 Master 是活动的？'],
  meta: ['Where is hbase:meta?', 'hbase:meta 在哪里？'],
  balancer: ['Is the balancer enabled?', '负载均衡器是否已启用？'],
} as const;

const SERVER = ['Server', '服务器', 'mono'] as const;
const STATE = ['State', '状态', 'text'] as const;
const INFO_PORT = ['Web UI port', 'Web UI 端口', 'mono'] as const;
const REGISTERED = ['Registered for', '已注册', 'span'] as const;
const UNCHANGED = ['Unchanged for', '已保持', 'span'] as const;
const PEER = ['Peer', 'Peer', 'mono'] as const;

export const HBASE_MASTER_TABLE_TEXTS = {
  key: 'masters',
  title: ['Masters', 'Master'],
  columns: { server: SERVER, role: ['Role', '角色', 'text'], infoPort: INFO_PORT, ageMs: REGISTERED },
} as const;

export const HBASE_REGION_SERVER_TABLE_TEXTS = {
  key: 'regionServers',
  title: ['Region servers', 'RegionServer'],
  columns: { server: SERVER, version: ['Version', '版本', 'text'], infoPort: INFO_PORT, ageMs: REGISTERED },
  subsets: { draining: ['Draining', '下线中'] },
} as const;

export const HBASE_META_TABLE_TEXTS = {
  key: 'meta',
  title: ['Location of hbase:meta', 'hbase:meta 的位置'],
  columns: { replica: ['Replica', '副本', 'text'], server: SERVER, state: STATE, unchangedMs: UNCHANGED },
} as const;

export const HBASE_SWITCH_TABLE_TEXTS = {
  key: 'switches',
  title: ['Switches', '开关'],
  columns: { name: ['Switch', '开关', 'mono'], state: STATE, unchangedMs: UNCHANGED },
} as const;

export const HBASE_PEER_TABLE_TEXTS = {
  key: 'peers',
  title: ['Replication peers', '复制 Peer'],
  columns: {
    peer: PEER,
    state: STATE,
    clusterKey: ['Cluster key', '集群地址', 'mono'],
    endpoint: ['Custom endpoint', '自定义 Endpoint', 'mono'],
  },
} as const;

export const HBASE_QUEUE_TABLE_TEXTS = {
  key: 'queues',
  title: ['Replication queues', '复制队列'],
  columns: {
    peer: PEER,
    server: SERVER,
    wals: ['WALs', 'WAL 数', 'bar'],
    previousServers: ['Taken over from', '接管自', 'mono'],
  },
  subsets: { backlog: ['Backlog', '积压'], unclaimed: ['Unclaimed', '未接管'] },
} as const;

export const HBASE_NODE_TEXTS = {
  root: ['The root of an HBase cluster (zookeeper.znode.parent).', 'HBase 集群的根节点（zookeeper.znode.parent）。'],
  clusterId: [
    'The ID of this cluster, which clients and replication peers read.',
    '此集群的 ID，供客户端和复制 Peer 读取。',
  ],
  running: [
    'Marks the cluster as running. Deleting it shuts down all region servers.',
    '标记集群正在运行。删除它会关闭所有 RegionServer。',
  ],
  master: [
    'The active master. A backup master takes over when this znode disappears.',
    '活动的 Master。此节点消失后，备用 Master 会接管。',
  ],
  backupMasters: ['The masters that are waiting to become active.', '等待成为活动 Master 的备用 Master。'],
  backupMaster: ['The registration of backup master {server}.', '备用 Master {server} 的注册信息。'],
  regionServers: [
    'The live region servers. This is a membership list, not a lock.',
    '在线的 RegionServer。这是成员列表，不是锁。',
  ],
  regionServer: [
    'The registration of region server {server}. If it is deleted, the master treats that server as crashed and reassigns its regions.',
    'RegionServer {server} 的注册信息。删除后，Master 会认为该服务器已崩溃，并重新分配其 Region。',
  ],
  meta: [
    'The server and state of hbase:meta, the table in which clients look up all other regions.',
    'hbase:meta 所在的服务器及其状态。客户端通过该表查找其他所有 Region。',
  ],
  draining: [
    'Decommissioned region servers, which receive no new regions.',
    '已标记下线的 RegionServer，不再接收新的 Region。',
  ],
  switch: [
    'A switch that is set in the HBase shell. HBase 2.6 stores these switches outside ZooKeeper.',
    '在 HBase Shell 中设置的开关。HBase 2.6 将这些开关保存在 ZooKeeper 之外。',
  ],
  peer: ['The configuration of replication peer {peer}.', '复制 Peer {peer} 的配置。'],
  peerState: ['Whether replication to peer {peer} is enabled.', '到 Peer {peer} 的复制是否已启用。'],
  wal: [
    'A write-ahead log (WAL) that {server} must replicate, and the position that it has reached. Deleting it can lose edits on the peer.',
    '{server} 需要复制的预写日志（WAL）及已复制到的位置。删除它可能导致 Peer 丢失数据。',
  ],
  replication: [
    'Replication peers and queues. HBase cannot rebuild them: deleting them loses peers and edits that are not yet replicated.',
    '复制 Peer 和复制队列。HBase 无法重建它们：删除会丢失 Peer 以及尚未复制的数据。',
  ],
  mirror: [
    'A copy of table states or namespaces, which the master maintains.',
    '由 Master 维护的表状态或命名空间的副本。',
  ],
  splitWal: [
    'Tasks for splitting the WALs of crashed region servers, if ZooKeeper coordinates the splitting.',
    '切分已崩溃 RegionServer 的 WAL 的任务（仅在由 ZooKeeper 协调切分时使用）。',
  ],
  maintenance: ['hbck registers here while it repairs the cluster.', 'hbck 修复集群期间在此注册。'],
  procedures: [
    'Coordinates table flushes or snapshots across region servers.',
    '在各 RegionServer 之间协调表的刷写或快照。',
  ],
  tokenKeys: ['The keys that sign authentication tokens.', '用于签发认证令牌的密钥。'],
} as const;
