/** Chinese messages for the report of the log analysis. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { causeNames, causeExplanations } from '#features/log-analysis/core/messages/causes.ts';
import type { nextStepMessages } from '#features/log-analysis/core/messages/next-steps.ts';
import type {
  detailMessages,
  impactMessages,
  observationMessages,
  limitationMessages,
} from '#features/log-analysis/core/messages/report-messages.ts';

export const causes: BackendTranslations<typeof causeNames> = {
  area: 'logAnalysisCause',
  messages: {
    'slow-fsync': '磁盘写入缓慢',
    'server-pause': '服务器的 JVM 或主机停顿',
    'network-partition': '网络分区',
    'dns-failure': '无法解析主机名',
    'election-port-unreachable': '选举端口或 Quorum 端口不可达',
    'election-port-loopback': '选举端口绑定到了回环地址',
    'wrong-myid': 'myid 错误',
    'member-list-mismatch': '成员列表不一致',
    'standalone-member': '集群成员以单机模式重启',
    'invalid-configuration': '配置无效',
    'disk-full': '磁盘已满',
    'out-of-memory': '内存不足',
    'jute-maxbuffer': '超出 jute.maxbuffer',
    'max-client-connections': '达到 maxClientCnxns 上限',
    'epoch-mismatch': 'epoch 不一致',
    'data-lost': '数据目录为空',
    'missing-snapshot': '缺少快照',
    'corrupt-data': '事务日志或快照损坏',
    'zxid-rollover': 'zxid 溢出',
    'client-ahead': '客户端的 zxid 超前于服务器',
    'client-pause': '客户端停顿',
    'address-in-use': '端口已被占用',
    'too-many-open-files': '打开的文件过多',
    'data-dir-permissions': '无法访问数据目录',
    'init-limit': '同步时间超过 initLimit',
    'tls-mismatch': 'TLS 与明文混用',
    'tls-certificate': 'TLS 证书被拒绝',
    'sasl-failure': 'SASL 认证失败',
    'server-stopped': '服务器进程已停止',
    'digest-mismatch': '数据摘要不一致',
    'wrong-port': '客户端连接到了其他服务',
    'client-port-unreachable': '客户端端口不可达',
    'unsupported-request': '服务器不支持该请求',
    'thread-limit': '达到线程数上限',
    'acl-denied': '请求被 ACL 拒绝',
    'old-client': '客户端库过旧，不支持此 Java 版本',
    unknown: '原因未知',
  },
};

export const explanations: BackendTranslations<typeof causeExplanations> = {
  area: 'logAnalysisExplanation',
  messages: {
    'slow-fsync': 'fsync 返回之前，服务器无法确认写入。耗时过长时，Leader 会断开该服务器，客户端也会超时。',
    'server-pause': '服务器进程在一段时间内没有运行，原因可能是垃圾回收、内存交换或虚拟机挂起。',
    'network-partition': '原本已连接的主机之间无法再互相访问。',
    'dns-failure': '无法解析某台服务器的主机名。在 Kubernetes 和 Docker 中，未运行或未就绪的服务器也没有域名。',
    'election-port-unreachable': '无法通过 server.N 配置的地址访问某台服务器，或该服务器无法在此地址上侦听。',
    'election-port-loopback': '服务器在回环地址上接收投票，其他主机无法访问该地址。',
    'wrong-myid': 'myid 文件缺失或无效、没有对应的 server.N 配置，或与另一台服务器的编号相同。',
    'member-list-mismatch': '某台服务器收到了不在其成员列表中的服务器的连接，或被要求跟随这样的服务器。',
    'standalone-member': '集群的某个成员在启动时，其配置中没有列出其他服务器。它接受的写入不会同步到集群。',
    'invalid-configuration': '服务器拒绝了其配置，未能启动。',
    'disk-full': '由于磁盘已满，或达到了配额或文件大小上限，服务器无法写入文件。',
    'out-of-memory': '服务器内存耗尽。ZooKeeper 将所有节点、监听和排队的请求保存在堆中。',
    'jute-maxbuffer':
      '某个请求、响应或已存储的记录大于 jute.maxbuffer。数据过大、子节点过多，或会话的临时节点或监听过多都会导致此问题。',
    'max-client-connections': '某个地址的连接数已达到 maxClientCnxns 上限，服务器拒绝了它的新连接。',
    'epoch-mismatch': '服务器的 currentEpoch 或 acceptedEpoch 文件无法读取，或与其数据或 Leader 不一致。',
    'data-lost':
      '原本有数据的服务器以空的数据目录启动，且没有其他服务器向其同步数据。此后 ZooKeeper 提供的是一棵空的节点树。',
    'missing-snapshot': '服务器找到了事务日志，但没有快照。从 3.4 升级或快照丢失后会出现这种情况。',
    'corrupt-data': '服务器无法读取数据目录中的某个文件。',
    'zxid-rollover': 'Leader 用尽了当前 epoch 的 2^32 个 zxid，因此强制选举以开始新的 epoch。数据不会丢失。',
    'client-ahead': '客户端见过更新的 zxid，因此被服务器拒绝。该服务器同步落后，或其数据已丢失或从备份恢复。',
    'client-pause': '客户端在一段时间内没有发送心跳，原因可能是垃圾回收。持续时间超过会话超时后，会话即过期。',
    'address-in-use': '某个端口已被其他进程占用，服务器无法侦听。',
    'too-many-open-files': '服务器达到了文件描述符上限。每个客户端连接占用一个文件描述符。',
    'data-dir-permissions': '服务器无法在数据目录中创建、读取或写入文件。',
    'init-limit': 'Follower 未能及时完成与 Leader 的同步。',
    'tls-mismatch': '连接的一端使用 TLS，另一端使用明文。',
    'tls-certificate': '证书缺失、不受信任、已过期，是为其他主机签发的，或者无法加载密钥库或信任库。',
    'sasl-failure': '客户端或服务器未能通过 SASL 认证。',
    'server-stopped': '某台服务器关闭或拒绝了连接。对其他进程而言，崩溃、被终止和主动关闭没有区别。',
    'digest-mismatch': '服务器数据树的摘要与 Leader 计算的不同，两者的数据可能不一致。',
    'wrong-port': '客户端收到的响应不符合 ZooKeeper 协议。该端口可能属于其他服务，例如 AdminServer。',
    'client-port-unreachable': '客户端无法连接其尝试的任何地址。该地址上没有运行服务器，或地址有误或被阻断。',
    'unsupported-request':
      '客户端使用了该服务器版本不具备或已禁用的操作。Curator 4 和 5 连接 3.4 服务器时会出现这种情况。',
    'thread-limit': 'JVM 无法创建线程。原因是进程数限制、容器运行时或本地内存不足，增大堆无济于事。',
    'acl-denied': '节点的 ACL 未向该客户端会话的任何身份授予此操作的权限。',
    'old-client': '客户端未能解析一个无需 DNS 的地址。3.4 后期版本的客户端在 Java 14 及以上版本中会出现这种情况。',
    unknown: '这些日志显示发生了故障，但没有显示原因。',
  },
};

export const steps: BackendTranslations<typeof nextStepMessages> = {
  area: 'logAnalysisStep',
  messages: {
    readErrors: '请先查看第一个错误及其之前的日志行。后面的错误往往是它的后果。',
    addLogs: '添加所有服务器和一个受影响客户端的日志，从故障发生前几分钟开始。',
    clusterStatus: '运行 zooscope cluster status，查看各服务器当前的角色和 zxid。',
    inspect: '对该服务器的数据目录运行 zooscope inspect，检查每个文件。',
    top: '运行 zooscope top，查看负载来自哪些客户端。',
    copyDataDir: '修改数据目录之前，请先复制一份。',
    freeDiskSpace: '扩容该卷或释放空间，并检查配额。请勿手动删除快照或事务日志。',
    enableAutopurge: '确认已设置 autopurge.purgeInterval，避免旧文件堆积。',
    raiseHeap:
      '如果是 Java 堆已满，请将 -Xmx 与数据量进行比较。如果是主机或容器内存耗尽，请调高其上限，并使 -Xmx 明显低于该上限。',
    findLargeSubtrees: '查找过大的节点和过长的子节点列表。zooscope inspect 无需运行服务器即可读取数据目录。',
    raiseFileLimit: '调高打开文件数上限（ulimit -n，或 systemd 的 LimitNOFILE），并查找泄漏连接的客户端。',
    checkOwnership: '确认 dataDir 和 dataLogDir 属于运行服务器的用户，且卷以可写方式挂载。',
    planRollover: '集群会自行恢复。如需自行安排下次选举的时间，请在计数器再次用尽之前重启 Leader。',
    compareMyid: '确认 dataDir 中 myid 文件的内容是本机 server.N 配置的编号，且没有其他服务器使用该编号。',
    compareMembers: '比较所有服务器的 server.N 配置，包括动态配置文件。',
    correctSetting:
      '更正配置，然后重新启动服务器。如果证据只给出了值而没有指出配置项，请在 zoo.cfg 和动态配置文件中搜索该值。',
    findPortOwner:
      '查找占用该端口的进程，例如使用 ss -ltnp。该进程可能是之前的实例，或 myid 相同的服务器。未设置 admin.serverPort 时，AdminServer 使用 8080 端口。',
    trustEmptySnapshot:
      '仅当从 3.4 升级且事务日志完整时，才可设置 snapshot.trust.empty=true，直到服务器写出快照为止。否则该设置会导致数据丢失，在 3.5.6 上也可能如此。',
    raiseMaxBuffer:
      '减小请求，或在所有服务器和客户端上将 Java 系统属性 jute.maxbuffer 调到大于日志中的长度。请勿删除数据目录。',
    compareData: '重启之前，请先比较该服务器与 Leader 的数据。',
    checkCertificates:
      '检查各密钥库和信任库的路径、类型和密码，以及每个证书的有效期和主机名，并确认对端信任其 CA 证书。',
    compareTls: '确认 TLS 客户端使用 secureClientPort，其他客户端使用 clientPort，且所有服务器的 sslQuorum 一致。',
    disableFipsMode:
      '启动服务器及其 Java 客户端时加上 -Dzookeeper.fips-mode=false。如果必须使用 FIPS 模式，请改用 Kerberos 或客户端证书。',
    checkJaas: '比较两端的 JAAS 配置。使用 Kerberos 时，还需检查主体、keytab 和时钟。',
    checkGc: '检查服务器当时的 GC 日志，以及主机的内存交换、CPU 限流和虚拟机快照情况。',
    findLogGap: '检查 Leader 的日志当时是否中断，而其他日志仍在继续。停顿的进程不会写日志。',
    checkClientServer:
      '在客户端日志中找到它当时连接的服务器，并检查该服务器当时的 GC 日志和主机状况。停顿时间短于 syncLimit × tickTime 的服务器不会脱离集群，也可能不留下任何日志。',
    enablePauseMonitor: '如果 jvm.pause.monitor 未启用，请启用它（3.6 及以上版本），使服务器记录停顿。',
    checkStorage: '检查这些服务器当时的存储延迟。',
    dedicateLogDisk: '将 dataLogDir 放在专用设备上。',
    bindReachableAddress:
      '检查服务器自身的主机名在 /etc/hosts 中的解析结果。请使用其他服务器可访问的地址，或设置 quorumListenOnAllIPs=true。',
    checkNetwork: '检查当时主机之间的网络、防火墙和代理。',
    checkDns:
      '在记录该错误的主机上解析此名称。在 Kubernetes 中，确认 Headless Service 设置了 publishNotReadyAddresses。',
    raiseInitLimit: '将传输并加载快照所需的时间与 initLimit × tickTime 比较，必要时在所有服务器上调高 initLimit。',
    checkPorts:
      '确认该服务器正在运行，且其他服务器可以连接其 server.N 配置中的两个端口。如果该配置使用的是 NAT 或 Service 地址，请设置 quorumListenOnAllIPs=true。',
    checkProcess: '查明进程结束的原因：检查服务管理器、内核的 OOM 消息或 kubectl logs --previous。',
    findConnectionLeak: '检查该地址上的应用是否泄漏连接。如果多个客户端共用该地址，请调高 maxClientCnxns。',
    findOldData: '检查 dataDir 或 dataLogDir 是否被修改，或存储卷是否被替换或未挂载。旧文件可能仍然存在。',
    preserveOldData: '如果某台服务器上仍有旧数据，请立即复制其数据目录，且不要让它加入这些空服务器。',
    restoreBackup: '如果旧文件已丢失，请使用 zooscope backup restore 从备份恢复。',
    checkDataLoss: '如果所有服务器都落后于客户端，请查明数据变旧的原因。如果是有意恢复的数据，请重启客户端。',
    checkConnectionString: '确认连接字符串使用的是服务器的 clientPort。',
    checkClientAddress: '在客户端所在的主机上检查连接字符串中的主机和端口。在容器中，localhost 指容器自身。',
    compareVersions: '比较客户端库与服务器的版本。TTL 节点还需要设置 extendedTypesEnabled=true。',
    checkThreadLimit:
      '检查 ulimit -u、systemd 的 TasksMax、容器的 PID 和内存上限，以及旧版容器运行时是否阻止创建线程。',
    resynchronise:
      '仅当其他服务器已达到过半且拥有全部数据时，才可停止该服务器，移走其 version-2 目录，然后再启动。它随后会从 Leader 复制数据。',
    compareAcl: '将该节点（创建或删除时为其父节点）的 ACL 与客户端的凭据进行比较。请勿设置 skipACL，它会禁用所有 ACL。',
    upgradeClient: '将应用的 ZooKeeper 库升级到 3.5 或更高版本。',
    checkClientGc: '检查客户端当时的 GC 日志，以及其主机的内存交换和 CPU 限流情况。',
    reviewSessionTimeout: '如果无法避免此类停顿，请调高会话超时和服务器的 maxSessionTimeout。',
  },
};

export const details: BackendTranslations<typeof detailMessages> = {
  area: 'logAnalysisDetail',
  messages: {
    title: '{cause}：{servers}',
    server: '服务器 {id}',
    errorsTitle: '原因未知的错误',
    errors: '这些日志中有正常的服务器和客户端不会记录的错误或警告，且没有规则能够解释它们。',
    fipsMode: '较新版本默认开启的 FIPS 模式会在校验密码之前拒绝 DIGEST-MD5。',
    restartLoop: '该服务器在短时间内启动了 {count} 次。',
    boundAddress: '服务器尝试监听的地址是 {address}。',
    sentences: '{first}{second}',
    longestStall: '最长的一次阻塞持续了 {seconds} 秒。',
    silence: '{server} 比对端晚 {seconds} 秒才发现连接中断，其间没有记录任何事件。',
    silentLeader:
      'Leader {server} 约有 {seconds} 秒没有输出任何日志。日志恢复输出时，它对会话验证请求的响应才到达 Follower。',
    silentFollower:
      'Follower {server} 约有 {seconds} 秒没有输出任何日志，随后集中处理了某个客户端的多个等待中的连接，而该客户端的会话已在此期间过期。',
    borrowedMyid: '{server} 使用了 myid {id}，而该编号属于 {owner}。',
    sharedMyid: '两台服务器使用了相同的 myid，从这些日志无法判断哪一台的文件有误。',
    recovered: '该服务器后来已重启，日志结束时正在提供服务。',
    bothSidesTimedOut: '连接的两端几乎同时超时。',
    lateExpiry: '客户端按时超时，但服务器使其会话过期的时间远晚于应有的时间。',
    timelyExpiry: '客户端和服务器都按时超时，说明两者当时都在运行。',
    droppedAgain: '客户端刚重新连接，服务器就关闭了连接。请求超出 jute.maxbuffer 或不受支持时会出现这种情况。',
    clientSilence: '客户端在 {seconds} 秒后才发现没有响应，而正常运行的客户端会在会话超时的三分之二时发现。',
  },
};

export const impacts: BackendTranslations<typeof impactMessages> = {
  area: 'logAnalysisImpact',
  messages: {
    'data-lost': '数据丢失',
    'quorum-lost': '未达到过半',
    'leader-changed': '重新选举 Leader',
    'server-failed': '服务器故障',
    'server-disconnected': '服务器脱离集群',
    'sessions-expired': '会话过期',
    'clients-rejected': '客户端被拒绝',
    'clients-disconnected': '客户端断开连接',
    unknown: '影响未知',
  },
};

export const observations: BackendTranslations<typeof observationMessages> = {
  area: 'logAnalysisObservation',
  messages: {
    'slow-fsync': '出现过缓慢的 fsync，但这些日志未显示其造成影响。',
    pause: '进程出现过停顿，但这些日志未显示其造成影响。',
    'server-stopped': '某台服务器关闭了选举连接，服务器停止时会出现这种情况。日志无法区分计划内停止与崩溃。',
    'server-unreachable': '某台服务器曾无法访问，这在其停止或启动期间是正常的。',
    'session-expired': '有会话过期，客户端未关闭会话就退出时这是正常的。',
    'file-skipped': '服务器加载数据时跳过了不完整的事务或无法读取的快照。',
    'client-ahead': '同步落后的服务器曾短暂拒绝客户端。',
    'foreign-protocol': '有程序使用其他协议连接，例如 HTTP 探针或端口扫描器。这与 jute.maxbuffer 无关。',
    'bad-certificate': '有 TLS 握手因证书问题而失败。',
    'admin-port-in-use': 'AdminServer 的端口已被占用，因此未能启动。服务器在没有它的情况下继续运行。',
    'membership-changed': '成员列表已重新配置。',
  },
};

export const limitations: BackendTranslations<typeof limitationMessages> = {
  area: 'logAnalysisLimitation',
  messages: {
    endsWithoutLeader: '以下日志结束时没有 Leader，因此无法得知集群是否已恢复：{lanes}。',
    noTraces: '这些日志没有堆栈跟踪。如果堆栈跟踪被过滤掉了，某些故障将无法与正常重启区分：{lanes}。',
    onlyWarnings: '这些日志没有 INFO 级别的行，因此无法说明服务器是否有 Leader：{lanes}。',
    noServerLog: '未找到服务器日志。客户端日志很少能显示服务器故障的原因。',
    missingServers: '未找到以下 myid 的日志：{ids}。',
    noTimestamps: '以下日志没有时间戳，因此无法得知持续时间及其与其他日志的先后顺序：{lanes}。',
    unalignedClocks: '以下日志与其他日志没有共同的选举或会话，因此未比较其时钟：{lanes}。',
    sampled: '部分消息过于频繁，仅检查了其中的样本。如需完整的时间线，请分析更短的时间段。',
  },
};
