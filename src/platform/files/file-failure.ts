/** What the system says of a file that does not do, for people. */

import { errorMessage, systemCode } from '../../core/base/thrown.ts';
import { UsageError, type Reason } from '../../core/model/errors.ts';

const REASONS: Readonly<Record<string, string>> = {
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

/** What is no fault of the disk: another file is to be chosen, or its rights are to be changed. */
const OF_THE_NAME: Readonly<Record<string, string>> = {
  ENOENT: 'reason.file.missing',
  ELOOP: 'reason.file.missing',
  ENOTDIR: 'reason.file.path',
  EISDIR: 'reason.file.folder',
  EACCES: 'reason.file.right',
  EPERM: 'reason.file.right',
};

/**
 * A failure of the system as FileFailed; one of our own errors as it is.
 *
 * @param name the file as a person would name it
 * @param left what is left of the work, one clause; empty for nothing
 */
export function fileFailure(name: string, error: unknown, left = ''): UsageError {
  if (error instanceof UsageError) return error;
  const code = systemCode(error);
  const reason = REASONS[code] ?? errorMessage(error);
  const detail = code === '' || REASONS[code] === undefined ? reason : `${reason} (${code})`;
  const key = OF_THE_NAME[code];
  const why: Reason | null = key === undefined || left !== '' ? null : { key, params: { file: name } };
  return new UsageError('FileFailed', `${name}: ${detail}${left === '' ? '' : `; ${left}`}`, why);
}
