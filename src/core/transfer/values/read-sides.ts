/** Reads the two values of a znode for the protections. */

import { listKeyNames, relaxSpelling, splitKey } from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { decodeValueForTextEditing } from '../../values/editable-text.ts';
import { listAllFields, type Field } from '../../values/fields/model.ts';
import { readSettings } from '../../values/fields/read-settings.ts';
import type { NodeRecord } from '../record.ts';
import { chooseSyntaxName } from './copy-settings.ts';
import type { ComparedValues } from './ports.ts';

export interface ValueSide {
  /** It is empty without a znode, and null if the value cannot be decoded. */
  readonly text: string | null;
  /** It is empty if the text has no settings. */
  readonly documents: readonly Field[];
}

export const decodeText = (record: NodeRecord | null): string | null =>
  record?.data?.length ? (decodeValueForTextEditing(record.data)?.text ?? null) : '';

export function* readSide(text: string | null, absolutePaths: readonly string[]): TimeSlicedTask<ValueSide> {
  const settings = text ? yield* readSettings(text, chooseSyntaxName(absolutePaths)) : 'unparsable';
  return { text, documents: typeof settings === 'string' ? [] : settings.documents };
}

export function* readSides({ a, b, absolutePaths }: ComparedValues): TimeSlicedTask<readonly [ValueSide, ValueSide]> {
  return [yield* readSide(decodeText(a), absolutePaths), yield* readSide(decodeText(b), absolutePaths)];
}

/** An alias may repeat a setting under another key. */
export const isFullyRead = ({ documents }: ValueSide): boolean =>
  documents.length > 0 && listAllFields(documents).every(({ kind }) => kind !== 'alias');

/** Matches text that can have a group of keys, unlike a host or a URL. */
const STRUCTURED_TEXT = /[<{\n]|^[\w.-]+=/;
/** Without its dashes, `prod-b` would contain a name as short as `db`. */
const MIN_RELAXED_LENGTH = 4;

/** Returns a test of whether a text has the last name of a key, in any spelling. An undecodable one may have it. */
export function createNameTest(texts: readonly (string | null)[]): (key: string) => boolean {
  if (texts.includes(null)) return () => true;

  const forms = texts.flatMap((text) =>
    text ? { lower: text.trim().toLowerCase(), relaxed: relaxSpelling(text) } : [],
  );
  return (key) => {
    const name = (listKeyNames(key).at(-1) ?? '').toLowerCase();
    const relaxedName = relaxSpelling(name);
    const isGroup = name !== '' && splitKey(key).at(-1)?.kind === 'any';
    return forms
      .filter(({ lower }) => !isGroup || STRUCTURED_TEXT.test(lower))
      .some(
        ({ lower, relaxed }) =>
          lower.includes(name) || (relaxedName.length >= MIN_RELAXED_LENGTH && relaxed.includes(relaxedName)),
      );
  };
}
