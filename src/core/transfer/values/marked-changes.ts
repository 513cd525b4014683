/** Finds the marked settings that a write changes or may change. */

import { ANY_KEY, findLastName, relateKeys, type IgnoredField } from '../../model/ignored-fields.ts';
import type { ListedSetting, MarkedChange } from '../../model/value-details.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';

/** A text is null if its value cannot be decoded. */
function mayContain(texts: readonly (string | null)[], { key }: IgnoredField): boolean {
  const name = findLastName(key).toLowerCase();
  return texts.some((text) => text === null || text.toLowerCase().includes(name));
}

export function findMarkedSettings(marks: readonly IgnoredField[], settings: readonly ListedSetting[]): MarkedChange[] {
  return settings.flatMap((setting): MarkedChange[] => {
    const { key, a, b } = setting.unmasked ?? setting;
    const settingId = setting.id;
    if (marks.some((mark) => relateKeys(mark.key, key) === 'covers')) return [{ key: setting.key, settingId }];

    // A list in another order, or a map that only one side has, is one setting with the marked one inside.
    return marks
      .filter((mark) => relateKeys(mark.key, key) === 'inside' && mayContain([a ?? '', b ?? ''], mark))
      .map((mark) => ({ key: mark.key, settingId, isUncertain: true }));
  });
}

/**
 * Judges values that cannot be listed by setting. Where each setting is a znode, `db/password` is the setting
 * `db.password`, although its value names no key.
 *
 * @param isOpaque Whether only a custom format can decode them.
 */
export function findMarksInValues(
  marks: readonly IgnoredField[],
  absolutePaths: readonly string[],
  values: readonly (Uint8Array | null | undefined)[],
  isOpaque: boolean,
): MarkedChange[] {
  if (marks.some(({ key }) => key === ANY_KEY)) return [{ key: ANY_KEY }];

  const dottedPaths = absolutePaths.map((path) => path.replaceAll('/', '.'));
  const named = marks.find(({ key }) => dottedPaths.some((path) => path.endsWith(`.${key}`)));
  if (named !== undefined && values.some((data) => data?.length)) return [{ key: named.key }];

  const texts = values
    .filter((data): data is Uint8Array => data != null && data.length > 0)
    .map((data) => (isOpaque ? null : (decodeValueForTextEditing(data)?.text ?? null)));
  const keys = new Set(marks.filter((mark) => mayContain(texts, mark)).map(({ key }) => key));
  return [...keys].map((key) => ({ key, isUncertain: true }));
}
