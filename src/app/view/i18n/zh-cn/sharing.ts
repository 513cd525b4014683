/** Messages for importing and exporting saved connections. */

import type { TranslationOf } from '../message-types.ts';
import type { connectionSharingMessages as en } from '../en/sharing.ts';

export const connectionSharingMessages: TranslationOf<typeof en> = {
  importTitle: '导入连接',
  importText: '可来自 PrettyZoo、ZooInspector、ZooNavigator 或同事的 Zooscope。现有连接保持不变。',
  choose: '选择文件…',
  installed: '本机的 {tool}',
  paste: '或粘贴其内容',
  pasteHint:
    'prettyZoo.cfg、ZooInspector 的 defaultConnectionSettings.cfg，或设置 ZooNavigator 的 CONNECTION_ 变量的内容：Compose 文件、env 文件、清单、docker run。',
  found: '{tool} 的 {n} 个连接',
  careful: '不在本机的连接默认为只读的生产环境，可在编辑连接时更改。',
  passwords: '同时导入 {n} 个密码',
  importNone: '导入',
  import: '导入 {n} 个连接',
  imported: '已导入 {n} 个连接',
  exportTitle: '导出连接',
  exportText: '供团队使用的文件，包含服务器、用户名和文件路径。密码、密钥和已接受的证书不会导出。',
  exported: '已将连接导出到“{name}”',
  all: '全部',
  export: '导出 {n} 个连接',
};
