/**
 * Chinese translations of low-level error messages, keyed by the English text. A test detects entries whose English
 * text is no longer in the source.
 */

import type { ErrorCauseTranslations } from '../message-types.ts';
import { accessErrorTranslations } from './access-causes.ts';

/** Socket, DNS and session errors. */
const connection: ErrorCauseTranslations = {
  'connection refused (nothing listens there)': '连接被拒绝（该端口没有程序在监听）',
  'this port speaks HTTP, not ZooKeeper': '该端口使用 HTTP，而不是 ZooKeeper 协议',
  'the connection was reset': '连接被重置',
  'the connection was closed while sending': '发送时连接被关闭',
  'the connection timed out': '连接超时',
  'the host cannot be reached': '无法到达该主机',
  'the network cannot be reached': '无法到达该网络',
  'the network is down': '网络已断开',
  'the address cannot be used on this machine': '本机无法使用该地址',
  'the system forbids the connection': '系统禁止该连接',
  'the name is not known': '名称未知',
  'the name server did not answer': '域名服务器没有响应',
  'the name has no address': '该名称没有地址',
  'unknown error': '未知错误',
  'no answer within {ms} ms': '{ms} 毫秒内没有响应',
  'the server closed the connection': '服务器关闭了连接',
  'the connection was closed here': '连接已在本端关闭',
  'the connection was closed': '连接已关闭',
  'the connection was cut': '连接中断',
  'the ensemble has other servers': '集群的服务器已变更',
  'nothing was heard for {ms} ms': '{ms} 毫秒内没有收到任何数据',
  'no server could be reached for {ms} ms': '{ms} 毫秒内无法到达任何服务器',
  '{cause} within {ms} ms': '{ms} 毫秒内{cause}',
  'no connection': '未能建立连接',
  'no answer to the handshake': '握手没有响应',
  'no answer to the login': '登录没有响应',
  'a server that takes writes was found': '已找到可写入的服务器',
  'the server does not know the session any more': '服务器已不认识该会话',
  'closed without an answer': '未收到响应便已关闭',
  abandoned: '已放弃',
  closed: '已关闭',
  'closed at once': '立即被关闭',
  'the connection was lost before the reply came: {cause}': '收到响应前连接中断：{cause}',
  'the connection was lost before the request was sent: {cause}': '请求发出前连接中断：{cause}',
  'ClickHouse Keeper refused the session because it has no leader': 'ClickHouse Keeper 没有 leader，拒绝建立会话',
  'ClickHouse Keeper does not support SASL authentication': 'ClickHouse Keeper 不支持 SASL 认证',
  'the server refused a session: {cause}': '服务器拒绝建立会话：{cause}',
  '{server} refused the credentials': '{server} 拒绝了凭据',
  'the login of {user} was refused: {cause}': '{user} 的登录被拒绝：{cause}',
  'the login of {user} failed: {cause}': '{user} 登录失败：{cause}',
  'the client is closed': '客户端已关闭',
};

/** Descriptions of the error codes that servers return. */
const serverErrors: ErrorCauseTranslations = {
  'no error': '没有错误',
  'the server reports a system error': '服务器报告系统错误',
  'not carried out, because an earlier part of the transaction failed': '未执行，因为事务中较早的部分失败',
  'the server reports inconsistent data': '服务器报告数据不一致',
  'the connection was lost before the reply came': '收到响应前连接中断',
  'the server could not read the request': '服务器无法读取请求',
  'the server does not know this operation (an older version, or it is switched off)':
    '服务器不支持此操作（版本较旧，或已关闭）',
  'the operation took too long': '操作耗时过长',
  'the server refuses these arguments': '服务器拒绝这些参数',
  'the server does not know this session': '服务器不认识该会话',
  'no quorum of the new configuration is connected and in step with the leader':
    '新配置中没有已连接且与 leader 同步的多数派',
  'another reconfiguration is in progress': '另一次重新配置正在进行',
  'the server reports an API error': '服务器报告 API 错误',
  'no such node': '节点不存在',
  'permission denied by the ACL': 'ACL 不允许',
  'the node was changed since it was read (the version does not match)': '读取后节点已被修改（版本不符）',
  'an ephemeral node cannot have children': '临时节点不能有子节点',
  'the node exists already': '节点已存在',
  'the node has children': '节点有子节点',
  'the session has expired': '会话已过期',
  'invalid callback': '无效回调',
  'the ACL is not valid': 'ACL 无效',
  'the server refused the credentials': '服务器拒绝了凭据',
  'the session moved to another server': '会话已转移到另一台服务器',
  'this server is read-only: it has lost its quorum and takes no writes': '该服务器只读：已失去多数派，不接受写入',
  'a local session cannot create ephemeral nodes': '本地会话不能创建临时节点',
  'no such watch': '监视不存在',
  'no reply came in time': '未及时收到响应',
  'reconfiguration is switched off on the server (reconfigEnabled)': '服务器已关闭重新配置（reconfigEnabled）',
  'the server demands authentication before any request, such as a login by Kerberos or SASL':
    '服务器要求先通过认证才能发送请求，例如 Kerberos 或 SASL 登录',
  'the quota is used up': '配额已用完',
  'the server is overloaded and turned the request away': '服务器过载，拒绝了该请求',
  'the server answered with error {code}': '服务器返回错误 {code}',
};

