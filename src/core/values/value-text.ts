/** What a value says, as text, for whoever shows or searches it. */

import { plainText } from './charsets/unicode.ts';
import { LAYERS } from './layers.ts';
import { openValue, type OpenedValue, type OpenOptions } from './open-value.ts';
import { READERS, readValue, type ReaderName } from './readers.ts';

export interface ValueText {
  readonly opened: OpenedValue;
  /** Null for bytes that nothing here can read. */
  readonly text: string | null;
  /** Where the text is JSON that a reader has made: it cannot be put back. */
  readonly reader: ReaderName | null;
  /** Of the layers and the reader, the outermost first. Empty for plain text. */
  readonly labels: readonly string[];
}

/** Takes the layers off and reads what is inside. Never throws. */
export function valueText(stored: Uint8Array, options: OpenOptions = {}): ValueText {
  const opened = openValue(stored, options);
  const labels = opened.layers.map(({ name }) => LAYERS[name].label);
  const text = plainText(opened.bytes);
  const reading = text === null && opened.stopped === null ? readValue(opened.bytes) : null;
  return reading === null
    ? { opened, text, reader: null, labels }
    : { opened, ...reading, labels: [...labels, READERS[reading.reader].label] };
}

/** Labels in one line: `gzip › JSON`. */
export const chainOf = (labels: readonly string[]): string => labels.join(' › ');
