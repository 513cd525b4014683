/** Pairs the keys of two documents of properties. */

import type { FieldChange } from '../change/field-change.ts';
import type { FieldEntry, MapField, ScalarField } from '../model.ts';
import type { Settings } from '../read-settings.ts';
import {
  findPredecessors,
  IncomparableError,
  MAX_SETTING_KEY_LENGTH,
  nameListItem,
  type SettingPair,
} from './setting-pair.ts';

const INDEX = /\[\d+\]/g;

const readValue = ({ value }: FieldEntry): string => (value as ScalarField).value;
const toValuesByKey = (entries: readonly FieldEntry[]) => new Map(entries.map(({ key, value }) => [key, value]));

export function pairProperties(settings: Settings, source: MapField, target: MapField): SettingPair[] {
  const toSettingKey = createKeyGrouping(source, target);
  const sourceGroups = Map.groupBy(source.entries, toSettingKey);
  const targetGroups = Map.groupBy(target.entries, toSettingKey);
  const targetValues = toValuesByKey(target.entries);
  const predecessors = findPredecessors(toValuesByKey(source.entries).keys(), targetValues);

  function toChanges({ key, keyRange, value: field }: FieldEntry): FieldChange[] {
    const value = { kind: 'copied', source: settings, field } as const;
    const old = targetValues.get(key) as ScalarField | undefined;
    if (old) return old.value === (field as ScalarField).value ? [] : [{ kind: 'set', field: old, value }];

    const keys = [{ name: key, spelling: settings.text.slice(keyRange.start, keyRange.end) }];
    return [{ kind: 'add', parent: target, keys, after: predecessors.get(key) ?? null, value }];
  }

  return [...new Set([...sourceGroups.keys(), ...targetGroups.keys()])].flatMap((key): SettingPair[] => {
    const wanted = sourceGroups.get(key) ?? [];
    const present = targetGroups.get(key) ?? [];
    const wantedValues = toValuesByKey(wanted);
    const removals = present
      .filter((entry) => !wantedValues.has(entry.key))
      .map(({ value }): FieldChange => ({ kind: 'remove', field: value }));

    const changes = [...wanted.flatMap(toChanges), ...removals];
    if (changes.length === 0) return [];

    const sides = { source: [...wantedValues.values()], target: present.map(({ value }) => value) };
    const isIndexedList = [...wanted, ...present].some((entry) => entry.key !== key);
    return [{ id: key, key, ...sides, isIndexedList, listChanges: () => changes }];
  });
}

/**
 * Returns the setting to which an entry belongs. The keys of a list such as `hosts[0]` are one setting, because a
 * missing index breaks the list. They are separate only if each index has the same name on both sides.
 */
function createKeyGrouping(source: MapField, target: MapField): (entry: FieldEntry) => string {
  const inTarget = describeLists(target);
  const matched = new Set<string>();
  for (const [list, names] of describeLists(source))
    if (names !== '' && names === inTarget.get(list)) matched.add(list);

  return ({ key }) => {
    const lists = Array.from(key.matchAll(INDEX), ({ index }) => key.slice(0, index));
    return lists.find((list) => !matched.has(list)) ?? key;
  };
}

/** Returns the indexes and names of each list's items, or an empty string if one has no name. */
function describeLists({ entries }: MapField): Map<string, string> {
  const lists = new Map<string, Map<string, Map<string, string>>>();

  for (const entry of entries) {
    if (entry.key.length > MAX_SETTING_KEY_LENGTH) throw new IncomparableError('tooLarge');

    for (const { 0: index, index: at } of entry.key.matchAll(INDEX)) {
      const list = entry.key.slice(0, at);
      const items = lists.get(list) ?? new Map<string, Map<string, string>>();
      const scalars = items.get(index) ?? new Map<string, string>();
      scalars.set(entry.key.slice(at + index.length + 1), readValue(entry));
      lists.set(list, items.set(index, scalars));
    }
  }

  return new Map(
    Array.from(lists, ([list, items]) => {
      const names = Array.from(items, ([index, scalars]) => [index, nameListItem(list, scalars)]);
      return [list, names.some(([, name]) => name === '') ? '' : names.map(String).sort().join()];
    }),
  );
}
