/**
 * Reads and edits JSON for the `json_*` commands, with the fields that `--field` and filters use. Everything outside an
 * edit stays exactly the same, including 64-bit numbers and whitespace.
 */

import { isSingleAddress, type SettingAddress } from '#core/model/setting-address.ts';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import { planFieldAddition } from '#core/values/fields/add-field.ts';
import { changeFields, type FieldChange } from '#core/values/fields/change-fields.ts';
import { parseJsonFields, parseJsonFieldsInSteps } from '#core/values/fields/json-fields.ts';
import type { Field } from '#core/values/fields/model.ts';
import type { Settings, SettingsSyntax } from '#core/values/fields/read-settings.ts';
import { selectFields } from '#core/values/fields/select-fields.ts';
import { createCommandError } from './console-error.ts';

export interface JsonDocument extends Settings {
  readonly root: Field;
}

/** Returns null unless the text is strict JSON, without comments. */
export function parseJson(text: string): JsonDocument | null {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  const [root] = parseJsonFields(text) ?? [];
  return root === undefined ? null : { text, syntax: 'json', documents: [root], root };
}

export const getSourceText = ({ text }: JsonDocument, { range }: Field): string => text.slice(range.start, range.end);

/**
 * A path without wildcards finds at most one field. Of duplicate keys the last counts, as in JSON parsers, and nested
 * keys win over a dotted one, which `["a.b"]` can name.
 */
export function findJsonFields({ root }: JsonDocument, path: SettingAddress): Field[] {
  const isSingle = isSingleAddress(path);
  const selected = runSlicedTaskWithoutPausing(selectFields(root, path, { omitsOverridden: isSingle })) ?? [];
  const fields = selected.filter(({ isKeyPrefix }) => !isKeyPrefix).map(({ field }) => field);
  return isSingle ? fields.sort((a, b) => b.path.length - a.path.length).slice(0, 1) : fields;
}

/** Returns null if the path refers to a missing array item, or to a member of a value that is not an object. */
export function planJsonSet(document: JsonDocument, path: SettingAddress, source: JsonDocument): FieldChange | null {
  const value = { kind: 'copied', source, field: source.root } as const;
  const [field] = findJsonFields(document, path);
  if (field !== undefined) return { kind: 'set', field, value };
  return runSlicedTaskWithoutPausing(planFieldAddition(document, path, value));
}

/** A compressed value can exceed the limit for settings, and the user has asked for this one znode. */
function* parseOfAnySize(syntax: SettingsSyntax, text: string): TimeSlicedTask<Settings | 'unparsable'> {
  const documents = yield* parseJsonFieldsInSteps(text);
  return documents === null ? 'unparsable' : { text, syntax, documents };
}

/** Returns the new text. @throws ConsoleError if the changes cannot be made. */
export function changeJson(document: JsonDocument, changes: readonly FieldChange[], path: string): string {
  const changed = runSlicedTaskWithoutPausing(changeFields(document, changes, parseOfAnySize));
  if ('reason' in changed) throw createCommandError('jsonUnwritable', { path });
  return changed.text;
}
