/** Chinese messages for the findings of health alerts and health checks. */

import type { HEALTH_FINDING_TEXTS } from '../../core/messages/findings.ts';
import type { KEEPER_FINDING_TEXT_OVERRIDES } from '../../core/messages/keeper-findings.ts';
import type { TranslationOf } from '../../../../app/view/i18n/message-types.ts';

export const healthFindingMessages: TranslationOf<typeof HEALTH_FINDING_TEXTS> = {
  unreachable: {
    title: '没有服务器应答',
    why: '要么集群已停止，要么本机到 {servers} 的网络不通。',
    next: '先检查本机的网络，再检查服务器是否在运行。',
  },
  loginMissing: {
    title: '服务器要求登录',
    why: '未提供服务器接受的登录方式，因此无法读取任何节点。',
    next: '请使用 SASL、Kerberos 或 enforce.auth.schemes 所列方式的凭据连接。',
  },
  loginFailed: {
    title: '登录失败',
    why: '无法读取任何节点，以同样方式登录的客户端也无法连接。',
    next: '请检查凭据；使用 Kerberos 时还要检查票据和时钟。拒绝登录的服务器会在日志中说明原因。',
  },
  noLeader: {
    title: '没有 leader',
    why: '{all} 台中有 {up} 台在运行。多数派选出 leader 之前无法写入。',
    next: '启动缺失的服务器。如果多数已在运行，请检查它们的仲裁端口和选举端口是否互通。',
  },
  twoLeaders: {
    title: '不止一台服务器在领导：{servers}',
    why: '它们的数据互不相通，客户端看到的树不一致。',
    next: '对比各 zoo.cfg 中的 server 行，并确认连接串只指向一个集群。',
  },
  down: {
    title: '{server} 已停止',
    why: '{all} 个投票成员还剩 {up} 个；失去多数后集群将停止。',
    next: '查看其日志末尾并启动它。在此期间不要动仍在服务的服务器。',
  },
  noAnswer: {
    title: '{server} 没有应答',
    why: '连接既未被接受也未被拒绝，它可能仍在运行。{all} 个投票成员还剩 {up} 个。',
    next: '先检查进程是否暂停或卡住，再检查机器和网络。',
  },
  hangs: {
    title: '{server} 接受连接但不应答',
    why: 'TCP 健康检查仍会通过，但其客户端收不到响应。{all} 个投票成员还剩 {up} 个。',
    next: '检查进程是否被暂停、GC 是否过长、是否在换页或磁盘卡住。',
  },
  closes: {
    title: '{server} 不作应答就关闭连接',
    why: '它可能已在代理后面停止，也可能只是拒绝本机。{all} 个投票成员中已知 {up} 个正常。',
    next: '检查它是否在运行、端口是否需要 TLS，以及本机是否已达到 maxClientCnxns。',
  },
  outside: {
    title: '{server} 在运行但未加入集群',
    why: '它不接受写入，也不参与投票：{all} 个还剩 {up} 个。',
    next: '原因见其日志：常见的是仲裁端口不通，或 initLimit 太短来不及加载数据。',
  },
  unseen: {
    title: '从本机无法访问 {server}',
    why: 'Leader 认为它已同步，因此可能只有客户端连不上它。',
    next: '检查其客户端端口、防火墙和 maxClientCnxns。',
  },
  observers: {
    title: 'Observer {server} 缺失',
    why: '它没有投票权，但它的客户端会加重其他服务器的负载。',
    next: '查看其日志末尾并启动它。',
  },
  missing: {
    title: 'Leader 缺少一个 follower',
    why: '{all} 个投票成员中有 {up} 个已同步；失去多数后集群将停止。',
    next: '对所有服务器运行 zooscope check，找出是哪一台。',
  },
  elections: {
    title: '15 分钟内发生了 {value} 次选举',
    why: '每次选举都会断开所有客户端并中断写入。',
    next: '在前几任 leader 的日志中查找缓慢的 fsync、过长的 GC 和连接中断。',
  },
  errors: {
    title: '{server} 报告数据损坏或致命错误',
    why: '摘要不一致、快照失败和不可恢复错误共 {value} 次。摘要不一致说明它的树与 leader 不同。',
    next: '具体是哪一种见其日志。若是摘要不一致，先备份每台服务器的数据目录，再比较它们的树：损坏的也可能是 leader。',
  },
  diverged: {
    title: '各服务器在同一 zxid 下的数据不同',
    why: '在 zxid {zxid}，它们的节点数为 {counts}。客户端读到什么取决于它连接的服务器。',
    next: '先备份每台服务器的数据目录，再比较它们的树，找出哪一台是正确的。仅凭节点数无法判断。',
  },
  fsync: {
    title: '{server} 写盘缓慢',
    why: '一次 fsync 耗时 {value}（上限 {limit}）。只要多数派需要这台服务器，每次写入都得等它。',
    next: '查看还有什么在使用该磁盘，并为 dataLogDir 分配独立设备。',
  },
  flood: {
    title: '{client} 每秒发送 {value} 个请求',
    why: '{server} 的其他客户端都排在它后面（上限 {limit}）。',
    next: '在会话中找到该地址对应的程序；常见原因是不停地轮询或重试。',
  },
  outstanding: {
    title: '{server} 上有 {value} 个请求在等待',
    why: '请求来得比处理得快（上限 {limit}）。达到 globalOutstandingLimit 后它会停止读取客户端请求。',
    next: '先在会话中找出最忙的客户端，再检查 leader 的磁盘。',
  },
  latency: {
    title: '{server} 应答需要 {value}',
    why: '其客户端的锁和选举也随之变慢（上限 {limit}）。',
    next: '检查是否有慢盘、过长的 GC 或繁忙的客户端。',
  },
  lag: {
    title: '{server} 落后 {value} 个变更',
    why: '它的客户端读到的是旧数据；超过 syncLimit 后 leader 会断开它。',
    next: '检查它的负载以及到 leader 的网络。',
  },
  probeFailed: {
    title: '{server} 自称正常却不投递通知',
    why: '经由它的写入没有以通知返回，它的客户端可能漏掉变更。',
    next: '确认它仍能建立会话（maxClientCnxns）；如果可以，请抓取线程转储并查看日志。',
  },
  probeSlow: {
    title: '{server} 投递一个变更需要 {value}',
    why: '它的客户端要这么久才得知变更（上限 {limit}）。',
    next: '查看它的延迟以及 leader 的磁盘。',
  },
  probeRefused: {
    title: '探针无法写入',
    why: '无法得知投递情况：{reason}。',
    next: '为探针指定一个已存在、且此连接可在其下创建节点的节点。',
  },
  packet: {
    title: '写入或应答已达 jute.maxbuffer 的 {value}',
    why: '值或子节点列表一旦超限就无法再读写，客户端会断开连接。',
    next: '先确认此连接使用的是服务器的 jute.maxbuffer，再找出最大的值和子节点列表（“空间”或 zooscope du）。',
  },
  expired: {
    title: '15 分钟内有 {value} 个会话过期',
    why: '每个会话都失去了它的锁和临时节点。',
    next: '检查客户端是否崩溃或停顿，以及会话超时是否过短。',
  },
  descriptors: {
    title: '{server} 已用掉 {value} 的文件描述符',
    why: '用尽后既无法接受客户端，也无法新建日志。',
    next: '查找泄漏连接的客户端，或调高 ulimit -n。',
  },
  memory: {
    title: '{server} 已用掉 {value} 的内存',
    why: 'GC 会变长，会话会在此期间过期。',
    next: '在 GC 日志中查看回收后占用是否仍然很高。如果是，请在不引起换页的前提下调高 -Xmx。',
  },
  connections: {
    title: '{server} 有 {value} 个连接',
    why: '它一旦故障，这些连接会同时涌向其他服务器（上限 {limit}）。',
    next: '查找泄漏连接的客户端，或增加 observer。',
  },
  watches: {
    title: '{server} 持有 {value} 个监视',
    why: '它们占用内存，且每次选举后都要重新设置（上限 {limit}）。',
    next: '找出监视最多的会话。',
  },
  nodes: {
    title: '树中有 {value} 个节点',
    why: '节点越多，快照、启动和选举越慢（上限 {limit}）。',
    next: '查看是什么占满了树（“空间”或 zooscope du）。',
  },
  data: {
    title: '树中的数据达 {value}',
    why: '每台服务器都把它放在内存里，follower 必须在 initLimit 内加载完（上限 {limit}）。',
    next: '查看是什么占满了树（“空间”或 zooscope du）。',
  },
  disk: {
    title: '{server} 的日志和快照占用 {value}',
    why: '磁盘写满后服务器会停止（上限 {limit}）。',
    next: '检查 zoo.cfg 是否设置了 autopurge.purgeInterval，它会删除旧的快照和日志。',
  },
  forbidden: {
    title: '{path} 下不允许出现：{paths}',
    why: '您的规则是“{rule}”。违反的节点数：{value}。',
    next: '查明是谁写入的；修改或删除它们，或者修改规则。',
  },
  tooFew: {
    title: '{path} 下的节点太少：应有 {limit} 个，实有 {value} 个',
    why: '您的规则是“{rule}”。',
    next: '检查本应注册在那里的程序。',
  },
  tooMany: {
    title: '{path} 下的节点太多：{value} 个',
    why: '您的规则是“{rule}”。',
    next: '检查本应消费或清理它们的程序。',
  },
  noPath: {
    title: '{path} 不存在',
    why: '您的规则是“{rule}”。',
    next: '先检查路径拼写，再检查本应创建它的程序。',
  },
  unchecked: {
    title: '无法检查 {path} 的规则',
    why: '“{rule}”：{reason}。',
    next: '更正或缩小规则，或授予此连接读取权限。',
  },
  alone: {
    title: '只有一台服务器',
    why: '它重启期间一切不可用，磁盘损坏则数据丢失。',
    next: '生产环境请在三台主机上运行三台服务器。',
  },
  evenVoters: {
    title: '有 {value} 台服务器参与投票',
    why: '能容忍的故障数并不比 {fewer} 台多。',
    next: '增加一个投票成员，或把一台改为 observer。',
  },
  manyVoters: {
    title: '有 {value} 台服务器参与投票',
    why: '每次写入都要等待其中一半以上。',
    next: '保留五个投票成员，其余改为 observer。',
  },
  sameHost: {
    title: '{value} 个投票成员都运行在 {host} 上',
    why: '该主机故障后，{all} 个只剩 {left} 个。',
    next: '把它们迁到各自独立的主机。',
  },
  differs: {
    title: '各服务器的 {setting} 不一致',
    why: '客户端得到什么取决于它连到哪台服务器：{values}。',
    next: '统一设置。等所有服务器都正常后再逐台重启。',
  },
  knownFaults: {
    title: 'ZooKeeper {release} 有已知缺陷',
    why: 'Apache 列出了 {faults}。',
    next: '升级到 {mended} 或更高版本，除非您的发行版已在原版本号下修复。',
  },
  openAcl: {
    title: '任何人都能修改 {paths}',
    why: '任何能连接的客户端对这些节点都有读取以外的权限。根节点及其子节点共检查 {all} 个，其中 {value} 个受影响。',
    next: '为它们设置指明用户的 ACL。搜索“acl world can write”可找到更深层的节点。',
  },
  quota: {
    title: '{path} 已用掉配额的 {value}',
    why: '达到硬限制后写入会被拒绝；软限制只记日志。',
    next: '查看是什么占用了配额（“空间”或 zooscope du），或调高配额。',
  },
  clientLimit: {
    title: '{client} 到 {server} 的连接已有 {value} 个（上限 {limit}）',
    why: '达到 maxClientCnxns 后，该机器的新连接会被直接关闭。',
    next: '让其程序共用会话，或调高 maxClientCnxns。',
  },
  flapping: {
    title: '会话频繁过期',
    why: '{server} 启动以来已终止 {value} 个会话，每个都失去了锁和临时节点。',
    next: '检查客户端是否崩溃、停顿或未关闭会话就退出。',
  },
  reconnecting: {
    title: '{server} 的客户端反复连接',
    why: '它的 {all} 个连接中有 {value} 个建立不到一分钟。',
    next: '若非刚刚启动，请检查是否有超过 jute.maxbuffer 的应答，或每个请求都新建会话。',
  },
  noPurge: {
    title: '{server} 上的旧日志似乎无人清理',
    why: '其文件占用 {value}，远超三份快照及其日志。磁盘写满后服务器会停止。',
    next: '检查 zoo.cfg 是否设置了 autopurge.purgeInterval，或是否有清理任务在运行。',
  },
  oldSnapshot: {
    title: '{server} 长达 {value} 没有快照',
    why: '只备份快照的话，备份就有这么旧。',
    next: '连同事务日志一起备份，或调低 snapCount。',
  },
  sharedLog: {
    title: '{server} 的日志和快照放在一起',
    why: '写快照期间，写入要等待磁盘。',
    next: '把 dataLogDir 设到独立设备，并在服务器停止时把日志文件移过去。',
  },
  unlisted: {
    title: '{all} 个成员中只询问了 {value} 个',
    why: '其余成员未经检查。',
    next: '在连接串中列出所有服务器。',
  },
  words: {
    title: '{server} 只提供部分状态',
    why: 'Apache 服务器默认只允许 srvr；fsync、监视、数据量、打开的文件、内存、设置和客户端需要更多命令。',
    next: '把这一行写入 zoo.cfg，等所有服务器都正常后再逐台重启：{setting}',
  },
  test: {
    title: '来自 Zooscope 的测试',
    why: '告警将发送到这里。',
    next: '无需处理。',
  },
};

