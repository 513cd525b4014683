/** Says what a field means to an application: its layout, its comments and the order of its keys do not count. */

import { isPlainTimestamp, type Field, type FieldEntry, type MapField, type ScalarField } from './model.ts';

/** Captures `hosts`, `0` and `name` in the key `hosts[0].name`. */
const INDEXED_KEY = /^(.+?)\[(\d+)\]\.?(.*)$/s;

const fingerprints = new WeakMap<Field, string>();

/** Returns a text that two fields share exactly if they mean the same. */
export function getFingerprint(field: Field | undefined): string {
  if (field === undefined) return '';

  let fingerprint = fingerprints.get(field);
  if (fingerprint === undefined) {
    const isMarked = field.tag !== undefined || field.anchor !== undefined;
    fingerprint = (isMarked ? `!${JSON.stringify([field.tag, field.anchor])}` : '') + describeContent(field);
    fingerprints.set(field, fingerprint);
  }
  return fingerprint;
}

/** Compares the fingerprints, but builds them only for maps whose keys differ. Most of two texts is usually the same. */
export function haveSameMeaning(a: Field, b: Field): boolean {
  if (a.tag !== b.tag || a.anchor !== b.anchor) return false;

  if (a.kind === 'scalar' && b.kind === 'scalar')
    return (a.value === b.value && a.type === b.type && a.style === b.style) || describeScalar(a) === describeScalar(b);
  if (a.kind === 'list' && b.kind === 'list')
    return (
      a.items.length === b.items.length && a.items.every((item, at) => haveSameMeaning(item, b.items[at] as Field))
    );
  if (a.kind === 'map' && b.kind === 'map' && haveSameSimpleKeys(a, b))
    return a.entries.every(({ value }, at) => haveSameMeaning(value, (b.entries[at] as FieldEntry).value));

  return a.kind === b.kind && getFingerprint(a) === getFingerprint(b);
}

const haveSameSimpleKeys = (a: MapField, b: MapField): boolean =>
  a.entries.length === b.entries.length &&
  a.entries.every(({ key }, at) => key === b.entries[at]?.key && !key.includes('['));

function describeContent(field: Field): string {
  switch (field.kind) {
    case 'scalar':
      return describeScalar(field);
    case 'alias':
      return `*${JSON.stringify(field.name)}`;
    case 'list':
      return `[${field.items.map(getFingerprint).join()}]`;
    case 'map': {
      const settings = Array.from(
        groupValuesByKey(field),
        ([key, value]) => JSON.stringify(key) + getFingerprint(value),
      );
      return `{${settings.sort().join()}}`;
    }
  }
}

function describeScalar(field: ScalarField): string {
  const { type, value } = field;
  if (type === 'null') return type;
  return (isPlainTimestamp(field) ? 'date' : type) + JSON.stringify(type === 'boolean' ? value.toLowerCase() : value);
}

/** Returns a map's values by key. The keys `hosts[0]` and `hosts[1]` give one list, whose key is `hosts[]`. */
export function groupValuesByKey({ entries }: MapField): Map<string, Field> {
  const groups = Map.groupBy(entries, ({ key }) => key.replace(INDEXED_KEY, '$1[]'));
  return new Map(Array.from(groups, ([key, group]) => [key, toSetting(group)]));
}

function toSetting(group: readonly FieldEntry[]): Field {
  const { key, value } = group[0] as FieldEntry;
  const { path, range } = value;

  const items = readIndexedItems(group);
  if (items !== null) return { kind: 'list', path, range, items };
  if (group.length === 1 && !INDEXED_KEY.test(key)) return value;

  // Applications disagree about a duplicate key and a list with a missing index, so each is one indivisible value.
  const text = group.map((entry) => JSON.stringify(entry.key) + getFingerprint(entry.value)).join();
  return { kind: 'scalar', path, range, type: 'string', style: 'plain', value: text };
}

/** Returns null unless the keys have all indexes from 0 up to the highest. */
function readIndexedItems(group: readonly FieldEntry[]): Field[] | null {
  const byIndex = Map.groupBy(group, ({ key }) => INDEXED_KEY.exec(key)?.[2] ?? '');
  const items: Field[] = [];

  while (items.length < byIndex.size) {
    const members = byIndex.get(String(items.length));
    if (members === undefined) return null;

    const { value } = members[0] as FieldEntry;
    const entries = members.map((entry) => ({ ...entry, key: entry.key.replace(INDEXED_KEY, '$3') }));
    const isWholeItem = entries.length === 1 && entries[0]?.key === '';
    items.push(isWholeItem ? value : { kind: 'map', path: value.path, range: value.range, entries });
  }

  return items;
}
