/** Converts a stored value to text for display and search. */

import { plainText } from './charsets/unicode.ts';
import { LAYERS } from './layers.ts';
import { openValue, type OpenedValue, type OpenOptions } from './open-value.ts';
import { READERS, readValue, type ReaderName } from './readers.ts';

export interface ValueText {
  readonly opened: OpenedValue;
  /** Null if the value is binary and no reader can decode it. */
  readonly text: string | null;
  /** The binary format reader that produced the text, if any. Such text cannot be written back. */
  readonly reader: ReaderName | null;
  /** The labels of the layers and the reader, outermost first. Empty for plain text. */
  readonly labels: readonly string[];
}

/** Decodes a value's layers and converts the content to text. Never throws. */
export function valueText(stored: Uint8Array, options: OpenOptions = {}): ValueText {
  const opened = openValue(stored, options);
  const labels = opened.layers.map(({ name }) => LAYERS[name].label);
  const text = plainText(opened.bytes);
  const reading = text === null && opened.stopped === null ? readValue(opened.bytes) : null;
  return reading === null
    ? { opened, text, reader: null, labels }
    : { opened, ...reading, labels: [...labels, READERS[reading.reader].label] };
}

/** Joins layer labels for display, as in `gzip › JSON`. */
export const chainOf = (labels: readonly string[]): string => labels.join(' › ');
