import type { fileMessages } from '../../../../../core/messages/files.ts';
import type { BackendTranslations } from '../../backend-messages.ts';

export const file: BackendTranslations<typeof fileMessages> = {
  area: 'file',
  messages: {
    withCode: '{cause}（{code}）',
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
  },
};
