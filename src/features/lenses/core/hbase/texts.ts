/** The labels and znode descriptions of the HBase lens. */

export const HBASE_LABELS = {
  regionServers: ['{n} region server | {n} region servers', '{n} 个 RegionServer'],
  running: [
    'An active master and {n} region server are registered | An active master and {n} region servers are registered',
    '已注册 1 个 Active Master 和 {n} 个 RegionServer',
  ],
  shutDown: ['The cluster is shut down', '集群已关闭'],
  notRunning: ['The cluster is not marked as running', '集群未标记为运行中'],
  noMaster: ['No master is active', '没有 Active Master'],
  metaUnavailable: ['hbase:meta is not available', 'hbase:meta 不可用'],
  location: ['{server} ({state})', '{server}（{state}）'],
  lastLocation: ['last assigned to {server}, which is no longer registered', '上次分配到 {server}，该服务器已不在线'],
  notStored: [
    'not stored in ZooKeeper (run balancer_enabled in the HBase shell)',
    'ZooKeeper 中未保存此开关（可在 HBase Shell 中执行 balancer_enabled 查看）',
  ],
  active: ['active', 'Active'],
  backup: ['backup', 'Backup'],
  enabled: ['enabled', '已启用'],
  disabled: ['disabled', '已禁用'],
} as const;

export const HBASE_DIAGNOSTIC_QUESTIONS = {
  master: ['Which master is active?', '当前的 Active Master 是哪台？'],
  meta: ['Which server hosts hbase:meta?', 'hbase:meta 位于哪台服务器？'],
  balancer: ['Is the balancer enabled?', 'Balancer 是否已开启？'],
} as const;

const SERVER = ['Server', '服务器', 'mono'] as const;
const STATE = ['State', '状态', 'text'] as const;
const INFO_PORT = ['Web UI port', 'Web UI 端口', 'mono'] as const;
const REGISTERED = ['Registration age', '已注册时长', 'span'] as const;
const UNCHANGED = ['Time since last change', '距上次变更', 'span'] as const;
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
  title: ['Feature switches', '功能开关'],
  columns: { name: ['Switch', '开关', 'mono'], state: STATE, unchangedMs: UNCHANGED },
} as const;

export const HBASE_PEER_TABLE_TEXTS = {
  key: 'peers',
  title: ['Replication peers', 'Replication Peer'],
  columns: {
    peer: PEER,
    state: STATE,
    clusterKey: ['Cluster key', 'Cluster Key', 'mono'],
    endpoint: ['Custom endpoint', '自定义 Endpoint', 'mono'],
  },
} as const;

export const HBASE_QUEUE_TABLE_TEXTS = {
  key: 'queues',
  title: ['Replication queues', 'WAL 复制队列'],
  columns: {
    peer: PEER,
    server: SERVER,
    wals: ['WALs', 'WAL 数', 'bar'],
    previousServers: ['Previous servers', '原服务器', 'mono'],
  },
  subsets: { backlog: ['Backlog', '积压'], unclaimed: ['Unclaimed', '待接管'] },
} as const;

export const HBASE_NODE_TEXTS = {
  root: [
    'The root znode of an HBase cluster (zookeeper.znode.parent).',
    'HBase 集群的根节点（zookeeper.znode.parent）。',
  ],
  clusterId: [
    'The ID of this cluster, which clients and replication peers read.',
    '集群 ID，供客户端和 Replication Peer 读取。',
  ],
  running: [
    'Marks the cluster as running. Deleting this znode shuts down all region servers.',
    '表示集群正在运行。删除该节点会导致所有 RegionServer 关闭。',
  ],
  master: [
    'The active master. A backup master takes over when this znode disappears.',
    '当前的 Active Master。该节点消失后，Backup Master 会接管。',
  ],
  backupMasters: ['The backup masters, which are waiting to become active.', '等待接管的 Backup Master。'],
  backupMaster: ['The registration of backup master {server}.', 'Backup Master {server} 的注册信息。'],
  regionServers: [
    'The live region servers. The child znodes form a membership list, not a lock.',
    '在线的 RegionServer 列表。这些子节点用于成员注册，不是分布式锁。',
  ],
  regionServer: [
    'The registration of region server {server}. If this znode is deleted, the master treats the server as crashed and reassigns its regions.',
    'RegionServer {server} 的注册信息。删除该节点后，Master 会认为该服务器已宕机，并重新分配上面的 Region。',
  ],
  meta: [
    'The location and state of hbase:meta. Clients use that table to look up all other regions.',
    'hbase:meta 所在的服务器和当前状态。客户端通过该表定位其他所有 Region。',
  ],
  draining: [
    'Decommissioned region servers, which receive no new regions.',
    '已标记为下线的 RegionServer。这些服务器不再接收新的 Region。',
  ],
  switch: [
    'A feature switch that you set in the HBase shell. HBase 2.6 stores these switches outside ZooKeeper.',
    '通过 HBase Shell 设置的功能开关。HBase 2.6 不再将这些开关保存在 ZooKeeper 中。',
  ],
  peer: ['The configuration of replication peer {peer}.', 'Replication Peer {peer} 的配置。'],
  peerState: ['Records whether replication to peer {peer} is enabled.', '记录是否已启用向 Peer {peer} 的复制。'],
  wal: [
    'A write-ahead log (WAL) that {server} must replicate, and the current replication position. If you delete this znode, the peer cluster can miss edits.',
    '{server} 待复制的 WAL 及当前复制位点。删除该节点可能导致对端集群丢失数据。',
  ],
  replication: [
    'The replication peers and queues. HBase cannot rebuild these znodes. If you delete them, the peer configuration is lost, and pending edits are never replicated.',
    'Replication Peer 和复制队列。HBase 无法重建这些节点，删除后 Peer 配置会丢失，尚未复制的数据也不会再复制。',
  ],
  mirror: [
    'A copy of the table states or namespaces. The master keeps this copy up to date.',
    '表状态或命名空间的镜像，由 Master 维护。',
  ],
  splitWal: [
    'Tasks for splitting the WALs of crashed region servers. HBase uses these znodes only if ZooKeeper coordinates WAL splitting.',
    '宕机 RegionServer 的 WAL 切分任务，仅在通过 ZooKeeper 协调 WAL 切分时使用。',
  ],
  maintenance: [
    'The hbck tool registers here while it repairs the cluster.',
    'hbck 工具在修复集群期间会在此节点下注册。',
  ],
  procedures: [
    'Coordinates table flushes or snapshots across region servers.',
    '用于在各 RegionServer 之间协调表的 flush 或快照操作。',
  ],
  tokenKeys: ['The keys that sign authentication tokens.', '用于签发认证令牌的密钥。'],
} as const;
