/**
 * Reads or replaces one scalar of a JSON, YAML or properties text. Only the scalar's own range is replaced, because
 * printing the parsed value again would change comments, quotes and layout.
 */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';
import {
  listAllFields,
  listChildFields,
  listPathSteps,
  type Field,
  type ScalarField,
  type ScalarType,
} from './model.ts';
import { readSettings, type Settings, type SettingsProblem } from './read-settings.ts';
import { resolveAliases, selectFields, type FieldPathStep } from './select-fields.ts';
import { listScalarSpellings } from './spell-scalar.ts';

export type FieldRefusalReason =
  | SettingsProblem
  | 'missing'
  | 'notScalar'
  | 'duplicateKey'
  | 'severalDocuments'
  | 'nestedAndDotted'
  | 'shared'
  | 'unwritable';

export interface FieldRefusal {
  readonly reason: FieldRefusalReason;
  /** The duplicate key, or the anchor through which the field is shared. */
  readonly name?: string;
}

export interface LocatedScalar {
  readonly settings: Settings;
  readonly root: Field;
  readonly scalar: ScalarField;
}

export interface FieldReplacement {
  /** The whole text. It is unchanged if the field already has the value. */
  readonly text: string;
  readonly oldType: ScalarType;
  readonly newType: ScalarType;
}

/** Finds the only scalar at a path. */
export function* locateScalar(
  text: string,
  path: readonly FieldPathStep[],
): TimeSlicedTask<LocatedScalar | FieldRefusal> {
  const settings = yield* readSettings(text);
  if (typeof settings === 'string') return { reason: settings };

  const matches: { readonly root: Field; readonly field: Field }[] = [];
  let isKeyPrefix = false;
  for (const root of settings.documents) {
    for (const selected of yield* selectFields(root, path)) {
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
  return field.kind === 'scalar' ? { settings, root, scalar: field } : { reason: 'notScalar' };
}

/**
 * @param isFromFile Whether the input comes from a file or a pipe. Editors and `echo` add a final line break, so it is
 * dropped unless the current value ends with one too.
 */
export function* replaceScalar(
  text: string,
  path: readonly FieldPathStep[],
  input: string,
  isFromFile = false,
): TimeSlicedTask<FieldReplacement | FieldRefusal> {
  const located = yield* locateScalar(text, path);
  if ('reason' in located) return located;

  const { settings, root, scalar } = located;
  const value = isFromFile && !scalar.value.endsWith('\n') ? input.replace(/\r?\n$/, '') : input;
  const oldType = scalar.type;
  if (scalar.value === value) return { text, oldType, newType: oldType };

  const anchor = findSharingAnchor(root, scalar);
  if (anchor !== undefined) return { reason: 'shared', name: anchor };

  for (const spelling of listScalarSpellings(settings.syntax, text, scalar, value)) {
    const edited = text.slice(0, scalar.range.start) + spelling + text.slice(scalar.range.end);
    const after = yield* readSettings(edited);
    if (after === 'tooLarge') return { reason: after };

    const replaced = after === 'unparsable' ? null : findOnlyChange(settings, after, scalar);
    if (replaced?.value === value) return { text: edited, oldType, newType: replaced.type };
  }

  return { reason: 'unwritable' };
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

/** Returns the anchor of the scalar, or of a map or list around it that an alias uses. */
function findSharingAnchor(root: Field, scalar: ScalarField): string | undefined {
  const aliased = new Set(resolveAliases(root).values());
  return scalar.anchor ?? listEnclosingFields(root, scalar).find((field) => aliased.has(field))?.anchor;
}

/** Returns the scalar that has taken the place of `target`, or null if anything else differs. */
function findOnlyChange(before: Settings, after: Settings, target: ScalarField): ScalarField | null {
  const oldFields = listAllFields(before.documents);
  const newFields = listAllFields(after.documents);
  if (before.syntax !== after.syntax || oldFields.length !== newFields.length) return null;

  const replaced = newFields[oldFields.indexOf(target)];
  if (replaced?.kind !== 'scalar') return null;

  const expected = oldFields.map((old) =>
    old === target ? { ...old, value: replaced.value, type: replaced.type } : old,
  );
  return expected.every((field, at) => haveSameMeaning(field, newFields[at] as Field)) ? replaced : null;
}

/** Compares two fields without their children. */
function haveSameMeaning(a: Field, b: Field): boolean {
  const hasSamePlace = a.path.length === b.path.length && a.path.step === b.path.step;
  if (!hasSamePlace || a.anchor !== b.anchor || a.tag !== b.tag) return false;

  if (a.kind === 'scalar' && b.kind === 'scalar') return a.value === b.value && a.type === b.type;
  if (a.kind === 'alias' && b.kind === 'alias') return a.name === b.name;
  return a.kind === b.kind;
}
