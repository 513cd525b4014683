/** Arranges the fields of a document by the parts of their keys, so that nested and dotted keys have the same place. */

import { formatKey, splitName, toIndexPart, type KeyPart } from '../../model/setting-address.ts';
import { nameListItem } from './compare/setting-pair.ts';
import { listChildFields, MAX_FIELD_DEPTH, type Field } from './model.ts';

export interface KeyNode {
  readonly parent?: KeyNode;
  /** The root has none. */
  readonly part?: KeyPart & { readonly fields?: Map<string, string> | undefined };
  readonly depth: number;
  /** By the text of their part. */
  readonly children: Map<string, KeyNode>;
  /** A scalar, an alias, or an empty map or list. Beside `log.file`, the key `log` can have one too. */
  value?: Field;
}

export function buildKeyTree(document: Field): KeyNode {
  const root: KeyNode = { depth: 0, children: new Map() };
  addField(root, document);
  return root;
}

function addField(node: KeyNode, field: Field): void {
  if (field.kind === 'list') field.items.forEach((item, at) => addField(addChild(node, toIndexPart(at)), item));
  if (field.kind === 'map')
    for (const { key, value } of field.entries) addField(splitName(key).reduce(addChild, node), value);
  if (field.kind === 'scalar' && node.part) node.parent?.part?.fields?.set(node.part.text, field.value);
  if (field.kind === 'scalar' || listChildFields(field).length === 0) node.value = field;
}

/** The parts below the greatest depth share one node, so that code which uses the tree may be recursive. */
function addChild(parent: KeyNode, part: KeyPart): KeyNode {
  if (parent.depth >= MAX_FIELD_DEPTH) return parent;

  return parent.children.getOrInsertComputed(part.text, () => ({
    parent,
    part: { ...part, fields: part.kind === 'index' ? new Map<string, string>() : undefined },
    depth: parent.depth + 1,
    children: new Map(),
  }));
}

export function listParts(node: KeyNode): KeyPart[] {
  const parts: KeyPart[] = [];
  for (let at: KeyNode | undefined = node; at?.part !== undefined; at = at.parent) parts.push(at.part);
  return parts.reverse();
}

/** Returns a key such as `routes[id=shop].uri`. An item whose name may be a secret keeps its index. */
export const formatNamedKey = (parts: readonly KeyPart[]): string =>
  formatKey(parts, (listKey, { fields }) => (fields === undefined ? '' : nameListItem(listKey, fields)));

/** Returns the key with the names of its list items, or undefined if the document lacks it. */
export function findNamedKey(root: KeyNode, key: string): string | undefined {
  const node = splitName(key).reduce<KeyNode | undefined>((parent, { text }) => parent?.children.get(text), root);
  return node && formatNamedKey(listParts(node));
}
