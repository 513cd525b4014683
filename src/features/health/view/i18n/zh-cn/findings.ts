/** Chinese messages for the findings of health alerts and health checks. */

import type { HEALTH_FINDING_TEXTS } from '#features/health/core/messages/findings.ts';
import type { KEEPER_FINDING_TEXT_OVERRIDES } from '#features/health/core/messages/keeper-findings.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import { backupFindingTexts } from './backup-findings.ts';
import { forecastFindingTexts } from './forecasts.ts';

export const healthFindingTexts: TranslationOf<typeof HEALTH_FINDING_TEXTS> = {
  ...backupFindingTexts,
  ...forecastFindingTexts,
  unreachable: {
    title: '本机无法访问任何服务器',
    why: '本机到 {servers} 的链路已中断，或者集群已停止。服务器的状态未知。',
    next: '请先检查本机网络，再确认服务器是否在运行。',
  },
  loginMissing: {
    title: '服务器要求认证',
    why: '当前连接没有服务器认可的凭据，无法读取任何节点。',
    next: '请使用 SASL、Kerberos 或 enforce.auth.schemes 中列出的认证方式连接。',
  },
  loginFailed: {
    title: '认证失败',
    why: '由于认证失败，无法读取任何节点。使用相同认证方式的其他客户端也会被拒绝。',
    next: '请检查凭据；使用 SASL 密码时，服务器还需设置 zookeeper.fips-mode=false；使用 Kerberos 时还需检查票据和系统时钟。失败原因可在服务器日志中查看。',
  },
  noLeader: {
    title: '集群没有 Leader',
    why: '{all} 台服务器中有 {up} 台在运行。过半成员选出 Leader 之前，集群无法写入。',
    next: '请启动已停止的服务器。如果已有过半服务器在运行，请检查服务器之间的 Quorum 端口和选举端口是否互通。如果过半 Apache 服务器的数据已永久丢失，请按 docs/lost-quorum.md 操作。',
  },
  leaderUnknown: {
    title: '{server} 正在运行，但未加入 Quorum',
    why: '有响应的服务器均不接受写入。无法确定其他成员是否已形成 Quorum。',
    next: '请将各成员自己的地址加入连接字符串，以查看其状态。重启任何服务器之前，请先查看日志。如果过半 Apache 服务器的数据已永久丢失，请按 docs/lost-quorum.md 操作。',
  },
  noWrites: {
    title: '有响应的服务器均不接受写入',
    why: '无法确定其他成员是否已形成 Quorum。',
    next: '请将各成员自己的地址加入连接字符串，以查看其状态。重启任何服务器之前，请先查看日志。如果过半 Apache 服务器的数据已永久丢失，请按 docs/lost-quorum.md 操作。',
  },
  readOnly: {
    title: '{server} 处于只读模式',
    why: '该服务器与 Quorum 失去联系。它拒绝写入，数据可能已过时。',
    next: '请确认其他成员正在运行，且该服务器能够访问它们。之后它会自动重新加入。',
  },
  twoLeaders: {
    title: '存在多个 Leader：{servers}',
    why: '这些服务器之间不同步数据，客户端会读到不一致的内容。',
    next: '请对比各服务器 zoo.cfg 中的 server.N 配置，并确认连接字符串中的服务器属于同一个集群。',
  },
  down: {
    title: '{server} 已宕机',
    why: '{all} 个投票成员中有 {up} 个在线。一旦在线成员不再过半，集群将停止服务。',
    next: '请查看该服务器的最新日志，然后启动该服务器。在此期间请勿重启其他服务器。',
  },
  noAnswer: {
    title: '{server} 无响应',
    why: '该服务器既没有接受连接，也没有拒绝连接，因此可能仍在运行。{all} 个投票成员中有 {up} 个在线。',
    next: '请先检查进程是否暂停或卡死，再检查主机和网络。',
  },
  hangs: {
    title: '{server} 可以连接，但无响应',
    why: 'TCP 健康检查仍能通过，但客户端收不到该服务器的响应。{all} 个投票成员中有 {up} 个在线。',
    next: '请检查进程是否暂停、GC 停顿是否过长、主机是否在使用 swap，以及磁盘是否卡顿。',
  },
  closes: {
    title: '{server} 直接关闭了连接，未返回响应',
    why: '可能是该服务器已宕机，而它前面的代理仍在运行；也可能是该服务器只拒绝来自本机的连接。{all} 个投票成员中已确认 {up} 个在线。',
    next: '请检查服务器是否在运行、端口是否要求 TLS，以及本机连接数是否已达到 maxClientCnxns。',
  },
  outside: {
    title: '{server} 正在运行，但未加入 Quorum',
    why: '该服务器不接受写入，也不计入 Quorum。{all} 个投票成员中有 {up} 个在线。',
    next: '请查看该服务器的日志。常见原因是 Quorum 端口不通，或 initLimit 过小导致数据来不及加载。',
  },
  unseen: {
    title: '本机无法访问 {server}',
    why: 'Leader 报告该服务器仍与其保持同步，因此可能只有客户端连接受到影响。',
    next: '请检查该服务器的客户端端口、防火墙和 maxClientCnxns。',
  },
  observers: {
    title: 'Observer {server} 不可用',
    why: 'Quorum 不受影响，但该 Observer 的客户端会改连其他服务器，加重这些服务器的负载。',
    next: '请查看该 Observer 的最新日志，然后重新启动。',
  },
  missing: {
    title: '有 Follower 未与 Leader 同步',
    why: '{all} 个投票成员中有 {up} 个已同步。一旦已同步的成员不再过半，集群将停止服务。',
    next: '请在连接字符串中列出所有服务器并运行 zooscope check，以确定哪个 Follower 未同步。',
  },
  refusing: {
    title: '成员 {id} 在 {server} 拒绝连接',
    why: '成员列表无法确认该地址，但其他成员是用同样的方法找到的。该成员很可能已宕机，集群的容错能力因此降低。',
    next: '请确认该服务器是否在运行。如果它使用其他客户端地址，请将该地址加入连接字符串。',
  },
  elections: {
    title: '15 分钟内发生了 {value} 次 Leader 选举',
    why: '每次选举都会断开所有客户端并中断写入。',
    next: '请在前几任 Leader 的日志中排查 fsync 缓慢、GC 停顿过长和连接中断。',
  },
  errors: {
    title: '{server} 报告摘要不一致或严重错误',
    why: '摘要（digest）不一致、快照失败和不可恢复错误共 {value} 次。摘要不一致可能表示该服务器的数据与 Leader 不同。如果服务器在写入期间从 Leader 接收快照，也可能记录无害的摘要不一致。',
    next: '请查看服务器日志，确认错误类型。如果是摘要不一致，请先备份每台服务器的数据目录，再对比数据。如果数据不同，损坏的也可能是 Leader 上的数据。',
  },
  diverged: {
    title: '各服务器在同一 zxid 下的数据不一致',
    why: 'zxid 为 {zxid} 时，各服务器的节点数分别为 {counts}。客户端连接不同的服务器会读到不同的结果。',
    next: '请先备份每台服务器的数据目录，再对比数据。仅凭节点数无法判断哪台服务器的数据是正确的。',
  },
  fsync: {
    title: '{server} 写盘缓慢',
    why: 'fsync 平均耗时 {value}（阈值 {limit}）。当 Leader 必须等待该服务器确认时，写入就会变慢。',
    next: '请检查是否有其他进程在使用该磁盘，并将 dataLogDir 放在独立磁盘上。',
  },
  flood: {
    title: '{client} 每秒发送 {value} 个请求',
    why: '这些请求会拖慢 {server} 上的其他客户端。告警阈值为每秒 {limit} 个请求。',
    next: '请在会话列表中找到该地址对应的应用。常见原因是轮询或重试时没有设置间隔。',
  },
  outstanding: {
    title: '{server} 的排队请求数达到 {value}',
    why: '请求到达的速度超过了服务器的处理速度。告警阈值为 {limit} 个排队请求。排队请求数达到 globalOutstandingLimit 后，服务器会暂停读取客户端请求。',
    next: '请先在会话列表中找出请求最多的客户端，再检查 Leader 的磁盘。',
  },
  latency: {
    title: '{server} 的平均延迟达到 {value}',
    why: '高延迟会拖慢客户端的加锁和选主操作。告警阈值为 {limit}。',
    next: '请排查磁盘缓慢、GC 停顿过长或客户端请求过多等问题。',
  },
  lag: {
    title: '{server} 落后 Leader {value} 个事务',
    why: '该服务器的客户端会读到旧数据。延迟超过 syncLimit 后，Leader 会断开与该服务器的连接。',
    next: '请检查该服务器的负载，以及与 Leader 之间的网络。',
  },
  probeFailed: {
    title: '{server} 显示在线，但未推送监听事件',
    why: '通过该服务器执行测试写入后未收到监听事件，客户端可能会漏掉变更。',
    next: '请确认该服务器仍能建立新会话（注意 maxClientCnxns）。如果可以，请抓取线程转储并查看日志。',
  },
  probeSlow: {
    title: '{server} 推送监听事件耗时 {value}',
    why: '该服务器的客户端无法及时收到变更通知。告警阈值为 {limit}。',
    next: '请检查该服务器的延迟和 Leader 的磁盘。',
  },
  probeRefused: {
    title: '探针无法写入测试节点',
    why: '无法测试监听事件的推送：{reason}。',
    next: '请将探针的父节点设为一个已存在的节点，并确保当前连接对该节点有 CREATE 权限。',
  },
  packet: {
    title: '写请求或响应的大小已达到 jute.maxbuffer 的 {value}',
    why: '节点数据或子节点列表超过 jute.maxbuffer 后将无法读写，客户端连接也会断开。',
    next: '请先确认当前连接的 jute.maxbuffer 与服务器一致，再通过“空间分析”或 zooscope du 找出最大的节点和子节点列表。',
  },
  packetPeak: {
    title: '此前的写请求或响应曾达到 jute.maxbuffer 的 {value}',
    why: '{server} 在重启前会一直报告该峰值，且不提供发生时间。本次检查期间未观察到这样大的数据包。',
    next: '如果过大的节点或子节点列表已被清理，则无需处理；否则请通过“空间分析”或 zooscope du 查找。',
  },
  expired: {
    title: '15 分钟内有 {value} 个会话过期',
    why: '会话过期后，持有的锁和临时节点都会丢失。',
    next: '请检查客户端是否崩溃或停顿，以及会话超时时间是否过短。',
  },
  descriptors: {
    title: '{server} 的文件描述符使用率达到 {value}',
    why: '文件描述符耗尽后，服务器将无法接受连接，也无法创建事务日志文件。',
    next: '请排查客户端连接泄漏，或调高 ulimit -n。',
  },
  memory: {
    title: '{server} 的堆内存使用率达到 {value}',
    why: '堆内存接近耗尽时，GC 停顿会变长，可能导致会话过期。',
    next: '请通过 GC 日志确认回收后的堆内存占用是否仍然很高。如果是，请调高 -Xmx，但要避免主机使用 swap。',
  },
  connections: {
    title: '{server} 的连接数达到 {value}',
    why: '该服务器一旦故障，其所有客户端会同时重连到其他服务器。告警阈值为 {limit} 个连接。',
    next: '请排查客户端连接泄漏，或增加 Observer。',
  },
  watches: {
    title: '{server} 的监听数达到 {value}',
    why: '监听会占用内存，而且每次选举后客户端都要重新注册所有监听。告警阈值为 {limit} 个监听。',
    next: '请找出注册监听最多的会话。',
  },
  nodes: {
    title: '集群的节点数达到 {value}',
    why: '节点越多，生成快照、启动和选举就越慢。告警阈值为 {limit} 个节点。',
    next: '请通过“空间分析”或 zooscope du 找出最大的子树。',
  },
  data: {
    title: '集群的数据大小达到 {value}',
    why: '每台服务器都在内存中保存全量数据，Follower 必须在 initLimit 内完成加载。数据大小的告警阈值为 {limit}。',
    next: '请通过“空间分析”或 zooscope du 找出最大的子树。',
  },
  disk: {
    title: '{server} 的事务日志和快照占用 {value}',
    why: '磁盘写满后，服务器会停止运行。磁盘占用的告警阈值为 {limit}。',
    next: '请检查 zoo.cfg 是否设置了 autopurge.purgeInterval，该配置用于自动清理旧的快照和事务日志。',
  },
  forbidden: {
    title: '{path} 下有节点违反路径规则：{paths}',
    why: '有 {value} 个节点违反了规则“{rule}”。',
    next: '请查明这些节点由哪个应用写入，然后修改或删除节点，或者调整规则。',
  },
  tooFew: {
    title: '{path} 下的节点过少：至少应有 {limit} 个，实际为 {value} 个',
    why: '违反了路径规则“{rule}”。',
    next: '请检查相关应用是否已正常注册到该路径下。',
  },
  tooMany: {
    title: '{path} 下的节点过多：共 {value} 个',
    why: '违反了路径规则“{rule}”。',
    next: '请检查负责消费或清理这些节点的应用。',
  },
  noPath: {
    title: '{path} 不存在',
    why: '路径规则“{rule}”引用了该节点。',
    next: '请先检查路径拼写，再检查负责创建该节点的应用。',
  },
  unchecked: {
    title: '无法评估 {path} 的路径规则',
    why: '无法评估规则“{rule}”：{reason}。',
    next: '请修正规则、缩小规则的范围，或为当前连接授予这些节点的 READ 权限。',
  },
  uncheckedNoSession: {
    title: '无法评估 {path} 的路径规则',
    why: '无法评估规则“{rule}”：{reason}。',
    next: '请在连接字符串中列出所有服务器，并检查凭据。',
  },
  alone: {
    title: '只有一台服务器，没有容错能力',
    why: '服务器重启期间 ZooKeeper 不可用，磁盘损坏则会丢失数据。',
    next: '生产环境请在三台不同的主机上各部署一台服务器。',
  },
  evenVoters: {
    title: '投票成员数为偶数（{value} 个）',
    why: '容错能力与 {fewer} 个投票成员时相同。',
    next: '请增加一个投票成员，或将一个成员改为 Observer。',
  },
  manyVoters: {
    title: '投票成员过多（{value} 个）',
    why: '每次写入都需要过半的投票成员确认，因此成员越多，写入越慢。',
    next: '建议保留五个投票成员，其余改为 Observer。',
  },
  sameHost: {
    title: '{value} 个投票成员运行在同一台主机 {host} 上',
    why: '该主机一旦故障，{all} 个投票成员将只剩 {left} 个。',
    next: '请将各投票成员部署到不同的主机上。',
  },
  differs: {
    title: '各服务器的 {setting} 不一致',
    why: '客户端连接不同的服务器时，行为可能不同。当前取值：{values}。',
    next: '请统一各服务器的配置，确认所有服务器在线后再逐台重启。',
  },
  knownFaults: {
    title: 'ZooKeeper {release} 存在已知漏洞',
    why: 'Apache 针对该版本发布的安全公告：{faults}。',
    next: '请升级到 {mended} 或更高版本。如果所用的发行版已合入相应补丁，则无需升级。',
  },
  openAcl: {
    title: '任何人都可以修改 {paths}',
    why: '这些节点的 ACL 向 world:anyone 授予了 READ 以外的权限。共检查了 {all} 个节点（根节点及一级子节点），其中 {value} 个存在此问题。',
    next: '请设置只授权给特定用户的 ACL。搜索“acl world can write”可以找出还有哪些节点对所有人开放了写权限。',
  },
  quota: {
    title: '{path} 的配额使用率达到 {value}',
    why: '超过硬限制时，服务器会拒绝写入；超过软限制时，只记录警告日志。',
    next: '请通过“空间分析”或 zooscope du 找出最大的子树，或调高配额。',
  },
  clientLimit: {
    title: '{client} 到 {server} 的连接数达到 {value}（上限 {limit}）',
    why: '达到 maxClientCnxns 后，服务器会直接关闭来自该主机的新连接。',
    next: '请让该主机上的应用复用会话，或调高 maxClientCnxns。',
  },
  flapping: {
    title: '会话频繁过期',
    why: '{server} 启动以来已有 {value} 个会话过期。会话过期后，持有的锁和临时节点都会丢失。',
    next: '请检查客户端是否崩溃、停顿，或未关闭会话就退出。',
  },
  reconnecting: {
    title: '{server} 的客户端频繁重连',
    why: '该服务器的 {all} 个连接中，有 {value} 个是最近一分钟内建立的。',
    next: '如果客户端并非刚刚启动，请检查是否有响应超过 jute.maxbuffer，或客户端是否每次请求都新建会话。',
  },
  noPurge: {
    title: '{server} 上的旧事务日志可能未被清理',
    why: '数据文件占用 {value}，远超三份快照及对应事务日志所需的空间。磁盘写满后，服务器会停止运行。',
    next: '请检查 zoo.cfg 是否设置了 autopurge.purgeInterval，或是否配置了清理任务。',
  },
  oldSnapshot: {
    title: '{server} 长时间未生成快照（{value}）',
    why: '如果只备份快照，备份中会缺少上次快照之后的所有变更。',
    next: '请同时备份事务日志，或调低 snapCount。',
  },
  sharedLog: {
    title: '{server} 的 dataLogDir 与 dataDir 未分开',
    why: '生成快照时会与事务日志争用磁盘，导致写入变慢。',
    next: '请将 dataLogDir 设置到独立磁盘上，并在停止服务器后迁移事务日志文件。',
  },
  unlisted: {
    title: '只找到 {all} 个成员中的 {value} 个',
    why: '其余成员已宕机或无法从本机访问，不在检查范围内，发生故障时可能无法发现。',
    next: '请在连接字符串中列出所有服务器。',
  },
  unlistedBehindBalancer: {
    title: '{balancer} 是负载均衡器，因此无法检查所有成员',
    why: '{all} 个成员中，有 {value} 个通过自身地址找到。负载均衡器可能跳过某个成员，该成员发生故障时可能无法发现。',
    next: '如果本机可以访问各成员自身的地址，请将这些地址加入连接字符串。',
  },
  words: {
    title: '{server} 未启用部分四字命令',
    why: 'ZooKeeper 默认只允许 srvr。启用其他四字命令后，才能获取 fsync 耗时、监听数、数据大小、文件描述符、堆内存、配置和客户端信息。',
    next: '请在 zoo.cfg 中添加以下配置，确认所有服务器在线后再逐台重启：{setting}',
  },
  test: {
    title: '来自 Zooscope 的测试告警',
    why: '正式告警将以相同的方式发送。',
    next: '无需处理。',
  },
};

