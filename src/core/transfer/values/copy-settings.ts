/** Copies selected settings into a stored value, which keeps its other bytes, its encoding and its compression. */

import { escapeNonAscii } from '../../model/report-json.ts';
import { decodeValueLayers, findNonReproducibleLayers } from '../../values/decode-value.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';
import { copySettings } from '../../values/fields/diff-settings.ts';
import { guessFieldSyntax } from '../../values/fields/guess-syntax.ts';
import { VALUE_LAYER_CODECS } from '../../values/layers.ts';
import { isPropertiesName } from '../../values/properties-text.ts';
import { catchValueError, ValueError } from '../../values/value-error.ts';
import type { SettingsCopier, SettingsToCopy } from './ports.ts';

/** Two compared roots can have different names. The result must not depend on the direction of a copy. */
export const chooseSyntaxName = (absolutePaths: readonly string[]): string =>
  absolutePaths.find(isPropertiesName) ?? '';

const listEncodings = (data: Uint8Array) =>
  decodeValueLayers(data).layers.filter(({ name }) => VALUE_LAYER_CODECS[name].kind !== 'packing');

/** Whether encoding the text again would change the bytes of characters that were not edited. */
const hasInexactEncoding = (data: Uint8Array): boolean =>
  findNonReproducibleLayers({ layers: listEncodings(data) }).length > 0;

/** Escapes the characters outside ASCII in properties. A backslash before one has no meaning, and is dropped. */
const escapeProperties = (text: string): string =>
  text.replace(/\\[\0-\x7f]|\\?([^\0-\x7f])/g, (match, character?: string) =>
    character === undefined ? match : escapeNonAscii(character),
  );

type TextEdit = (source: string, target: string, name: string) => ReturnType<typeof copySettings>;

export const copyStoredSettings: SettingsCopier = function* ({ ids, ...values }) {
  if (ids.length === 0) return { data: values.target };
  return yield* editStoredSettings(values, (source, target, name) => copySettings(source, target, ids, name));
};

/** Returns the target's data after an edit of its text, which takes settings from the source's. */
export function* editStoredSettings(
  { source, target, absolutePaths }: Omit<SettingsToCopy, 'ids'>,
  edit: TextEdit,
): ReturnType<SettingsCopier> {
  const from = source && decodeValueForTextEditing(source);
  const to = target && decodeValueForTextEditing(target);
  if (source === null || target === null || from === null || to === null) return { reason: 'settingsUnreadable' };

  // A target in ASCII would get the `é` of a Latin-1 source as UTF-8, which Java reads as `Ã©`.
  const name = chooseSyntaxName(absolutePaths);
  const losesEncoding = listEncodings(source).length > 0 && listEncodings(target).length === 0;
  const needsEscapes = losesEncoding && guessFieldSyntax(from.text, name) === 'properties';

  const copied = yield* edit(needsEscapes ? escapeProperties(from.text) : from.text, to.text, name);
  if ('isComparable' in copied) return { reason: 'settingsUnreadable' };
  if ('text' in copied && copied.text === to.text) return { data: target };
  if ('reason' in copied || hasInexactEncoding(target)) return { reason: 'settingsUnwritable' };

  const data = catchValueError(() => to.encode(copied.text));
  return data instanceof ValueError ? { reason: 'settingsUnwritable' } : { data };
}
