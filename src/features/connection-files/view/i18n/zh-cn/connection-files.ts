/** Messages for importing and exporting saved connections. */

import type { TranslationOf } from '#app/shared/view/i18n/message-types.ts';
import type { connectionFilesMessages as en } from '../en/connection-files.ts';

export const connectionFilesMessages: TranslationOf<typeof en> = {
  command: { importConnections: '导入连接…', exportConnections: '导出连接…' },
  importTitle: '导入连接',
  importText:
    '从 PrettyZoo、ZooInspector 或 ZooNavigator 的配置中导入连接，也可以使用 Zooscope 的导出文件。现有连接保持不变。',
  choose: '选择文件…',
  installed: '本机上的 {tool}',
  paste: '或粘贴文件内容',
  pasteHint:
    '支持 prettyZoo.cfg，以及 ZooInspector 的 defaultConnectionSettings.cfg。也可以从 Compose 文件、env 文件、Kubernetes 清单或 docker run 命令中复制 ZooNavigator 的 CONNECTION_ 变量并粘贴到此处。',
  found: '来自 {tool} 的 {n} 个连接',
  careful: '指向远程服务器的连接会标记为生产环境并设为只读，导入后可以修改。',
  passwords: '同时导入 {n} 个密码',
  importNone: '导入',
  import: '导入 {n} 个连接',
  imported: '已导入 {n} 个连接',
  exportTitle: '导出连接',
  exportText:
    '生成可与团队共享的文件，内容包括服务器地址、用户名和文件路径。不会导出密码、密钥以及为证书添加的信任例外。',
  exported: '已将连接导出到“{name}”',
  all: '全部',
  export: '导出 {n} 个连接',
};
