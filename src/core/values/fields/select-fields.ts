/**
 * Finds the fields at a path as an application sees them. A dotted key such as `db.host` counts as nested, and aliases
 * and merge keys are followed. Each field is visited once per step of the path, so aliases cannot multiply the work.
 * Merge keys can, and so they have a limit.
 */

import { parseItemName, type AddressStep } from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import {
  isCompoundKey,
  listAllFields,
  splitDottedKey,
  type Field,
  type FieldEntry,
  type FieldPath,
  type LinkedPath,
  type MapField,
  type SourceRange,
} from './model.ts';

export interface SelectedField {
  /** An alias is replaced by the field that it refers to. */
  readonly field: Field;
  /** Set if the path ends inside a dotted key, as `db` does in `db.host=a`. */
  readonly isKeyPrefix: boolean;
  /** The range of the value, or of the alias that leads to it. */
  readonly range: SourceRange;
  /** The offset of the key. A list item has none, and gives its own start. */
  readonly keyStart: number;
}

/** A field, or a place inside the dotted key that leads to it. */
interface Position {
  readonly field: Field;
  readonly keyStart: number;
  /** The steps of the dotted key that still lie between this place and the field. */
  readonly remaining: FieldPath;
}

type Child = readonly [name: string | number, position: Position];

/** Matches a key of several steps, such as `routes[0].uri`, but not `.hidden` or `a..b`. */
const DOTTED_KEY = /^(?:[^.[\]]+|\[[^[\]]+\])(?:\.[^.[\]]+|\.?\[[^[\]]+\]){0,64}$/;
const MERGE_KEY = '<<';
/** Each map in a chain of merge keys repeats the entries of all earlier ones, which takes quadratic time. */
export const MAX_MERGED_ENTRIES = 250_000;

/** Returns the field that each alias of a document refers to. */
export function resolveAliases(root: Field): Map<Field, Field> {
  const anchored = new Map<string, Field>();
  const targets = new Map<Field, Field>();

  for (const field of listAllFields([root])) {
    if (field.anchor !== undefined) anchored.set(field.anchor, field);
    const target = field.kind === 'alias' ? anchored.get(field.name) : undefined;
    if (target !== undefined) targets.set(field, target);
  }

  return targets;
}

export interface SelectionOptions {
  /** Whether to leave out each field that a later one with the same key overrides. */
  readonly omitsOverridden?: boolean;
  /** Whether a dotted key and a nested one can override each other. In JSON they cannot. */
  readonly joinsDottedKeys?: boolean;
}

/** Returns the fields of one document that match a path, in the order of the text, or null above MAX_MERGED_ENTRIES. */
export function* selectFields(
  root: Field,
  path: readonly AddressStep[],
  { omitsOverridden = false, joinsDottedKeys = false }: SelectionOptions = {},
): TimeSlicedTask<SelectedField[] | null> {
  const navigator = new Navigator(root, omitsOverridden);

  let positions: readonly Position[] = [toPosition(root)];
  for (const step of path) positions = yield* navigator.follow(positions, step);
  if (navigator.isExhausted) return null;

  return dropPrefixesWithValue(omitsOverridden && joinsDottedKeys ? keepLastScalars(positions) : positions)
    .map(({ field, keyStart, remaining }) => ({
      field: navigator.resolve(field),
      isKeyPrefix: remaining.length > 0,
      range: field.range,
      keyStart,
    }))
    .sort((a, b) => a.range.start - b.range.start);
}

const toPosition = (field: Field): Position => ({ field, keyStart: field.range.start, remaining: [] });

/** Of `db.host: a` and a later `host: b` below `db`, only the second counts. */
function keepLastScalars(positions: readonly Position[]): readonly Position[] {
  const scalars = positions.filter(({ field, remaining }) => field.kind === 'scalar' && remaining.length === 0);
  if (scalars.length < 2) return positions;

  const names = new DottedNameIds();
  scalars.sort((a, b) => a.keyStart - b.keyStart);
  const last = new Set(new Map(scalars.map((each) => [names.getId(each.field.path), each])).values());
  const overridden = new Set(scalars.filter((each) => !last.has(each)));
  return positions.filter((each) => !overridden.has(each));
}

/** With `log=INFO` and `log.file=a`, the path `log` means the first of them only. */
function dropPrefixesWithValue(positions: readonly Position[]): readonly Position[] {
  if (positions.every(({ remaining }) => remaining.length === 0)) return positions;

  const names = new DottedNameIds();
  const getName = ({ field, remaining }: Position): number => names.getId(field.path, remaining.length);
  const namesWithValue = new Set(positions.filter(({ remaining }) => remaining.length === 0).map(getName));
  return positions.filter((each) => each.remaining.length === 0 || !namesWithValue.has(getName(each)));
}

/** Gives equal dotted names the same number. The names themselves would repeat a long key for each field below it. */
class DottedNameIds {
  readonly #byParentAndStep = new Map<string, number>();
  /** For each path, the ID of its parent, and then that of each step of its last key. */
  readonly #byPath = new Map<LinkedPath, number[]>();

  /** @param omittedCount The number of steps to leave out at the end of the last key. */
  getId(path: LinkedPath, omittedCount = 0): number {
    const ids = this.#byPath.get(path) ?? this.#listIds(path);
    this.#byPath.set(path, ids);
    return ids.at(-1 - omittedCount) ?? 0;
  }

  #listIds({ parent, step }: LinkedPath): number[] {
    if (parent === undefined) return [0];

