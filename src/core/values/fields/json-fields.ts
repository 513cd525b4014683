import { parseTree, type Node, type ParseError } from 'jsonc-parser';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '../../tasks/time-slicer.ts';
import {
  catchDeepNestingInSteps,
  extendPath,
  ROOT_PATH,
  type Field,
  type FieldEntry,
  type FieldParser,
  type LinkedPath,
  type SourceRange,
} from './model.ts';

const CHILDREN_PER_STEP = 200;

/** Comments are accepted, as they are by `value $…`. */
export const parseJsonFields: FieldParser = (text) => runSlicedTaskWithoutPausing(parseJsonFieldsInSteps(text));

export const parseJsonFieldsInSteps = (text: string): TimeSlicedTask<readonly Field[] | null> =>
  catchDeepNestingInSteps(readDocument(text));

function* readDocument(text: string): TimeSlicedTask<Field[] | null> {
  const errors: ParseError[] = [];
  const root = parseTree(text, errors);
  return root === undefined || errors.length > 0 ? null : [yield* readField(text, root, ROOT_PATH)];
}

const rangeOf = ({ offset, length }: Node): SourceRange => ({ start: offset, end: offset + length });

function* readField(text: string, node: Node, path: LinkedPath): TimeSlicedTask<Field> {
  const { type, children = [] } = node;
  const range = rangeOf(node);

  switch (type) {
    case 'object':
    case 'property': {
      const entries = yield* readChildren(children, (property) => readEntry(text, property, path));
      return { kind: 'map', path, range, entries };
    }
    case 'array': {
      const items = yield* readChildren(children, (item, index) => readField(text, item, extendPath(path, index)));
      return { kind: 'list', path, range, items };
    }
    case 'string':
      return { kind: 'scalar', path, range, type, style: 'double', value: node.value as string };
    default:
      return { kind: 'scalar', path, range, type, style: 'plain', value: text.slice(range.start, range.end) };
  }
}

function* readChildren<Result>(
  children: readonly Node[],
  read: (child: Node, index: number) => TimeSlicedTask<Result>,
): TimeSlicedTask<Result[]> {
  const results: Result[] = [];
  for (const [index, child] of children.entries()) {
    if (index % CHILDREN_PER_STEP === 0) yield;
    results.push(yield* read(child, index));
  }
  return results;
}

function* readEntry(text: string, property: Node, parent: LinkedPath): TimeSlicedTask<FieldEntry> {
  const [name, value] = property.children as [Node, Node];
  const key = name.value as string;
  return { key, keyRange: rangeOf(name), value: yield* readField(text, value, extendPath(parent, key)) };
}
