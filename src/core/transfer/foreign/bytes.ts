/** Limits the size of exports that must be held in memory, and decodes their text strictly. */

import { utf8Text } from '../../base/text.ts';
import { badExport } from '../format/layout.ts';

/** The maximum uncompressed size of an export that is loaded into memory, such as one from another tool. */
export const FOREIGN_BYTES_MAX = 128 * 1024 * 1024;

/**
 * Passes the chunks through unchanged.
 *
 * @throws UsageError BadExport if their total size exceeds `maxBytes`.
 */
export async function* bounded(
  chunks: AsyncIterable<Uint8Array>,
  bytesMax = FOREIGN_BYTES_MAX,
): AsyncGenerator<Uint8Array> {
  let length = 0;
  for await (const chunk of chunks) {
    length += chunk.length;
    if (length > bytesMax)
      throw badExport(
        0,
        `longer than ${bytesMax} bytes, the most that is read of another program's export, or of one that has to be sorted`,
      );
    yield chunk;
  }
}

/**
 * Decodes text from an export. `line` is the line number for the error message.
 *
 * @throws UsageError BadExport if the bytes are not valid UTF-8.
 */
export function exactText(bytes: Uint8Array, line: number): string {
  const text = utf8Text(bytes);
  if (text === null) throw badExport(line, 'not UTF-8');
  return text;
}
