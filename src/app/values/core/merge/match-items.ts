/**
 * Recognises the items of a list after an edit. An item that was replaced by a similar one must not be taken for the
 * same item, or it would receive the other side's changes. So only a name, or all of its scalars, identify an item.
 */

import { isDocumentNameKey, ITEM_NAME_FIELDS } from '#core/values/fields/item-names.ts';
import { getFingerprint } from '#core/values/fields/meaning.ts';
import { listPathSteps, XML_CONTENT_KEY, type Field } from '#core/values/fields/model.ts';
import { mapSides, type Sides } from './conflict.ts';
import { findDoubledUnit } from './edits.ts';

const OWN_NAME = /^(?:id|name|key)$/;

type NamedScalar = readonly [key: string, value: string];

function readXmlContent(field: Field): readonly Field[] | null {
  const last = field.kind === 'map' ? field.entries.at(-1) : undefined;
  return last?.key === XML_CONTENT_KEY && last.value.kind === 'list' ? last.value.items : null;
}

export const isXmlElement = (field: Field): boolean => readXmlContent(field) !== null;

/** Lists the scalars directly in a map. Those of an XML element are its attributes and the children with only text. */
function listScalars(item: Field): NamedScalar[] {
  if (item.kind !== 'map') return [];
  const scalars: NamedScalar[] = [];

  for (const { key, value } of item.entries) {
    if (value.kind === 'scalar') scalars.push([key.replace(/^@/, ''), value.value]);
  }
  for (const child of readXmlContent(item) ?? []) {
    const [text, ...others] = readXmlContent(child) ?? [];
    if (text?.kind === 'scalar' && others.length === 0) scalars.push([child.tag ?? '', text.value]);
  }

  return scalars;
}

function listNestedScalars(field: Field): NamedScalar[] {
  if (field.kind === 'scalar') return [[listPathSteps(field.path).join('.'), field.value]];
  return field.kind === 'map' ? field.entries.flatMap(({ value }) => listNestedScalars(value)) : [];
}

const toLabel = (item: Field, scalars: readonly NamedScalar[]): string =>
  JSON.stringify([item.tag, scalars.toSorted()]);

/** Returns the name of an item or a document, or an empty string. */
function findItemName(item: Field): string {
  const isDocument = item.path.length === 0;
  if (isDocument) {
    const names = listNestedScalars(item).filter(([path]) => isDocumentNameKey(path));
    return toLabel(item, names);
  }

  const scalars = listScalars(item);
  for (const keys of ITEM_NAME_FIELDS) {
    const names = scalars.filter(([key]) => keys.includes(key));
    if (names.length > 0) return toLabel(item, names);
  }
  return '';
}

/**
 * Returns the tag of an XML element that may be a setting, such as `<database>`, or else an empty string. A setting is
 * known by its tag, so its `<host>` or `<name>` may change. An element is a list item instead if it has an attribute
 * such as `id`, or if it has a child such as `<id>` and no sibling with another tag.
 */
function findSettingTag(item: Field, isAmongOtherTags: boolean): string {
  if (item.kind !== 'map' || !isXmlElement(item)) return '';

  const hasNameAttribute = item.entries.some(({ key }) => OWN_NAME.test(key.slice(1)));
  const hasName = listScalars(item).some(([key]) => OWN_NAME.test(key));
  const isListItem = hasNameAttribute || (hasName && !isAmongOtherTags);
  return isListItem ? '' : (item.tag ?? '');
}

/** Returns the ways to name the items of a list, in each of its versions. */
function listNamings(base: readonly Field[]): ((item: Field) => string)[] {
  const isAmongOtherTags = base.some(({ tag }) => tag !== base[0]?.tag);
  return [findItemName, (item) => findSettingTag(item, isAmongOtherTags)];
}

/** The first scalar is often a name. That is too weak to identify an item, but enough to suspect a duplicate. */
function guessName(item: Field): string {
  const [first] = listScalars(item);
  return first === undefined || findItemName(item) !== '' ? '' : toLabel(item, [first]);
}

/** Whether the result has a name twice that neither side repeats. */
export function hasDoubledName(sides: Sides<readonly Field[]>, merged: readonly Field[]): boolean {
  return [...listNamings(sides[0]), guessName].some((toName) => {
    const listNames = (items: readonly Field[]) => items.map(toName).filter((name) => name !== '');
    return findDoubledUnit(mapSides(sides, listNames), listNames(merged)) !== undefined;
  });
}

function describeScalars(item: Field): string {
  // A text between XML elements has only its position.
  const isXmlText = item.kind === 'scalar' && item.path.parent?.step === XML_CONTENT_KEY;
  if (isXmlText) return String(item.path.step);

  const scalars = listScalars(item);
  return scalars.length > 0 ? toLabel(item, scalars) : '';
}

/** Returns an ID for each item of a side: the fingerprint of the base's item that it is, or else its own. */
export function identifyItems(base: readonly Field[], side: readonly Field[]): string[] {
  const inBase = new Set(base.map(getFingerprint));
  const inSide = new Set(side.map(getFingerprint));
  const originals = new Map<Field, Field>();

  for (const toKey of [describeScalars, ...listNamings(base)]) {
    const baseItems = Map.groupBy(base, toKey);

    for (const [key, [item, ...otherItems]] of Map.groupBy(side, toKey)) {
      const [original, ...otherOriginals] = baseItems.get(key) ?? [];
      const isUnique = key !== '' && otherItems.length === 0 && otherOriginals.length === 0;
      if (item === undefined || original === undefined || !isUnique) continue;

      const isEdited = !inBase.has(getFingerprint(item)) && !inSide.has(getFingerprint(original));
      if (isEdited) originals.set(item, original);
    }
  }

  return side.map((item) => getFingerprint(originals.get(item) ?? item));
}
