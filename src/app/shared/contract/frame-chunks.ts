/**
 * Sends the large byte arrays of an RPC response through Electron's IPC in chunks. Electron copies a message several
 * times on its way to the page. For the names of a million children, each copy would allocate 18 MB, and the page could
 * not draw a frame until the last copy was complete.
 */

/** A smaller byte array stays in its response. This includes the data of a znode with the default jute.maxbuffer. */
const MIN_CHUNKED_BYTES = 1024 * 1024;
const CHUNK_BYTES = 256 * 1024;

/** A part of the byte array that belongs in the field `field` of the next response's value. */
interface ChunkFrame {
  readonly t: 'chunk';
  readonly field: string;
  readonly totalBytes: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/** A birpc frame. Only the response to a successful call has a value. */
interface ResponseFrame {
  readonly r?: { readonly value?: unknown };
}

const isChunkFrame = (frame: unknown): frame is ChunkFrame => (frame as Partial<ChunkFrame> | null)?.t === 'chunk';

function getResponseFields(frame: unknown): Record<string, unknown> | null {
  const value = (frame as ResponseFrame | null)?.r?.value;
  const isRecord = typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
  return isRecord ? (value as Record<string, unknown>) : null;
}

/**
 * Sends a frame, preceded by the chunks of its large byte arrays. No other frame can come between them.
 *
 * @param send Must copy the frame before it returns, because the chunks share one buffer.
 */
export function sendFrameInChunks(frame: unknown, send: (frame: unknown) => void): void {
  const fields = Object.entries(getResponseFields(frame) ?? {});
  const isLarge = (entry: [string, unknown]): entry is [string, Uint8Array] =>
    entry[1] instanceof Uint8Array && entry[1].length >= MIN_CHUNKED_BYTES;
  if (!fields.some(isLarge)) return send(frame);
  // A structured clone of a view would copy the view's whole buffer.
  const buffer = new Uint8Array(CHUNK_BYTES);
  for (const [field, whole] of fields.filter(isLarge)) {
    for (let offset = 0; offset < whole.length; offset += CHUNK_BYTES) {
      const part = whole.subarray(offset, offset + CHUNK_BYTES);
      buffer.set(part);
      const bytes = buffer.subarray(0, part.length);
      send({ t: 'chunk', field, totalBytes: whole.length, offset, bytes } satisfies ChunkFrame);
    }
  }
  const response = frame as ResponseFrame;
  send({ ...response, r: { ...response.r, value: Object.fromEntries(fields.filter((entry) => !isLarge(entry))) } });
}

/**
 * Frees the memory of a chunk, and ignores any other frame. Left to the garbage collector, the copies of the chunks
 * would trigger a full collection in the middle of the transfer.
 */
export function releaseChunk(frame: unknown): void {
  if (isChunkFrame(frame)) (frame.bytes.buffer as ArrayBuffer).transfer(0);
}

/** Returns a function that receives what `sendFrameInChunks` sends, and passes each complete frame to `deliver`. */
export function createFrameAssembler(deliver: (frame: unknown) => void): (frame: unknown) => void {
  const arrays = new Map<string, Uint8Array>();
  return (frame) => {
    if (isChunkFrame(frame)) {
      if (frame.offset === 0) arrays.set(frame.field, new Uint8Array(frame.totalBytes));
      // A page that has just loaded can receive the last chunks that were meant for the previous page.
      arrays.get(frame.field)?.set(frame.bytes, frame.offset);
      return releaseChunk(frame);
    }
    if (arrays.size > 0) Object.assign(getResponseFields(frame) ?? {}, Object.fromEntries(arrays));
    arrays.clear();
    deliver(frame);
  };
}
