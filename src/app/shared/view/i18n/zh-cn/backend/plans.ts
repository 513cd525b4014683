import type { planMessages } from '#core/messages/plans.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const plan: BackendTranslations<typeof planMessages> = {
  area: 'plan',
  messages: {
    invalid: '{file} 不是有效的计划：{problem}。请重新保存计划',
    notPlan: '{file} 不是 Zooscope 保存的计划',
    truncated: '{file} 不完整，缺少最后一行。请重新保存计划',
    tooLarge: '一个计划最多包含 {znodes} 个节点和 {size} 的文本。请将变更拆分为多个计划',
    notOpen: '{file} 已不再处于打开状态。请重新打开该计划',
    duplicate: '{path} 出现了两次',

    otherTarget: '该计划的目标是 {planned}，而不是 {now}',
    otherSource: '该计划的来源是 {planned}，而不是 {now}',
    otherTargetEnsemble: '该计划是为另一个目标集群或 chroot（{planned}）保存的',
    otherSourceEnsemble: '该计划是从另一个来源集群或 chroot（{planned}）保存的',
    needsLiveSource: '该计划从集群（{planned}）复制，而不是从文件导入',
    needsFileSource: '该计划导入文件或文件夹（{planned}），而不是从集群复制',

    differs: '任务已与计划不一致，因此未写入任何内容。请保存新的计划并重新审阅：',
    targetChanged: '保存计划之后已发生变化（当时：{planned}；现在：{now}）',
    sourceChanged: '其来源在保存计划之后已发生变化（当时：{planned}；现在：{now}）',
    missing: '不存在',
    notWritten: '任务不会写入该节点，但它还不是计划中的结果',
    skipped: '任务无法写入该节点（{reason}）',
    otherAction: '计划中的操作是“{planned}”，但任务将执行“{now}”',
    otherSettings: '{keys} 的变更与计划不一致',
    otherValue: '值的变更与计划不一致',
    otherAcl: '计划中的 ACL 是 {planned}，但任务将写入 {now}',
    otherMode: '计划中的类型是 {planned}，但任务将创建为 {now}',
    unchangedAcl: '（不变）',
    unlistedParent: '该父节点不存在，且计划中未列出',
    more: '以及另外 {n} 个',
  },
};
