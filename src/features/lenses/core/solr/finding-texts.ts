/**
 * The texts for the problems that the Solr lens can report. The product tests reproduce each problem with a real Solr,
 * and run the commands that the text suggests.
 */

export const SOLR_FINDING_TEXTS = {
  nodeGone: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['{nodes} is not among the live nodes | {nodes} are not among the live nodes', '{nodes} 不在 live_nodes 中'],
    text: [
      'The replicas there are unavailable, even those whose published state is still active ({active} of {replicas}).',
      '其上的 {replicas} 个副本不可用，即使其中 {active} 个的已发布状态仍为 active。',
    ],
    steps: [
      [
        'Start the node with the same host name and port. Its replicas then recover automatically.',
        '以相同的主机名和端口启动该节点，其副本会自动恢复。',
      ],
      [
        'If the node is lost permanently, add a replacement for each replica whose shard has a leader, starting with {name}.',
        '若该节点已永久下线，为每个所在分片仍有 leader 的副本添加替代副本，先从 {name} 开始。',
        'curl {addUrl}',
      ],
      [
        'When the replacement is active, delete the old replica. If the node returns, Solr no longer uses its data.',
        '替代副本变为 active 后，删除旧副本。即使该节点恢复，Solr 也不再使用其数据。',
        'curl {deleteUrl}',
        'destructive',
      ],
    ],
  },
  nodeRestarting: {
    tone: 'note',
    confidence: 'inferred',
    title: ['{nodes} may be restarting', '{nodes} 可能正在重启'],
    text: [
      'It is not among the live nodes, and appears to have shut down cleanly less than {grace} ago. This becomes an error if it lasts. | They are not among the live nodes, and appear to have shut down cleanly less than {grace} ago. This becomes an error if it lasts.',
      '它不在 live_nodes 中，且看起来是在 {grace}内正常关闭的。若持续则报告为错误。',
    ],
  },
  noLeader: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['Shard {names} has no leader | Shards {names} have no leader', '分片 {names} 没有 leader'],
    text: [
      'A shard without a leader rejects updates, and its replicas cannot recover.',
      '没有 leader 的分片会拒绝写入，其副本也无法恢复。',
    ],
    steps: [
      [
        'Start the node of the last leader first. If only an outdated replica is running, Solr makes it the leader after waiting once or twice for leaderVoteWait (3 minutes by default), and the updates that it lacks are lost.',
        '先启动最后的 leader 所在的节点。若只有过时的副本在运行，Solr 会在等待一到两次 leaderVoteWait（默认 3 分钟）之后让它成为 leader，它缺少的更新将丢失。',
      ],
      [
        'If that node is lost permanently, let an outdated replica become the leader sooner. The election can still take one leaderVoteWait. The updates that the replica lacks are lost.',
        '若该节点已永久下线，可让过时的副本提前成为 leader，选举仍可能需要一个 leaderVoteWait。它缺少的更新将丢失。',
        'curl {url}',
        'destructive',
      ],
    ],
  },
  leaderElection: {
    tone: 'note',
    confidence: 'inferred',
    title: [
      'Shard {names} appears to be electing a leader | Shards {names} appear to be electing leaders',
      '分片 {names} 可能正在选举 leader',
    ],
    text: [
      'A replica has just stopped, or the collection is new. Updates wait until there is a leader, which normally takes a few seconds.',
      '有副本刚刚停止，或集合刚刚创建。写入会等待 leader 产生，通常只需几秒。',
    ],
  },
  noOverseer: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['There is no overseer', '没有 overseer'],
    text: [
      'Unless distributed state updates are enabled, Solr cannot update the cluster state or process Collections API requests.',
      '除非启用了分布式状态更新，否则 Solr 无法更新集群状态，也无法处理 Collections API 请求。',
    ],
    steps: [
      [
        'Restart the node with the lowest sequence number under overseer_elect/election. If no node is listed there, start one.',
        '重启 overseer_elect/election 下序号最小的节点。若其中没有节点，请启动一个。',
      ],
    ],
  },
  overseerElection: {
    tone: 'note',
    confidence: 'inferred',
    title: ['An overseer election appears to be in progress', '可能正在选举 overseer'],
    text: [
      'There is no overseer, and the cluster has just changed. Another node normally takes over within seconds.',
      '当前没有 overseer，且集群刚刚发生变化。其他节点通常会在几秒内接任。',
    ],
  },
  noConfig: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['The config set of {names} is missing | The config sets of {names} are missing', '{names} 的配置集不存在'],
    text: [
      '{config} does not exist under {configs}, so its cores fail when they are next loaded. It may have been uploaded without Solr’s chroot. Ignore this if Solr keeps its config sets on disk.',
      '{configs} 下没有 {config}，其 core 下次加载时会失败。上传时可能漏掉了 Solr 的 chroot。若 Solr 把配置集存放在磁盘上，可忽略此项。',
    ],
    steps: [
      [
        'Upload the config set from FOLDER. Include the chroot in the ZooKeeper address.',
        '从 FOLDER 上传配置集，ZooKeeper 地址中须包含 chroot。',
        'bin/solr zk upconfig -n {config} -d FOLDER -z {zk}',
      ],
      [
        'Restart each node on which a core has failed to load. Reloading the collection does not start such cores.',
        '重启每个有 core 加载失败的节点。重新加载集合不会启动这些 core。',
      ],
    ],
  },
  brokenAlias: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      'Alias {names} points to a missing collection | Aliases {names} point to missing collections',
      '别名 {names} 指向不存在的集合',
    ],
    text: [
      'Queries to {name} fail, because there is no collection {missing}.',
      '集合 {missing} 不存在，因此对 {name} 的查询会失败。',
    ],
    steps: [
      [
        'Point the alias to existing collections. Replace COLLECTIONS with their names, separated by commas.',
        '将别名指向现有的集合。把 COLLECTIONS 替换为以逗号分隔的集合名称。',
        'curl {url}',
      ],
    ],
  },
  notActive: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      '{n} replica on a live node is not active | {n} replicas on live nodes are not active',
      '在线节点上有 {n} 个副本未处于 active 状态',
    ],
    text: [
      'The state of {name} is “{state}”, so Solr sends it no queries. Check solr.log on {node} for the cause.',
      '{name} 的状态是“{state}”，Solr 不会向它发送查询。请查看 {node} 上的 solr.log 了解原因。',
    ],
  },
  replicaStarting: {
    tone: 'note',
    confidence: 'inferred',
    title: ['{n} replica may be starting | {n} replicas may be starting', '{n} 个副本可能正在启动'],
    text: [
      'The state of {name} is “{state}”. This is normal after a restart and for a new replica. It becomes a warning if nothing changes for {grace}.',
      '{name} 的状态是“{state}”。这在重启后或新建副本时是正常的。若 {grace}内没有变化，则报告为警告。',
    ],
  },
  longQueue: {
    tone: 'risky',
    confidence: 'confirmed',
    title: ['{count} messages are waiting for the overseer', '{count} 条消息在等待 overseer 处理'],
    text: [
      'The overseer has a backlog in {path}, so state changes or Collections API requests are delayed.',
      'Overseer 在 {path} 中有积压，状态变更或 Collections API 请求会被延迟。',
    ],
    steps: [
      [
        'Check solr.log on the overseer’s node. If the queue does not shrink, restart that node so that another takes over.',
        '查看 overseer 所在节点的 solr.log。若队列不缩短，请重启该节点，由其他节点接任。',
      ],
    ],
  },
  sameNode: {
    tone: 'risky',
    confidence: 'confirmed',
    title: [
      'Shard {names} has two replicas on one node | Shards {names} have two replicas on one node',
      '分片 {names} 有两个副本在同一节点上',
    ],
    text: ['If that node fails, both replicas become unavailable.', '若该节点故障，两个副本会同时不可用。'],
    steps: [
      [
        'Move one replica of {name}. Replace NODE with the name of a live node that has no replica of this shard.',
        '迁移 {name} 的一个副本。把 NODE 替换为没有该分片副本的在线节点的名称。',
        'curl {url}',
      ],
    ],
  },
  unusedConfig: {
    tone: 'note',
    confidence: 'confirmed',
    title: [
      'No collection uses the config set {names} | No collection uses the config sets {names}',
      '配置集 {names} 未被任何集合使用',
    ],
    text: ['Edits there affect no existing collection.', '修改它不会影响任何现有集合。'],
  },
} as const;
