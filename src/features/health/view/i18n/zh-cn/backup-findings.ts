/** Chinese messages for the findings about a backup archive. */

import type { BACKUP_FINDING_TEXTS } from '#features/health/core/messages/backup-findings.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

const VERIFY_ADVICE =
  '请对该归档运行 zooscope backup verify（加密归档需加 --identity）。如果备份由 cron 运行，请同时定时执行验证。';

export const backupFindingTexts: TranslationOf<typeof BACKUP_FINDING_TEXTS> = {
  backupMissing: {
    title: '备份归档不存在',
    why: '{archive} 不存在或缺少 manifest.json，无法用于恢复。',
    next: '请检查路径，并确认所在磁盘已挂载。如果备份从未运行过，请启动备份。',
  },
  backupUnreadable: {
    title: '无法读取备份归档',
    why: '备份状态未知：{reason}。',
    next: '归档仅限其所有者读取，请确认运行 Zooscope 的用户，然后对该归档运行 zooscope backup verify。',
  },
  backupStopped: {
    title: '持续备份未在运行',
    why: '{archive} 最近一次备份成功是在 {age}前，此后的变更无法恢复。',
    next: '请在 autopurge 清理所需日志之前重新启动备份。如果备份是自行退出的，请检查其日志和归档的剩余空间。',
  },
  backupStale: {
    title: '已有 {age}没有成功备份',
    why: '无法从 {archive} 恢复最近的变更。告警阈值为 {allowed}。',
    next: '请确认备份仍按计划运行，并查看其输出。',
  },
  backupBehind: {
    title: '备份落后于集群',
    why: '集群已提交 zxid {zxid}，但 {archive} 未能及时从 {source} 获取该事务。',
    next: '请确认源服务器正在运行且已加入集群，并确认该归档属于此集群。',
  },
  backupSourceDown: {
    title: '备份的源服务器未提供服务',
    why: '上次尝试时，{source} 对应的服务器已停止、无响应或已脱离集群，因此 {archive} 可能缺少最近的变更。',
    next: '请启动该服务器，或改用集群中的其他服务器继续备份到该归档。',
  },
  backupOtherEnsemble: {
    title: '该备份属于另一个集群',
    why: '{archive} 来自 {source}，其历史与当前集群不一致。',
    next: '请检查归档路径。如果当前集群曾被清空或恢复，请保留该归档，并备份到新文件夹。',
  },
  backupDamaged: {
    title: '备份归档中有损坏的文件',
    why: '{archive} 中的 {file} 已损坏或丢失，且尚未重新复制。',
    next: '请检查归档所在的磁盘。运行 zooscope backup list 查看所有此类文件，并用其他副本中的文件替换。',
  },
  backupIncomplete: {
    title: '最新的备份不完整',
    why: '{archive} 中最新的导出缺少无权读取的内容（无法读取的子树：{unreadable}，哈希被隐藏的 ACL：{maskedAcls}，已导出的节点：{znodes}）。',
    next: '请为备份提供对所有节点具有 READ 和 ADMIN 权限的凭据，或改为备份服务器的文件。',
  },
  backupFailed: {
    title: '备份失败',
    why: '最近一次更新 {archive} 失败：{reason}。',
    next: '请排除故障原因。持续备份会自动重试，其他备份需要重新运行。',
  },
  backupInterrupted: {
    title: '最近一次备份未完成',
    why: '备份被停止或终止，{archive} 可能缺少最近的变更。',
    next: '请检查归档的剩余空间，然后重新运行备份。',
  },
  backupHookFailed: {
    title: '备份钩子执行失败',
    why: '{archive} 中的新文件可能尚未复制到其他位置：{reason}。',
    next: '请在备份日志中查看钩子的输出。',
  },
  backupVerificationFailed: {
    title: '备份验证失败',
    why: '从 {archive} 恢复可能会失败：{reason}。',
    next: '请保留此归档，并另选新文件夹开始备份。运行 zooscope backup verify 可列出损坏的文件。',
  },
  backupNeverVerified: {
    title: '备份尚未验证',
    why: '{archive} 尚未成功完成过测试恢复。仅核对校验和不算通过验证。',
    next: VERIFY_ADVICE,
  },
  backupUnverified: {
    title: '备份已有 {age}未经验证',
    why: '{archive} 中较新的数据尚未经过测试恢复。告警阈值为 {allowed}。',
    next: VERIFY_ADVICE,
  },
  backupGap: {
    title: '备份出现了 {duration}的新缺口',
    why: '{archive} 在 zxid {zxid} 之后的这段时间内没有恢复点。更晚的时间点仍可恢复。',
    next: '请运行 zooscope backup list 查看原因。如果日志已被清理，请调大 autopurge.snapRetainCount 或提高备份频率。',
  },
  backupOpenGap: {
    title: '备份存在尚未结束的缺口',
    why: '在获取到更新的快照之前，无法从 {archive} 恢复 zxid {zxid} 之后的任何变更。',
    next: '请运行 zooscope backup list 查看原因，并保持备份运行，以便复制服务器的下一个快照。',
  },
};
