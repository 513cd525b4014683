/**
 * Lists the settings of a nested map by their full keys. As in Spring, `db.host` in YAML is the same setting as `host`
 * below `db`. In JSON they are different settings.
 */

import { haveSameMeaning } from '../meaning.ts';
import { isCompoundKey, type Field, type FieldEntry, type MapField } from '../model.ts';
import { IncomparableError, MAX_SETTING_KEY_LENGTH } from './setting-pair.ts';

export interface SettingName {
  readonly id: string;
  readonly key: string;
}

/** An entry, with the entries that lead to it. */
export interface NamedEntry extends SettingName {
  readonly entry: FieldEntry;
  readonly map: MapField;
  readonly parent: NamedEntry | undefined;
}

export interface FlatMap {
  readonly settings: Map<string, NamedEntry>;
  /** The maps that hold the settings, by ID. */
  readonly maps: Map<string, MapField>;
  /** The IDs below which there are settings, also within a dotted key. */
  readonly parentIds: Set<string>;
}

export const joinKeys = (parent: string, key: string): string =>
  parent === '' || key.startsWith('[') ? parent + key : `${parent}.${key}`;

interface FlattenOptions {
  /** Whether the map with this ID is a setting as a whole. */
  readonly isOneSetting?: (id: string) => boolean;
  readonly omitted?: ReadonlySet<Field>;
}

/** Such a key can name a setting that is also written elsewhere. */
const hasAmbiguousKey = ({ entries }: MapField): boolean => entries.some(({ key }) => key === '' || isCompoundKey(key));

const isUnambiguous = (field: Field): boolean =>
  field.kind !== 'map' || (!hasAmbiguousKey(field) && field.entries.every(({ value }) => isUnambiguous(value)));

/** Returns the values of both maps that cannot affect a comparison, because the other map has the same there. */
export function findCommonValues(source: MapField, target: MapField, common = new Set<Field>()): Set<Field> {
  if (hasAmbiguousKey(source) || hasAmbiguousKey(target)) return common;

  const targetValues = new Map(target.entries.map(({ key, value }) => [key, value]));
  for (const { key, value } of source.entries) {
    const other = targetValues.get(key);
    if (other === undefined) continue;

    if (isUnambiguous(value) && haveSameMeaning(value, other)) common.add(value).add(other);
    else if (value.kind === 'map' && other.kind === 'map') findCommonValues(value, other, common);
  }
  return common;
}

export function flattenMap(
  root: MapField,
  rootName: SettingName,
  joinsDots: boolean,
  { isOneSetting, omitted }: FlattenOptions = {},
): FlatMap {
  const flat: FlatMap = { settings: new Map(), maps: new Map(), parentIds: new Set() };

  function addMap(map: MapField, parent: NamedEntry | undefined): void {
    const name = parent ?? rootName;
    flat.maps.set(name.id, map);
    flat.parentIds.add(name.id);

    for (const entry of map.entries) {
      if (omitted?.has(entry.value)) continue;

      const key = joinKeys(name.key, entry.key);
      if (key.length > MAX_SETTING_KEY_LENGTH) throw new IncomparableError('tooLarge');

      const id = joinsDots ? key : name.id + JSON.stringify(entry.key);
      const named = { id, key, entry, map, parent };
      if (joinsDots) for (const cut of listDots(named)) flat.parentIds.add(id.slice(0, cut));

      const { value } = entry;
      const hasSettings = value.kind === 'map' && value.entries.length > 0 && value.tag === undefined;
      if (hasSettings && !isOneSetting?.(id)) addMap(value, named);
      else if (flat.settings.has(id)) throw new IncomparableError('duplicateKey');
      else flat.settings.set(id, named);
    }
  }

  addMap(root, undefined);
  return flat;
}

/** Returns the offsets in the full key of the dots in the entry's own key. The dots in `[a.b]` do not split it. */
export function listDots({ key, entry }: NamedEntry): number[] {
  if (!entry.key.includes('.') || entry.key.includes('[')) return [];
  return Array.from(entry.key.matchAll(/\./g), ({ index }) => key.length - entry.key.length + index);
}
