/** Finds the marked settings that a write changes or may change. */

import type { IgnoredFieldMatcher, Protection } from '../../model/ignored-field-matcher.ts';
import { ANY_KEY } from '../../model/ignored-fields.ts';
import { formatKey, mayMatchPart, relateKey, splitKey, type KeyPart } from '../../model/setting-address.ts';
import type { ListedSetting, MarkedChange } from '../../model/value-details.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { ITEM_NAME_FIELDS } from '../../values/fields/item-names.ts';
import {
  isChanged,
  isProtected,
  listProtectedSettings,
  type ProtectedSetting,
} from '../../values/fields/protected-settings.ts';
import { toPropertyName } from '../config-files/keys.ts';
import type { ComparedValues } from './ports.ts';
import { listFieldsOfItem, listNamingFields } from './protected-znodes.ts';
import { createNameTest, decodeText, readSides } from './read-sides.ts';

const NAME_FIELDS = new Set(ITEM_NAME_FIELDS.flat());

const contains = (parent: readonly KeyPart[], key: readonly KeyPart[]): boolean =>
  ['exact', 'group'].includes(relateKey(parent, key));

/**
 * @param settings The differing settings, or undefined if the values cannot be listed.
 * @param isOpaque Whether only a custom format can decode the values.
 */
export function* findMarkedChanges(
  marks: IgnoredFieldMatcher,
  values: ComparedValues,
  settings: readonly ListedSetting[] | undefined,
  isOpaque: () => boolean,
): TimeSlicedTask<MarkedChange[]> {
  const hasData = [values.a, values.b].some((record) => record?.data?.length);
  const naming = (yield* listNamingFields(marks, values)).filter(({ field }) => hasData || field.key === ANY_KEY);
  const protections = marks.listAll(values.path);

  // A mark of the whole value has a row for each setting in it.
  const whole = naming.find(({ field }) => field.key !== ANY_KEY || settings === undefined || isOpaque());
  if (whole !== undefined) return [{ key: whole.field.key, ...(whole.isUncertain && { isUncertain: true }) }];

  const ofItem = listFieldsOfItem(marks, values, true);
  if (ofItem.length > 0) return ofItem.map(({ znode, key }) => ({ key: nameMark(znode, key), isUncertain: true }));
  if (protections.length === 0) return [];
  if (settings !== undefined && !isOpaque()) return yield* findMarkedSettings(protections, values, settings);

  const mayContain = createNameTest(hasData && isOpaque() ? [null] : [values.a, values.b].map(decodeText));
  const keys = new Set(protections.map(({ field }) => field.key).filter(mayContain));
  return [...keys].map((key) => ({ key, isUncertain: true }));
}

const nameMark = (znode: string | null, key: string): string => (key === ANY_KEY ? toPropertyName(znode ?? key) : key);

function* findMarkedSettings(
  marks: readonly Protection[],
  values: ComparedValues,
  settings: readonly ListedSetting[],
): TimeSlicedTask<MarkedChange[]> {
  const found: MarkedChange[] = [];
  const undecided: { readonly settingId: string | undefined; readonly key: KeyPart[] }[] = [];

  for (const { key: shown, namedKey, unmasked, id: settingId } of settings) {
    const key = splitKey(unmasked?.key ?? shown);
    const keys = namedKey === undefined ? [key] : [key, splitKey(namedKey)];
    const isMarked = ({ field, parts }: Protection) =>
      field.key === ANY_KEY || keys.some((each) => contains(parts, each));
    const isRelated = ({ parts }: Protection) => relateKey(parts, toScope(key), mayMatchPart) !== 'apart';

    if (marks.some(isMarked)) found.push({ key: shown, settingId });
    else if (marks.some(isRelated)) undecided.push({ settingId, key });
  }
  if (undecided.length === 0) return found;

  // A list in another order, or a map that only one side has, is one setting with the marked one inside.
  const [a, b] = yield* readSides(values);
  const all = listProtectedSettings(
    marks.map(({ parts }) => parts),
    a.documents,
    b.documents,
  ).filter(isChanged);
  const byStart = indexByStart(all);
  for (const { settingId, key } of undecided) {
    const affected = (byStart.get(listLeadingNames(key).join('.')) ?? []).filter((each) => isAffected(each, key));
    const sides = affected.flatMap((each) => [each.a, each.b]).filter(isProtected);
    for (const { field, parts } of marks)
      if (sides.some((side) => side && relateKey(parts, side.parts) !== 'apart'))
        found.push({ key: field.key, settingId, isUncertain: true });
    yield;
  }
  return found;
}

/** Returns the names before the first list item, which every spelling of a key has. */
const listLeadingNames = (key: readonly KeyPart[]): string[] => {
  const end = key.findIndex(({ kind }) => kind !== 'name');
  return key.slice(0, end === -1 ? undefined : end).map(({ name }) => name);
};

function indexByStart(settings: readonly ProtectedSetting[]): Map<string, ProtectedSetting[]> {
  const byStart = new Map<string, ProtectedSetting[]>();
  for (const setting of settings) {
    const names = listLeadingNames((setting.a ?? setting.b)?.parts ?? []);
    for (let end = 0; end <= names.length; end++) byStart.getOrInsert(names.slice(0, end).join('.'), []).push(setting);
  }
  return byStart;
}

/** With keys such as `routes[0].id`, the name of an item is a setting, and decides whose the item's other settings are. */
function toScope(key: readonly KeyPart[]): readonly KeyPart[] {
  const [item, field] = key.slice(-2);
  return item?.kind === 'index' && NAME_FIELDS.has(field?.text ?? '') ? key.slice(0, -1) : key;
}

function isAffected({ a, b }: ProtectedSetting, key: readonly KeyPart[]): boolean {
  const hasMoved = a === undefined || b === undefined || formatKey(a.parts) !== formatKey(b.parts);
  return [a, b].some((side) => side !== undefined && contains(hasMoved ? toScope(key) : key, side.parts));
}
