import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { backupRunErrors } from '#features/backup/contract/run-errors.ts';

export const backupRunTranslations: BackendTranslations<typeof backupRunErrors> = {
  area: 'backupRun',
  messages: {
    noSourceFolder: '{path} 不是数据目录或 zoo.cfg，请指定服务器的 dataDir 或 zoo.cfg',
    missingSource: '{path} 不存在，请指定服务器的 dataDir 或 zoo.cfg',
    noLogFolder: '日志目录 {path} 不存在或不是文件夹，请指定服务器的 dataLogDir',
    noDataDirSetting: '{file} 中没有配置 dataDir，请改为指定服务器的数据目录',
    noSourceFiles: '在 {source} 中未找到快照或事务日志。请指定服务器的 dataDir，并确保服务器至少启动过一次',
    sourceEmptied:
      '{source} 中已没有任何快照或事务日志，归档未被改动。请检查路径和存储卷。如果所有服务器都丢失了数据，请先从归档恢复，再启动服务器',
    noLogs:
      '在 {source} 中未找到事务日志，因此备份缺少最后一个快照之后的所有更改。如果服务器配置了 dataLogDir，请以其 zoo.cfg 作为备份源，或同时指定日志目录。新服务器会在客户端首次连接时写入第一个日志',
    logsMissing:
      '在 {source} 中未找到事务日志，而该归档此前来自事务日志。如果服务器配置了 dataLogDir，请以其 zoo.cfg 作为备份源，或同时指定日志目录',
    noRecoveryPoint:
      '{source} 中最新的事务没有可用的快照，无法恢复。请指定服务器的 dataDir 及 dataLogDir，或等待服务器生成下一个快照',
    damagedSourceLog:
      '{source} 中的 {file} 在第 {offset} 字节处损坏，其后的事务无法复制。请对该服务器运行 zooscope inspect',
    damagedSourceSnapshot: '{source} 中的 {file} 已损坏，已跳过。请对该服务器运行 zooscope inspect',
    damagedDownload: '来自 {source} 的快照已损坏或不完整，未予保存。请重新运行备份',
    otherHistory:
      '{source} 与归档（截至 zxid {zxid}）相矛盾：它属于另一个集群，或曾被清空、恢复。归档未作改动，请备份到新的文件夹',
    sourceBehind:
      '{source} 的数据落后于归档中已有的 zxid {zxid}。请等待服务器完成同步；如果它曾被清空或恢复，请备份到新的文件夹',
    otherSourceKind: '{archive} 来自另一种类型的备份源（{kind}），请备份到新的文件夹',
    otherSubtree: '{archive} 保存的是 {path} 的导出。请将其他子树备份到新文件夹',
    archiveEncrypted: '{archive} 已加密，请在备份设置中填写其公钥',
    keysChanged:
      '{archive} 中较早的文件是用其他密钥加密的。请保留旧私钥：恢复时可能同时需要新旧私钥。如只想使用新密钥，请备份到新的文件夹',
    archiveNotEncrypted: '{archive} 未加密。如需加密备份，请指定新的文件夹',
    folderNotEmpty: '{archive} 既不是空文件夹，也不是备份归档。请指定新的或空的文件夹',
    archiveInSource: '{archive} 位于服务器自身的文件之中，请指定数据目录之外的文件夹',
    archiveNotFolder: '{archive} 或其上级路径是一个文件，请指定文件夹',
    locked: '另一个备份正在写入 {archive}。请停止该备份，或备份到其他文件夹',
    lockedByHost: '{host} 上的备份正在写入 {archive}。请停止该备份；如果它已被强制终止，请在 {seconds} 秒后重试',
    lockLost: '另一个备份已接管 {archive}，本次运行已停止。每个归档只能运行一个备份',
    tooSoon: '距上次请求 {source} 的时间过短。为保护服务器，请在 {seconds} 秒后重试',
    hookFailed: '钩子处理 {file} 失败（{status}），稍后将再次运行。备份本身不受影响',
    hookTimeout: '钩子未能在 {minutes} 分钟内处理完 {file}，稍后将再次运行。备份本身不受影响',
    sourceDown:
      '{source} 对应的服务器未在客户端端口上提供服务。其文件已复制，但其他服务器可能有更新的数据。请启动该服务器，或改为备份其他服务器。如果备份无法访问该端口，请以 dataDir 作为来源',
    archiveRequired: '{archive} 中没有归档，因此未进行备份。请检查其所在的卷是否已挂载',
    notMounted: '{path} 上未挂载任何卷，因此未进行备份。请挂载归档所在的卷',
    otherExports: '{source} 与归档中的导出不属于同一集群或 chroot，或其数据已被替换。归档未被修改，请备份到新文件夹',
    exportsUncompared: '之前的导出来自 {previous}，无法与 {source} 比对。如果它们是两个集群，请为其分别使用独立的归档',
  },
};
