/**
 * Selects JSON fields by path, such as `$.db.hosts[0]`, `$["a.b"]`, `$.hosts[*]` or `$..host`. A field is returned as a
 * range in the source text, so a 64-bit number keeps all its digits, and an edit leaves the rest of the text unchanged.
 */

import { parseTree, type Node, type ParseError } from 'jsonc-parser';

export type JsonNode = Node;

export interface JsonPathStep {
  /** The property name or array index to select, or null to select all of them. */
  readonly key: string | number | null;
  /** Whether the step matches at any depth (`..`). */
  readonly deep: boolean;
}
export type JsonPath = readonly JsonPathStep[];

const QUOTED_KEY = String.raw`"(?<double>[^"]*)"|'(?<single>[^']*)'`;
/**
 * Matches an unquoted field name. A name that starts with a quote or ends with a backslash is rejected. Such input
 * usually means that the user tried to escape a dot with the wrong syntax.
 */
const NAME = String.raw`(?<name>(?![\s"'])[^.[\]]+(?<![\s\\]))`;
const DOT_STEP = new RegExp(String.raw`(?<dots>\.\.?)(?:${QUOTED_KEY}|${NAME})`, 'y');
const BRACKET_STEP = new RegExp(
  String.raw`(?<dots>\.{0,2})\[(?:(?<index>\d+)|${QUOTED_KEY}|(?<name>\*|[\p{L}_][\p{L}\p{N}_-]*))\]`,
  'yu',
);

/**
 * Parses a path. Filters, lenses, bulk edits and the console's JSON commands all use this parser.
 *
 * @param text The leading `$.` is optional. `$` alone selects the whole value.
 * @returns Null if the text is not a valid path.
 */
export function parseJsonPath(text: string): JsonPath | null {
  const rest = /^\$(?:[.[]|$)/.test(text) ? text.slice(1) : /^[.[]/.test(text) ? text : `.${text}`;
  const steps: JsonPathStep[] = [];
  for (let at = 0; at < rest.length;) {
    const match = matchAt(BRACKET_STEP, rest, at) ?? matchAt(DOT_STEP, rest, at);
    if (match === null) return null;
    const { dots, index, name, double, single } = match.groups ?? {};
    const key = index === undefined ? (double ?? single ?? (name === '*' ? null : name) ?? null) : Number(index);
    steps.push({ key, deep: dots === '..' });
    at += match[0].length;
  }
  return steps;
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

/** Whether a path names a single field, which means that it has neither `*` nor `..`. */
export const isSingleFieldJsonPath = (path: JsonPath): boolean => path.every(({ key, deep }) => key !== null && !deep);

/** Parses JSON into a syntax tree. Returns null unless the text is a single JSON object or array. */
export function parseJsonTree(text: string): JsonNode | null {
  if (!/^\s*[{[]/.test(text)) return null;
  const errors: ParseError[] = [];
  try {
    const root = parseTree(text, errors);
    return errors.length === 0 ? (root ?? null) : null;
  } catch (error) {
    // The JSON is nested so deeply that the parser overflowed the stack.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * Returns the children of a JSON node that match the key. A numeric key is an index in an array and a property name in
 * an object, so `hosts.0` equals `hosts[0]`.
 */
function selectChildren({ type, children = [] }: JsonNode, key: JsonPathStep['key']): JsonNode[] {
  const text = String(key);
  if (type === 'array') {
    if (key === null) return children;
    return /^\d+$/.test(text) ? children.slice(Number(text), Number(text) + 1) : [];
  }
  return children.flatMap(({ children: [name, value] = [] }) =>
    value !== undefined && (key === null || name?.value === text) ? [value] : [],
  );
}

/** Returns the values that match a path, in document order. */
export function selectJsonFields(root: JsonNode, path: JsonPath): JsonNode[] {
  let found = [root];
  for (const { key, deep } of path) {
    const from = new Set(found);
    if (deep) for (const node of from) for (const member of selectChildren(node, null)) from.add(member);
    found = [...from].flatMap((node) => selectChildren(node, key));
  }
  return found.sort((a, b) => a.offset - b.offset);
}

/** Returns the content of a string without its quotes, or the source text of any other value. */
export const getJsonFieldText = (text: string, { type, value, offset, length }: JsonNode): string =>
  type === 'string' ? (value as string) : text.slice(offset, offset + length);
