/** The labels and znode descriptions of the HDFS and YARN lenses. */

export const HADOOP_LABELS = {
  nameservices: ['{n} nameservice | {n} nameservices', '{n} 个名称服务'],
  clusters: ['{n} cluster | {n} clusters', '{n} 个集群'],
  applications: ['{n} application | {n} applications', '{n} 个应用'],
  store: ['a state store', '状态存储'],
  active: ['{id} is the active {role} | {n} {role}s are active', '{n} 个 {role} 处于 Active 状态'],
  vacant: ['Automatic failover is not working in {names}', '{names} 的自动故障切换不可用'],
  failingOver: ['A failover has not finished in {names}', '{names} 的故障切换尚未完成'],
  recovering: ['A ResourceManager is loading the state store', 'ResourceManager 正在加载状态存储'],
  recoveryFails: ['No ResourceManager has loaded the state store', '没有 ResourceManager 成功加载状态存储'],
  activationFails: ['No ResourceManager has become active', '没有 ResourceManager 成功切换为 Active'],
  takingOver: ['{who} is taking over', '{who} 正在接管'],
  since: ['{who}, for {age}', '{who}，已有 {age}'],
  none: ['none', '无'],
  unknown: ['unknown', '未知'],
} as const;

export const HADOOP_DIAGNOSTIC_QUESTIONS = {
  active: ['Who is active in {name}?', '{name} 中谁是 Active？'],
  stored: ['What must a failover load?', '故障切换时要加载多少？'],
} as const;

export const HADOOP_ELECTION_TABLE_TEXTS = {
  key: 'elections',
  title: ['Elections', '选举'],
  columns: {
    name: ['Name', '名称', 'mono'],
    holder: ['Lock holder', '持锁者', 'text'],
    address: ['Address', '地址', 'mono'],
    lastActive: ['Last active', '最后 Active', 'text'],
    ageMs: ['Held for', '已持有', 'span'],
  },
} as const;

export const YARN_APPLICATION_TABLE_TEXTS = {
  key: 'applications',
  title: ['Newest applications in the store', '存储中最新的应用'],
  columns: {
    application: ['Application', '应用', 'mono'],
    attempts: ['Attempts', '尝试次数', 'number'],
    bytes: ['Size', '大小', 'bytes'],
    ageMs: ['Age', '已存在', 'span'],
  },
} as const;

export const HADOOP_NODE_TEXTS = {
  hdfs: [
    'The failover controllers (ZKFCs) of HDFS elect the active NameNodes here.',
    'HDFS 的故障切换控制器（ZKFC）在此选举 Active NameNode。',
  ],
  nameservice: [
    'The election of nameservice {name}, created by hdfs zkfc -formatZK.',
    '名称服务 {name} 的选举，由 hdfs zkfc -formatZK 创建。',
  ],
  lock: [
    'The election lock of {name}. Its holder is active or is becoming active. Deleting it starts an election.',
    '{name} 的选举锁。持有者处于 Active 状态，或正在切换为 Active。删除它会触发选举。',
  ],
  crumb: [
    'The NameNode that was last active in {name}. Do not delete this znode unless that NameNode is stopped: the next one would not fence it, and two could be active.',
    '{name} 中最近一次处于 Active 状态的 NameNode。除非该 NameNode 已停止，否则不要删除此节点：继任者将不再隔离它，可能出现两个 Active。',
  ],
  lastManager: [
    'The ResourceManager that last won the election in {name}. It deletes this znode when it stops cleanly.',
    '{name} 中最近一次赢得选举的 ResourceManager。它正常停止时会删除此节点。',
  ],
  managers: [
    'ResourceManagers elect the active one here, with one election per cluster ID.',
    'ResourceManager 在此选举 Active，每个集群 ID 对应一个选举。',
  ],
  keys: ['Master keys and tokens of the ResourceManager.', 'ResourceManager 的主密钥和令牌。'],
  applications: [
    'Running and completed applications. A ResourceManager loads all of them before it becomes active.',
    '运行中和已完成的应用。ResourceManager 在成为 Active 之前会全部加载。',
  ],
  application: ['The state of applications and their attempts, with their tokens.', '应用及其各次尝试的状态，含令牌。'],
  epoch: [
    'Counts how often a ResourceManager has started to load this store. The number is part of container IDs.',
    'ResourceManager 开始加载此存储的次数。该数字是容器 ID 的一部分。',
  ],
  store: [
    'The state from which a ResourceManager recovers. Without it, running applications are lost.',
    'ResourceManager 用于恢复的状态。没有它，运行中的应用会丢失。',
  ],
} as const;
