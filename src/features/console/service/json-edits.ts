/** JSON changed at one place. Must hold: the rest stays to the letter, a 64-bit number and the layout too. */

import { fieldsAt, type JsonNode, type JsonPath } from '../../../core/filter/json-path.ts';

/** The field at a definite path. Of duplicate keys it takes the last, as JSON parsers do. */
export function fieldAt(root: JsonNode, path: JsonPath): JsonNode | undefined {
  let node: JsonNode | undefined = root;
  for (const step of path) node = node && fieldsAt(node, [step]).at(-1);
  return node;
}

const endOf = ({ offset, length }: JsonNode): number => offset + length;
export const sourceOf = (text: string, node: JsonNode): string => text.slice(node.offset, endOf(node));

/** With one more item or member, set off as the last one is. */
export function withMember(text: string, parent: JsonNode, member: string): string {
  const last = parent.children?.at(-1);
  if (last === undefined) return text.slice(0, parent.offset + 1) + member + text.slice(parent.offset + 1);
  const gap = text.slice(text.slice(0, last.offset).trimEnd().length, last.offset);
  return `${text.slice(0, endOf(last))},${gap}${member}${text.slice(endOf(last))}`;
}

/**
 * Sets the field at a definite path, and creates the missing objects above it.
 *
 * @returns null if that would need a new array item, or a member of something that is not an object
 */
export function withField(text: string, parent: JsonNode, path: JsonPath, value: string): string | null {
  const [step, ...rest] = path;
  if (step === undefined) return text.slice(0, parent.offset) + value + text.slice(endOf(parent));
  const field = fieldAt(parent, [step]);
  if (field !== undefined) return withField(text, field, rest, value);
  if (parent.type !== 'object' || path.some(({ key }) => typeof key !== 'string')) return null;
  const colon = text.includes('": ') ? ': ' : ':';
  const nested = rest.reduceRight((inner, { key }) => `{${JSON.stringify(key)}${colon}${inner}}`, value);
  return withMember(text, parent, `${JSON.stringify(step.key)}${colon}${nested}`);
}

/** Finds an existing key such as `retention.ms` that the last steps of a path spell out. */
export function findDottedKey(root: JsonNode, path: JsonPath): string | null {
  for (let from = 0; from < path.length - 1; from++) {
    const key = path
      .slice(from)
      .map((step) => step.key)
      .join('.');
    if (fieldAt(root, [...path.slice(0, from), { key, deep: false }]) !== undefined) return key;
  }
  return null;
}

/** Removes items from an array. Each remaining item keeps the separator that was in front of it. */
export function withoutItems(text: string, { children: items = [] }: JsonNode, removed: ReadonlySet<JsonNode>): string {
  const first = items[0];
  if (first === undefined) return text;
  const remaining: string[] = [];
  for (const [index, item] of items.entries()) {
    if (removed.has(item)) continue;
    const start = remaining.length === 0 ? item.offset : endOf(items[index - 1] ?? first);
    remaining.push(text.slice(start, endOf(item)));
  }
  return text.slice(0, first.offset) + remaining.join('') + text.slice(endOf(items.at(-1) ?? first));
}
