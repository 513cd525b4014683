/** Chinese translations of the error messages about Kerberos, Kubernetes and imported connection files. */

import type { ErrorCauseTranslations } from '../message-types.ts';
import { storedFileErrorTranslations } from './stored-file-causes.ts';

const kerberos: ErrorCauseTranslations = {
  'there is no Kerberos ticket: run kinit, or name a keytab': '没有 Kerberos 票据：请运行 kinit，或指定 keytab',
  'there is no Kerberos ticket for {user}: run kinit with that name, or name a keytab':
    '没有 {user} 的 Kerberos 票据：请以该名称运行 kinit，或指定 keytab',
  'the Kerberos ticket has expired: run kinit, or name a keytab': 'Kerberos 票据已过期：请运行 kinit，或指定 keytab',
  'the KDC does not answer: this computer itself has to reach it (port 88), also where the servers are behind a tunnel':
    'KDC 没有响应：即使服务器位于隧道之后，本机也必须能直接访问 KDC（端口 88）',
  'the system has no Kerberos library: install {debian} (Debian, Ubuntu) or {fedora} (Fedora, Red Hat)':
    '系统中没有 Kerberos 库：请安装 {debian}（Debian、Ubuntu）或 {fedora}（Fedora、Red Hat）',
  'this desktop package was made without the optional package kerberos: install Zooscope by npm':
    '此桌面安装包不含可选包 kerberos：请通过 npm 安装 Zooscope',
  'the optional package kerberos is missing or not built: run "{command}" in {folder}, see docs/kerberos.md':
    '可选包 kerberos 缺失或尚未构建：请在 {folder} 中运行“{command}”，参见 docs/kerberos.md',
  'the realm {realm} is not known or not trusted: check its spelling (capitals count) and krb5.conf':
    'realm {realm} 未知或不受信任：请检查拼写（区分大小写）和 krb5.conf',
  'the clocks of this computer and of the KDC are too far apart: set them (NTP)':
    '本机与 KDC 的时钟相差过大：请校准时钟（NTP）',
  'the KDC does not know the server {server}: use the host name of its principal, or set the server principal as in its jaas.conf':
    'KDC 中没有服务器 {server}：请使用其主体中的主机名，或按其 jaas.conf 设置服务器主体',
  'the KDC does not know {user}: check the principal and its realm': 'KDC 中没有 {user}：请检查主体及其 realm',
  'the KDC does not take the key of {user} in the keytab: it was changed since, so get a new keytab':
    'KDC 不接受 keytab 中 {user} 的密钥：密钥已更改，请获取新的 keytab',
  'Kerberos failed: {said}': 'Kerberos 失败：{said}',
  'on Windows the login is that of the Windows user: leave principal, keytab and krb5.conf empty':
    '在 Windows 上以 Windows 用户身份登录：请将主体、keytab 和 krb5.conf 留空',
  'the Kerberos configuration {file} cannot be read: {cause}': '无法读取 Kerberos 配置 {file}：{cause}',
  'the keytab {file} cannot be read: {cause}': '无法读取 keytab {file}：{cause}',
  'there is no such file': '该文件不存在',
  'this user may not read it': '当前用户没有读取权限',
  'it is a folder, a pipe or a device': '它是文件夹、管道或设备',
  'it is larger than {max} bytes': '它超过了 {max} 字节',
  '{file} is no keytab, or is damaged: copy it again, as a binary file':
    '{file} 不是 keytab 或已损坏：请以二进制方式重新复制',
  'the keytab has no key for {user}, only for {others}': 'keytab 中没有 {user} 的密钥，只有 {others} 的密钥',
  'the server ignored the Kerberos ticket: it has no Server section in its jaas.conf, or it refused the ticket and has allowSaslFailedClients':
    '服务器忽略了 Kerberos 票据：其 jaas.conf 没有 Server 段，或它拒绝了票据且启用了 allowSaslFailedClients',
  'the jump host {jump} asks for a password, and a saved password or ZOOSCOPE_SSH_PASSWORD is only sent to {host}: use a key for the jump host, or run the command in a terminal':
    '跳板机 {jump} 要求输入密码，而已保存的密码或 ZOOSCOPE_SSH_PASSWORD 只会发送给 {host}：请为跳板机使用密钥，或在终端中运行该命令',
  'the host asks for a password, but the given secret is the passphrase of a key and was not sent: authorize the key on the host, or set PubkeyAuthentication no for the host if the secret is also its password':
    '主机要求输入密码，但提供的是密钥的口令，因此未发送：请在主机上授权该密钥；如果该口令同时也是登录密码，请为该主机设置 PubkeyAuthentication no',
  'the server takes a user and a password (SASL DIGEST-MD5), not Kerberos':
    '服务器使用用户名和密码（SASL DIGEST-MD5），而不是 Kerberos',
  'the server refused a valid ticket for {server}: {cause}': '服务器拒绝了 {server} 的有效票据：{cause}',
  'its clock is more than 5 minutes off, it runs as another principal, or its keytab is out of date, as its log will say':
    '其时钟偏差超过 5 分钟、以其他主体运行或 keytab 已过时，详见其日志',
  'the clock of {server} is {minutes} minutes ahead of this computer': '{server} 的时钟比本机快 {minutes} 分钟',
  'the clock of {server} is {minutes} minutes behind this computer': '{server} 的时钟比本机慢 {minutes} 分钟',
  'Kerberos allows 5: set the clocks (NTP)': 'Kerberos 只允许 5 分钟：请校准时钟（NTP）',
};

