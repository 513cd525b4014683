import type { incompleteMessages } from '#core/messages/incomplete.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const incomplete: BackendTranslations<typeof incompleteMessages> = {
  area: 'incomplete',
  messages: {
    notice: '结果不完整：{reasons}。',
    requests: 'Zooscope 达到 {max} 个请求的上限后停止',
    znodes: 'Zooscope 达到 {max} 个节点的上限后停止',
    children: 'Zooscope 最多读取一个节点的 {max} 个子节点',
    levels: 'Zooscope 最多向下查找 {max} 层',
    folders: 'Zooscope 达到 {max} 个文件夹的上限后停止',
    results: 'Zooscope 最多列出 {max} 条结果',
    bytes: 'Zooscope 达到 {max} 的上限后停止',
    at: '{reason}（{path}）',
    scope: '只读取了 {paths} 下的节点',
    noScope: '只检查了常见路径，而这些路径均不存在',
    timeout: 'Zooscope 等待 {duration} 后停止',
    serverTimeout: '{server} 在 {duration} 内未响应',
    denied: '没有读取 {path} 的权限（NoAuth）',
    noAcls: '文件缺少 ACL，访问权限未知',
    partialFile: '导出时省略了部分节点，例如临时节点或无法读取的节点',
    lostTransactions: '数据目录缺少部分事务',
    unknownParent: '父节点的 ACL 无法读取，或位于 chroot 或文件之外',
    deniedMany: '没有读取 {path} 等 {count} 个节点的权限（NoAuth）',
    refused: '{servers} 不允许 {command} 命令',
    unreachable: '无法从本机访问 {servers}',
    logGaps: '事务日志中有 {count} 处事务缺失或无法读取',
    cancelled: '操作已取消',
    failed: '读取失败：{cause}',
  },
};
