import type { planMessages } from '#core/messages/plans.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const plan: BackendTranslations<typeof planMessages> = {
  area: 'plan',
  messages: {
    invalid: '{file} 不是有效的计划（第 {line} 行）：{problem}。请重新保存计划',
    notPlan: '{file} 不是 Zooscope 保存的计划',
    truncated: '{file} 不完整，缺少最后一行。请重新保存计划',
    tooLarge: '一个计划最多包含 {znodes} 个节点和 {size} 的文本。请将变更拆分为多个计划',
    secretInPath: '未保存计划，因为它会显示节点名称中的机密：{paths}。请取消勾选与 {pattern} 匹配的行，然后重新保存',
    notOpen: '{file} 已不再处于打开状态。请重新打开该计划',
    duplicate: '{path} 出现了两次',

    otherTarget: '该计划的目标是 {planned}，而不是 {now}',
    otherSource: '该计划的来源是 {planned}，而不是 {now}',
    otherTargetEnsemble: '该计划是为另一个目标集群或 chroot（{planned}）保存的',
    otherSourceEnsemble: '该计划是从另一个来源集群或 chroot（{planned}）保存的',
    unreadableSide: '当前会话无权读取 {path}（NoAuth），因此无法应用该计划。请检查凭据和地址',
    needsLiveSource: '该计划从集群（{planned}）复制，而不是从文件导入',
    needsFileSource: '该计划导入文件或文件夹（{planned}），而不是从集群复制',

    differs: '来源或目标已与计划不一致，因此未写入任何内容。请保存新的计划并重新审阅：',
    cannotApply: '使用当前的选项和登录身份无法应用该计划，因此未写入任何内容：',
    targetChanged: '保存计划之后已发生变化（当时：{planned}；现在：{now}）',
    sourceChanged: '其来源在保存计划之后已发生变化（当时：{planned}；现在：{now}）',
    missing: '不存在',
    notWritten: '来源中已没有这项变更',
    skipped: '无法写入：{reason}',
    otherAction: '计划中的操作是“{planned}”，但任务将执行“{now}”',
    otherSettings: '{keys} 的变更与计划不一致',
    otherValue: '值的变更与计划不一致',
    otherAcl: '计划中的 ACL 是 {planned}，但任务将写入 {now}。',
    needsAclOption: '请按保存计划时的方式选择新节点的 ACL。',
    needsAdmin: '其摘要哈希被隐藏，请添加对来源具有 ADMIN 权限的凭据。',
    otherMode: '计划中的类型是 {planned}，但任务将创建为 {now}',
    unchangedAcl: '（不变）',
    unlistedCreate: '来源中有该节点而目标中没有，但计划不会创建它',
    unlistedUpdate: '其来源已发生变化，但计划不会更新它',
    unlistedDeletion: '来源中已没有该节点，但计划不会删除它',
    unlistedParent: '该父节点不存在，且计划中未列出',
    more: '以及另外 {n} 个',
  },
};
