import { isAlias, isMap, isNode, isScalar, isSeq, type Node, type Pair, type Scalar } from 'yaml';
import { runSlicedTaskWithoutPausing, type TimeSlicedTask } from '../../tasks/time-slicer.ts';
import {
  catchDeepNestingInSteps,
  extendPath,
  ROOT_PATH,
  type Field,
  type FieldEntry,
  type FieldParser,
  type LinkedPath,
  type ScalarStyle,
  type ScalarType,
} from './model.ts';
import { composeValidYaml, parseYamlTokens } from './parse-yaml.ts';
import { detectPlainScalarType } from './plain-scalars.ts';

const STYLES: Readonly<Record<Scalar.Type, ScalarStyle>> = {
  PLAIN: 'plain',
  QUOTE_SINGLE: 'single',
  QUOTE_DOUBLE: 'double',
  BLOCK_LITERAL: 'literal',
  BLOCK_FOLDED: 'folded',
};
const TYPES_BY_TAG: Readonly<Record<string, ScalarType>> = {
  'tag:yaml.org,2002:int': 'number',
  'tag:yaml.org,2002:float': 'number',
  'tag:yaml.org,2002:bool': 'boolean',
  'tag:yaml.org,2002:null': 'null',
};

/** A merge key is an ordinary entry with the key `<<`. An empty document is a null scalar. */
export const parseYamlFields: FieldParser = (text) => runSlicedTaskWithoutPausing(parseYamlFieldsInSteps(text));

export const parseYamlFieldsInSteps = (text: string): TimeSlicedTask<readonly Field[] | null> =>
  catchDeepNestingInSteps(readDocuments(text));

function* readDocuments(text: string): TimeSlicedTask<Field[] | null> {
  const documents = yield* composeValidYaml(yield* parseYamlTokens(text), text);
  if (documents === null) return null;

  const roots: Field[] = [];
  for (const document of documents) {
    yield;
    const reader = new DocumentReader(text);
    roots.push(reader.read(document.contents, ROOT_PATH, document.range?.[0] ?? 0));
    if (reader.hasUnresolvedAlias) return null;
  }

  return roots;
}

function detectScalarType({ tag, type, source = '' }: Scalar): ScalarType {
  if (tag !== undefined) return TYPES_BY_TAG[tag] ?? 'string';
  return type === 'PLAIN' ? detectPlainScalarType(source) : 'string';
}

class DocumentReader {
  hasUnresolvedAlias = false;
  readonly #text: string;
  readonly #anchors = new Set<string>();

  constructor(text: string) {
    this.#text = text;
  }

  /** @param fallbackOffset The position of a node that is not written at all, such as the value in `{ key }`. */
  read(item: unknown, path: LinkedPath, fallbackOffset: number): Field {
    const node: Node | undefined = isNode(item) ? item : undefined;
    const [start = fallbackOffset, end = start] = node?.range ?? [];
    const { anchor, tag } = node ?? {};
    const base = { path, range: { start, end }, ...(anchor !== undefined && { anchor }), ...(tag && { tag }) };
    if (anchor !== undefined) this.#anchors.add(anchor);

    if (isMap(node)) {
      const entries = node.items.map((pair) => this.#readEntry(pair, path, start));
      return { kind: 'map', ...base, ...(node.flow && { isFlow: true }), entries };
    }
    if (isSeq(node)) {
      const items = node.items.map((each, index) => this.read(each, extendPath(path, index), start));
      return { kind: 'list', ...base, ...(node.flow && { isFlow: true }), items };
    }
    if (isAlias(node)) {
      if (!this.#anchors.has(node.source)) this.hasUnresolvedAlias = true;
      return { kind: 'alias', ...base, name: node.source };
    }
    if (isScalar(node)) {
      const style = STYLES[node.type ?? 'PLAIN'];
      return { kind: 'scalar', ...base, type: detectScalarType(node), style, value: this.#readScalar(node, end) };
    }
    return { kind: 'scalar', ...base, type: 'null', style: 'plain', value: '' };
  }

  /** The library ends a block with a line break even if the text has none there, but SnakeYAML does not. */
  #readScalar({ type, source = '' }: Scalar, end: number): string {
    const isOpenBlock = type?.startsWith('BLOCK') === true && end === this.#text.length;
    const lastLine = isOpenBlock ? this.#text.slice(this.#text.lastIndexOf('\n') + 1) : '';
    return lastLine.trim() === '' ? source : source.replace(/\n$/, '');
  }

  #readEntry(pair: Pair, parent: LinkedPath, fallbackOffset: number): FieldEntry {
    const name = this.read(pair.key, extendPath(parent, ''), fallbackOffset);
    const keyRange = name.range;
    const key = name.kind === 'scalar' ? name.value : this.#text.slice(keyRange.start, keyRange.end);
    return { key, keyRange, value: this.read(pair.value, extendPath(parent, key), keyRange.end) };
  }
}
