import type { dataDirErrors } from '#features/data-dir/contract/errors.ts';
import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';

export const dataDirTranslations: BackendTranslations<typeof dataDirErrors> = {
  area: 'dataDir',
  messages: {
    changedSinceIndexed: '{file} 在建立索引后发生了变化，请重新打开数据目录',
    beforeFirstTxn: '该时间早于事务日志的起点。可通过时间线或 zooscope inspect 查看日志覆盖的时间范围',
    nothingReadable: '{path} 中没有有效的快照，也没有可读取的事务。请运行 zooscope inspect 检查各个文件',
    zxidNotFound: '快照和事务日志中没有 zxid {zxid}',
    zxidNotFoundAfter: '快照和事务日志中没有 zxid {zxid}，在此之前最近的 zxid 是 {nearest}',
    recordedPointDamaged:
      '快照或事务日志已损坏，无法重建 zxid {zxid} 时的节点树。请运行 zooscope backup verify 查找损坏的文件',
    partialTree: '没有可用于重建 zxid {zxid} 时状态的快照，因此节点树缺少数据和 ACL。请补充更早的快照及对应的事务日志',
    lostTransactions:
      'zxid {zxid} 之后的事务日志已损坏或缺失，因此之后的修改已丢失。请改用其他服务器的文件，或选择该 zxid；在 zooscope 命令中使用 --at {zxid}',
    noSessionChanges: '根据事务日志，会话 {session} 未修改过子树 {path} 中的持久节点',
    gapInSession: '日志中缺少 zxid {zxid} 之后的部分事务，无法撤销该会话的变更',
    noDataDirSetting: '{file} 中没有配置 dataDir',
    tooManyFiles: '{archive} 中的文件数超过了 {limit} 个的上限',
    noDiskSpace: '{folder} 的磁盘空间不足，无法解压 {name}。请将 {archive} 解压到其他磁盘，再打开解压后的文件夹',
    extractManually: '请手动解压，再打开解压后的文件夹',
    sparseOrLink: '{archive} 中的 {name} 是稀疏文件或链接，无法直接读取。请手动解压，再打开解压后的文件夹',
    outputInOriginal: '{folder} 位于原数据目录 {original} 之内，不能写入。请指定该目录之外的文件夹',
    outputInVersion2: '{folder} 的路径中包含 version-2，不能写入。请指定新的 dataDir，Zooscope 会自动创建 version-2',
    outputNotEmpty: '{folder} 不是空文件夹，请指定新的或空的文件夹',
    epochTooLow: 'epoch {epoch} 过低，因为服务器已达到 epoch {highest}。请指定更高的 epoch',
    severalServers: '{path} 包含多台服务器的文件，请指定以下文件夹之一：{folders}',
    noFiles: '在 {path} 中未找到快照或事务日志。这些文件位于 zoo.cfg 所配置的 dataDir 和 dataLogDir 下的 version-2 中',
    textLog: '{path} 不是快照或事务日志。如需分析文本日志，请使用 zooscope diagnose',
    notOpen: '该数据目录已关闭',
    unsupported: '当前运行环境不支持读取数据目录',
    noZnode: '在 zxid {zxid} 时，节点 {path} 不存在',
    outsideChroot: '{path} 不在目标连接的 chroot（{chroot}）之内，请使用不带 chroot 的连接',
    tooManyZnodes:
      '该会话修改的节点过多，界面中一次最多只能恢复 {limit} 个。请改用 zooscope copy --undo-session，该命令没有数量限制',
  },
};
