import type { connectionFileMessages } from '#features/connection-files/core/messages.ts';
import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';

export const connectionFile: BackendTranslations<typeof connectionFileMessages> = {
  area: 'connectionFile',
  messages: {
    fileNotFound: '未找到连接文件',
    tooLarge: '连接文件超过 {max} 字节的上限',
    tooManyConnections: '文件中的连接数超过 {max} 个的上限。请拆分后再导入',
    noConnections: '该 {tool} 文件中没有连接',
    unknownFormat:
      '未找到任何连接。支持的格式有：prettyZoo.cfg、ZooInspector 的 defaultConnectionSettings.cfg、ZooNavigator 的 CONNECTION_ 变量，以及 Zooscope 导出的连接文件',
    thisFile: '此连接列表',
    passwordsNotInFile: '此文件不包含已保存的密码，需要重新输入',
    unsupportedVersion: '当前版本只能读取格式版本不高于 {version} 的连接文件。请升级 Zooscope',
    invalidJson: '文件中的 JSON 无效或不完整',
    invalidJsonAtLine: '文件第 {line} 行的 JSON 无效',
    nonFiniteNumber: '第 {line} 行含有 JSON 不允许的 NaN 或 Infinity。请填写数字，或删除该配置项',
    noBreakSpace: '第 {line} 行含有 JSON 不允许的不换行空格（U+00A0）。请替换为普通空格',
    invalidUnicodeEscape: '文件包含无效的 Unicode 转义序列。每个转义序列必须包含四位十六进制数字',
    alreadySaved: '该连接已存在，名称为 {name}',
    notMarkedAsProduction: '该连接在文件中标记为生产环境，但已保存的连接没有此标记。如需修改环境，请编辑已保存的连接',
    invalidEntry: '连接条目无效',
    invalidSetting: '配置项 {name} 缺失或无效',
    invalidChoice: '配置项 {name} 必须是以下值之一：{choices}',
    unknownSetting: '已忽略未知的配置项 {name}',
    conflictingSettings: '同一个连接不能同时使用 SASL 和 Kerberos，且 SSH、Kubernetes 和代理只能选用一种',
    unsupportedScheme: '服务器不支持用 {scheme} 模式认证，已跳过相应的凭据',
    incompleteCredentials: '已跳过不符合 digest:user:password 格式的凭据',
    noSshHost: 'SSH 隧道未配置主机',
    sshKeyNotImported:
      '未导入 SSH 私钥 {file}。请在 ~/.ssh/config 中用 IdentityFile 指定该私钥，或将私钥添加到 ssh-agent',
    encryptionManager: 'Zooscope 无法运行 ZooInspector 的加密管理器，节点数据将按原样显示，不做解密',
    unresolvedServers: '文件中没有连接字符串的实际值。请在 ZooNavigator 容器中运行 env，并导入输出内容',
    jaasNotImported: '未导入 jaas.conf 中的凭据。请编辑连接，将 jaas.conf 的内容粘贴到“连接字符串”输入框',
    checkTlsPaths: 'TLS 文件路径来自 ZooNavigator 的运行环境。请确认这些路径在本机有效',
  },
};
