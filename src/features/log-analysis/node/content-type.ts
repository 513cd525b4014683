/** Tells from its first bytes what an input contains. File names are not reliable after rotation or download. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { fileMessages } from '#core/messages/files.ts';
import { isSkippableFrame } from '#core/values/compression/skippable-frames.ts';
import { explainFileConversion, UNMARKED_UTF16_START } from '#core/values/file-conversion.ts';
import { readByteOrderMark } from '#core/values/text-file.ts';
import { detectFileTypeFromBytes } from '#platform/files/file-content.ts';
import { logInputErrors } from '../contract/input-errors.ts';
import { ZSTD_MAGIC } from './decompress.ts';

export type LogContentType = 'gzip' | 'zstd' | 'tar' | 'zip' | 'utf-16le' | 'utf-16be' | 'text';

const UNSUPPORTED_FORMATS = [
  ['xz', /^\xfd7zXZ\0/],
  ['bzip2', /^BZh\d(?:1AY&SY|\x17rE8P)/],
  ['7z', /^7z\xbc\xaf/],
  ['RAR', /^Rar!\x1a/],
  ['LZ4', /^\x04\x22\x4d\x18/],
] as const;

/** In random bytes, one in ten is a control character. */
const MAX_CONTROL_SHARE = 0.03;

function isBinary(head: string): boolean {
  // Rotation with copytruncate leaves a run of NUL bytes at the start of a text file.
  const content = head.replaceAll('\0', '');
  const controls = content.match(/[\x01-\x07\x0e-\x1a\x1c-\x1f]/g)?.length ?? 0;
  return controls > MAX_CONTROL_SHARE * content.length && !/\d\d:\d\d:\d\d[.,]\d{3}/.test(content);
}

/** Returns the type, or a message that says why the input cannot be read. */
export function detectLogContent(name: string, bytes: Buffer): LogContentType | KeyedMessage {
  const head = bytes.toString('latin1');
  if (head.startsWith('\x1f\x8b')) return 'gzip';
  if (head.startsWith(ZSTD_MAGIC) || isSkippableFrame(bytes)) return 'zstd';

  const cause = explainFileConversion(bytes);
  if (cause !== null) return logInputErrors.converted({ name, cause });
  const { kind } = detectFileTypeFromBytes(bytes);
  if (kind === 'tar' || kind === 'zip') return kind;
  if (kind === 'log' || kind === 'snapshot') return logInputErrors.dataFile({ name });

  const format = UNSUPPORTED_FORMATS.find(([, magic]) => magic.test(head))?.[0];
  if (format !== undefined) return logInputErrors.unsupportedCompression({ name, format });
  if (head.startsWith('LPKSHHRH')) return logInputErrors.journalFile({ name });

  const encoding = readByteOrderMark(bytes) ?? 'utf-8';
  if (encoding !== 'utf-8') return encoding;
  if (UNMARKED_UTF16_START.test(head)) return logInputErrors.converted({ name, cause: fileMessages.hasNul() });
  return isBinary(head) ? logInputErrors.binary({ name }) : 'text';
}