    const ids = [this.getId(parent)];
    for (const each of splitDottedKey(String(step))) {
      const key = `${ids.at(-1)}.${each}`;
      const id = this.#byParentAndStep.get(key) ?? this.#byParentAndStep.size + 1;
      this.#byParentAndStep.set(key, id);
      ids.push(id);
    }
    return ids;
  }
}

class PositionSet {
  readonly positions: Position[] = [];
  readonly #remainingCounts = new Map<Field, number[]>();

  add(position: Position): void {
    const counts = this.#remainingCounts.get(position.field) ?? [];
    if (counts.includes(position.remaining.length)) return;

    this.#remainingCounts.set(position.field, [...counts, position.remaining.length]);
    this.positions.push(position);
  }
}

const keepLastEntries = (entries: readonly FieldEntry[]): FieldEntry[] => [
  ...new Map(entries.map((entry) => [entry.key, entry])).values(),
];

class Navigator {
  readonly #root: Field;
  readonly #omitsOverridden: boolean;
  #aliasTargets: ReadonlyMap<Field, Field> | undefined;
  #mergedCount = 0;

  constructor(root: Field, omitsOverridden: boolean) {
    this.#root = root;
    this.#omitsOverridden = omitsOverridden;
  }

  get isExhausted(): boolean {
    return this.#mergedCount > MAX_MERGED_ENTRIES;
  }

  resolve(field: Field): Field {
    if (field.kind !== 'alias') return field;

    this.#aliasTargets ??= resolveAliases(this.#root);
    return this.#aliasTargets.get(field) ?? field;
  }

  *follow(from: readonly Position[], { key, deep, isItem }: AddressStep): TimeSlicedTask<Position[]> {
    if (isItem) return yield* this.#selectItems(yield* this.follow(from, { key: null, deep }), String(key));

    const parents = new PositionSet();
    const found = new PositionSet();
    for (const position of from) parents.add(position);

    // A deep step appends to the parents while it iterates over them.
    for (const parent of parents.positions) {
      if (this.isExhausted) return [];
      for (const [name, child] of this.#listChildren(parent, deep ? null : key)) {
        if (key === null || String(key) === String(name)) found.add(child);
        if (deep) parents.add(child);
        yield;
      }
    }

    return found.positions;
  }

  /** With keys such as `routes[0].id`, one item has a position in each of its keys. */
  *#selectItems(candidates: readonly Position[], name: string): TimeSlicedTask<Position[]> {
    const names = new DottedNameIds();
    const items = Map.groupBy(candidates, ({ field, remaining }) => names.getId(field.path, remaining.length));
    const selected: Position[][] = [];

    for (const item of items.values()) {
      let isWanted = true;
      for (const [key, value] of parseItemName(name))
        isWanted &&= (yield* this.follow(item, { key, deep: false })).some((each) => this.#hasValue(each, value));
      if (isWanted) selected.push(item);
    }
    return selected.flat();
  }

  #hasValue({ field, remaining }: Position, value: string): boolean {
    const resolved = this.resolve(field);
    return remaining.length === 0 && resolved.kind === 'scalar' && resolved.value === value;
  }

  /** @param wanted If it is not null, entries that cannot have this name are left out. */
  *#listChildren(position: Position, wanted: AddressStep['key']): Generator<Child> {
    const [next, ...remaining] = position.remaining;
    if (next !== undefined) return yield [next, { field: position.field, keyStart: position.keyStart, remaining }];

    const field = this.resolve(position.field);
    if (field.kind === 'list') for (const [index, item] of field.items.entries()) yield [index, toPosition(item)];
    if (field.kind !== 'map') return;

    for (const { key, keyRange, value } of this.#listEntries(field, String(wanted ?? ''))) {
      yield [key, { field: value, keyStart: keyRange.start, remaining: [] }];
      const [first = key, ...rest] = isCompoundKey(key) && DOTTED_KEY.test(key) ? splitDottedKey(key) : [];
      if (first !== key) yield [first, { field: value, keyStart: keyRange.start, remaining: rest }];
    }
  }

  #listEntries(map: MapField, wanted: string): Iterable<FieldEntry> {
    if (map.entries.some(({ key }) => key === MERGE_KEY)) return this.#mergeEntries(map);

    const entries = map.entries.filter(({ key }) => key.includes(wanted));
    return this.#omitsOverridden && entries.length > 1 ? keepLastEntries(entries) : entries;
  }

  /** Applies the merge keys. A map's own key wins over a merged one, and an earlier merged map over a later one. */
  *#mergeEntries(map: MapField): Generator<FieldEntry> {
    const visited = new Set<MapField>();
    const overridden = new Set<string>();
    const pending = [map];

    for (let current = pending.pop(); current !== undefined; current = pending.pop()) {
      if (visited.has(current)) continue;
      visited.add(current);

      const merged = current.entries.flatMap((entry) => this.#listMergedMaps(entry));
      this.#mergedCount += merged.length + (current === map ? 0 : current.entries.length);
      if (this.isExhausted) return;

      const entries = this.#omitsOverridden ? keepLastEntries(current.entries) : current.entries;
      yield* entries.filter((entry) => !overridden.has(entry.key) && this.#listMergedMaps(entry).length === 0);
      for (const { key } of current.entries) overridden.add(key);
      for (const each of merged.reverse()) pending.push(each);
    }
  }

  #listMergedMaps({ key, keyRange, value }: FieldEntry): MapField[] {
    const isUnquoted = keyRange.end - keyRange.start === key.length;
    if (key !== MERGE_KEY || !isUnquoted) return [];

    const source = this.resolve(value);
    const items = source.kind === 'list' ? source.items : [source];
    return items.map((item) => this.resolve(item)).filter((item) => item.kind === 'map');
  }
}
