/**
 * The fields of a value in JSON, YAML, properties or XML: a tree of maps, lists and scalars, each with its path and its
 * range in the text. The tree says what is written. It keeps the order and duplicate keys, and expands no alias.
 */

import type { TimeSlicedTask } from '../../tasks/time-slicer.ts';

export type FieldSyntax = 'json' | 'yaml' | 'properties' | 'xml';

/** The keys and list indexes that lead from the root of a document to a field. A dotted key is one step. */
export type FieldPath = readonly (string | number)[];

/** The path of a field in the tree. It shares its parent's steps, so a deep field needs no more memory than another. */
export interface LinkedPath {
  /** Both are undefined for the root of a document. */
  readonly parent?: LinkedPath;
  readonly step?: string | number;
  readonly length: number;
}

export const ROOT_PATH: LinkedPath = { length: 0 };

/** Offsets in UTF-16 code units. The end is exclusive. */
export interface SourceRange {
  readonly start: number;
  readonly end: number;
}

interface FieldBase {
  readonly path: LinkedPath;
  /** The value with its quotes or brackets, but without its key, anchor and YAML tag. */
  readonly range: SourceRange;
  readonly anchor?: string;
  /** An explicit YAML tag, or the name of an XML element. */
  readonly tag?: string;
}

export interface FieldEntry {
  /** The key without quotes and escapes. A YAML key that is not a scalar is given as it is written. */
  readonly key: string;
  readonly keyRange: SourceRange;
  /** Set for a YAML key that is more than plain text on one line, such as one with quotes or an anchor. */
  readonly keyField?: Field;
  readonly value: Field;
}

export interface MapField extends FieldBase {
  readonly kind: 'map';
  /** Set for YAML in braces. */
  readonly isFlow?: true;
  readonly entries: readonly FieldEntry[];
}

export interface ListField extends FieldBase {
  readonly kind: 'list';
  /** Set for YAML in brackets. */
  readonly isFlow?: true;
  readonly items: readonly Field[];
}

/** Properties and XML have only strings. */
export type ScalarType = 'string' | 'number' | 'boolean' | 'null';
export type ScalarStyle = 'plain' | 'single' | 'double' | 'literal' | 'folded';

export interface ScalarField extends FieldBase {
  readonly kind: 'scalar';
  /** A string without quotes and escapes. Any other type is given as it is written, so a number keeps all its digits. */
  readonly value: string;
  readonly type: ScalarType;
  readonly style: ScalarStyle;
}

/** A YAML alias. Its anchor occurs earlier in the same document, or else the text does not parse. */
export interface AliasField extends FieldBase {
  readonly kind: 'alias';
  readonly name: string;
}

export type Field = MapField | ListField | ScalarField | AliasField;

/** The key below which an XML element lists its child elements and texts. */
export const XML_CONTENT_KEY = '#content';

/** Returns the root of each document, or null if the text cannot be parsed. YAML and properties can have several. */
export type FieldParser = (text: string) => readonly Field[] | null;

/** A deeper value counts as unparsable, so code that uses the tree may be recursive. */
export const MAX_FIELD_DEPTH = 200;

export function extendPath(path: LinkedPath, step: string | number): LinkedPath {
  if (path.length >= MAX_FIELD_DEPTH) throw new RangeError('The value is nested too deeply.');
  return { parent: path, step, length: path.length + 1 };
}

export function listPathSteps(path: LinkedPath): FieldPath {
  const steps: (string | number)[] = [];
  for (let at: LinkedPath | undefined = path; at?.step !== undefined; at = at.parent) steps.push(at.step);
  return steps.reverse();
}

/** Returns null if `extendPath` or a recursive parser finds that the value is nested too deeply. */
export function catchDeepNesting<Result>(parse: () => Result): Result | null {
  try {
    return parse();
  } catch (error) {
    if (isDeepNestingError(error)) return null;
    throw error;
  }
}

export function* catchDeepNestingInSteps<Result>(steps: TimeSlicedTask<Result>): TimeSlicedTask<Result | null> {
  try {
    return yield* steps;
  } catch (error) {
    if (isDeepNestingError(error)) return null;
    throw error;
  }
}

/** Firefox reports a stack overflow as an InternalError. */
const isDeepNestingError = (error: unknown): boolean =>
  error instanceof RangeError || (error instanceof Error && error.name === 'InternalError');

export function listChildFields(field: Field): readonly Field[] {
  if (field.kind === 'map') return field.entries.map(({ value }) => value);
  return field.kind === 'list' ? field.items : [];
}

export const isEmptyDocument = (root: Field): boolean =>
  root.kind === 'scalar' ? root.type === 'null' : root.kind === 'map' && root.entries.length === 0;

/** SnakeYAML reads such a scalar as a date, and Spring as a string. */
export const isPlainTimestamp = ({ style, value }: ScalarField): boolean =>
  style === 'plain' && /^\d{4}-\d\d?-\d\d?(?:$|[Tt ]\d)/.test(value);

/** Returns the given fields and all fields below them, in the order of the text. */
export function listAllFields(roots: readonly Field[]): Field[] {
  const fields: Field[] = [];
  const add = (field: Field): void => {
    fields.push(field);
    if (field.kind === 'map') for (const { value } of field.entries) add(value);
    if (field.kind === 'list') for (const item of field.items) add(item);
  };

  roots.forEach(add);
  return fields;
}

/** Whether a key may stand for several steps, as `db.host` and `hosts[0]` do. */
export const isCompoundKey = (key: string): boolean => key.includes('.') || key.includes('[');

/** Splits `hosts[0].name` into `hosts`, 0 and `name`. As in Spring, the dots in `levels[com.shop]` do not split. */
export function splitDottedKey(key: string): FieldPath {
  const steps = Array.from(key.matchAll(/\[(\d+)\]|\[([^[\]]+)\]|[^.[\]]+/g), ([name, index, bracketed]) =>
    index === undefined ? (bracketed ?? name) : Number(index),
  );
  return steps.length === 0 ? [key] : steps;
}
