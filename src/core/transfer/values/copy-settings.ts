/** Copies selected settings into a stored value, which keeps its other bytes, its encoding and its compression. */

import { decodeValueLayers, findNonReproducibleLayers } from '../../values/decode-value.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';
import { copySettings } from '../../values/fields/diff-settings.ts';
import { VALUE_LAYER_CODECS } from '../../values/layers.ts';
import { isPropertiesName } from '../../values/properties-text.ts';
import { catchValueError, ValueError } from '../../values/value-error.ts';
import type { SettingsCopier } from './ports.ts';

/** Two compared roots can have different names. The result must not depend on the direction of a copy. */
export const chooseSyntaxName = (absolutePaths: readonly string[]): string =>
  absolutePaths.find(isPropertiesName) ?? '';

/** Whether encoding the text again would change the bytes of characters that were not edited. */
function hasInexactEncoding(data: Uint8Array): boolean {
  const layers = decodeValueLayers(data).layers.filter(({ name }) => VALUE_LAYER_CODECS[name].kind !== 'packing');
  return findNonReproducibleLayers({ layers }).length > 0;
}

export const copyStoredSettings: SettingsCopier = function* ({ source, target, ids, absolutePaths }) {
  if (ids.length === 0) return { data: target };

  const from = source && decodeValueForTextEditing(source);
  const to = target && decodeValueForTextEditing(target);
  if (target === null || from === null || to === null) return { reason: 'settingsUnreadable' };

  const copied = yield* copySettings(from.text, to.text, ids, chooseSyntaxName(absolutePaths));
  if ('isComparable' in copied) return { reason: 'settingsUnreadable' };
  if ('text' in copied && copied.text === to.text) return { data: target };
  if ('reason' in copied || hasInexactEncoding(target)) return { reason: 'settingsUnwritable' };

  const data = catchValueError(() => to.encode(copied.text));
  return data instanceof ValueError ? { reason: 'settingsUnwritable' } : { data };
};
