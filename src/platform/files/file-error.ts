/** Converts file system errors to messages for the user. */

import { getSystemErrorCode } from '../../core/base/error-info.ts';
import {
  getErrorText,
  joinMessages,
  prefixMessage,
  type KeyedMessage,
  type MessageText,
} from '../../core/base/keyed-message.ts';
import { fileMessages } from '../../core/messages/files.ts';
import { UsageError, type TranslatableMessage } from '../../core/model/errors.ts';

const MESSAGES_BY_CODE: Readonly<Record<string, () => KeyedMessage>> = {
  ENOSPC: fileMessages.diskFull,
  EDQUOT: fileMessages.quotaExceeded,
  EFBIG: fileMessages.tooLargeForSystem,
  EACCES: fileMessages.denied,
  EPERM: fileMessages.denied,
  EROFS: fileMessages.readOnly,
  ENOENT: fileMessages.notFound,
  ENOTDIR: fileMessages.parentNotFolder,
  EEXIST: fileMessages.parentNotFolder,
  EISDIR: fileMessages.isFolder,
  EIO: fileMessages.ioError,
  EMFILE: fileMessages.tooManyOpen,
};

/** The translation keys for errors that the user can fix by choosing another file or changing its permissions. */
const REASON_KEYS_BY_CODE: Readonly<Record<string, string>> = {
  ENOENT: 'reason.file.missing',
  ELOOP: 'reason.file.missing',
  ENOTDIR: 'reason.file.path',
  EISDIR: 'reason.file.folder',
  EACCES: 'reason.file.right',
  EPERM: 'reason.file.right',
};

/**
 * Converts a file system error to a UsageError with code FileFailed. A UsageError is returned unchanged.
 *
 * @param name The file name to show to the user.
 * @param suffix An optional sentence to append, such as advice or the state in which the work was left.
 */
export function toFileError(name: string, error: unknown, suffix: MessageText = ''): UsageError {
  if (error instanceof UsageError) return error;
  const code = getSystemErrorCode(error);
  const cause = MESSAGES_BY_CODE[code]?.();
  const problem = prefixMessage(
    name,
    cause === undefined ? getErrorText(error) : fileMessages.withCode({ cause, code }),
  );
  const key = REASON_KEYS_BY_CODE[code];
  const why: TranslatableMessage | null = key === undefined || suffix !== '' ? null : { key, params: { file: name } };
  return new UsageError('FileFailed', suffix === '' ? problem : joinMessages('sentence', [problem, suffix]), why);
}