export const keeperFindingTexts: TranslationOf<typeof KEEPER_FINDING_TEXT_OVERRIDES> = {
  noLeader: {
    next: '请启动已停止的服务器。如果已有过半服务器在运行，请检查服务器之间的 Raft 端口是否互通。',
  },
  twoLeaders: {
    next: '请对比各服务器的 raft_configuration，并确认连接字符串中的服务器属于同一个集群。',
  },
  hangs: {
    next: '请检查进程是否暂停、主机是否在使用 swap，以及磁盘是否卡顿。',
  },
  closes: {
    next: '请检查服务器是否在运行、端口是否要求 TLS，以及 four_letter_word_white_list 是否包含 srvr。',
  },
  outside: {
    next: '请查看该服务器的日志。常见原因是 Raft 端口不通，或服务器仍在加载快照。',
  },
  elections: {
    next: '请在前几任 Leader 的日志中排查写盘缓慢和连接中断。',
  },
  outstanding: {
    why: '请求到达的速度超过了服务器的处理速度。告警阈值为 {limit} 个排队请求。',
  },
  latency: {
    next: '请排查磁盘缓慢或客户端请求过多等问题。',
  },
  lag: {
    why: '该服务器的客户端会读到旧数据。',
  },
  probeFailed: {
    next: '请确认该服务器仍能建立新会话，并查看日志。',
  },
  data: {
    why: '每台服务器都在内存中保存全量数据。数据大小的告警阈值为 {limit}。',
  },
  disk: {
    next: '请检查 coordination_settings 中的 snapshots_to_keep 和 reserved_log_items。',
  },
  words: {
    why: '启用这些四字命令后，才能获取同步延迟、监听数、数据大小、文件描述符和配置。',
    next: '请将以下命令加入 four_letter_word_white_list：{setting}',
  },
};
