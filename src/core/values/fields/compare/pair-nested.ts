/** Pairs the settings of two documents of JSON or YAML. */

import type { FieldChange, NewKey, NewValue } from '../change/field-change.ts';
import { haveSameMeaning } from '../meaning.ts';
import type { Field, ListField, MapField } from '../model.ts';
import type { Settings } from '../read-settings.ts';
import {
  findCommonValues,
  flattenMap,
  joinKeys,
  listDots,
  type FlatMap,
  type NamedEntry,
  type SettingName,
} from './flat-map.ts';
import { joinIndexedKeys } from './indexed-keys.ts';
import { findPredecessors, nameListItem, type SettingPair } from './setting-pair.ts';

const ROOT_KEY = '$';

export function pairNestedSettings(settings: Settings, source: Field, target: Field): SettingPair[] {
  const pairing = new NestedPairing(settings);
  pairing.compare(source, target, { id: '', key: '' });

  const mayHaveIndexedKeys = settings.syntax === 'yaml' && source.kind === 'map' && target.kind === 'map';
  return mayHaveIndexedKeys ? joinIndexedKeys(pairing.pairs, source, target) : pairing.pairs;
}

/** Returns null unless every item is a map with a name of its own. */
function nameItems({ items }: ListField, listKey: string): Map<string, Field> | null {
  const named = new Map<string, Field>();
  for (const item of items) {
    const entries = item.kind === 'map' ? item.entries : [];
    const scalars = entries.flatMap(({ key, value }) => (value.kind === 'scalar' ? [[key, value.value] as const] : []));
    const name = nameListItem(listKey, new Map(scalars));
    if (name === '' || named.has(name)) return null;
    named.set(name, item);
  }
  return named;
}

class NestedPairing {
  readonly pairs: SettingPair[] = [];
  readonly #source: Settings;
  readonly #joinsDots: boolean;
  readonly #valuesByKey = new Map<MapField, Map<string, Field>>();
  /** By the source's map and the target's. */
  readonly #predecessors = new Map<MapField, Map<MapField, Map<string, Field | null>>>();

  constructor(source: Settings) {
    this.#source = source;
    this.#joinsDots = source.syntax === 'yaml';
  }

  compare(source: Field, target: Field, name: SettingName): void {
    if (haveSameMeaning(source, target)) return;

    if (source.tag === target.tag && source.kind === 'map' && target.kind === 'map') {
      // An empty map is a setting, so it cannot be emptied or filled key by key.
      const isRoot = source.path.length === 0;
      if (isRoot || (source.entries.length > 0 && target.entries.length > 0))
        return this.#compareMaps(source, target, name);
    }
    const areLists = source.tag === target.tag && source.kind === 'list' && target.kind === 'list';
    if (areLists && this.#compareItems(source, target, name)) return;

    this.#add(name, source, target, () => ({ kind: 'set', field: target, value: this.#copy(source) }));
  }

  #copy(field: Field): NewValue {
    return { kind: 'copied', source: this.#source, field };
  }

  #add({ id, key }: SettingName, source: Field | null, target: Field | null, toChange: () => FieldChange): void {
    this.pairs.push({
      id,
      key: key === '' ? ROOT_KEY : key,
      source: source ? [source] : [],
      target: target ? [target] : [],
      listChanges: () => [toChange()],
    });
  }

  #compareMaps(sourceMap: MapField, targetMap: MapField, name: SettingName): void {
    const [source, target] = this.#flattenBoth(sourceMap, targetMap, name);

    for (const setting of source.settings.values()) {
      const { value } = setting.entry;
      const other = target.settings.get(setting.id);
      if (other !== undefined) this.compare(value, other.entry.value, setting);
      else this.#add(setting, value, null, () => this.#placeSetting(setting, targetMap, target));
    }

