/** Chinese messages for the errors of searches and size analyses. */

import type { BackendTranslations } from '#app/shared/view/i18n/backend-messages.ts';
import type { searchErrors } from '#features/search/core/errors.ts';

export const searchErrorTranslations: BackendTranslations<typeof searchErrors> = {
  area: 'search',
  messages: {
    kindsUnknown:
      '服务器将容器节点和 TTL 节点都报告为持久节点，因此无法按这两种类型筛选。请打开服务器的数据目录并在其中搜索',
    noAcls: '导出文件不包含 ACL，无法按 ACL 筛选',
    noAddressesInFile: '文件中没有记录客户端地址，无法按 IP 地址筛选。请改用会话 ID',
    consDisabled: '无法列出 {servers} 的客户端。请将 cons 加入 4lw.commands.whitelist，或用会话 ID 代替 IP 地址',
    invalidFilter: '筛选条件的第 {position} 个字符处有语法错误',
    tooManyScans: '已有 {limit} 个搜索或空间分析正在运行。请停止一个后重试',
    patternTooSlow: '通过只读链接搜索时，模式匹配最多可用 {seconds} 秒。请简化模式，或用“below”缩小搜索范围',
    searchTitle: '搜索：{filter}',
    changesTitle: '变更：{path}',
    measureTitle: '空间分析：{path}',
  },
};
