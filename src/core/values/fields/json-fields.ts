import { parseTree, type Node, type ParseError } from 'jsonc-parser';
import {
  catchDeepNesting,
  extendPath,
  type Field,
  type FieldEntry,
  type FieldParser,
  type FieldPath,
  type SourceRange,
} from './model.ts';

/** Comments are accepted, as they are by `value $…`. */
export const parseJsonFields: FieldParser = (text) =>
  catchDeepNesting(() => {
    const errors: ParseError[] = [];
    const root = parseTree(text, errors);
    return root === undefined || errors.length > 0 ? null : [toField(text, root, [])];
  });

const rangeOf = ({ offset, length }: Node): SourceRange => ({ start: offset, end: offset + length });

function toField(text: string, node: Node, path: FieldPath): Field {
  const { type, children = [] } = node;
  const range = rangeOf(node);

  switch (type) {
    case 'object':
    case 'property':
      return { kind: 'map', path, range, entries: children.map((property) => toEntry(text, property, path)) };
    case 'array': {
      const items = children.map((item, index) => toField(text, item, extendPath(path, index)));
      return { kind: 'list', path, range, items };
    }
    case 'string':
      return { kind: 'scalar', path, range, type, style: 'double', value: node.value as string };
    default:
      return { kind: 'scalar', path, range, type, style: 'plain', value: text.slice(range.start, range.end) };
  }
}

function toEntry(text: string, property: Node, parent: FieldPath): FieldEntry {
  const [name, value] = property.children as [Node, Node];
  const key = name.value as string;
  return { key, keyRange: rangeOf(name), value: toField(text, value, extendPath(parent, key)) };
}
