/** The words of the lenses on HDFS and YARN. */

export const WORDS = {
  nameservices: ['{n} nameservice | {n} nameservices', '{n} 个名称服务'],
  clusters: ['{n} cluster | {n} clusters', '{n} 个集群'],
  applications: ['{n} application | {n} applications', '{n} 个应用'],
  store: ['a state store', '状态存储'],
  active: ['{id} is the active {role} | {n} {role}s are active', '{n} 个 {role} 处于 Active 状态'],
  vacant: ['No {role} is active in {names}', '{names} 没有 Active 的 {role}'],
  since: ['{who}, for {age}', '{who}，已有 {age}'],
  nobody: ['nobody', '无'],
  unknown: ['not known', '未知'],
} as const;

export const QUESTIONS = {
  active: ['Who is active in {name}?', '{name} 中谁是 Active？'],
  stored: ['What must a failover load?', '故障切换时要加载多少？'],
} as const;

export const ELECTIONS = {
  key: 'elections',
  title: ['Elections', '选举'],
  columns: {
    name: ['For', '对象', 'mono'],
    holder: ['Has the lock', '持锁者', 'text'],
    address: ['Address', '地址', 'mono'],
    lastActive: ['Last active', '最后 Active', 'text'],
    ageMs: ['Held for', '已持有', 'span'],
  },
} as const;

export const APPLICATIONS = {
  key: 'applications',
  title: ['Newest applications in the store', '存储中最新的应用'],
  columns: {
    application: ['Application', '应用', 'mono'],
    attempts: ['Attempts', '尝试次数', 'number'],
    bytes: ['Size', '大小', 'bytes'],
    ageMs: ['Age', '已存在', 'span'],
  },
} as const;

const STATES = [
  'Ask the NameNodes themselves.',
  '直接查询各 NameNode。',
  'hdfs haadmin -ns {name} -getAllServiceState',
] as const;
const ZKFC = [
  'Start the failover controller beside each NameNode. It takes part only while its NameNode is healthy.',
  '在每个 NameNode 旁启动 ZKFC。只有 NameNode 健康时它才参选。',
  'hdfs --daemon start zkfc',
] as const;
const FENCE = [
  'If the ZKFC’s log says “Unable to fence”: sshfence cannot succeed on a machine that is off. With journal nodes, shell(/bin/true) may follow it in dfs.ha.fencing.methods.',
  '若 ZKFC 日志中有“Unable to fence”：机器关机时 sshfence 不可能成功。使用 JournalNode 时，可在 dfs.ha.fencing.methods 中追加 shell(/bin/true)。',
] as const;
const MANAGERS = [
  'Ask them, and read their logs for “transitioning to Active”.',
  '查询各自状态，并在日志中查找“transitioning to Active”。',
  'yarn rmadmin -getAllServiceState',
] as const;

