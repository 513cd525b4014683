import type { sshMessages } from '#core/messages/ssh.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const ssh: BackendTranslations<typeof sshMessages> = {
  area: 'ssh',
  messages: {
    tunnelFailed: '到 {destination} 的 SSH 连接出错：{cause}',
    forwardFailed: '{cause}。到 {destination} 的 SSH 连接正常',
    unavailable: '此版本的 Zooscope 不支持 SSH 隧道',
    startFailed: '无法启动 ssh（{cause}）',
    notInstalled: '本机未找到 ssh。{advice}',
    installOnWindows: '请在“设置 > 系统 > 可选功能”中安装“OpenSSH 客户端”',
    installOnMac: 'macOS 自带 /usr/bin/ssh，请检查 PATH 是否包含 /usr/bin',
    installOnLinux:
      '请安装软件包 openssh-client（Debian、Ubuntu）、openssh-clients（Fedora、Red Hat、SUSE）或 openssh（Arch、Alpine）',
    invalidDestination: 'SSH 目标无效：{problem}',
    notAHost: '不能为空，也不能以“-”开头',
    invalidCharacters: '包含用户名或主机名中不允许的字符',
    invalidHost: '缺少主机名，或主机名包含无效字符',
    noPrivateFolder: '无法为 ssh 创建私有临时目录：{cause}',
    socketPathTooLong: '所有可用临时目录的路径都过长，无法创建 Unix 套接字',
    hostKeyMismatch:
      '主机密钥已变化，与 {location} 中的 {type} 密钥不一致。可能是主机重装过，也可能是连接遭到中间人攻击。如果您确定主机重装过，请删除旧密钥',
    hostKeyChanged: '{host} 的主机密钥与上次连接时不同',
    hostKeyUnknown:
      '没有 {host} 的 {type} 主机密钥记录，而 ssh 配置中的 StrictHostKeyChecking 不允许连接未知主机。请将主机密钥加入 known_hosts',
    hostKeyVerificationFailed: '主机密钥验证失败',
    hostKeyRejected: '您未接受 {host} 的主机密钥',
    hostNotFound: '无法解析主机名 {host}（{cause}）',
    connectTimedOut: '连接 {host} 的 {port} 端口超时',
    connectionRefused: '{host} 拒绝了连接。请确认 SSH 服务正在监听 {port} 端口',
    unreachable: '无法连接 {host} 的 {port} 端口（{cause}）',
    timedOut: '登录在 {seconds} 秒内未完成。请确认在终端中可以用 ssh 登录',
    agentTimedOut: 'SSH 代理在 {seconds} 秒内未响应。请解锁 SSH 代理，或检查 SSH_AUTH_SOCK',
    noResponse: '主机接受了连接，但没有响应',
    tooManyKeys:
      '尝试的密钥过多，主机已断开连接。请在 ~/.ssh/config 中用 IdentityFile 指定正确的密钥，并添加 IdentitiesOnly yes',
    authenticationFailed: '认证失败（已尝试：{tried}）',
    authenticationFailedWithMethods: '认证失败（已尝试：{tried}；主机支持：{methods}）',
    noCommonAlgorithm: 'ssh 与主机没有共同支持的 {kind}。主机支持：{offer}',
    invalidConfiguration: 'ssh 配置无效：{detail}',
    connectionLost: '连接中断',
    connectionClosed: '连接已关闭',
    closedDuringLogin: '主机在认证完成前关闭了连接',
    exitedSilently: 'ssh 已退出，未输出错误信息',
    forwardingForbidden:
      'SSH 主机不允许将端口转发到 {server}。请检查 sshd_config 中的 AllowTcpForwarding 和 PermitOpen，以及 authorized_keys 中该密钥的选项',
    serverRefused: '{server} 拒绝了来自 SSH 主机的连接',
    serverNotFound: 'SSH 主机无法解析 {server}（{cause}）',
    serverUnreachable: 'SSH 主机无法连接 {server}（{cause}）',
    loginCancelled: '登录已取消。如需再次登录，请重新连接',
    passphraseWithheld:
      '主机要求输入登录密码，而您提供的是私钥口令，因此 Zooscope 没有将口令发送给主机。请将公钥加入主机的 authorized_keys。如果私钥口令同时也是登录密码，请为该主机设置 PubkeyAuthentication no',
    cannotPromptForHostKey:
      '{host} 的主机密钥未知，且当前无法交互确认。请先在终端中运行一次“ssh {destination}”并核对指纹',
    cannotPromptForPassphrase:
      '私钥 {key} 需要口令，但当前无法交互输入。请设置 ZOOSCOPE_SSH_PASSWORD，或用 ssh-add 将私钥加入 ssh-agent',
    cannotPromptForPassword:
      'ssh 提示“{prompt}”，但当前无法交互输入。请设置 ZOOSCOPE_SSH_PASSWORD、使用 ssh-agent 中的密钥，或在终端中运行命令',
    cannotPrompt: 'ssh 提示“{prompt}”，但当前无法交互输入。请使用 ssh-agent 中的密钥，或在终端中运行命令',
    jumpHostNeedsPassword:
      '跳板机 {jumpHost} 要求输入密码，但已保存的密码和 ZOOSCOPE_SSH_PASSWORD 只会发送给 {destination}。请为跳板机配置密钥，或在终端中运行命令',
    wrongPassphrase: '私钥 {key} 的口令不正确',
    wrongPassword: '{user} 的密码未通过验证',
  },
};
