/** Helps the readers that expand aliases and merge keys, as an application does. */

import type { Field, FieldEntry } from '../model.ts';
import { detectPlainScalarType } from '../plain-scalars.ts';

export function getKeyField({ keyField, key, keyRange, value: { path } }: FieldEntry): Field {
  const type = detectPlainScalarType(key);
  return keyField ?? { kind: 'scalar', path, range: keyRange, type, style: 'plain', value: key };
}

export const isMergeKey = (key: Field): boolean => key.kind === 'scalar' && key.style === 'plain' && key.value === '<<';

/** Returns whatever can have an anchor or a tag in a document, also among the keys, in the order of the text. */
export function listYamlNodes(root: Field): Field[] {
  const nodes: Field[] = [];
  const add = (node: Field): void => {
    nodes.push(node);
    if (node.kind === 'list') node.items.forEach(add);
    if (node.kind !== 'map') return;

    for (const { keyField, value } of node.entries) {
      if (keyField !== undefined) add(keyField);
      add(value);
    }
  };

  add(root);
  return nodes;
}

/** Maps each alias among a document's nodes to the last node before it that has its anchor. */
export function findAliasTargets(nodes: readonly Field[]): Map<Field, Field> {
  const anchors = new Map<string, Field>();
  const targets = new Map<Field, Field>();
  for (const node of nodes) {
    if (node.kind === 'alias') targets.set(node, anchors.get(node.name) as Field);
    else if (node.anchor !== undefined) anchors.set(node.anchor, node);
  }
  return targets;
}
