/** Encodes a request frame: the length, a header with a placeholder for the xid, and the body. */

import { clientMessages } from '../messages/client.ts';
import { UsageError } from '../model/errors.ts';
import type { JuteCodec } from '../wire/jute/codec.ts';
import { JuteWriter } from '../wire/jute/jute-writer.ts';

/**
 * The size of the shared buffer (page) that request frames are written into, one after another. Sharing is faster than
 * allocating a buffer for each frame. A full page is replaced and never overwritten.
 */
const PAGE_BYTES = 16 * 1024;
/** A new page is allocated when the current one has less free space than this. */
const MIN_FREE_BYTES = 1_024;

let page = new JuteWriter(PAGE_BYTES);

/**
 * @param body The encoder of the request body, or null if the request has none.
 * @param maxBytes The server's jute.maxbuffer. A payload of exactly this length is allowed.
 * @throws UsageError (RequestTooLarge) if the payload is longer.
 */
export function encodeRequestFrame<T>(
  code: number,
  body: Pick<JuteCodec<T>, 'write'> | null,
  value: T,
  maxBytes: number,
): Uint8Array {
  const start = page.length;
  try {
    page.int(0);
    page.int(0);
    page.int(code);
    body?.write(page, value);
    const length = page.length - start - 4;
    if (length > maxBytes) {
      throw new UsageError('RequestTooLarge', clientMessages.requestTooLarge({ bytes: length, max: maxBytes }));
    }
    page.intAt(start, length);
    // If the shared buffer had to grow for this frame, it may now be twice as large as its contents. Return a copy in
    // that case, so that the frame does not keep the large buffer in memory.
    return page.length > PAGE_BYTES ? page.viewFrom(start).slice() : page.viewFrom(start);
  } finally {
    if (page.length > PAGE_BYTES - MIN_FREE_BYTES) page = new JuteWriter(PAGE_BYTES);
  }
}
