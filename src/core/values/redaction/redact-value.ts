/** Replaces what the window masks in a znode's data, and keeps its compression and encoding. */

import { EMPTY_BYTES } from '../../base/bytes.ts';
import { encodeUtf8 } from '../../base/utf8.ts';
import { toEditableText } from '../editable-text.ts';
import { decodeValueLayers } from '../decode-value.ts';
import { isNeverSecret } from '../readable-settings.ts';
import { detectTextKind } from '../text-kind.ts';
import { returnNullOnValueError } from '../value-error.ts';
import { isSecretValue, type ZnodeSiblings } from '../znode-secrets.ts';
import { PLACEHOLDER } from './placeholder.ts';
import { redactText } from './redact-text.ts';

export interface RedactedValue {
  readonly data: Uint8Array;
  /** A value is emptied if it cannot be searched, or if no placeholder leaves it valid. */
  readonly outcome: 'unchanged' | 'replaced' | 'emptied';
}

const EMPTIED: RedactedValue = { data: EMPTY_BYTES, outcome: 'emptied' };

/**
 * @param path The znode's absolute path.
 * @param isSecret Whether the whole value is a secret, because a custom lens says so.
 */
export function redactValue(
  path: string,
  data: Uint8Array,
  isSecret: boolean,
  siblings?: ZnodeSiblings,
): RedactedValue {
  if (data.length === 0) return { data, outcome: 'unchanged' };

  // Base64 around a damaged or oversized layer is text, but hides what is inside.
  const opened = decodeValueLayers(data);
  const editable = opened.stopped === null ? toEditableText(opened) : null;
  if (editable === null) return EMPTIED;

  const { text, encode } = editable;
  const redacted = isSecret || isSecretValue(path, text, siblings) ? redactWholeText(text) : redactText(text, path);
  if (redacted === null) return EMPTIED;
  if (redacted === text) return { data, outcome: 'unchanged' };

  // A binary integer cannot hold the placeholder.
  return { data: returnNullOnValueError(() => encode(redacted)) ?? encodeUtf8(redacted), outcome: 'replaced' };
}

/** Whether a value of a redacted export may differ from its original. An empty value may have been emptied. */
export function mayLackSecrets(data: Uint8Array | null): boolean {
  if (data === null) return false;
  if (data.length === 0) return true;

  return toEditableText(decodeValueLayers(data))?.text.includes(PLACEHOLDER) ?? true;
}

/** The bare placeholder is valid as YAML and as properties. */
function redactWholeText(text: string): string {
  if (text.trim() === '' || isNeverSecret(text)) return text;

  const kind = detectTextKind(text);
  if (kind === 'json') return `"${PLACEHOLDER}"`;
  return kind === 'xml' ? `<${PLACEHOLDER}/>` : PLACEHOLDER;
}
