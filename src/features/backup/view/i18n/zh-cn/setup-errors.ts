import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { backupSetupErrors } from '#features/backup/contract/setup-errors.ts';

export const backupSetupTranslations: BackendTranslations<typeof backupSetupErrors> = {
  area: 'backupSetup',
  messages: {
    title: '备份设置',
    unsupported: '当前运行环境不支持备份',
    notSetUp: '该连接没有备份来源，请在备份设置中选择',
    alreadySetUp: '此连接已有备份，归档位于 {archive}。请在备份设置中修改',
    notAbsolute: '{path} 不是绝对路径，请输入完整路径',
    archiveInUse: '{archive} 已是连接 {name} 的归档，请选择其他文件夹',
    otherEnsemble:
      '{path} 的文件属于另一个集群，因为其中的事务与 {name} 的节点不符。请填写此连接中某台服务器的 zoo.cfg',
    uncompared: '备份设置已保存，但无法确认该来源属于 {name}：{cause}',
    noFiles: 'AdminServer 没有可供比较的文件',
    notConnected: '该连接没有会话',
    nothingShared: '文件与现有节点之间没有可比较的事务',
    alreadyRunning: '{archive} 的该任务已在运行，请等待其结束或将其取消',
    keyInArchive: '私钥不能存放在归档 {archive} 中，请选择其他文件夹中的文件',
    keyExists: '{file} 已存在，请输入新的文件名',
    restoreNotRecorded: '恢复测试成功，但结果无法保存到 {archive}。请检查该文件夹是否可写',
    checksumsNotRecorded: '校验和一致，但结果无法保存到 {archive}。请检查该文件夹是否可写',
    processEnded: '备份进程意外退出（{status}），请重新启动',
    backupTitle: '备份：{archive}',
    verifyTitle: '验证备份：{archive}',
    restoreTitle: '从备份恢复：{archive}',
  },
};
