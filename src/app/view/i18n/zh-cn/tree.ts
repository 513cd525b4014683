/** Messages for the znode tree. */

import type { TranslationOf } from '../message-types.ts';
import type { treeMessages as en } from '../en/tree.ts';

export const treeMessages: TranslationOf<typeof en> = {
  label: '{name} 的节点',
  title: '节点树',
  filter: '按名称筛选',
  filterHint: '在已加载的名称中筛选',
  clearFilter: '清除筛选',
  noMatch: '已加载的名称中没有包含“{text}”的',
  matches: '{n} 行',
  children: '{n} 个子节点',
  childrenExact: '{n} 个子节点',
  loading: '正在加载子节点…',
  empty: '没有子节点',
  denied: '没有列出子节点的权限',
  failed: '未列出：{why}',
  gone: '此节点已不存在',
  missing: '此路径下没有节点',
  wide: '{count} 个子节点',
  changed: '列出后有变动',
  rootLocked: '无法列出根节点',
  openPath: '打开路径',
  openNearest: '打开 {path}',
  sortNatural: '数字按大小排序',
  sortCodeUnit: '按字符排序',
  sortIgnoreCase: '忽略大小写',
  sortDescending: '倒序',
  refreshAll: '刷新整棵树',
  collapseAll: '全部折叠',
  options: '树选项',
  marks: {
    ephemeral: '临时',
    sequential: '顺序',
    locked: '已锁定：此会话无权读取',
    watched: '监视中',
    gone: '已不存在',
    missing: '不存在',
    stale: '列出后有变动',
  },
  /** Command labels that apply when several znodes are selected. */
  many: { copyPath: '复制路径' },
  /** Shorter command labels for a znode's context menu. */
  menu: {
    open: '打开',
    openInNewTab: '在新标签页中打开',
    refreshBranch: '刷新',
    createChild: '创建子节点…',
    setAclBelow: '设置此处及以下的 ACL…',
    subtreeHistory: '此子树的历史',
    removeRoot: '从树中移除',
    listChildren: '仍要列出',
  },
};
