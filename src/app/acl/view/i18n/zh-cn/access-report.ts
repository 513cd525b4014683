/** Messages of the access report. */

import type * as en from '../en/access-report.ts';
import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';

export const accessReportMessages: TranslationOf<typeof en.accessReportMessages> = {
  title: '谁可以访问 {path}',
  failed: '无法读取 {path} 的 ACL',
  noAcls: '{path}（{n} 个节点）没有任何 ACL 保护：所有人都可以读取、修改和删除全部内容。',
  noFindings: '{n} 个节点中未发现问题。',
  scanned: '已扫描 {n} 个节点',
  findings: '问题与提示',
  exposed: '所有人都可以读取或修改 {n} 个节点，而其父节点不允许这样做',
  exposedText: 'ACL 不会继承，客户端只需知道路径即可访问。请收紧节点自身的 ACL。',
  deletable: '任何人都可以删除 {n} 个受保护的节点及其后代节点',
  deletableText: '能否删除节点由父节点的 ACL 决定。请在父节点上移除所有人的 DELETE 和 ADMIN 权限。',
  readableSecrets: '所有人都可以读取 {n} 个名称疑似敏感信息的节点',
  readableSecretsText: '未读取节点数据。',
  withoutAdmin: '没有客户端对 {n} 个节点拥有 ADMIN 权限',
  withoutAdminText: '只有超级用户才能修改这类 ACL。',
  unreadable: '无法读取 {n} 个节点',
  unreadableText: '未检查其后代节点。请添加凭据后重新扫描。',
  groups: '按 ACL 分组的节点',
  groupsNote: 'ADMIN 视为拥有全部权限',
  user: '按用户查看权限',
  allUsers: '所有用户',
  noAccess: '已读取的 ACL 均未授予 {user} 任何权限。',
  columns: { acl: 'ACL', userPerms: '用户权限', count: '节点数', topmost: '最上层路径' },
  password: '密码 {n}',
  hashesHidden: '哈希已隐藏',
  openAcl: '打开 {path} 的 ACL',
  parentAcl: '父节点的 ACL',
  openParentAcl: '打开 {path} 的父节点的 ACL',
  earlier: '这是之前的报告。请重新扫描以查看更改后的结果。',
  export: '导出',
  asCsv: '保存为 CSV',
  asJson: '保存为 JSON',
};
