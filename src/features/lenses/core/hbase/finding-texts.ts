/**
 * The texts of the problems that the HBase lens can report. The tests in test/products reproduce these problems with a
 * real HBase.
 */

const START_MASTER = [
  'Start a master without --backup. A master that was started with --backup waits until another master has been active.',
  '启动一个不带 --backup 的 Master。以 --backup 启动的 Master 会一直等待，直到出现过其他活动 Master。',
  'hbase-daemon.sh start master',
] as const;
const START_REGION_SERVER = [
  'Start each region server that is down.',
  '启动已宕机的 RegionServer。',
  'hbase-daemon.sh start regionserver',
] as const;
const CHECK_ASSIGNMENT = [
  'The master can assign hbase:meta only to a live region server that is not draining. Search the master’s log for 1588230740, the encoded name of that region.',
  'Master 只能把 hbase:meta 分配给在线且未标记下线的 RegionServer。请在 Master 日志中搜索 1588230740，这是该 Region 的编码名称。',
] as const;
const RECOMMISSION = [
  'To let a server receive regions again, run this in the HBase shell.',
  '要让服务器重新接收 Region，请在 HBase Shell 中执行此命令。',
  'recommission_regionserver {name:string}',
] as const;

export const HBASE_FINDING_TEXTS = {
  shutDown: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['The cluster is shut down', '集群已关闭'],
    text: [
      'No master is active and the running znode is missing, as after stop-hbase.sh.',
      '没有活动的 Master，且 running 节点不存在，与执行 stop-hbase.sh 之后的状态相同。',
    ],
    steps: [START_MASTER, START_REGION_SERVER],
  },
  notRunning: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['The cluster is not marked as running', '集群未标记为运行中'],
    text: [
      'The running znode is missing: the cluster is starting, is shutting down, or has been shut down. Its servers were not checked.',
      'running 节点不存在：集群正在启动、正在关闭或已经关闭。未检查其服务器。',
    ],
  },
  noMaster: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['No master is active', '没有活动的 Master'],
    text: [
      'Region servers keep serving their regions, but tables cannot be changed, and the regions of a failed server are not reassigned.',
      'RegionServer 会继续为其 Region 提供服务，但无法变更表，故障服务器上的 Region 也不会被重新分配。',
    ],
    steps: [START_MASTER],
  },
  noBackupMaster: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['No backup master is registered', '没有已注册的备用 Master'],
    text: ['If the active master fails, no other master takes over.', '活动 Master 故障时，没有其他 Master 可以接管。'],
    steps: [['Start a master on another host.', '在另一台主机上启动 Master。', 'hbase-daemon.sh start master']],
  },
  noRegionServers: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['No region server is registered', '没有已注册的 RegionServer'],
    text: ['No table can be read or written.', '所有表都无法读写。'],
    steps: [START_REGION_SERVER],
  },
  draining: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['Region server {name} is draining | {n} region servers are draining', 'RegionServer {names} 正在下线'],
    text: [
      'A decommissioned server receives no new regions. This is normal during maintenance.',
      '已标记下线的服务器不再接收新的 Region。这在维护期间是正常的。',
    ],
    steps: [RECOMMISSION],
  },
  allDraining: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['All region servers are draining', '所有 RegionServer 都在下线'],
    text: [
      'The master cannot assign regions. New tables, and the regions of a server that stops, stay offline.',
      'Master 无法分配 Region。新建的表以及已停止服务器上的 Region 都将保持离线。',
    ],
    steps: [RECOMMISSION],
  },
  metaOnDeadServer: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['hbase:meta is assigned to {server}, which is not registered', 'hbase:meta 被分配给了未注册的 {server}'],
    text: [
      'Clients cannot look up regions. An active master normally reassigns hbase:meta soon after a region server stops, so read again.',
      '客户端无法查找 Region。RegionServer 停止后，活动 Master 通常很快会重新分配 hbase:meta，请重新读取。',
    ],
    steps: [CHECK_ASSIGNMENT],
  },
  metaInTransition: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['hbase:meta is in state {state}', 'hbase:meta 处于 {state} 状态'],
    text: [
      'It is being moved or reassigned, which normally takes seconds. Read again to see whether it has opened.',
      '它正在迁移或重新分配，通常只需几秒钟。请重新读取，确认它是否已打开。',
    ],
  },
  metaNotOpen: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['hbase:meta has been in state {state} for {duration}', 'hbase:meta 处于 {state} 状态已有 {duration}'],
    text: ['Clients cannot look up regions until it is open.', '在它打开之前，客户端无法查找 Region。'],
    steps: [CHECK_ASSIGNMENT],
  },
  metaUnassigned: {
    tone: 'note',
    confidence: 'unknown',
    title: ['The location of hbase:meta is not published yet', 'hbase:meta 的位置尚未发布'],
    text: [
      'The master publishes it while it starts, as soon as a region server has opened hbase:meta.',
      'Master 会在启动过程中、RegionServer 打开 hbase:meta 之后发布该位置。',
    ],
  },
  metaMissing: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['The location of hbase:meta is missing from ZooKeeper', 'ZooKeeper 中缺少 hbase:meta 的位置'],
    text: [
      'Clients that connect through ZooKeeper cannot look up regions. The znode was deleted, or hbase:meta was never assigned.',
      '通过 ZooKeeper 连接的客户端无法查找 Region。该节点已被删除，或 hbase:meta 从未被分配。',
    ],
    steps: [
      [
        'If the znode was deleted, restart the active master. A master publishes the location when it becomes active.',
        '若该节点是被删除的，请重启活动 Master。Master 成为活动状态时会发布该位置。',
        'hbase-daemon.sh restart master',
      ],
      CHECK_ASSIGNMENT,
    ],
  },
  balancerOff: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['The balancer has been disabled for {duration}', '负载均衡器已禁用 {duration}'],
    text: [
      'Regions are not moved to new or restarted servers. This is normal during a rolling restart.',
      'Region 不会被迁移到新加入或重启后的服务器。这在滚动重启期间是正常的。',
    ],
    steps: [
      [
        'After the maintenance, enable it in the HBase shell.',
        '维护结束后，在 HBase Shell 中启用它。',
        'balance_switch true',
      ],
    ],
  },
  peerDisabled: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'Replication peer {names} is disabled | Replication peers {names} are disabled',
      '复制 Peer {names} 已禁用',
    ],
    text: [
      'HBase keeps every write-ahead log (WAL) for a disabled peer, so the oldWALs directory and the queues in ZooKeeper keep growing.',
      'HBase 会为已禁用的 Peer 保留所有预写日志（WAL），因此 oldWALs 目录和 ZooKeeper 中的队列会持续增长。',
    ],
    steps: [
      [
        'To resume replication, run this in the HBase shell.',
        '要恢复复制，请在 HBase Shell 中执行此命令。',
        'enable_peer {name:string}',
      ],
      [
        'If the peer is no longer needed, remove it instead. It will never receive the queued edits.',
        '若不再需要该 Peer，可改为移除它。它将永远不会收到队列中的数据。',
        'remove_peer {name:string}',
        'destructive',
      ],
    ],
  },
  replicationBacklog: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['Replication to peer {names} has a backlog', '到 Peer {names} 的复制存在积压'],
    text: [
      'The longest queue, on {server}, holds {wals} write-ahead logs (WALs). The peer is unreachable or too slow, and HBase cannot delete these WALs.',
      '最长的队列位于 {server}，包含 {wals} 个预写日志（WAL）。Peer 无法访问或速度过慢，HBase 无法删除这些 WAL。',
    ],
    steps: [
      [
        'Check that the peer cluster is running, and show the replication lag in the HBase shell.',
        '确认 Peer 集群正在运行，并在 HBase Shell 中查看复制延迟。',
        "status 'replication'",
      ],
    ],
  },
  unclaimedQueues: {
    tone: 'note',
    confidence: 'confirmed',
    title: ['Replication queues of {names} have not been taken over', '{names} 的复制队列尚未被接管'],
    text: [
      'Their region server is no longer registered. The master normally hands them to a live server after it has reassigned the regions. Do not delete them: they list edits that the peer has not received.',
      '其所属的 RegionServer 已不在注册列表中。Master 通常会在重新分配 Region 之后把它们交给在线的服务器。不要删除它们：其中记录着 Peer 尚未收到的数据。',
    ],
  },
} as const;
