/** Gives a new text the protected settings of the text that it replaces. */

import { formatKey, relateKey, splitKey, type KeyPart } from '../../model/setting-address.ts';
import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { changeFields, type ChangeRefusal, type FieldChange } from './change-fields.ts';
import { compareTexts, listChanges, type Comparison, type IncomparableTexts } from './diff-settings.ts';
import type { Settings } from './read-settings.ts';
import { isChanged, listProtectedSettings, type Protections } from './protected-settings.ts';

export interface KeepOptions {
  readonly protections: Protections;
  /** Whether a protected key that the new text lacks is added to it. */
  readonly addsMissing: boolean;
}

const relaxKey = (key: string): string =>
  formatKey(splitKey(key).map((part): KeyPart => ({ ...part, text: part.name })));

/** A key that only the new text has stays in it. @param name The name or the path of the znode. */
export function* keepSettings(
  oldText: string,
  newText: string,
  name: string,
  options: KeepOptions,
): TimeSlicedTask<{ readonly text: string } | ChangeRefusal | IncomparableTexts> {
  const comparison = yield* compareTexts(oldText, newText, name);
  if (typeof comparison === 'string') return { isComparable: false, reason: comparison };

  const withListed = yield* changeFields(comparison.target, listChanges(selectKeptPairs(comparison, options)));
  if ('reason' in withListed) return withListed;
  return yield* changeFields(withListed, listInnerChanges(comparison.source, withListed, options.protections));
}

/** Selects the protected ones among the settings that a comparison lists. */
function selectKeptPairs({ source: old, pairs }: Comparison, { protections, addsMissing }: KeepOptions) {
  const inOld = listProtectedSettings(protections, old.documents, []);
  const named = new Set(inOld.flatMap(({ a }) => (a?.relation === 'exact' ? a.value : [])));
  const isNamed = (key: string): boolean => protections.some((each) => relateKey(each, splitKey(key)) === 'exact');

  const candidates = pairs.filter(({ source, target }) => source.length > 0 && (addsMissing || target.length > 0));
  const kept = candidates.filter(
    ({ key, source, target }) => isNamed(key) || (target.length === 0 && source.every((field) => named.has(field))),
  );

  // `jdbcUrl` in the new text would compete with the `jdbc-url` that is added to it.
  const added = new Set(kept.filter(({ target }) => target.length === 0).map(({ key }) => relaxKey(key)));
  return [...kept, ...pairs.filter(({ key, source }) => source.length === 0 && added.has(relaxKey(key)))];
}

/** Sets the protected scalars that have another key in a comparison, or that are inside one of its settings. */
function listInnerChanges(old: Settings, next: Settings, protections: Protections): FieldChange[] {
  return listProtectedSettings(protections, old.documents, next.documents)
    .filter(isChanged)
    .flatMap(({ a, b }): FieldChange[] => {
      if (a?.relation !== 'exact' || b?.relation !== 'exact') return [];
      return [{ kind: 'set', field: b.value, value: { kind: 'copied', source: old, field: a.value } }];
    });
}