/** Errors from the connection test. */
const connectionTest: ErrorCauseTranslations = {
  'no answer for {host} in {ms} ms': '{ms} 毫秒内未得到 {host} 的解析结果',
  '{host} has no address': '{host} 没有地址',
  'no connection to {server} in {ms} ms': '{ms} 毫秒内未能连接 {server}',
  'no TLS handshake with {server} in {ms} ms': '{ms} 毫秒内未能与 {server} 完成 TLS 握手',
  'no session in {ms} ms: {cause}': '{ms} 毫秒内未能建立会话：{cause}',
  'no session in {ms} ms': '{ms} 毫秒内未能建立会话',
  'the server has lost its quorum: it answers reads only': '服务器已失去多数派：只响应读取',
  'no answer from the root in {ms} ms': '{ms} 毫秒内根节点没有响应',
  'the root cannot be read with these credentials; other paths may be': '这些凭据无法读取根节点，其他路径或许可以',
  'the chroot {path} does not exist': 'chroot {path} 不存在',
};

/** TLS errors. */
const tls: ErrorCauseTranslations = {
  'this port takes TLS alone: turn TLS on for the connection, or use the port in the clear':
    '该端口只接受 TLS：请为连接启用 TLS，或使用明文端口',
  'this port does not speak TLS: turn TLS off for the connection, or use the port for TLS':
    '该端口不使用 TLS：请为连接关闭 TLS，或使用 TLS 端口',
  'the server asks for a client certificate: choose the file with yours': '服务器要求客户端证书：请选择您的证书文件',
  'the server speaks neither TLS 1.2 nor 1.3: allow one of them on the server (ssl.enabledProtocols)':
    '服务器不支持 TLS 1.2 和 1.3：请在服务器上启用其中之一（ssl.enabledProtocols）',
  'the server and Zooscope have no cipher suite or certificate type in common. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate':
    '服务器与 Zooscope 没有共同支持的加密套件或证书类型。请启用 ECDHE 的 GCM 套件（ssl.ciphersuites），并使用 RSA、ECDSA 或 Ed25519 证书',
  'the server and the desktop app have no cipher suite or certificate type in common. The desktop app does not support DHE suites, most CBC suites with SHA-2, or RSA-PSS, Ed448 and DSA keys. Enable an ECDHE suite with GCM (ssl.ciphersuites) and use an RSA, ECDSA or Ed25519 certificate, or run Zooscope on Node':
    '服务器与桌面应用没有共同支持的加密套件或证书类型。桌面应用不支持 DHE 套件、大多数使用 SHA-2 的 CBC 套件，以及 RSA-PSS、Ed448 和 DSA 密钥。请启用 ECDHE 的 GCM 套件（ssl.ciphersuites）并使用 RSA、ECDSA 或 Ed25519 证书，或在 Node 上运行 Zooscope',
  "the desktop app cannot verify the server's certificate, because its chain uses {algorithm}. Compare the fingerprint and accept the certificate, or run Zooscope on Node":
    '服务器的证书链使用了 {algorithm}，桌面应用无法验证。请核对指纹后接受该证书，或在 Node 上运行 Zooscope',
  'the file with the client certificate{file}: {cause}': '客户端证书文件{file}：{cause}',
  'the file with the key of the client certificate{file}: {cause}': '客户端私钥文件{file}：{cause}',
  'the file of trusted authorities{file}: {cause}': 'CA 证书文件{file}：{cause}',
  'the password is wrong': '密码错误',
  'its key needs a password': '其中的私钥需要密码',
  'it needs its password': '需要密码',
  'it is cut off or damaged': '文件不完整或已损坏',
  'the key in it is damaged': '其中的私钥已损坏',
  'it is encrypted with {algorithm}, which {whose} does not support. Encrypt it with AES-256-CBC instead; for a PEM key, run: openssl pkcs8 -topk8 -v2 aes-256-cbc -in OLD -out NEW':
    '它使用 {algorithm} 加密，{whose}不支持该算法。请改用 AES-256-CBC 加密；PEM 私钥可运行：openssl pkcs8 -topk8 -v2 aes-256-cbc -in OLD -out NEW',
  'its key is of the type {type}, which {whose} does not support. Use an RSA, ECDSA (P-256, P-384, P-521) or Ed25519 key, or run Zooscope on Node':
    '其中的私钥类型为 {type}，{whose}不支持。请使用 RSA、ECDSA（P-256、P-384、P-521）或 Ed25519 密钥，或在 Node 上运行 Zooscope',
  'the desktop app': '桌面应用',
  'this version of Node': '当前 Node 版本',
  'the server did not end the TLS handshake in time: try again, and look at the load of the server':
    '服务器未及时完成 TLS 握手：请重试，并检查服务器负载',
  'the server closed the connection during the TLS handshake. Check its log; it may have no cipher suite or certificate type in common with Zooscope':
    '服务器在 TLS 握手期间关闭了连接。请查看其日志；它可能与 Zooscope 没有共同支持的加密套件或证书类型',
  'the server closed the connection during the TLS handshake. Check its log; it may need an algorithm that the desktop app does not support: DHE suites, most CBC suites with SHA-2, or RSA-PSS, Ed448 and DSA keys':
    '服务器在 TLS 握手期间关闭了连接。请查看其日志；它可能需要桌面应用不支持的算法：DHE 套件、大多数使用 SHA-2 的 CBC 套件，或 RSA-PSS、Ed448 和 DSA 密钥',
  'the server shows no certificate': '服务器没有出示证书',
  'the certificate is for {names} and not for {host}: connect by such a name, or accept this certificate for this server':
    '证书属于 {names}，而不是 {host}：请用该名称连接，或为此服务器接受该证书',
  'the certificate of the server is signed by nobody but itself: compare its fingerprint, then accept it or add it to the trusted ones':
    '服务器证书为自签名：请核对指纹，然后接受它或将其加入受信任的证书',
  'the certificate of the server cannot be used for this: it has to be made anew':
    '服务器证书不能用于此目的：需要重新签发',
  'the certificate of the server comes from {issuer}, which is not trusted: {cause}':
    '服务器证书由 {issuer} 签发，而它不受信任：{cause}',
  'add its certificate to the file of trusted authorities': '请将其证书加入受信任机构的文件',
  'choose a file with its certificate as the trusted authorities': '请选择含有其证书的文件作为受信任机构',
  '{whose} ended on {day}: it has to be renewed on the server': '{whose}已于 {day} 到期：需要在服务器上更新',
  '{whose} begins on {day}: look at the clocks of this machine and of the server':
    '{whose}自 {day} 起才有效：请检查本机和服务器的时钟',
  'the certificate of the server': '服务器证书',
};

