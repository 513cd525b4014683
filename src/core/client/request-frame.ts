/** The frame of a request: length, header with the xid left open, body. Refused when no server would take it. */

import { UsageError } from '../model/errors.ts';
import type { Codec } from '../wire/jute/codec.ts';
import { JuteWriter } from '../wire/jute/jute-writer.ts';

/**
 * Frames are written one behind the other on a page, and sent from there: memory of its own would cost a frame more than
 * its encoding. A page is never written over.
 */
const PAGE_BYTES = 16 * 1024;
/** With less room than this left, a new one is begun. */
const MARGIN_BYTES = 1_024;

let page = new JuteWriter(PAGE_BYTES);

/**
 * @param body null for a request without one
 * @param bytesMax the server's jute.maxbuffer; a payload of exactly this length is taken
 * @throws UsageError RequestTooLarge
 */
export function requestFrame<T>(
  code: number,
  body: Pick<Codec<T>, 'write'> | null,
  value: T,
  bytesMax: number,
): Uint8Array {
  const start = page.length;
  try {
    page.int(0);
    page.int(0);
    page.int(code);
    body?.write(page, value);
    const length = page.length - start - 4;
    if (length > bytesMax) {
      throw new UsageError(
        'RequestTooLarge',
        `the request has ${length} bytes; the server takes at most ${bytesMax} (jute.maxbuffer)`,
      );
    }
    page.intAt(start, length);
    // A page that had to grow may be twice as large as what stands on it.
    return page.length > PAGE_BYTES ? page.viewFrom(start).slice() : page.viewFrom(start);
  } finally {
    if (page.length > PAGE_BYTES - MARGIN_BYTES) page = new JuteWriter(PAGE_BYTES);
  }
}
