/**
 * Fields of JSON by their path: `$.db.hosts[0]`, `$["a.b"]`, `$.hosts[*]`, `$..host`. They are found as places in the text,
 * so that a 64-bit number keeps its digits, and whoever changes one leaves the rest to the byte.
 */

import { parseTree, type Node, type ParseError } from 'jsonc-parser';

export type JsonNode = Node;

export interface JsonStep {
  /** Null: every field or item. */
  readonly key: string | number | null;
  /** At any depth. */
  readonly deep: boolean;
}
export type JsonPath = readonly JsonStep[];

/** @param text `$.` in front may be left out @returns null when it is no path */
export function parseJsonPath(text: string): JsonPath | null {
  const rest = /^\$[.[]/.test(text) ? text.slice(1) : /^[.[]/.test(text) ? text : `.${text}`;
  const steps = [...rest.matchAll(/(\.\.?)([^.[\]\s]+)|\[(?:(\d+)|\*|"([^"]*)"|'([^']*)')\]/gy)];
  if (steps.reduce((length, [step]) => length + step.length, 0) !== rest.length) return null;
  return steps.map(([, dots, name, index, double, single]) =>
    ({ deep: dots === '..', key: index === undefined ? (name === '*' ? null : name ?? double ?? single ?? null) : Number(index) }));
}

/** @returns null unless the text is one object or array of JSON */
export function parseJson(text: string): JsonNode | null {
  if (!/^\s*[{[]/.test(text)) return null;
  const errors: ParseError[] = [];
  try {
    const root = parseTree(text, errors);
    return errors.length === 0 ? root ?? null : null;
  } catch (error) {
    // Nested deeper than the stack.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

function membersOf({ type, children = [] }: JsonNode, key: JsonStep['key']): JsonNode[] {
  if (type === 'array') return children.filter((_item, index) => key === null || key === index);
  return children.flatMap(({ children: [name, value] = [] }) => (value !== undefined && (key === null || name?.value === key) ? [value] : []));
}

/** The values at a path, in the order of the text. */
export function fieldsAt(root: JsonNode, path: JsonPath): JsonNode[] {
  let found = [root];
  for (const { key, deep } of path) {
    const from = new Set(found);
    if (deep) for (const node of from) for (const member of membersOf(node, null)) from.add(member);
    found = [...from].flatMap((node) => membersOf(node, key));
  }
  return found.sort((a, b) => a.offset - b.offset);
}

/** A string without its quotes; anything else as it is written. */
export const fieldText = (text: string, { type, value, offset, length }: JsonNode): string =>
  (type === 'string' ? (value as string) : text.slice(offset, offset + length));