const kubernetes: ErrorCauseTranslations = {
  '{program} was not found: install kubectl, or name it in ZOOSCOPE_KUBECTL':
    '找不到 {program}：请安装 kubectl，或通过 ZOOSCOPE_KUBECTL 指定',
  'kubectl got no answer from the cluster in {seconds} seconds': 'kubectl 在 {seconds} 秒内没有收到集群的响应',
  'the namespace has too much to list: type the names of the servers': '该命名空间的对象过多：请直接填写服务器名称',
  'nothing in the pod listens on port {port} of localhost: check the port, and clientPortAddress':
    'Pod 中没有程序监听 localhost 的端口 {port}：请检查端口和 clientPortAddress',
  'the cluster does not allow it: ask for the rights to get pods and services, and to create pods/portforward':
    '集群不允许该操作：请申请读取 pods、services 以及创建 pods/portforward 的权限',
  'the cluster does not take your login: log in again, so that kubectl works in a terminal':
    '集群不接受您的登录：请重新登录，确保 kubectl 在终端中可用',
  'the kubeconfig cannot be used': '无法使用该 kubeconfig',
  'the cluster cannot be reached': '无法到达 Kubernetes 集群',
  'the pod cannot be reached': '无法到达该 Pod',
  'kubectl has ended': 'kubectl 已退出',
  'kubectl knows no cluster: name a kubeconfig': 'kubectl 没有配置任何集群：请指定 kubeconfig',
  'kubectl has no current context; name one of {all}': 'kubectl 没有当前上下文；请从以下选择：{all}',
  'kubectl has no context {name}; name one of {all}': 'kubectl 没有上下文 {name}；请从以下选择：{all}',
  '{host} is no name of a service or a pod: name the servers as the cluster does, such as zookeeper:2181':
    '{host} 不是 Service 或 Pod 的名称：请使用集群内的名称，例如 zookeeper:2181',
  'not found in the context {context}: {tried}; check the name and the namespace':
    '在上下文 {context} 中找不到 {tried}；请检查名称和命名空间',
};

const files: ErrorCauseTranslations = {
  'already saved as {name}': '已保存为 {name}',
  'the setting {name} is missing or cannot be used': '设置 {name} 缺失或无法使用',
  'the setting {name} must be one of: {choices}': '设置 {name} 必须是以下值之一：{choices}',
  'the file is not UTF-8 and was read as {encoding}: check names and passwords':
    '文件不是 UTF-8，已按 {encoding} 读取：请检查名称和密码',
  'the saved connection is not marked as production: edit it to change that':
    '已保存的连接未标记为生产环境：请编辑该连接进行更改',
  'a connect string cannot contain a user or password: remove the part up to the @, and give them separately':
    '连接字符串不能包含用户名或密码：请删除 @ 及其之前的部分，并单独提供凭据',
  'the setting {name} is not known, and was left out': '设置 {name} 未知，已忽略',
  'credentials of the scheme {scheme}, which no server takes, were left out':
    '服务器不接受 scheme 为 {scheme} 的凭据，已忽略',
  'credentials that are not written out as digest:user:password were left out':
    '未写成 digest:user:password 的凭据已忽略',
  'its encryption manager is Java code: values are shown as they are stored':
    '其加密管理器是 Java 代码：值将按存储的原样显示',
  'a Unicode escape in the file lacks its four digits': '文件中有一个 Unicode 转义缺少四位数字',
  'its SSH tunnel has no host': '其 SSH 隧道没有主机',
  'name its SSH key {file} as IdentityFile in ~/.ssh/config, or add it to your agent':
    '请在 ~/.ssh/config 中将其 SSH 密钥 {file} 设为 IdentityFile，或加入 ssh-agent',
  'its servers are not written out: import what env prints in the container':
    '其服务器没有直接写出：请导入容器中 env 的输出',
  'its login is in a jaas.conf: edit the connection, and paste that file over its servers':
    '其登录信息在 jaas.conf 中：请编辑连接，并将该文件粘贴到服务器一栏',
  'its files for TLS are named as ZooNavigator sees them: check the paths':
    '其 TLS 文件使用的是 ZooNavigator 中的路径：请检查',
  'it has both SASL and Kerberos, or both SSH and Kubernetes': '它同时设置了 SASL 和 Kerberos，或 SSH 和 Kubernetes',
  'this release reads files of connections in version {version} only: update Zooscope':
    '此版本只能读取第 {version} 版的连接文件：请更新 Zooscope',
  'a file of connections has at most {max} bytes': '连接文件最多 {max} 字节',
  'a file has at most {max} connections: split it': '一个文件最多包含 {max} 个连接：请拆分',
  'this file of {tool} has no connections': '该 {tool} 文件中没有连接',
  'no connections were found: expected prettyZoo.cfg, defaultConnectionSettings.cfg of ZooInspector, the CONNECTION_ variables of ZooNavigator, or connections exported by Zooscope':
    '没有找到连接：应为 prettyZoo.cfg、ZooInspector 的 defaultConnectionSettings.cfg、ZooNavigator 的 CONNECTION_ 变量，或 Zooscope 导出的连接',
  'the JSON of the file is damaged or cut off': '文件中的 JSON 已损坏或不完整',
  'the JSON of the file is damaged in line {line}': '文件中的 JSON 在第 {line} 行损坏',
};

export const accessErrorTranslations: ErrorCauseTranslations = {
  ...kerberos,
  ...kubernetes,
  ...files,
  ...storedFileErrorTranslations,
};
