/** Messages for browsing an export file, which is shown like a read-only ensemble. */

import type { exportFileMessages as en } from '../en/files.ts';
import type { TranslationOf } from '../message-types.ts';

export const exportFileMessages: TranslationOf<typeof en> = {
  notSaved: '文件未保存',
  open: '打开文件…',
  title: '打开导出文件或数据目录',
  text: '可打开 Zooscope、zk_shell、ZooNavigator 或 zkui 的导出文件，也可打开服务器的 dataDir、zoo.cfg、快照或日志（含 tar、zip）：查看谁改了什么，恢复被删除的节点。文件只会被读取。',
  begin: '打开',
  reading: '已读取 {n} 个节点',
  failed: '无法打开此文件',
  about: '{source} 的 {root}，导出时间为 {time}。',
  aboutForeign: '{format}，由其他程序生成。',
  limits: '文件不能编辑或监视。',
  copy: '复制到集群…',
  compare: '比较…',
  nodes: '{n} 个节点',
  readOnly: '文件只能读取。如需修改，请先复制到集群。',
  readInfo: '版本 {version}，{time}，来自 {file}',
  readInfoForeign: '来自 {file}',
  noStatTitle: '没有版本和时间',
  noStatText: '此文件只包含数据，没有节点的版本、事务和时间。',
  noAclsTitle: '没有 ACL',
  noAclsText: '此文件导出时未包含节点的 ACL。',
  noTarget: '没有已打开且可写入的集群：请先打开一个连接。',
  notThere: '所选时刻不存在此节点。当前显示的是先前所选时刻的内容。',
  lookBack: '在服务器的数据文件中查找…',
  folderHint: '也可以填文件夹的绝对路径，例如 /var/lib/zookeeper。',
  chooseFolder: '文件夹…',
};
