/**
 * The messages for problems that the app detects in the znodes of HDFS and YARN. The product tests reproduce these
 * problems on a real Hadoop cluster.
 */

const CHECK_NAME_NODES = [
  'Check which NameNode is active.',
  '查看哪个 NameNode 处于 Active 状态。',
  'hdfs haadmin -ns {name} -getAllServiceState',
] as const;
const START_ZKFC = [
  'Start the failover controller on each NameNode host where it is not running. It joins the election only while its NameNode is healthy.',
  '在未运行 ZKFC 的 NameNode 主机上启动 ZKFC。只有 NameNode 健康时，ZKFC 才会参与选举。',
  'hdfs --daemon start zkfc',
] as const;
const FIX_FENCING = [
  'If the ZKFC logs “Unable to fence”, every fencing method has failed; sshfence always fails when the host is down. Only if the edit log is on JournalNodes, add shell(/bin/true) as the last line of dfs.ha.fencing.methods and restart the ZKFC. With a shared edits directory, this lets two NameNodes write and corrupts the namespace.',
  '若 ZKFC 日志中出现“Unable to fence”，说明所有隔离方法都失败了；主机宕机时 sshfence 必定失败。仅当编辑日志存放在 JournalNode 上时，才可在 dfs.ha.fencing.methods 的最后一行添加 shell(/bin/true) 并重启 ZKFC。若使用共享编辑目录，这样做会让两个 NameNode 同时写入并损坏命名空间。',
  undefined,
  'destructive',
] as const;
const CHECK_MANAGERS = [
  'Check the state of each ResourceManager.',
  '查看各 ResourceManager 的状态。',
  'yarn rmadmin -getAllServiceState',
] as const;
const READ_RECOVERY_LOG = [
  'If a ResourceManager is running but stays in standby, search its log for “RM could not transition to Active”. The cause follows that line.',
  '若 ResourceManager 正在运行却一直处于 Standby，请在其日志中搜索“RM could not transition to Active”，原因就在该行之后。',
] as const;

