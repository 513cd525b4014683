/** The bytes of a foreign export: bounded, since its nodes are held in memory, and text where they have to be. */

import { utf8Text } from '../../base/text.ts';
import { badExport } from '../format/layout.ts';

/** The longest foreign export that is read, bytes, unpacked. */
export const FOREIGN_BYTES_MAX = 128 * 1024 * 1024;

/** The same chunks. @throws UsageError BadExport when they are too many; what `chunks` throws */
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

/** What stands in a line, or begins there. @throws UsageError BadExport when it is no UTF-8 */
export function exactText(bytes: Uint8Array, line: number): string {
  const text = utf8Text(bytes);
  if (text === null) throw badExport(line, 'not UTF-8');
  return text;
}
