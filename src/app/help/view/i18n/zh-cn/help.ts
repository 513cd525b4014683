/** Messages for the dialogs of the Help menu, and for the editor's context menu. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { editorMenuMessages as enEditorMenu, helpMessages as enHelp } from '../en/help.ts';

export const helpMessages: TranslationOf<typeof enHelp> = {
  manual: '手册（英文）',
  contents: '目录',
  search: '搜索手册',
  searchFor: '在手册中搜索“{text}”',
  hits: '搜索结果',
  noHits: '未找到相关章节',
  noHitsAdvice: '手册为英文。请尝试英文单词、选项名或错误名。',
  shortcuts: '键盘快捷键',
  scopes: { global: '全局', tree: '节点树' },
  about: '关于 Zooscope',
  aboutText: 'Apache ZooKeeper 管理客户端，基于 Apache License 2.0 开源。',
};

export const editorMenuMessages: TranslationOf<typeof enEditorMenu> = {
  cut: '剪切',
  copy: '复制',
  paste: '粘贴',
  changeAll: '修改所有匹配项',
};
