/** The bulk edit that sets a field of JSON, YAML or properties. Unlike `set --field`, it sets several occurrences. */

import type { NodeFilter } from '#core/filter/filter.ts';
import { isSingleAddress, parseAddress, type SettingAddress } from '#core/model/setting-address.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import { planFieldAddition } from '#core/values/fields/add-field.ts';
import { changeFields, type FieldChange, type NewValue } from '#core/values/fields/change-fields.ts';
import type { Field } from '#core/values/fields/model.ts';
import { parseSettings, readSettings, type Settings, type SettingsProblem } from '#core/values/fields/read-settings.ts';
import { selectFields, type SelectedField } from '#core/values/fields/select-fields.ts';
import { findJsonSyntaxProblem } from '#core/values/json-text.ts';
import type { FieldEditProblem, ValueEditFn } from '#app/values/view/value-edits.ts';
import { findSearchMatches, type SearchMatches } from './search-matches.ts';

const PROBLEMS = {
  tooLarge: 'tooLargeToParse',
  unparsable: 'unparsable',
  severalPairs: 'severalPairs',
  shared: 'shared',
  misread: 'misread',
  unwritable: 'notSettable',
} as const satisfies Record<string, FieldEditProblem>;
const PROPERTY_LINE = /^[\w.-]+[ \t]*=/m;
const NESTED_SYNTAX_NAME = /\.(?:json|ya?ml|xml)$/;

/**
 * @param input In JSON and YAML, a text in double quotes is a string. In JSON, it may also be an object or an array.
 * @param search Limits the edit to the occurrences that this filter's `field` terms match.
 * @returns Null if the path is invalid.
 */
export function createSetFieldEdit(
  pathText: string,
  input: string,
  addIfMissing: boolean,
  search?: NodeFilter,
): ValueEditFn | null {
  const path = parseAddress(pathText);
  // The empty path, `$`, names the whole value and not a field.
  if (path === null || path.length === 0) return null;

  return function* (text, name) {
    const settings = yield* readValue(text, name);
    if (typeof settings === 'string') return PROBLEMS[settings];

    const matches = search && (yield* findSearchMatches(settings, search));
    if (matches?.documents.length === 0) return 'notMatched';

    const matched = { ...settings, documents: matches?.documents ?? settings.documents };
    const changes = yield* listChanges(
      matched,
      toLiteralPath(settings, pathText) ?? path,
      input,
      addIfMissing,
      matches,
    );
    if (typeof changes === 'string') return changes;

    const changed = yield* changeFields(settings, changes);
    return 'reason' in changed ? PROBLEMS[changed.reason] : changed.splices;
  };
}

/** Returns the path of a property whose key is exactly this text. As paths, `.level` and `*.period` mean other keys. */
function toLiteralPath({ syntax, documents }: Settings, key: string): SettingAddress | null {
  const hasKey = (root: Field): boolean => root.kind === 'map' && root.entries.some((entry) => entry.key === key);
  return syntax === 'properties' && documents.some(hasKey) ? [{ key, deep: false }] : null;
}

/** The user reviews each change, so an empty value counts as properties, and so do those with a line such as `flag`. */
function* readValue(text: string, name: string): TimeSlicedTask<Settings | SettingsProblem> {
  const settings = yield* readSettings(text, name);
  const mayBeProperties = (text === '' || PROPERTY_LINE.test(text)) && !NESTED_SYNTAX_NAME.test(name);
  return settings === 'unparsable' && mayBeProperties ? yield* readSettings(text, '.properties') : settings;
}

function* listChanges(
  settings: Settings,
  path: SettingAddress,
  input: string,
  addIfMissing: boolean,
  matches: SearchMatches | undefined,
): TimeSlicedTask<FieldChange[] | FieldEditProblem | 'notThere'> {
  const selected = yield* select(settings.documents, path);
  if (selected === null) return 'tooLargeToParse';

  const value = yield* readInput(settings, input);
  const found = new Set(selected.filter(({ isKeyPrefix }) => !isKeyPrefix).map(({ field }) => field));
  const wanted = [...found].filter((field) => matches?.unmatched.has(field) !== true);
  if (wanted.length === 0 && found.size > 0) return 'notMatched';

  const changes = wanted
    .filter(({ kind }) => kind === 'scalar' || settings.syntax === 'json')
    .map((field): FieldChange => {
      const staysString = value.kind === 'copied' && field.kind === 'scalar' && field.type === 'string';
      return { kind: 'set', field, value: staysString ? { kind: 'typed', text: input } : value };
    });

  if (addIfMissing && !isSingleAddress(path)) {
    changes.push(...(yield* addToEachParent(settings, path, value)));
  } else if (addIfMissing && found.size === 0) {
    const addition = yield* planFieldAddition(settings, path, value);
    return addition === null ? 'notSettable' : [addition];
  }

  if (changes.length > 0) return changes;
  return selected.length > 0 ? 'notScalar' : 'notThere';
}

function* select(documents: readonly Field[], path: SettingAddress): TimeSlicedTask<SelectedField[] | null> {
  const selections: SelectedField[][] = [];
  for (const root of documents) {
    const selection = yield* selectFields(root, path);
    if (selection === null) return null;
    selections.push(selection);
  }
  return selections.flat();
}

function* readInput({ syntax }: Settings, input: string): TimeSlicedTask<NewValue> {
  const isJson = syntax !== 'properties' && /^\s*["[{]/.test(input) && findJsonSyntaxProblem(input) === null;
  const source = isJson ? yield* parseSettings('json', input) : 'unparsable';
  const field = typeof source === 'string' ? undefined : source.documents[0];

  if (field?.kind === 'scalar') return { kind: 'typed', text: field.value, isString: true };
  if (field !== undefined && typeof source !== 'string' && syntax === 'json') return { kind: 'copied', source, field };
  return { kind: 'typed', text: input };
}

/** For a path such as `servers[*].port`, adds the last key to each map that lacks it. */
function* addToEachParent(
  { documents }: Settings,
  path: SettingAddress,
  value: NewValue,
): TimeSlicedTask<FieldChange[]> {
  const { key: name, deep } = path.at(-1) ?? {};
  if (typeof name !== 'string' || deep) return [];

  const selected = (yield* select(documents, path.slice(0, -1))) ?? [];
  const parents = new Set(selected.filter(({ isKeyPrefix }) => !isKeyPrefix).map(({ field }) => field));
  return [...parents]
    .filter((parent) => parent.kind === 'map')
    .filter(({ entries }) => entries.every(({ key }) => key !== name))
    .map((parent) => ({ kind: 'add', parent, keys: [{ name }], value }));
}