export const FINDINGS = {
  noSuccessor: {
    tone: 'wrong',
    title: ['Nobody has taken over in nameservice {names}', '名称服务 {names} 无人接任'],
    text: [
      'Last active was {last}, which lost the lock without giving it up. The standby or its ZKFC is down, or cannot fence it.',
      '最后 Active 的是 {last}，它非正常地失去了锁。备用节点或其 ZKFC 已宕机，或无法隔离它。',
    ],
    steps: [STATES, ZKFC, FENCE],
  },
  noCandidate: {
    tone: 'wrong',
    title: ['No failover controller takes part in nameservice {names}', '名称服务 {names} 没有 ZKFC 参选'],
    text: [
      'All NameNodes stay standby: “Operation category READ is not supported in state standby”.',
      '所有 NameNode 都停留在 Standby：“Operation category READ is not supported in state standby”。',
    ],
    steps: [STATES, ZKFC],
  },
  fencing: {
    tone: 'wrong',
    title: [
      '{winner} has the lock of nameservice {name}, but has not fenced {last} | Fencing is not done in {names}',
      '{names} 的获胜者尚未隔离前任',
    ],
    text: [
      'It becomes active only after that. If this is still so when you read again, fencing fails.',
      '隔离完成后它才会成为 Active。若重新读取后仍如此，说明隔离失败。',
    ],
    steps: [STATES, FENCE],
  },
  noManager: {
    tone: 'wrong',
    title: ['No ResourceManager holds the lock of {names}', '没有 ResourceManager 持有 {names} 的锁'],
    text: [
      'No application is accepted. They are down, or give the lock back because they cannot load the store. Last active: {last}.',
      '无法提交应用。它们已宕机，或因无法加载状态存储而放弃了锁。最后 Active：{last}。',
    ],
    steps: [MANAGERS],
  },
  takingOver: {
    tone: 'risky',
    title: ['{winner} is taking over {name} from {last}', '{winner} 正从 {last} 接管 {name}'],
    text: ['That takes a moment. Read again to see whether it lasts.', '这通常只需片刻。请重新读取以确认。'],
    steps: [MANAGERS],
  },
  persistentLock: {
    tone: 'wrong',
    title: ['The lock of {id} is persistent', '{id} 的锁是持久节点'],
    text: [
      'It was copied or made by hand and never expires: everybody stays standby until it is deleted.',
      '它是复制或手工创建的，永不过期：删除之前所有节点都停留在 Standby。',
    ],
  },
  largeApplication: {
    tone: 'risky',
    title: ['{name} takes {size} in the store | {names} are very large in the store', '{names} 在存储中过大（{size}）'],
    text: [
      'Beyond jute.maxbuffer (1 MB by default) ZooKeeper drops the ResourceManager with “Len error”.',
      '超过 jute.maxbuffer（默认 1 MB）时，ZooKeeper 会以“Len error”断开 ResourceManager。',
    ],
    steps: [
      [
        'Long diagnostics are a known cause: yarn.app.attempt.diagnostics.limit.kc bounds them.',
        '过长的诊断信息是常见原因：可用 yarn.app.attempt.diagnostics.limit.kc 限制。',
      ],
      [
        'With the ResourceManagers stopped, this takes it out.',
        '停止所有 ResourceManager 后，可用此命令移除它。',
        'yarn resourcemanager -remove-application-from-state-store {name}',
      ],
    ],
  },
  manyApplications: {
    tone: 'risky',
    title: ['The store holds {count} applications', '状态存储中有 {count} 个应用'],
    text: [
      'Each failover reads them all, and from about 30,000 in one node their names no longer fit into jute.maxbuffer.',
      '每次故障切换都要全部读取；同一节点下约 30,000 个时，名称列表就会超过 jute.maxbuffer。',
    ],
    steps: [
      [
        'Lower yarn.resourcemanager.state-store.max-completed-applications.',
        '调低 yarn.resourcemanager.state-store.max-completed-applications。',
      ],
    ],
  },
} as const;

export const NODES = {
  hdfs: ['Where the failover controllers of HDFS elect active NameNodes.', 'HDFS 的 ZKFC 在此选举 Active NameNode。'],
  nameservice: [
    'The election of nameservice {name}, made by hdfs zkfc -formatZK.',
    '名称服务 {name} 的选举，由 hdfs zkfc -formatZK 创建。',
  ],
  lock: [
    'Who holds this lock is active in {name}. Deleting it starts an election.',
    '持有此锁者是 {name} 的 Active。删除它会触发选举。',
  ],
  crumb: [
    'Who was active last in {name}. Do not delete it unless that NameNode is stopped: the next one would not fence it, and two could be active.',
    '{name} 最后的 Active。除非该 NameNode 已停止，否则不要删除：继任者将不再隔离它，可能出现两个 Active。',
  ],
  lastManager: ['The ResourceManager that was active last in {name}.', '{name} 最后 Active 的 ResourceManager。'],
  managers: [
    'Where ResourceManagers elect the active one, by cluster id.',
    'ResourceManager 按集群 ID 在此选举 Active。',
  ],
  keys: ['Master keys and tokens of the ResourceManager.', 'ResourceManager 的主密钥和令牌。'],
  applications: [
    'Running and finished applications, all read at each failover.',
    '运行中和已完成的应用，每次故障切换都会全部读取。',
  ],
  application: ['The state of applications and their attempts, with their tokens.', '应用及其各次尝试的状态，含令牌。'],
  epoch: [
    'Counts the ResourceManager’s starts; part of container ids.',
    'ResourceManager 的启动次数，是容器 ID 的一部分。',
  ],
  store: [
    'The state from which a ResourceManager recovers. Without it, running applications are lost.',
    'ResourceManager 用于恢复的状态。没有它，运行中的应用会丢失。',
  ],
} as const;
