/**
 * Registers the binary formats that can be displayed as JSON but not edited. To add a format, implement a reader and
 * list it here.
 */

import { javaObjects } from './readers/java-objects.ts';
import { javaUtf } from './readers/java-utf.ts';
import { messagePack } from './readers/message-pack.ts';
import { bigEndian, littleEndian } from './readers/numbers.ts';
import { protobuf } from './readers/protobuf.ts';
import { jsonOf, type Reader } from './readers/reader.ts';
import { orNull } from './value-error.ts';

/** The first matching format wins, so the formats that most often match by accident are listed last. */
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

/** Larger values are not decoded, because decoding takes many times their size in memory. */
export const READ_BYTES_MAX = 2 * 1024 * 1024;

export interface Reading {
  readonly reader: ReaderName;
  /** The value as formatted JSON. Numbers keep all their digits. */
  readonly text: string;
}

/** Whether the bytes start with the magic number of a supported binary format. */
export const hasReaderMagic = (bytes: Uint8Array): boolean =>
  READER_NAMES.some((name) => READERS[name].hasMagic?.(bytes));

/**
 * Decodes a binary value with the requested reader, or with the first one that matches. Returns null if no reader can
 * decode it.
 */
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