/** SSH errors, which follow the prefix `SSH to HOST`. */
const ssh: ErrorCauseTranslations = {
  'this app cannot open SSH tunnels': '此应用无法建立 SSH 隧道',
  'the login was cancelled; open the connection again to be asked again': '登录已取消；重新打开连接即可再次输入',
  'the host key was not accepted': '未接受主机密钥',
  'the host key of {host} was not accepted': '未接受 {host} 的主机密钥',
  'the host key of {host} has changed since it was last seen': '{host} 的主机密钥与上次不同',
  'the host {host} has no address here ({why})': '此处查不到主机 {host} 的地址（{why}）',
  '{host} port {port} does not answer': '{host} 的端口 {port} 没有响应',
  '{host} refused the connection: no SSH server listens on port {port}':
    '{host} 拒绝了连接：端口 {port} 上没有 SSH 服务器',
  '{host} port {port} cannot be reached ({why})': '无法到达 {host} 的端口 {port}（{why}）',
  'the host took the connection and then kept silent': '主机接受了连接，之后没有响应',
  'the host closed the connection before the login was done': '登录完成前主机关闭了连接',
  'ssh ended without a word': 'ssh 未作说明便已结束',
  'seen from there, {server} refused the connection': '从该主机连接时，{server} 拒绝了连接',
  'the name of {server} is not known there ({why})': '该主机不认识 {server} 的名称（{why}）',
  '{server} cannot be reached from there ({why})': '从该主机无法到达 {server}（{why}）',
  'the password that was given for {what} was refused': '为 {what} 提供的密码被拒绝',
  'the passphrase that was given is not that of the key {key}': '提供的口令与密钥 {key} 不符',
};

