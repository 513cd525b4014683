/**
 * Compresses the entries of an operation. Those that are saved together become one line of its file, such as
 * `z250:H4sI…` for 250 entries. A few small entries stay plain lines.
 */

import type { TextCompressor } from '../../shared/service/ports.ts';
import { dropChecksum } from './journal-entry.ts';

const BLOCK_PREFIX = /^z(\d{1,7}):/;
/** In characters before compression. A block may exceed the maximum by one entry. */
const BLOCK_LENGTH = { min: 2_048, max: 1024 * 1024 };

export const isPackedLine = (line: string): boolean => BLOCK_PREFIX.test(line);

/** @param lines They must be undamaged, because the checksum of the block replaces their own. */
export async function packLines(lines: readonly string[], compressor: TextCompressor | undefined): Promise<string[]> {
  const packed: string[] = [];
  let start = 0;
  let length = 0;
  for (const [at, line] of lines.entries()) {
    length += line.length;
    if (length < BLOCK_LENGTH.max && at < lines.length - 1) continue;

    const block = lines.slice(start, at + 1);
    if (compressor === undefined || length < BLOCK_LENGTH.min) packed.push(...block);
    else packed.push(`z${block.length}:${await compressor.compress(block.map(dropChecksum).join('\n'))}`);
    start = at + 1;
    length = 0;
  }
  return packed;
}

/** A damaged block yields an empty line for each of its entries, so that the later ones keep their indexes. */
export async function* unpackLines(
  stored: AsyncIterable<string>,
  compressor: TextCompressor | undefined,
): AsyncGenerator<string> {
  for await (const line of stored) {
    const match = BLOCK_PREFIX.exec(line);
    if (match === null) {
      yield line;
      continue;
    }
    const text = await compressor?.decompress(line.slice(match[0].length));
    yield* text?.split('\n') ?? Array.from({ length: Number(match[1]) }, () => '');
  }
}