    for (const setting of target.settings.values()) {
      const field = setting.entry.value;
      if (!source.settings.has(setting.id)) this.#add(setting, null, field, () => ({ kind: 'remove', field }));
    }
  }

  /** If one side has a map where the other has a single value, that map is one setting. */
  #flattenBoth(sourceMap: MapField, targetMap: MapField, name: SettingName): [FlatMap, FlatMap] {
    const omitted = findCommonValues(sourceMap, targetMap);
    const source = flattenMap(sourceMap, name, this.#joinsDots, { omitted });
    const target = flattenMap(targetMap, name, this.#joinsDots, { omitted });

    const join = (map: MapField, own: FlatMap, other: FlatMap): FlatMap => {
      const isOneSetting = (id: string) => other.settings.has(id) && !other.parentIds.has(id) && !own.settings.has(id);
      return [...own.maps.keys()].some(isOneSetting)
        ? flattenMap(map, name, this.#joinsDots, { omitted, isOneSetting })
        : own;
    };
    return [join(sourceMap, source, target), join(targetMap, target, source)];
  }

  /** Returns false if the lists have no item in common, or have them in another order. */
  #compareItems(sourceList: ListField, targetList: ListField, list: SettingName): boolean {
    const source = nameItems(sourceList, list.key);
    const target = nameItems(targetList, list.key);
    if (source === null || target === null) return false;

    const common = [...source.keys()].filter((name) => target.has(name));
    const inTargetOrder = [...target.keys()].filter((name) => source.has(name));
    if (common.length === 0 || common.some((name, at) => name !== inTargetOrder[at])) return false;

    const predecessors = findPredecessors(source.keys(), target);
    const toName = (name: string): SettingName => ({ id: `${list.id}[${name}]`, key: `${list.key}[${name}]` });

    for (const [name, item] of source) {
      const other = target.get(name);
      const addition = { kind: 'add', parent: targetList, keys: [], after: predecessors.get(name) ?? null } as const;
      if (other !== undefined) this.compare(item, other, toName(name));
      else this.#add(toName(name), item, null, () => ({ ...addition, value: this.#copy(item) }));
    }
    for (const [name, field] of target) {
      if (!source.has(name)) this.#add(toName(name), null, field, () => ({ kind: 'remove', field }));
    }
    return true;
  }

  /** Adds the setting to the target's deepest map that can hold it. Below that, its keys are as in the source. */
  #placeSetting(setting: NamedEntry, root: MapField, target: FlatMap): FieldChange {
    const value = this.#copy(setting.entry.value);
    let keys: NewKey[] = [];

    for (let at: NamedEntry | undefined = setting; at !== undefined; at = at.parent) {
      for (const cut of this.#joinsDots ? listDots(at).reverse() : []) {
        const parent = target.maps.get(at.id.slice(0, cut));
        const free = parent && this.#avoidTakenKeys(parent, [{ name: at.id.slice(cut + 1) }, ...keys]);
        if (parent && free) return { kind: 'add', parent, keys: free, value };
      }

      const { key, keyRange } = at.entry;
      keys = [{ name: key, spelling: this.#source.text.slice(keyRange.start, keyRange.end) }, ...keys];
      const parent = at.parent === undefined ? root : target.maps.get(at.parent.id);
      const free = parent && this.#avoidTakenKeys(parent, keys);
      if (parent && free) return { kind: 'add', parent, keys: free, after: this.#findPredecessor(at, parent), value };
    }

    // The key is taken at every level, so `changeFields` will refuse this.
    return { kind: 'add', parent: root, keys, value };
  }

  /** Beside `log: INFO`, the setting `log.file` needs a dotted key. Returns null if that does not help. */
  #avoidTakenKeys(parent: MapField, keys: readonly NewKey[]): readonly NewKey[] | null {
    const [first, second, ...others] = keys;
    if (first === undefined || !this.#getValuesByKey(parent).has(first.name)) return keys;
    if (second === undefined || !this.#joinsDots) return null;
    return this.#avoidTakenKeys(parent, [{ name: joinKeys(first.name, second.name) }, ...others]);
  }

  #getValuesByKey(map: MapField): Map<string, Field> {
    const values = this.#valuesByKey.get(map) ?? new Map(map.entries.map(({ key, value }) => [key, value]));
    this.#valuesByKey.set(map, values);
    return values;
  }

  #findPredecessor({ map, entry }: NamedEntry, parent: MapField): Field | null {
    const byTarget = this.#predecessors.get(map) ?? new Map<MapField, Map<string, Field | null>>();
    const predecessors =
      byTarget.get(parent) ?? findPredecessors(this.#getValuesByKey(map).keys(), this.#getValuesByKey(parent));
    this.#predecessors.set(map, byTarget.set(parent, predecessors));
    return predecessors.get(entry.key) ?? null;
  }
}
