/** Reads the keys of a YAML file as Spring's YamlProcessor flattens them, but leaves each scalar as it was typed. */

import {
  isAlias,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  visit,
  type Document,
  type Scalar,
  type YAMLError,
  type YAMLMap,
} from 'yaml';
import type { KeyedMessage } from '../../base/keyed-message.ts';
import { configFileMessages } from '../../messages/config-file.ts';
import { findYamlError, MAVEN_PLACEHOLDER, parseYamlDocuments } from '../../values/fields/parse-yaml.ts';
import { createBadExportError } from '../format/layout.ts';
import { appendKey, assertZnodeCount, type ConfigKey } from './keys.ts';
import { classifyPlainScalar, type PlainScalarKind } from './spring-scalars.ts';

const SUPPORTED_TAG = /^(?:!|tag:yaml\.org,2002:(?:str|int|float|bool|null|map|seq|merge))$/;
/** Aliases can multiply a small file. Each node costs its length plus NODE_COST, whenever it is used. */
const MAX_EXPANDED_COST = 64_000_000;
const NODE_COST = 50;
const MAX_MERGE_DEPTH = 100;

type InheritedFlags = Pick<ConfigKey, 'isConvertedBySpring' | 'isInNumberedMap'>;

interface MapEntry {
  readonly key: Scalar;
  readonly value: unknown;
}

/** Returns the keys of each document. */
export function readYamlDocuments(text: string): ConfigKey[][] {
  const lineCounter = new LineCounter();
  const flattener = new YamlFlattener(lineCounter);
  try {
    return parseYamlDocuments(text, lineCounter).map((document) => flattener.flatten(document, text));
  } catch (error) {
    // The parser is recursive, so deep nesting overflows the stack.
    if (error instanceof RangeError) throw createBadExportError(0, configFileMessages.tooComplex());
    throw error;
  }
}

function classifyScalar({ type, tag, source = '' }: Scalar): PlainScalarKind {
  if (tag?.endsWith(':null')) return 'null';
  const isText = tag === undefined ? type !== 'PLAIN' : tag === '!' || tag.endsWith(':str');
  return isText ? 'string' : classifyPlainScalar(source);
}

const isPlaceholder = (node: unknown): boolean =>
  isScalar(node) && node.type === 'PLAIN' && MAVEN_PLACEHOLDER.test(node.source ?? '');

/** An unclosed quote or bracket causes an error many lines later, so this returns the offset at which it opens. */
function locateError(document: Document, { message, pos: [at] }: YAMLError): number {
  let offset = at;
  visit(document, {
    Node(_key, node) {
      const [start = at, end = at] = node.range ?? [];
      const mayBeUnclosed = isCollection(node)
        ? node.flow && /end with|within flow/.test(message)
        : isScalar(node) && node.type?.startsWith('QUOTE');
      if (mayBeUnclosed && start <= at && at <= end) offset = start;
    },
  });
  return offset;
}

class YamlFlattener {
  readonly #lineCounter: LineCounter;
  readonly #aliasTargets = new Map<unknown, unknown>();
  #keys: ConfigKey[] = [];
  #cost = 0;
  #keyCount = 0;

  constructor(lineCounter: LineCounter) {
    this.#lineCounter = lineCounter;
  }

  flatten(document: Document, text: string): ConfigKey[] {
    const error = findYamlError(document, text);
    if (error !== undefined) {
      const { line } = this.#lineCounter.linePos(locateError(document, error));
      throw createBadExportError(line, configFileMessages.invalidYaml({ detail: error.message }));
    }
    this.#resolveAliases(document);
    const root = document.contents;
    this.#keys = [];
    if (isMap(root)) this.#add([], root, 0, {});
    else if (root !== null && !(isScalar(root) && classifyScalar(root) === 'null'))
      this.#fail(root, configFileMessages.notMap());
    return this.#keys;
  }