/** The details shown in rows of the live feed. */
const feed: ErrorCauseTranslations = {
  '{ms} ms without a connection': '{ms} 毫秒没有连接',
  'a new session: the watches of the last one are gone': '新会话：上一个会话的监视已失效',
  'version {version}, {bytes} bytes': '版本 {version}，{bytes} 字节',
  'aversion {version}': 'ACL 版本 {version}',
  'missing parent': '缺少的父节点',
  '{deleted} nodes deleted, {left} left alone': '已删除 {deleted} 个节点，{left} 个保持不变',
  'no secret for {entry}: opened without it': '没有 {entry} 的密码：未使用它便已打开',
  persistent: '持久',
  ephemeral: '临时',
  persistentSequential: '持久、顺序',
  ephemeralSequential: '临时、顺序',
  container: '容器',
  ttl: '限时',
  ttlSequential: '限时、顺序',
  '{kind}: {nodes} nodes, {requests} requests, {state}': '{kind}：{nodes} 个节点，{requests} 个请求，{state}',
  '{kind} (preview)': '{kind}（预览）',
  export: '导出',
  write: '写入',
  move: '移动',
  delete: '删除',
  setAcl: '设置 ACL',
  compare: '比较',
  undo: '撤销',
  done: '完成',
  cancelled: '已取消',
  stopped: '已停止',
  interrupted: '已中断',
};

/** Errors in the connection between the UI and the backend. */
const link: ErrorCauseTranslations = {
  'there is no connection to Zooscope': '与 Zooscope 没有连接',
  'the connection to Zooscope was lost before its answer came': '收到响应前与 Zooscope 的连接中断',
  'no connection to its host': '无法连接其主机',
  'Zooscope was started anew: open the address that it printed': 'Zooscope 已重新启动：请打开它给出的地址',
};

/** Errors for requests that the app itself rejects. */
const appErrors: ErrorCauseTranslations = {
  '{n} connections are open: close one of them': '已打开 {n} 个连接：请先关闭一个',
  '{n} files are open: close one of them': '已打开 {n} 个文件：请先关闭一个',
  '{n} watches are set already: stop one of them': '已设置 {n} 个监视：请先停止一个',
  '{path} does not hold a number': '{path} 保存的不是数字',
  '{n} jobs are running: wait for one of them, or cancel it': '{n} 个任务正在运行：请等待其中一个完成，或将其取消',
  '{n} requests wait to be sent already': '已有 {n} 个请求等待发送',
  'a {one} watch stands at {path}, and servers before 3.9 keep only one of it and a {other} one':
    '{path} 上已有 {one} 监视，3.9 之前的服务器只能保留它与 {other} 监视之一',
  'the ACL holds masked digest ids (user:x): saving it would lock those users out':
    'ACL 含有被遮盖的 digest 标识（user:x）：保存会使这些用户失去访问权限',
  'there is no preview of deleting {path} any more: make a new one': '删除 {path} 的预览已失效：请重新预览',
  '{path} belongs to ZooKeeper and cannot be deleted': '{path} 属于 ZooKeeper，不能删除',
  'a time to live is 1 to {max} ms': '存活时间为 1 到 {max} 毫秒',
  'History does not have this operation any more': '历史中已没有此操作',
  'the journal of this operation cannot be read': '无法读取此操作的历史记录',
  'this was done on {name}: undo it on that connection': '该操作是在 {name} 上进行的：请在该连接上撤销',
  '{name} is read-only: nothing is written there': '{name} 为只读：不会写入任何内容',
  '{file} is no absolute path: it has to begin at the root of the disk': '{file} 不是绝对路径：必须从磁盘根目录开始',
  '{file} is no absolute path': '{file} 不是绝对路径',
  '{file} is there already': '{file} 已存在',
  'this job cannot be gone on with': '此任务无法继续',
  'there is no such job any more': '该任务已不存在',
  'the job is running: cancel it first': '任务正在运行：请先取消',
  'the app is closing': '应用正在关闭',
  'this is not the passphrase of the saved passwords': '这不是已保存密码的口令',
  'the saved passwords are locked: without their passphrase no password can be saved':
    '已保存的密码已锁定：没有口令就无法保存密码',
};

export const zhCnErrorTranslations: ErrorCauseTranslations = {
  ...connection,
  ...serverErrors,
  ...connectionTest,
  ...tls,
  ...ssh,
  ...accessErrorTranslations,
  ...link,
  ...appErrors,
  ...feed,
};
