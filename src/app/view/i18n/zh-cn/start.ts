/** Messages for the start page. */

import type { TranslationOf } from '../message-types.ts';
import type { startPageMessages as en } from '../en/start.ts';

export const startPageMessages: TranslationOf<typeof en> = {
  tagline: 'Apache ZooKeeper 工作台',
  search: '按名称、分组或服务器筛选',
  newConnection: '新建连接',
  connections: '连接',
  recent: '最近使用',
  ungrouped: '未分组',
  open: '打开',
  opened: '已打开',
  edit: '编辑…',
  duplicate: '复制一份',
  remove: '移除…',
  copyConnectString: '复制连接字符串',
  copyOf: '{name}（副本）',
  removeTitle: '移除“{name}”？',
  removeText: '将删除保存的连接及其密码。服务器上不会有任何改动。',
  never: '从未打开',
  starting: '正在启动 {n} 台服务器',
  steps: { server: '服务器 {id} 开始监听', write: '完成第一次写入', sample: '示例树及其客户端', done: '已完成' },
  emptyTitle: '还没有连接',
  emptyText: '连接到已有的集群，或在这里启动一个：无需 Java，附带一棵小型示例树。',
  emptyTextLocal: '您保存的连接会显示在这里，本地服务器列在旁边。',
  openFailed: '连接未能打开',
  saveFailed: '连接未能保存',
  removeFailed: '连接未能移除',
  loadFailed: '未能加载已保存的连接',
  columns: {
    name: '名称',
    servers: '服务器',
    environment: '环境',
    lastOpened: '上次打开',
  },
  theme: '主题',
  language: '语言',
  themes: { system: '跟随系统', light: '浅色', dark: '深色' },
  languages: { system: '跟随系统', en: 'English', 'zh-CN': '简体中文' },
};
