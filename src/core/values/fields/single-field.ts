/** Reads or replaces the one scalar at a path of a JSON, YAML or properties text. */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import { changeFields, type ChangeRefusalReason } from './change-fields.ts';
import {
  listAllFields,
  listChildFields,
  listPathSteps,
  type Field,
  type ScalarField,
  type ScalarType,
} from './model.ts';
import { readSettings, type Settings, type SettingsProblem } from './read-settings.ts';
import { selectFields } from './select-fields.ts';
import type { AddressStep } from '../../model/setting-address.ts';

export type FieldRefusalReason =
  | SettingsProblem
  | 'missing'
  | 'notScalar'
  | 'duplicateKey'
  | 'severalDocuments'
  | 'nestedAndDotted'
  | ChangeRefusalReason;

export interface FieldRefusal {
  readonly reason: FieldRefusalReason;
  /** The duplicate key, or the anchor through which the field is shared. */
  readonly name?: string;
}

export interface LocatedScalar {
  readonly settings: Settings;
  readonly scalar: ScalarField;
}

export interface FieldReplacement {
  /** The whole text. It is unchanged if the field already has the value. */
  readonly text: string;
  readonly oldType: ScalarType;
  readonly newType: ScalarType;
}

export interface ReplacementOptions {
  /** The name or the path of the znode. */
  readonly name?: string;
  /**
   * Whether the input comes from a file or a pipe. Editors and `echo` add a final line break, so it is dropped unless
   * the current value ends with one too.
   */
  readonly isFromFile?: boolean;
  readonly isString?: boolean;
}

/** Finds the only scalar at a path. */
export function* locateScalar(
  text: string,
  path: readonly AddressStep[],
  name = '',
): TimeSlicedTask<LocatedScalar | FieldRefusal> {
  const settings = yield* readSettings(text, name);
  if (typeof settings === 'string') return { reason: settings };

  const matches: { readonly root: Field; readonly field: Field }[] = [];
  let isKeyPrefix = false;
  for (const root of settings.documents) {
    const selection = yield* selectFields(root, path);
    if (selection === null) return { reason: 'tooLarge' };

    for (const selected of selection) {
      if (selected.isKeyPrefix) isKeyPrefix = true;
      else matches.push({ root, field: selected.field });
    }
  }

  const [first] = matches;
  if (first === undefined) return { reason: isKeyPrefix ? 'notScalar' : 'missing' };
  const { root, field } = first;
  if (matches.some((match) => match.root !== root)) return { reason: 'severalDocuments' };

  const duplicate = findDuplicateKeyAbove(root, field);
  if (duplicate !== undefined) return { reason: 'duplicateKey', name: duplicate };
  if (matches.length > 1) return { reason: 'nestedAndDotted' };
  return field.kind === 'scalar' ? { settings, scalar: field } : { reason: 'notScalar' };
}

export function* replaceScalar(
  text: string,
  path: readonly AddressStep[],
  input: string,
  { name = '', isFromFile = false, isString = false }: ReplacementOptions = {},
): TimeSlicedTask<FieldReplacement | FieldRefusal> {
  const located = yield* locateScalar(text, path, name);
  if ('reason' in located) return located;

  const { settings, scalar } = located;
  const typed = isFromFile && !scalar.value.endsWith('\n') ? input.replace(/\r?\n$/, '') : input;
  const value = { kind: 'typed', text: typed, isString } as const;
  const changed = yield* changeFields(settings, [{ kind: 'set', field: scalar, value }]);
  if ('reason' in changed) return changed;

  const replaced = listAllFields(changed.documents)[listAllFields(settings.documents).indexOf(scalar)] as ScalarField;
  return { text: changed.text, oldType: scalar.type, newType: replaced.type };
}

/** Returns the field and everything that contains it, outermost first. */
function listEnclosingFields(root: Field, field: Field): Field[] {
  if (root === field) return [field];

  const step = listPathSteps(field.path)[root.path.length];
  for (const child of listChildFields(root)) {
    const inner = child.path.step === step ? listEnclosingFields(child, field) : [];
    if (inner.length > 0) return [root, ...inner];
  }
  return [];
}

/** A duplicate parent counts too, because parsers then drop one of the blocks or fail. */
function findDuplicateKeyAbove(root: Field, field: Field): string | undefined {
  for (const parent of listEnclosingFields(root, field)) {
    const step = listPathSteps(field.path)[parent.path.length];
    const namesakes = parent.kind === 'map' ? parent.entries.filter(({ key }) => key === step) : [];
    if (namesakes.length > 1) return String(step);
  }
  return undefined;
}