export const keeperFindingMessages: TranslationOf<typeof KEEPER_FINDING_TEXT_OVERRIDES> = {
  noLeader: { next: '启动已停止的服务器。如果多数已在运行，请检查它们的 Raft 端口是否互通。' },
  twoLeaders: { next: '对比各服务器的 raft_configuration，并确认连接串只指向一个集群。' },
  hangs: { next: '检查进程是否被暂停、是否在换页或磁盘卡住。' },
  closes: { next: '检查它是否在运行、端口是否需要 TLS，以及 four_letter_word_white_list 是否包含 srvr。' },
  outside: { next: '查看其日志。常见原因是 Raft 端口不通，或仍在加载快照。' },
  elections: { next: '在前几任 leader 的日志中查找慢盘和连接中断。' },
  outstanding: { why: '请求来得比处理得快（上限 {limit}）。' },
  latency: { next: '检查是否有慢盘或繁忙的客户端。' },
  lag: { why: '它的客户端读到的是旧数据。' },
  probeFailed: { next: '确认它仍能建立会话，并查看其日志。' },
  data: { why: '每台服务器都把它放在内存里（上限 {limit}）。' },
  disk: { next: '检查 coordination_settings 中的 snapshots_to_keep 和 reserved_log_items。' },
  words: {
    why: '落后量、监视、数据量、打开的文件和设置需要更多四字命令。',
    next: '把这些命令加入 four_letter_word_white_list：{setting}',
  },
};
