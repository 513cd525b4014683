/** Converts file system errors to messages for the user. */

import { joinMessages, type MessageText } from '../../core/base/keyed-message.ts';
import { getErrorMessage, getSystemErrorCode } from '../../core/base/error-info.ts';
import { UsageError, type TranslatableMessage } from '../../core/model/errors.ts';

const MESSAGES_BY_CODE: Readonly<Record<string, string>> = {
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota is used up',
  EFBIG: 'longer than a file may be here',
  EACCES: 'no right to it',
  EPERM: 'no right to it',
  EROFS: 'the file system is read-only',
  ENOENT: 'no such file or folder',
  ENOTDIR: 'a folder in its path is none',
  EEXIST: 'a folder in its path is none',
  EISDIR: 'it is a folder',
  EIO: 'the disk failed',
  EMFILE: 'too many open files',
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
  const reason = MESSAGES_BY_CODE[code] ?? getErrorMessage(error);
  const detail = code === '' || MESSAGES_BY_CODE[code] === undefined ? reason : `${reason} (${code})`;
  const key = REASON_KEYS_BY_CODE[code];
  const why: TranslatableMessage | null = key === undefined || suffix !== '' ? null : { key, params: { file: name } };
  const message = `${name}: ${detail}`;
  return new UsageError('FileFailed', suffix === '' ? message : joinMessages('sentence', [message, suffix]), why);
}
