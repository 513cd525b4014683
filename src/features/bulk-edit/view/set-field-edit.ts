/** The bulk edit that sets a field of JSON, YAML or properties. Unlike `set --field`, it sets every occurrence. */

import { isSingleFieldJsonPath, parseJsonPath, type JsonPath } from '#core/filter/json-path.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import { changeFields, type FieldChange, type NewValue } from '#core/values/fields/change-fields.ts';
import { isEmptyDocument, type Field } from '#core/values/fields/model.ts';
import { parseSettings, readSettings, type Settings, type SettingsProblem } from '#core/values/fields/read-settings.ts';
import { selectFields, type SelectedField } from '#core/values/fields/select-fields.ts';
import { findJsonSyntaxProblem } from '#core/values/json-text.ts';
import type { FieldEditProblem, ValueEditFn } from '#app/values/view/value-edits.ts';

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
 * @returns Null if the path is invalid.
 */
export function createSetFieldEdit(pathText: string, input: string, addIfMissing: boolean): ValueEditFn | null {
  const path = parseJsonPath(pathText);
  // The empty path, `$`, names the whole value and not a field.
  if (path === null || path.length === 0) return null;

  return function* (text, name) {
    const settings = yield* readValue(text, name);
    if (typeof settings === 'string') return PROBLEMS[settings];

    const changes = yield* listChanges(settings, toLiteralPath(settings, pathText) ?? path, input, addIfMissing);
    if (typeof changes === 'string') return changes;

    const changed = yield* changeFields(settings, changes);
    return 'reason' in changed ? PROBLEMS[changed.reason] : changed.splices;
  };
}

/** Returns the path of a property whose key is exactly this text. As paths, `.level` and `*.period` mean other keys. */
function toLiteralPath({ syntax, documents }: Settings, key: string): JsonPath | null {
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
  path: JsonPath,
  input: string,
  addIfMissing: boolean,
): TimeSlicedTask<FieldChange[] | FieldEditProblem | 'notThere'> {
  const selected = yield* select(settings.documents, path);
  if (selected === null) return 'tooLargeToParse';

  const value = yield* readInput(settings, input);
  const found = new Set(selected.filter(({ isKeyPrefix }) => !isKeyPrefix).map(({ field }) => field));
  const changes = [...found]
    .filter(({ kind }) => kind === 'scalar' || settings.syntax === 'json')
    .map((field): FieldChange => {
      const staysString = value.kind === 'copied' && field.kind === 'scalar' && field.type === 'string';
      return { kind: 'set', field, value: staysString ? { kind: 'typed', text: input } : value };
    });

  if (addIfMissing && !isSingleFieldJsonPath(path)) {
    changes.push(...(yield* addToEachParent(settings, path, value)));
  } else if (addIfMissing && found.size === 0) {
    const addition = yield* addField(settings, path, value);
    return addition === null ? 'notSettable' : [addition];
  }

  if (changes.length > 0) return changes;
  return selected.length > 0 ? 'notScalar' : 'notThere';
}

function* select(documents: readonly Field[], path: JsonPath): TimeSlicedTask<SelectedField[] | null> {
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

function formatDottedKey(path: JsonPath): string {
  const steps = path.map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${key}`));
  return steps.join('').replace(/^\./, '');
}

/** Adds the field to the first document, below its deepest parent that exists. Returns null if that is not a map. */
function* addField(
  { syntax, documents }: Settings,
  path: JsonPath,
  value: NewValue,
): TimeSlicedTask<FieldChange | null> {
  const root = documents.find((each) => !isEmptyDocument(each)) ?? documents[0];
  let isDotted = syntax === 'properties';

  for (let depth = isDotted ? 0 : path.length - 1; depth >= 0 && root !== undefined; depth--) {
    const selected = (yield* selectFields(root, path.slice(0, depth))) ?? [];
    const parent = selected.findLast(({ isKeyPrefix }) => !isKeyPrefix)?.field;
    if (parent === undefined) {
      // Beside `db.port`, the new key is `db.host`.
      isDotted = selected.length > 0;
      continue;
    }

    const rest = path.slice(depth);
    const hasIndex = syntax !== 'properties' && rest.some(({ key }) => typeof key === 'number');
    if (parent.kind !== 'map' || hasIndex) return null;

    const names = isDotted ? [formatDottedKey(rest)] : rest.map(({ key }) => String(key));
    return { kind: 'add', parent, keys: names.map((name) => ({ name })), value };
  }

  return null;
}

/** For a path such as `servers[*].port`, adds the last key to each map that lacks it. */
function* addToEachParent({ documents }: Settings, path: JsonPath, value: NewValue): TimeSlicedTask<FieldChange[]> {
  const { key: name, deep } = path.at(-1) ?? {};
  if (typeof name !== 'string' || deep) return [];

  const selected = (yield* select(documents, path.slice(0, -1))) ?? [];
  const parents = new Set(selected.filter(({ isKeyPrefix }) => !isKeyPrefix).map(({ field }) => field));
  return [...parents]
    .filter((parent) => parent.kind === 'map')
    .filter(({ entries }) => entries.every(({ key }) => key !== name))
    .map((parent) => ({ kind: 'add', parent, keys: [{ name }], value }));
}
