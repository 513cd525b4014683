/** The labels and znode descriptions of the HDFS and YARN lenses. */

export const HADOOP_LABELS = {
  nameservices: ['{n} nameservice | {n} nameservices', '{n} 个 nameservice'],
  clusters: ['{n} cluster | {n} clusters', '{n} 个集群'],
  applications: ['{n} application | {n} applications', '{n} 个应用'],
  store: ['state store', '状态存储'],
  active: ['{id} is the active {role} | {n} {role}s are active', '{n} 个 {role} 处于 Active 状态'],
  vacant: ['Automatic failover is not working in {names}', '{names} 的自动故障转移不可用'],
  failingOver: ['A failover has not finished in {names}', '{names} 的故障转移尚未完成'],
  recovering: ['A ResourceManager is loading the state store', 'ResourceManager 正在加载状态存储'],
  recoveryFails: ['No ResourceManager has loaded the state store', '没有 ResourceManager 成功加载状态存储'],
  activationFails: ['No ResourceManager has become active', '没有 ResourceManager 成功切换为 Active'],
  takingOver: ['{who} is becoming active', '{who} 正在切换为 Active'],
  since: ['{who}, elected {age} ago', '{who}，{age}前当选'],
  none: ['none', '无'],
  unknown: ['unknown', '未知'],
} as const;

export const HADOOP_DIAGNOSTIC_QUESTIONS = {
  active: ['Which server is active in {name}?', '{name} 中哪台服务器是 Active？'],
  stored: ['How many applications must be loaded during a failover?', '故障转移时需要加载多少个应用？'],
} as const;

export const HADOOP_ELECTION_TABLE_TEXTS = {
  key: 'elections',
  title: ['Elections', '选举'],
  columns: {
    name: ['Name', '名称', 'mono'],
    holder: ['Lock holder', '锁持有者', 'text'],
    address: ['Address', '地址', 'mono'],
    lastActive: ['Last active server', '上一台 Active 服务器', 'text'],
    ageMs: ['Lock age', '持有时长', 'span'],
  },
} as const;

export const YARN_APPLICATION_TABLE_TEXTS = {
  key: 'applications',
  title: ['Recent applications in the state store', '状态存储中最近的应用'],
  columns: {
    application: ['Application', '应用', 'mono'],
    attempts: ['Attempts', '尝试次数', 'number'],
    bytes: ['Size', '大小', 'bytes'],
    ageMs: ['Age', '存在时长', 'span'],
  },
} as const;

export const HADOOP_NODE_TEXTS = {
  hdfs: [
    'The failover controllers (ZKFCs) of HDFS elect the active NameNodes here.',
    'HDFS 的 ZKFC（故障转移控制器）在此选举 Active NameNode。',
  ],
  nameservice: [
    'The election znode of nameservice {name}. The command “hdfs zkfc -formatZK” creates this znode.',
    'nameservice {name} 的选举节点，由 hdfs zkfc -formatZK 创建。',
  ],
  lock: [
    'The election lock of {name}. The lock holder is active or is becoming active. Deleting this znode starts an election.',
    '{name} 的选举锁。持有者处于 Active 状态，或正在切换为 Active。删除该节点会触发重新选举。',
  ],
  crumb: [
    'The NameNode that was last active in {name}. Delete this znode only if that NameNode is stopped. Without this znode, the next failover does not fence that NameNode, so two NameNodes could be active.',
    '记录 {name} 中最近一次处于 Active 状态的 NameNode。除非该 NameNode 已停止，否则请勿删除此节点：删除后，下次故障转移时不会隔离该 NameNode，可能出现两个 Active（脑裂）。',
  ],
  lastManager: [
    'The ResourceManager that last won the election in {name}. That ResourceManager deletes this znode when it shuts down cleanly.',
    '记录 {name} 最近一次当选的 ResourceManager。该 ResourceManager 正常停止时会删除此节点。',
  ],
  managers: [
    'YARN elects the active ResourceManager here. Each cluster ID has its own election.',
    'YARN 在此选举 Active ResourceManager，每个集群 ID 单独选举。',
  ],
  keys: ['The master keys and tokens of the ResourceManager.', 'ResourceManager 的主密钥和令牌。'],
  applications: [
    'The running and completed applications. A ResourceManager loads all of them before it becomes active.',
    '运行中和已完成的应用。ResourceManager 切换为 Active 之前，需要加载全部应用。',
  ],
  application: [
    'The stored state of applications and application attempts, including their tokens.',
    '应用及各次尝试（attempt）的状态，包含令牌。',
  ],
  epoch: [
    'The ResourceManager epoch, which increases each time a ResourceManager starts to load this state store. The epoch is part of each container ID.',
    'ResourceManager 的 epoch，每次开始加载状态存储时递增。epoch 是 Container ID 的一部分。',
  ],
  store: [
    'The state store, from which a ResourceManager recovers after a restart or failover. If the state store is deleted, running applications are lost.',
    'ResourceManager 的状态存储，用于重启或故障转移后恢复。删除后，运行中的应用会丢失。',
  ],
} as const;
