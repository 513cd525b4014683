/** Messages for the dialogs of the Help menu, and for the editor's context menu. */

import type { TranslationOf } from '../message-types.ts';
import type { editorMenuMessages as enEditorMenu, helpMessages as enHelp } from '../en/help.ts';

export const helpMessages: TranslationOf<typeof enHelp> = {
  manual: '手册（英文）',
  contents: '目录',
  shortcuts: '键盘快捷键',
  scopes: { global: '任意位置', tree: '在树中' },
  about: '关于 Zooscope',
  aboutText: 'Apache ZooKeeper 的管理客户端。采用 Apache License 2.0 许可。',
};

export const editorMenuMessages: TranslationOf<typeof enEditorMenu> = {
  cut: '剪切',
  copy: '复制',
  paste: '粘贴',
  changeAll: '更改所有匹配项',
};