export const HADOOP_FINDING_TEXTS = {
  noSuccessor: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['No failover controller holds the lock of nameservice {names}', '没有 ZKFC 持有名称服务 {names} 的锁'],
    text: [
      'Automatic failover is not working. The last active NameNode was {last}. It is still active if only the failover controllers (ZKFCs) have stopped. If it is down, the standby has not taken over: the standby or its ZKFC is down, or fencing fails.',
      '自动故障切换不可用。最近一次处于 Active 状态的 NameNode 是 {last}。如果只是 ZKFC 停止了，它仍然是 Active。如果它已宕机，则备用节点尚未接管：备用节点或其 ZKFC 已宕机，或隔离失败。',
    ],
    steps: [CHECK_NAME_NODES, START_ZKFC, FIX_FENCING],
  },
  noCandidate: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      'No failover controller has joined the election of nameservice {names}',
      '没有 ZKFC 参与名称服务 {names} 的选举',
    ],
    text: [
      'Automatic failover is not working, and no previous active NameNode is recorded. A NameNode that starts now stays in standby and rejects clients with “Operation category READ is not supported in state standby”.',
      '自动故障切换不可用，也没有上一个 Active NameNode 的记录。此时启动的 NameNode 会停留在 Standby，并以“Operation category READ is not supported in state standby”拒绝客户端。',
    ],
    steps: [CHECK_NAME_NODES, START_ZKFC],
  },
  fencing: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: [
      '{winner} holds the lock of nameservice {name}, but has not fenced {last} | Fencing has not finished in {names}',
      '{names} 的选举获胜者尚未隔离上一个 Active NameNode',
    ],
    text: [
      'The winner becomes active only after it has fenced the previous active NameNode, which normally takes a few seconds. If fencing fails, it releases the lock and retries, so the lock appears and disappears. Read again to see whether the failover has finished.',
      '获胜者只有在隔离上一个 Active NameNode 之后才会成为 Active，这通常需要几秒钟。隔离失败时，它会释放锁并重试，因此锁会时有时无。请重新读取，确认故障切换是否已完成。',
    ],
    steps: [CHECK_NAME_NODES, FIX_FENCING],
  },
  persistentLock: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['The election lock of {names} is a persistent znode', '{names} 的选举锁是持久节点'],
    text: [
      'Hadoop creates only ephemeral locks, so this one was copied or created by hand. It never expires, and every candidate stays in standby.',
      'Hadoop 只会创建临时锁节点，因此它是复制或手工创建的。它永不过期，所有候选者都会停留在 Standby。',
    ],
    steps: [
      [
        'Delete the lock in zkCli to start an election. Keep ActiveBreadCrumb.',
        '在 zkCli 中删除该锁以触发选举。请保留 ActiveBreadCrumb。',
        'delete {path}',
        'destructive',
      ],
    ],
  },
  noManager: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['No ResourceManager holds the lock of {names}', '没有 ResourceManager 持有 {names} 的锁'],
    text: [
      'If this cluster ID is still in use with automatic failover, no applications are accepted. The ResourceManagers are down, or they release the lock because their scheduler configuration is invalid or they cannot load the state store.',
      '如果该集群 ID 仍在使用且启用了自动故障切换，则无法提交应用。ResourceManager 已宕机，或因调度器配置无效、无法加载状态存储而释放了锁。',
    ],
    steps: [
      CHECK_MANAGERS,
      [
        'Start each ResourceManager that is down.',
        '启动已宕机的 ResourceManager。',
        'yarn --daemon start resourcemanager',
      ],
      READ_RECOVERY_LOG,
    ],
  },
  noElection: {
    tone: 'note',
    confidence: 'unknown',
    title: ['No ResourceManager election was found', '未找到 ResourceManager 的选举'],
    text: [
      'ZooKeeper does not show whether a ResourceManager is active. Automatic failover may be off, or use another path. With the Curator elector, the election also disappears when all ResourceManagers are down.',
      '无法从 ZooKeeper 得知是否有 ResourceManager 处于 Active 状态。自动故障切换可能未启用，或使用了其他路径。使用 Curator 选举器时，所有 ResourceManager 宕机后选举节点也会消失。',
    ],
  },
  takingOver: {
    tone: 'note',
    confidence: 'inferred',
    title: ['{winner} is taking over {name} from {last}', '{winner} 正从 {last} 接管 {name}'],
    text: [
      'ResourceManagers do not fence each other, so this normally lasts less than a second. Read again.',
      'ResourceManager 之间不执行隔离，因此这通常不到一秒。请重新读取。',
    ],
    steps: [CHECK_MANAGERS],
  },
  recovering: {
    tone: 'note',
    confidence: 'inferred',
    title: ['The lock holder has not finished loading the state store', '持锁者尚未加载完状态存储'],
    text: [
      'It becomes active after that. This is normal during a failover. Read again to see whether it has finished.',
      '加载完成后它才会成为 Active。这在故障切换期间是正常的。请重新读取，确认是否已完成。',
    ],
    steps: [CHECK_MANAGERS],
  },
  recoveryFails: {
    tone: 'wrong',
    confidence: 'confirmed',
    title: ['The ResourceManagers fail to load the state store', 'ResourceManager 无法加载状态存储'],
    text: [
      'They have tried repeatedly, or for more than ten minutes. No ResourceManager is active until one succeeds, even while one holds the lock.',
      '它们已多次尝试，或已尝试超过十分钟。在加载成功之前，即使有 ResourceManager 持有锁，也没有一个处于 Active 状态。',
    ],
    steps: [
      CHECK_MANAGERS,
      READ_RECOVERY_LOG,
      [
        'If one application is the cause, stop all ResourceManagers, remove it, and start them again. Replace APPLICATION_ID with its ID. That application is lost.',
        '若原因在于某个应用，请停止所有 ResourceManager，移除该应用后再启动。请将 APPLICATION_ID 替换为其 ID。该应用将会丢失。',
        'yarn resourcemanager -remove-application-from-state-store APPLICATION_ID',
        'destructive',
      ],
    ],
  },
  activationFails: {
    tone: 'wrong',
    confidence: 'inferred',
    title: [
      'The ResourceManagers win the election, but do not become active',
      'ResourceManager 赢得了选举，却未能切换为 Active',
    ],
    text: [
      'They have taken the lock repeatedly without starting to load the state store. A ResourceManager reloads its configuration first, so an invalid scheduler configuration is a likely cause.',
      '它们多次获得锁，却始终没有开始加载状态存储。ResourceManager 会先重新加载配置，因此原因很可能是调度器配置无效。',
    ],
    steps: [CHECK_MANAGERS, READ_RECOVERY_LOG],
  },
  largeApplication: {
    tone: 'note',
    confidence: 'inferred',
    title: [
      '{name} takes {size} in the state store | {names} each take up to {size} in the state store',
      '{names} 在状态存储中占用多达 {size}',
    ],
    text: [
      'That is close to the default of yarn.resourcemanager.zk-max-znode-size.bytes, 1 MiB. The stored application is not affected, but a larger one is rejected when it is submitted.',
      '这已接近 yarn.resourcemanager.zk-max-znode-size.bytes 的默认值 1 MiB。已保存的应用不受影响，但更大的应用会在提交时被拒绝。',
    ],
    steps: [
      [
        'The znode contains the launch context of the application master. Submit such applications with a smaller environment and fewer local resources.',
        '该节点包含 ApplicationMaster 的启动上下文。提交此类应用时，请精简环境变量并减少本地资源。',
      ],
    ],
  },
  manyApplications: {
    tone: 'risky',
    confidence: 'inferred',
    title: ['The state store holds {count} applications under one znode', '状态存储在一个节点下保存了 {count} 个应用'],
    text: [
      'From about 30,000 applications, their names exceed the default jute.maxbuffer of 1 MB. After the next failover or restart, no ResourceManager can then load the store.',
      '应用达到约 30,000 个时，名称列表会超过 jute.maxbuffer 的默认值 1 MB。此后一旦发生故障切换或重启，ResourceManager 将无法加载状态存储。',
    ],
    steps: [
      [
        'Before you restart a ResourceManager, raise jute.maxbuffer in its JVM options so that it can list them. Then lower yarn.resourcemanager.state-store.max-completed-applications to keep fewer completed applications.',
        '重启 ResourceManager 之前，请先在其 JVM 选项中调高 jute.maxbuffer，使其能够列出这些应用。然后调低 yarn.resourcemanager.state-store.max-completed-applications，以减少保留的已完成应用。',
      ],
    ],
  },
} as const;