  #resolveAliases(document: Document): void {
    const anchors = new Map<string, unknown>();
    visit(document, {
      Node: (_key, node) => {
        if (node.tag !== undefined && !SUPPORTED_TAG.test(node.tag))
          this.#fail(node, configFileMessages.unsupportedTag({ tag: node.tag.replace('tag:yaml.org,2002:', '!!') }));
        if (isAlias(node)) {
          if (!anchors.has(node.source)) this.#fail(node, configFileMessages.unknownAlias());
          this.#aliasTargets.set(node, anchors.get(node.source));
        } else if (node.anchor !== undefined) anchors.set(node.anchor, node);
      },
    });
  }

  #add(names: readonly string[], item: unknown, line: number, flags: InheritedFlags): void {
    const node = this.#follow(item);
    this.#cost += names.reduce((sum, name) => sum + name.length, 0);
    if (isMap(node)) {
      for (const [name, { key, value }] of this.#listEntries(node, 0)) {
        const keyLine = this.#getLine(key);
        this.#add(appendKey(names, name, keyLine), value, keyLine, {
          ...flags,
          ...(classifyScalar(key) === 'converted' && { isConvertedBySpring: true }),
          ...(key.source === '0' && name === '[0]' && { isInNumberedMap: true }),
        });
      }
    } else if (isSeq(node) && node.items.length > 0) {
      for (const [index, each] of node.items.entries())
        this.#add(appendKey(names, `[${index}]`, line), each, line, flags);
    } else {
      const kind = isScalar(node) ? classifyScalar(node) : isSeq(node) ? 'string' : 'null';
      const value = kind === 'null' ? null : isScalar(node) ? (node.source ?? '') : '';
      assertZnodeCount(++this.#keyCount, line);
      const isConvertedBySpring = flags.isConvertedBySpring === true || kind === 'converted';
      this.#keys.push({ ...flags, names, value, line, isConvertedBySpring, isPlaceholder: isPlaceholder(node) });
    }
  }

  /** Applies the merge keys. A map's own key wins over a merged one, and an earlier merged map over a later one. */
  #listEntries(map: YAMLMap, depth: number): Map<string, MapEntry> {
    if (depth > MAX_MERGE_DEPTH) this.#fail(map, configFileMessages.tooComplex());
    const entries = new Map<string, MapEntry>();
    const ownNames = new Set<string>();
    for (const pair of map.items) {
      const key = this.#follow(pair.key);
      if (!isScalar(key)) return this.#fail(key ?? map, configFileMessages.complexKey());
      const text = key.source ?? '';
      if (isPlaceholder(key)) this.#fail(key, configFileMessages.mavenPlaceholder({ key: text }));
      if (text === '<<' && key.type === 'PLAIN') {
        for (const [name, entry] of this.#listMergedEntries(key, pair.value, depth))
          if (!entries.has(name)) entries.set(name, entry);
        continue;
      }
      // Spring puts a key in brackets if it is not a string.
      const name = classifyScalar(key) === 'canonical' ? `[${text}]` : text;
      if (ownNames.has(name)) this.#fail(key, configFileMessages.duplicateKey({ key: text }));
      ownNames.add(name);
      entries.set(name, { key, value: pair.value });
    }
    return entries;
  }

  #listMergedEntries(key: Scalar, value: unknown, depth: number): [string, MapEntry][] {
    const merged = this.#follow(value);
    return (isSeq(merged) ? merged.items : [merged]).flatMap((item) => {
      const map = this.#follow(item);
      return isMap(map) ? [...this.#listEntries(map, depth + 1)] : this.#fail(key, configFileMessages.invalidMerge());
    });
  }

  /** Returns the node that an alias refers to, or else the node itself, and charges for its use. */
  #follow(item: unknown): unknown {
    const node = this.#aliasTargets.get(item) ?? item;
    this.#cost += NODE_COST + (isScalar(node) ? (node.source?.length ?? 0) : 0);
    if (this.#cost > MAX_EXPANDED_COST) this.#fail(item, configFileMessages.tooComplex());
    return node;
  }

  #getLine(node: unknown): number {
    return isNode(node) && node.range ? this.#lineCounter.linePos(node.range[0]).line : 0;
  }

  #fail(node: unknown, problem: KeyedMessage): never {
    throw createBadExportError(this.#getLine(node), problem);
  }
}
