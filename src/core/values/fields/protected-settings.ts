/**
 * Finds the protected settings of two texts in their trees of keys. A comparison lists a reordered list as one setting,
 * but a protection names what is inside it.
 */

import { relateKey, relaxSpelling, type KeyPart, type KeyRelation } from '../../model/setting-address.ts';
import { pairDocuments } from './compare/pair-documents.ts';
import { IncomparableError } from './compare/setting-pair.ts';
import { identifyItem, listNameFields } from './item-names.ts';
import { buildKeyTree, listParts, type KeyNode } from './key-tree.ts';
import { haveSameMeaning } from './meaning.ts';
import type { Field } from './model.ts';

/** The parts of the protected keys. */
export type Protections = readonly (readonly KeyPart[])[];

export interface SettingSide {
  readonly parts: readonly KeyPart[];
  readonly value: Field;
  /** The closest relation of any protection. */
  readonly relation: KeyRelation;
}

/** A scalar that a protection names, or whose group it names. A side is undefined if it lacks the setting. */
export interface ProtectedSetting {
  readonly a: SettingSide | undefined;
  readonly b: SettingSide | undefined;
}

type NodePair = readonly [KeyNode | undefined, KeyNode | undefined];

const RELATIONS: readonly KeyRelation[] = ['exact', 'group', 'inside'];

/** A string may hold settings of its own, as in a ConfigMap. Like a group, such a setting cannot be kept. */
function embeds({ value }: KeyNode, protection: readonly KeyPart[]): boolean {
  const last = protection.at(-1);
  if (value?.kind !== 'scalar' || last?.kind !== 'name' || protection.some(({ deep }) => deep)) return false;
  return relaxSpelling(value.value).includes(last.name);
}

function relateNode(protections: Protections, node: KeyNode | undefined): KeyRelation {
  if (node === undefined) return 'apart';

  const parts = listParts(node);
  const relations = protections.map((protection) => {
    const relation = relateKey(protection, parts);
    return relation === 'inside' && embeds(node, protection) ? 'group' : relation;
  });
  return RELATIONS.find((each) => relations.includes(each)) ?? 'apart';
}

export const isProtected = (side: SettingSide | undefined): boolean =>
  side?.relation === 'exact' || side?.relation === 'group';

/** Whether an index names this setting on one side, and that of another list item on the other. */
export const hasAmbiguousIndex = ({ a, b }: ProtectedSetting): boolean =>
  a !== undefined && b !== undefined && (a.relation === 'apart' || b.relation === 'apart');

export const isChanged = (setting: ProtectedSetting): boolean =>
  !setting.a || !setting.b || !haveSameMeaning(setting.a.value, setting.b.value) || hasAmbiguousIndex(setting);

/** If the documents cannot be paired, each setting has only one side. */
export function listProtectedSettings(
  protections: Protections,
  a: readonly Field[],
  b: readonly Field[],
): ProtectedSetting[] {
  const found: ProtectedSetting[] = [];

  function visit(pair: NodePair): void {
    const relations = pair.map((node) => relateNode(protections, node));
    if (relations.every((relation) => relation === 'apart')) return;

    const [sideA, sideB] = pair.map(
      (node, at) => node?.value && { parts: listParts(node), value: node.value, relation: relations[at] ?? 'apart' },
    );
    if (isProtected(sideA) || isProtected(sideB)) found.push({ a: sideA, b: sideB });
    for (const children of pairChildren(protections, pair)) visit(children);
  }

  for (const [rootA, rootB] of pairRoots(a, b)) visit([rootA && buildKeyTree(rootA), rootB && buildKeyTree(rootB)]);
  return found;
}

function pairRoots(a: readonly Field[], b: readonly Field[]): (readonly [Field | undefined, Field | undefined])[] {
  try {
    const pairs = pairDocuments(a, b);
    if (pairs !== null) return pairs.map(({ source, target }) => [source, target]);
  } catch (error) {
    if (!(error instanceof IncomparableError)) throw error;
  }
  return [...a.map((root) => [root, undefined] as const), ...b.map((root) => [undefined, root] as const)];
}

/**
 * List items are recognised by their name. One whose name is missing or protected is recognised by its other fields,
 * and last by its index.
 */
function pairChildren(protections: Protections, [a, b]: NodePair): NodePair[] {
  const isFree = (item: KeyNode, field: string): boolean =>
    relateNode(protections, item.children.get(field)) !== 'exact';
  const hasFreeName = (item: KeyNode): boolean =>
    listNameFields((field) => item.part?.fields?.has(field) === true).some((field) => isFree(item, field));

  const byName = ({ part }: KeyNode): string => (part?.fields ? identifyItem(part.fields) : '');
  const byFields = (item: KeyNode): string =>
    [...(item.part?.fields ?? [])]
      .filter(([field]) => isFree(item, field))
      .sort()
      .join('\n');
  const byPlace = (item: KeyNode): string => (hasFreeName(item) ? '' : `.${item.part?.text}`);
  const byPlaceAndName = (item: KeyNode): string => `${item.part?.text}.${byName(item)}`;

  const rest = [new Set(a?.children.values()), new Set(b?.children.values())] as const;
  const pairs = [byName, byFields, byPlace, byPlaceAndName].flatMap((identify) => takePairs(rest, identify));
  return [
    ...pairs,
    ...Array.from(rest[0], (node): NodePair => [node, undefined]),
    ...Array.from(rest[1], (node): NodePair => [undefined, node]),
  ];
}

/** Removes and returns the nodes that have the same identity as exactly one on the other side. An empty one is none. */
function takePairs([a, b]: readonly [Set<KeyNode>, Set<KeyNode>], identify: (node: KeyNode) => string): NodePair[] {
  if (a.size === 0 || b.size === 0) return [];

  const inB = Map.groupBy(b, identify);
  return [...Map.groupBy(a, identify)].flatMap(([identity, [first, ...others]]): NodePair[] => {
    const [other, ...more] = inB.get(identity) ?? [];
    if (identity === '' || !first || !other || others.length + more.length > 0) return [];

    a.delete(first);
    b.delete(other);
    return [[first, other]];
  });
}
