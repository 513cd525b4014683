/** Messages for browsing an export file, which is shown like a read-only ensemble. */

import type { fileMessages as en } from '../en/files.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const fileMessages: TranslationOf<typeof en> = {
  notSaved: '文件未保存',
  open: '打开文件…',
  title: '打开导出文件或数据目录',
  text: '可打开 Zooscope、zk_shell、ZooNavigator、zkui 或 zk-migrator 的导出文件。如需查看历史变更或恢复已删除的节点，请打开服务器的 dataDir、zoo.cfg、快照或事务日志（也可以是包含这些文件的 tar 或 zip 压缩包）。Zooscope 不会修改这些文件。',
  begin: '打开',
  reading: '已读取 {n} 个节点',
  failed: '无法打开此文件',
  about: '此文件于 {time} 从 {source} 导出，导出的子树为 {root}。',
  aboutForeign: '由其他工具导出（{format}）。',
  limits: '文件中的节点无法编辑或监听。',
  copy: '复制到集群…',
  compare: '比较…',
  nodes: '{n} 个节点',
  readOnly: '文件为只读。如需修改其中的节点，请先将节点复制到集群。',
  readInfo: '修改于 {time}，来自 {file}',
  readInfoForeign: '来自 {file}',
  redacted: '其中的敏感信息已替换为占位符。',
  noStatTitle: '没有 Stat 信息',
  noStatText: '此文件只包含节点数据，不含版本号、zxid 和时间戳。',
  noAclsTitle: '没有 ACL',
  noAclsText: '此文件导出时未包含节点的 ACL。',
  noTarget: '没有已打开的可写连接，请先打开一个连接。',
  notThere: '该节点在所选时间点不存在。编辑器中仍是切换时间点之前显示的数据。',
  folderHint: '也可以输入文件夹的绝对路径，例如 /var/lib/zookeeper。',
  chooseFolder: '文件夹…',
};
