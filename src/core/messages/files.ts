/** Messages about file system errors. They omit the file name, which the caller adds. */

import { defineMessages } from '../base/keyed-message.ts';

export const fileMessages = defineMessages('file', {
  withCode: '{cause} ({code})',
  atLine: 'line {line}: {problem}',
  diskFull: 'no space left on the disk',
  quotaExceeded: 'disk quota exceeded',
  tooLargeForSystem: 'file too large',
  denied: 'permission denied',
  readOnly: 'the file system is read-only',
  notFound: 'no such file or folder',
  parentNotFolder: 'part of the path is not a folder',
  isFolder: 'expected a file, but found a folder',
  notRegular: 'not a regular file',
  ioError: 'disk I/O error',
  tooManyOpen: 'too many open files',
  exceedsLimit: 'the file exceeds the limit of {max} bytes',
  notUtf8: 'the text is not valid UTF-8. Save the file as UTF-8',
  hasNul: 'the text has a NUL character, as binary data and UTF-16 do. Save the file as UTF-8 without NULs',
  gzip: 'the file is compressed with gzip. Decompress it first',
  base64:
    'the file is encoded as base64, like a value in a Kubernetes secret. Decode it first, for example with base64 -d',
  reencoded:
    'the file was re-encoded as text, as the > and | operators of PowerShell do, and cannot be repaired. Copy it again in binary mode, for example with scp or kubectl cp',
});
