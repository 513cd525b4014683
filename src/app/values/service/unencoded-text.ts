/** Recognizes plain text that is about to be stored on the path of a custom format, for `set` and for imports. */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { UsageError } from '#core/model/errors.ts';
import { tryDecodePlainText } from '#core/values/charsets/unicode.ts';
import { decodeValueLayers } from '#core/values/decode-value.ts';
import { decodeWithFormat, type FormatContext } from './format-codec.ts';

const PLAIN_TEXT_SAMPLE = 'This text is not encoded!';

/** Whether the data is text in UTF-8 or UTF-16, as a user or an editor writes it. */
export const isUnencodedText = (data: Uint8Array): boolean =>
  tryDecodePlainText(data) !== null || decodeValueLayers(data).layers[0]?.name.startsWith('utf-16') === true;

/** Resolves to null if the decoder fails. */
export const tryDecode = (context: FormatContext, data: Uint8Array): Promise<Uint8Array | null> =>
  decodeWithFormat(context, data).catch((error: unknown) => {
    if (error instanceof UsageError) return null;
    throw error;
  });

/**
 * Whether text is in the format already, as Base64 ciphertext is. A decoder that accepts any input proves nothing, and
 * neither does a binary result, because many words are valid Base64.
 */
export async function isEncodedText(context: FormatContext, data: Uint8Array): Promise<boolean> {
  const decoded = await tryDecode(context, data);
  if (decoded === null || decoded.length === 0 || !isUnencodedText(decoded)) return false;
  return (await tryDecode(context, encodeUtf8(PLAIN_TEXT_SAMPLE))) === null;
}
