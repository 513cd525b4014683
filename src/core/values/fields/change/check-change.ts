/** Checks that an edited text has exactly the planned changes. */

import { getFingerprint } from '../meaning.ts';
import { isEmptyDocument, listChildFields, type Field, type ListField, type MapField } from '../model.ts';
import { groupNewChildren, type ChangePlan, type NewMap, type NewValue } from './field-change.ts';

export function followsPlan(before: readonly Field[], after: readonly Field[], plan: ChangePlan): boolean {
  // A YAML document without entries is null, or is no document at all.
  const remains = (root: Field): boolean =>
    plan.added.has(root) ||
    plan.replaced.has(root) ||
    !(isEmptyDocument(root) || (root.kind === 'map' && root.entries.every(({ value }) => plan.removed.has(value))));
  const expected = before.filter(remains);
  const actual = after.filter((root) => !isEmptyDocument(root));

  return (
    expected.length === actual.length && expected.every((root, at) => matchesField(root, actual[at] as Field, plan))
  );
}

function matchesField(old: Field, actual: Field, plan: ChangePlan): boolean {
  const value = plan.replaced.get(old);
  const hasSameLabels = old.anchor === actual.anchor && old.tag === actual.tag;
  if (value !== undefined) return (hasSameLabels || value.kind === 'copied') && matchesNewValue(value, actual);
  if (!hasSameLabels) return false;

  if (old.kind === 'map' && actual.kind === 'map') return matchesMap(old, actual, plan);
  if (old.kind === 'list' && actual.kind === 'list') return matchesList(old, actual, plan);
  if (old.kind === 'scalar' && actual.kind === 'scalar') return old.value === actual.value && old.type === actual.type;
  return old.kind === 'alias' && actual.kind === 'alias' && old.name === actual.name;
}

function matchesMap(old: MapField, actual: MapField, plan: ChangePlan): boolean {
  const added = plan.added.get(old);
  const kept = old.entries.filter(({ value }) => !plan.removed.has(value));
  const others = actual.entries.filter(({ key }) => added?.children.has(key) !== true);
  if (kept.length !== others.length || (added !== undefined && !hasNewEntries(added, actual, kept.length)))
    return false;

  return kept.every(({ key, value }, at) => others[at]?.key === key && matchesField(value, others[at].value, plan));
}

function hasNewEntries({ children }: NewMap, { entries }: MapField, otherCount: number): boolean {
  const values = new Map(entries.map(({ key, value }) => [key, value]));
  return (
    entries.length === otherCount + children.size &&
    Array.from(children).every(([key, { value }]) => matchesNewValue(value, values.get(key)))
  );
}

function matchesList(old: ListField, actual: ListField, plan: ChangePlan): boolean {
  const added = groupNewChildren(plan, old);
  let count = 0;

  for (const item of [null, ...listChildFields(old)]) {
    if (item !== null && !plan.removed.has(item)) {
      const next = actual.items[count++];
      if (next === undefined || !matchesField(item, next, plan)) return false;
    }
    for (const { value } of added.get(item) ?? []) {
      if (!matchesNewValue(value, actual.items[count++])) return false;
    }
  }

  return count === actual.items.length;
}

function matchesNewValue(value: NewValue | NewMap, actual: Field | undefined): boolean {
  switch (value.kind) {
    case 'copied':
      return getFingerprint(value.field) === getFingerprint(actual);
    case 'typed':
      return actual?.kind === 'scalar' && actual.value === value.text && (!value.isString || actual.type === 'string');
    case 'map':
      return actual?.kind === 'map' && actual.tag === undefined && hasNewEntries(value, actual, 0);
  }
}
