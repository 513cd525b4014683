/** Converts a stored value to text for display and search. */

import { tryDecodePlainText } from './charsets/unicode.ts';
import { VALUE_LAYER_CODECS } from './layers.ts';
import { decodeValueLayers, type DecodedValue, type DecodeValueOptions } from './decode-value.ts';
import { BINARY_FORMAT_READERS, decodeBinaryValueAsJson, type BinaryFormatName } from './readers.ts';

export interface DecodedValueText {
  readonly opened: DecodedValue;
  /** The value as text, or null if it is binary and no reader can decode it. */
  readonly text: string | null;
  /**
   * The binary format that was decoded to produce the text, or null if there is none. Text from a binary format cannot
   * be written back to the znode.
   */
  readonly reader: BinaryFormatName | null;
  /**
   * The display names of the decoded encoding layers, outermost first, followed by the binary format if there is one.
   * Empty for plain text.
   */
  readonly labels: readonly string[];
}

/** Decodes a value's layers and converts the content to text. Never throws. */
export function decodeValueAsText(stored: Uint8Array, { layers, bytesMax }: DecodeValueOptions = {}): DecodedValueText {
  const storedText = tryDecodePlainText(stored);
  const opened = decodeValueLayers(stored, { layers, bytesMax, isText: storedText !== null });
  const labels = opened.layers.map(({ name }) => VALUE_LAYER_CODECS[name].label);
  const text = opened.bytes === stored ? storedText : tryDecodePlainText(opened.bytes);
  const binary = text === null && opened.stopped === null ? decodeBinaryValueAsJson(opened.bytes) : null;
  return binary === null
    ? { opened, text, reader: null, labels }
    : { opened, ...binary, labels: [...labels, BINARY_FORMAT_READERS[binary.reader].label] };
}

/** Joins layer labels for display, as in `gzip › JSON`. */
export const formatLayerChain = (labels: readonly string[]): string => labels.join(' › ');
