import type { clientMessages } from '#core/messages/client.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const client: BackendTranslations<typeof clientMessages> = {
  area: 'client',
  messages: {
    lostAfterSend: '连接在收到服务器响应之前断开（ConnectionLoss）：{cause}',
    lostBeforeSend: '请求发出前连接已断开（ConnectionLoss）：{cause}',
    expired: '会话已过期（SessionExpired）：{cause}',
    authEnded: '认证失败（AuthFailed）：{cause}',
    clientClosed: '客户端已关闭',
    closed: '已关闭',
    abandoned: '已断开连接，但未关闭会话',
    closeUnconfirmed: '客户端已关闭，但未收到服务器的确认',
    droppedByCaller: '连接因调用 reconnect() 而断开',
    serversChanged: '服务器列表已变更',
    readOnlyPostponed: '该服务器处于只读模式，先尝试其他服务器',
    writableServerFound: '正在切换到可写入的服务器',
    readTimedOut: '已有 {ms} 毫秒未收到服务器的数据',
    noServerReachable: '连续 {ms} 毫秒未能连接到任何服务器',
    handshakeTimedOut: '会话握手在 {ms} 毫秒内未收到响应',
    authTimedOut: '认证请求在 {ms} 毫秒内未收到响应',
    sessionUnknown: '服务器上已不存在该会话',
    sessionReplaced: '服务器没有恢复原会话，而是创建了新会话',
    serverMayBeBehind: '会话仍然有效，但服务器的数据可能落后于客户端见过的最新 zxid',
    sessionRejected: '服务器拒绝建立会话：{cause}',
    keeperHasNoLeader: 'ClickHouse Keeper 没有 Leader，拒绝建立会话',
    keeperHasNoSasl: 'ClickHouse Keeper 不支持 SASL 认证',
    credentialsRejected: '凭据未通过 {server} 的认证',
    schemeRejected: '{scheme} 凭据未通过服务器的认证（AuthFailed）',
    saslFailed: '用户 {user} 的 SASL 认证失败：{cause}',
    saslBadCredentials: '用户 {user} 未通过服务器的 SASL 认证（{mechanism}）。请检查用户名和密码',
    digestMd5Unavailable:
      '服务器不接受 DIGEST-MD5 认证。可能是服务器的 jaas.conf 中没有 Server 段，也可能是服务器开启了 FIPS 模式（较新版本默认开启）。服务器并未校验密码。启动服务器时加上 -Dzookeeper.fips-mode=false 可关闭 FIPS 模式',
    md5Disabled: 'DIGEST-MD5 认证需要 MD5，但本机已禁用 MD5（FIPS 模式）',
    invalidResponse: '{server} 返回了无效的 ZooKeeper 响应：{cause}',
    notZooKeeper: '{server} 的响应不符合 ZooKeeper 协议（{cause}）',
    expectsTls: '该端口可能要求使用 TLS',
    responseTooLarge: '{command} 的响应超过了 {max} 字节的上限',
    noAdminServer: '{server} 不是 AdminServer，或拒绝了 {command} 命令',
    notFourLetters: '“{command}”不是四字命令',
    queueFull: '请求队列已满（{n} 个请求）。请稍后重试',
    viewerBudgetSpent: '此连接的查看者已用完共用的读取额度。额度将在四分钟内恢复。范围较大的搜索请限定到更小的子树',
    viewerWideParent: '{path} 有 {count} 个子节点，数量过多，无法通过只读链接列出',
    viewerWaiting:
      '读取大量数据时与 {server} 的连接中断，因此数据量最大的读取将等到集群能够承受再失去一台服务器时才继续。如果该服务器一直没有恢复，请联系运行 Zooscope 的人恢复读取',
    viewerHeldList:
      '列出 {path} 时与 {server} 的连接中断，因此在其子节点数减半之前不再列出。如需提前列出，请联系运行 Zooscope 的人恢复读取',
    viewerHeldValue: '读取 {path} 时连接多次中断，{minutes} 分钟内不再读取该节点',
    viewerLostAgain: '读取大量数据时与 {server} 的连接多次中断。暂停会自动结束',
    overBudget: '读取最多 {size} 会超出自动读取的流量预算',
    wideParentSkipped: '{path} 有 {count} 个子节点，仅在明确请求时列出',
    hugeList: '{seconds} 秒后列出 {count} 个子节点（约 {size}）：{path}。如不取消，服务器将在内存中生成整个列表',
    hugeListSent: '正在列出 {count} 个子节点（约 {size}）：{path}。该请求已无法取消',
    hugeListDeclined: '您已取消列出 {path} 的 {count} 个子节点',
    waitingForSpareServer:
      '读取大量数据时与 {server} 的连接中断，其堆内存可能已耗尽。为保证过半 (Quorum) 的服务器可用，数据量最大的读取将等到集群能够承受再失去一台服务器时才继续。任务最多等待十分钟',
    waitingForAddress:
      '读取大量数据时与 {server} 的连接中断，堆内存可能已耗尽。该地址后面的服务器可能正在重启，因此数据量最大的读取将至少等待一分钟。任务最多等待十分钟',
    noSpareServer:
      '读取 {path} 时与 {server} 的连接中断，{minutes} 分钟后集群仍无法承受再失去一台服务器。同样的读取可能使可用的服务器不再过半 (Quorum)，请先检查该服务器的日志和堆内存。“zooscope export --exclude”可以跳过该节点。在窗口中点击“恢复读取”或重启 Zooscope 后，会再次发送该读取',
    heldList:
      '未再次列出 {path}，因为列出该节点时与 {server} 的连接中断，下一台服务器也可能耗尽内存。请先检查各服务器的堆内存。“zooscope export --exclude”可以跳过该节点。在窗口中点击“恢复读取”或重启 Zooscope 后，会再次发送该请求',
    heldValue:
      '读取 {path} 时连接多次中断，{minutes} 分钟内不再读取该节点。请先检查各服务器的堆内存。“zooscope export --exclude”可以跳过该节点',
    largeReadsPaused: '大数据量读取暂停 {minutes} 分钟：{cause}',
    requestTooLarge: '请求大小为 {bytes} 字节，超过了 {max} 字节的上限（jute.maxbuffer）',
    ttlOutOfRange: 'TTL 必须在 1 到 {max} 毫秒之间',
    multiFailed: '第 {index} 个操作（共 {count} 个）失败：{cause}',
    cancelled: '已取消',
    cancelledAfterSend: '已取消，但请求已经发出',
  },
};
