/** The table of readers: binary formats that are shown as JSON and not written. Another one is a file and a row here. */

import { javaObjects } from './readers/java-objects.ts';
import { javaUtf } from './readers/java-utf.ts';
import { messagePack } from './readers/message-pack.ts';
import { bigEndian, littleEndian } from './readers/numbers.ts';
import { protobuf } from './readers/protobuf.ts';
import { jsonOf, type Reader } from './readers/reader.ts';
import { orNull } from './value-error.ts';

/** The first that fits is taken: those that fit by chance most often stand last. */
export const READERS = {
  java: javaObjects,
  'java-utf': javaUtf,
  number: bigEndian,
  'number-le': littleEndian,
  msgpack: messagePack,
  protobuf,
} as const satisfies Readonly<Record<string, Reader>>;

export type ReaderName = keyof typeof READERS;
export const READER_NAMES = Object.keys(READERS) as readonly ReaderName[];

/** A reading takes many times the memory of its bytes. */
export const READ_BYTES_MAX = 2 * 1024 * 1024;

export interface Reading {
  readonly reader: ReaderName;
  /** JSON, laid out. Numbers have all their digits. */
  readonly text: string;
}

/** Whether the bytes name their format themselves. */
export const hasReaderMagic = (bytes: Uint8Array): boolean =>
  READER_NAMES.some((name) => READERS[name].hasMagic?.(bytes));

/** Reads bytes that are no text, by the chosen reader or the first that fits. Null when none can. */
export function readValue(bytes: Uint8Array, chosen?: ReaderName): Reading | null {
  if (bytes.length > READ_BYTES_MAX) return null;
  const fitting = (how: 'hasMagic' | 'mayBe'): ReaderName[] =>
    READER_NAMES.filter((name) => READERS[name][how]?.(bytes));
  for (const reader of chosen === undefined ? [...fitting('hasMagic'), ...fitting('mayBe')] : [chosen]) {
    const text = orNull(() => jsonOf(READERS[reader].read(bytes)));
    if (text !== null) return { reader, text };
  }
  return null;
}
