/** Decodes the values of watch events for display, and masks their secrets. */

import { decodeValueLayers } from '#core/values/decode-value.ts';
import type { MaskableText } from '#core/values/maskable-text.ts';
import { findHiddenSpans, type HiddenSecrets } from '../../values/view/hidden-secrets.ts';
import { decodeValueAsText } from '#core/values/value-text.ts';

/** A compressed value that expands beyond this size is treated as binary. */
const MAX_DECODED_BYTES = 256 * 1024;

/** Which parts of a value are masked: none, the secrets that are detected in any text or at a path, or all of it. */
export type MaskingMode = 'none' | 'detected' | `detected:${string}` | 'all';

/** Decodes layers such as gzip and base64. Returns null for a binary value. */
export const decodeWatchedValue = (data: Uint8Array): string | null =>
  data.length === 0 ? '' : decodeValueAsText(data, { bytesMax: MAX_DECODED_BYTES }).text;

/** Returns the name of the format, such as gzip, that a value starts with but does not conform to. Otherwise null. */
export function findDamagedFormat(data: Uint8Array): string | null {
  const { stopped } = decodeValueLayers(data, { bytesMax: MAX_DECODED_BYTES });
  return stopped?.fault === 'malformed' ? stopped.form : null;
}

const toHiddenSecrets = (mode: MaskingMode): HiddenSecrets | null =>
  mode === 'none' ? null : { isWholeValue: mode === 'all', path: mode.slice('detected:'.length) };

export const toMaskableText = (text: string, mode: MaskingMode): MaskableText => ({
  text,
  secrets: findHiddenSpans(text, toHiddenSecrets(mode)),
});
