import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { restoreMessages } from '#features/backup/contract/restore-messages.ts';

export const restoreTranslations: BackendTranslations<typeof restoreMessages> = {
  area: 'backupRestore',
  messages: {
    noRecoveryPoint: '归档中还没有恢复点。请运行备份，直到复制完一个快照',
    point: '{zxid}（{time}）',
    beforeWindow: '{requested} 早于恢复窗口。最早的恢复点是 {next}',
    afterWindow: '{requested} 晚于恢复窗口。最新的恢复点是 {previous}',
    inGap: '{requested} 位于归档的缺口中。最近的恢复点是 {previous} 和 {next}',
    noTransaction: '没有 zxid 为 {requested} 的事务。最近的恢复点是 {previous} 和 {next}',
    needsIdentity: '{path} 已加密。请选择“文件 > 打开备份归档…”并填写其私钥文件',
    provisional: '从 zxid {zxid} 起的事务尚未确认：服务器已记录这些事务，但归档无法证明它们已提交',
    nothingCopiedAfter:
      '{time} 之后没有复制到任何事务，因此这是该时刻的状态。此后要么没有客户端写入，要么源服务器已停止运行',
    endsInGap: '归档以缺口结尾。源服务器在 zxid {zxid} 之后还有事务，但这些事务无法恢复',
    fromExport: '此状态来自导出文件。容器节点和 TTL 节点显示为持久节点',
    exportNotConsistent: '该导出不一致：其中可能混有从未同时存在的状态',
    onlySubtree: '导出文件只包含子树 {path}，因此从中恢复的服务器不会有其他节点',
    unreadableZnodes: '导出文件缺少 {n} 个其客户端无权读取的子树',
    completeExport: '归档中还有一份完整的导出。如需改为恢复该导出，请选择时间 {time}',
    maskedAcls: '导出文件缺少 {n} 个节点的 ACL 中的密码哈希，因此恢复后相应用户将无法访问这些节点',
    inexact: '该快照是在写入期间生成的，因此此状态可能包含部分之后的更改',
    keptSessions: '会话已保留。客户端可能在旧数据上继续其会话，两个客户端可能都认为自己持有同一把锁',
    bypassed: '{problem}。本次恢复不需要该文件',

    wrongSize: '{file} 已损坏：大小为 {actual} 字节，应为 {expected} 字节。请用归档其他副本中的文件替换它',
    wrongChecksum: '{file} 已损坏：SHA-256 校验和不匹配。请用归档其他副本中的文件替换它',
    invalidContent: '{file} 已损坏：{detail}。请用归档其他副本中的文件替换它',
    differsFromManifest: '{file} 的内容与 manifest.json 中的描述不符。请用归档其他副本中的文件替换这两个文件',
    missingTransactions:
      'manifest.json 未列出 zxid {zxid} 之后的事务日志，也未在该处记录缺口。缺少类似 {name} 的文件。请使用归档的其他副本',
    digestMismatch:
      '在 {file} 中的 zxid {zxid} 之后，从 {snapshot} 恢复的节点树与服务器写入的摘要不一致。请检查源服务器是否存在摘要不一致，并从另一台服务器开始新的归档',
    restoreDigestMismatch:
      'zxid {zxid} 时的节点树与服务器写入的摘要不一致。请验证归档，查找第一处不一致，并恢复到更早的恢复点。如果没有这样的恢复点，可用 zooscope inspect ARCHIVE --repair-to FOLDER --epoch N 跳过此检查，写入最新的节点树（包括其中的会话）',
    verificationEnded: '验证进程已结束，但没有结果（{detail}）。请重新验证归档',

    incomplete: '无法从此归档恢复整个集群：{reasons}',
    hasData: '{directory} 中已有数据。请停止服务器并移走该文件夹，或指定其他数据目录',
    insideArchive: '无法写入 {folder}，因为它位于归档内部。请指定归档之外的文件夹',

    stepStop: '停止集群中的所有服务器，包括 Observer。',
    stepCopy:
      '移走并保留每台服务器原有的 version-2 文件夹。将 {directory} 复制到每台服务器的 dataDir 中，或在每台服务器上运行 zooscope backup restore 并加上 {options}。',
    stepLogDir: '如果 zoo.cfg 设置了 dataLogDir，请同时移走该目录中的 version-2 文件夹。',
    stepMyid: '如果是集群，请确认每台服务器的 dataDir 中都有各自的 myid 文件。',
    stepOwner: '将新文件夹和文件的所有者改为运行 ZooKeeper 的用户。',
    stepConfiguration: '备份不会设置集群成员。请确认每台服务器的 zoo.cfg 或动态配置文件列出了相同的成员。',
    stepMembers:
      '备份不会设置集群成员。请确认每台服务器的 zoo.cfg 或动态配置文件列出了相同的成员。归档中记录的成员为：{members}。',
    stepStart: '启动服务器。',
    stepNewArchive: '将恢复后的集群备份到新的归档。旧归档不能再追加新的备份，但仍可用于恢复。',
    provisionalOmitted: '未包含之后的事务，因为集群可能已将其丢弃。如需包含，请选择 zxid {zxid}',
    epochUsed:
      '之前的恢复已使用 epoch {previous}。如果客户端使用过其结果，zxid 将会重复，客户端也将无法连接。此时请用 epoch {next} 恢复每台服务器',
    epochShared:
      '该恢复点最近已恢复到另一个文件夹，因此本服务器同样使用 epoch {previous}。如果要取代那次恢复，请用 epoch {next} 恢复每台服务器',
    epochRaised: '之前的恢复已使用 epoch {previous}，因此本次使用更高的 epoch。请勿在同一集群中混用两次恢复的文件',
    restoresUnknown:
      '{file} 已损坏或无法读写，其他恢复可能使用相同的 epoch。请为之后的每次恢复指定高于服务器当前值的 epoch',
    stepEpoch:
      '如果集群曾从其他归档或副本恢复过，请确认其原有的 currentEpoch 低于 {epoch}，否则请用更高的 epoch 重新恢复。',
  },
};
