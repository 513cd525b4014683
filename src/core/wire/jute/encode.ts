/** Converts single values to and from byte arrays with a Jute codec. */

import { WireError } from '../../model/errors.ts';
import type { JuteCodec } from './codec.ts';
import { JuteReader } from './jute-reader.ts';
import { JuteWriter } from './jute-writer.ts';

export function encodeJute<T>(codec: JuteCodec<T>, value: T): Uint8Array {
  const writer = new JuteWriter();
  codec.write(writer, value);
  return writer.finish();
}

/**
 * Decodes a value that must occupy the whole array.
 *
 * @throws WireError if the bytes are invalid or if bytes are left over.
 */
export function decodeJute<T>(codec: JuteCodec<T>, bytes: Uint8Array): T {
  const reader = new JuteReader(bytes);
  const value = codec.read(reader);
  if (reader.remaining > 0) throw new WireError(`${reader.remaining} unexpected bytes after ${codec.name}`);
  return value;
}
