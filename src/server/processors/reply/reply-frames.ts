/** Frames that go to clients. */

import type { Codec } from '../../../core/wire/jute/codec.ts';
import { JuteWriter } from '../../../core/wire/jute/jute-writer.ts';
import { Xid } from '../../../core/wire/records/headers.ts';

const HEADER_BYTES = 20;
const SCRATCH_BYTES = 64 * 1024;

let scratch = new JuteWriter(SCRATCH_BYTES);

/**
 * A reply with its length in front; no body when `codec` is null or there is an error. Nearly all replies are short,
 * and an array for each is what answering costs most: the bytes are good until the next call.
 */
export function replyFrame<T>(
  xid: number,
  zxid: bigint,
  err: number,
  codec: Pick<Codec<T>, 'write'> | null = null,
  body?: T,
): Uint8Array {
  const writer = scratch;
  writer.reset();
  writer.int(0);
  writer.int(xid);
  writer.long(zxid);
  writer.int(err);
  if (codec !== null && err === 0) codec.write(writer, body as T);
  writer.intAt(0, writer.length - 4);
  // A writer that has grown is let go, so that one large reply does not hold its memory for ever.
  if (writer.length > SCRATCH_BYTES) scratch = new JuteWriter(SCRATCH_BYTES);
  return writer.finish();
}

/** KeeperState.SyncConnected: what the server always says. */
const SYNC_CONNECTED = 3;

/** A watch event. @param zxid of the transaction that caused it; -1: none did (NIOServerCnxn.process) */
export function eventFrame(type: number, path: string, zxid: bigint): Uint8Array {
  const writer = new JuteWriter(HEADER_BYTES + 12 + path.length * 2);
  writer.int(0);
  writer.int(Xid.NOTIFICATION);
  writer.long(zxid);
  writer.int(0);
  writer.int(type);
  writer.int(SYNC_CONNECTED);
  writer.ustring(path);
  writer.intAt(0, writer.length - 4);
  return writer.finish();
}
