/**
 * Selects JSON fields by path, such as `$.db.hosts[0]`, `$["a.b"]`, `$.hosts[*]` or `$..host`. A field is returned as a
 * range in the source text, so a 64-bit number keeps all its digits, and an edit leaves the rest of the text unchanged.
 */

import { parseTree, type Node, type ParseError } from 'jsonc-parser';
import { parseItemName, type AddressStep, type SettingAddress } from '../model/setting-address.ts';

export type JsonNode = Node;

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
function selectChildren({ type, children = [] }: JsonNode, key: AddressStep['key']): JsonNode[] {
  const text = String(key);
  if (type === 'array') {
    if (key === null) return children;
    return /^\d+$/.test(text) ? children.slice(Number(text), Number(text) + 1) : [];
  }
  return children.flatMap(({ children: [name, value] = [] }) =>
    value !== undefined && (key === null || name?.value === text) ? [value] : [],
  );
}

/** Returns the children with the fields of a name such as `id=shop`. */
function selectItems(list: JsonNode, name: string): JsonNode[] {
  const conditions = [...parseItemName(name)];
  return selectChildren(list, null).filter((item) =>
    conditions.every(([key, text]) => selectChildren(item, key).some(({ value }) => String(value) === text)),
  );
}

/** Returns the values that match a path, in document order. */
export function selectJsonFields(root: JsonNode, path: SettingAddress): JsonNode[] {
  let found = [root];
  for (const { key, deep, isItem } of path) {
    const from = new Set(found);
    if (deep) for (const node of from) for (const member of selectChildren(node, null)) from.add(member);
    found = [...from].flatMap((node) => (isItem ? selectItems(node, String(key)) : selectChildren(node, key)));
  }
  return found.sort((a, b) => a.offset - b.offset);
}

/** Returns the content of a string without its quotes, or the source text of any other value. */
export const getJsonFieldText = (text: string, { type, value, offset, length }: JsonNode): string =>
  type === 'string' ? (value as string) : text.slice(offset, offset + length);
