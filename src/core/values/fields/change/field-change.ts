/** The changes that `changeFields` accepts, and the plan into which it sorts them. */

import { listChildFields, type Field, type ListField, type MapField } from '../model.ts';
import type { Settings } from '../read-settings.ts';

/** What the user typed. It keeps the field's type and style where it can. */
export interface TypedValue {
  readonly kind: 'typed';
  readonly text: string;
  /** Whether to store a string even if the text looks like a number or a boolean. */
  readonly isString?: boolean;
}

/** A field of another text with the same syntax. It keeps its type. */
export interface CopiedValue {
  readonly kind: 'copied';
  readonly source: Settings;
  readonly field: Field;
}

export type NewValue = TypedValue | CopiedValue;

export interface NewKey {
  readonly name: string;
  /** The key as the source writes it. In YAML, `200` and `"200"` are different keys. */
  readonly spelling?: string;
}

export interface FieldAddition {
  readonly kind: 'add';
  readonly parent: MapField | ListField;
  /** The keys of the maps to create, and then that of the field. A list item has none. */
  readonly keys: readonly NewKey[];
  /** The child of `parent` that the new one follows. It is the first if this is null, and by default the last. */
  readonly after?: Field | null;
  readonly value: NewValue;
}

/** A map that loses all its entries is removed too, because it would become a setting of its own. */
export type FieldChange =
  | { readonly kind: 'set'; readonly field: Field; readonly value: NewValue }
  | { readonly kind: 'remove'; readonly field: Field }
  | FieldAddition;

/** A new entry, or without a key a new list item. */
export interface NewChild {
  readonly key: NewKey | undefined;
  readonly after: Field | null;
  readonly value: NewValue | NewMap;
}

export interface NewMap {
  readonly kind: 'map';
  /** By key, or by position for a list. */
  readonly children: Map<string, NewChild>;
}

export interface ChangePlan {
  readonly replaced: ReadonlyMap<Field, NewValue>;
  readonly removed: ReadonlySet<Field>;
  readonly added: ReadonlyMap<Field, NewMap>;
}

/** Returns null if a key would be added twice, or exists already. */
export function planChanges({ documents }: Settings, changes: readonly FieldChange[]): ChangePlan | null {
  const plan = { replaced: new Map<Field, NewValue>(), removed: new Set<Field>(), added: new Map<Field, NewMap>() };

  for (const change of changes) {
    if (change.kind === 'set') plan.replaced.set(change.field, change.value);
    else if (change.kind === 'remove') plan.removed.add(change.field);
    else if (!addChild(plan.added, change)) return null;
  }

  for (const [parent, { children }] of plan.added) {
    if (parent.kind === 'map' && parent.entries.some(({ key }) => children.has(key))) return null;
  }

  const removeEmptiedMaps = (field: Field): void => {
    const children = listChildFields(field);
    children.forEach(removeEmptiedMaps);

    const isEmptied = children.length > 0 && children.every((child) => plan.removed.has(child));
    const isMapInMap = field.kind === 'map' && typeof field.path.step === 'string';
    if (isEmptied && isMapInMap && field.tag === undefined && !plan.added.has(field)) plan.removed.add(field);
  };
  if (plan.removed.size > 0) documents.forEach(removeEmptiedMaps);

  return plan;
}

const createMap = (): NewMap => ({ kind: 'map', children: new Map() });

function addChild(added: Map<Field, NewMap>, { parent, keys, after: wanted, value }: FieldAddition): boolean {
  const after = wanted === undefined ? (listChildFields(parent).at(-1) ?? null) : wanted;
  let map = added.get(parent) ?? createMap();
  added.set(parent, map);

  for (const key of keys.slice(0, -1)) {
    const child = map.children.get(key.name) ?? { key, after, value: createMap() };
    if (child.value.kind !== 'map') return false;
    map.children.set(key.name, child);
    map = child.value;
  }

  const key = keys.at(-1);
  const name = key?.name ?? String(map.children.size);
  if (map.children.has(name)) return false;
  map.children.set(name, { key, after, value });
  return true;
}

/** Returns the new children of a field by the child that they follow, which is null for those that come first. */
export function groupNewChildren({ added }: ChangePlan, parent: Field): Map<Field | null, NewChild[]> {
  return Map.groupBy(added.get(parent)?.children.values() ?? [], ({ after }) => after);
}
