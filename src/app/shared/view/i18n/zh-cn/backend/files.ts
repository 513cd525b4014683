import type { fileMessages } from '#core/messages/files.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const file: BackendTranslations<typeof fileMessages> = {
  area: 'file',
  messages: {
    withCode: '{cause}（{code}）',
    atLine: '第 {line} 行：{problem}',
    diskFull: '磁盘空间不足',
    quotaExceeded: '超出磁盘配额',
    tooLargeForSystem: '文件过大',
    denied: '权限不足',
    readOnly: '文件系统为只读',
    notFound: '文件或文件夹不存在',
    parentNotFolder: '路径中有一级不是文件夹',
    isFolder: '该路径是文件夹，不是文件',
    notRegular: '不是普通文件',
    ioError: '磁盘 I/O 错误',
    tooManyOpen: '打开的文件过多',
    exceedsLimit: '文件超过了 {max} 字节的上限',
    notUtf8: '文本不是有效的 UTF-8。请将文件另存为 UTF-8',
    hasNul: '文本含有 NUL 字符，可能是二进制数据或 UTF-16。请将文件另存为不含 NUL 的 UTF-8',
    gzip: '文件经过 gzip 压缩，请先解压',
    base64: '文件经过 base64 编码（Kubernetes Secret 中的值就是这种形式），请先解码，例如使用 base64 -d',
    reencoded:
      '文件已被重新编码为文本（PowerShell 的 > 和 | 运算符会这样做），无法修复。请以二进制方式重新复制，例如使用 scp 或 kubectl cp',
  },
};
