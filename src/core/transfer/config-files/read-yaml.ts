/** Reads the keys of a YAML file as Spring's YamlProcessor flattens them, but leaves each scalar as it was typed. */

import type { KeyedMessage } from '../../base/keyed-message.ts';
import { createLineFinder } from '../../base/line-finder.ts';
import { configFileMessages } from '../../messages/config-file.ts';
import type { Field, MapField, ScalarField } from '../../values/fields/model.ts';
import { findAliasTargets, getKeyField, isMergeKey, listYamlNodes } from '../../values/fields/yaml/aliases.ts';
import { findNoBreakSpace, type YamlErrorKind } from '../../values/fields/yaml/faults.ts';
import { MAVEN_PLACEHOLDER, parseYaml } from '../../values/fields/yaml/parse-yaml.ts';
import { createBadExportError } from '../format/layout.ts';
import { appendKey, assertZnodeCount, type ConfigKey } from './keys.ts';
import { classifyPlainScalar, type PlainScalarKind } from './spring-scalars.ts';

const SUPPORTED_TAG = /^(?:!|tag:yaml\.org,2002:(?:str|int|float|bool|null|map|seq|merge))$/;
/** Aliases can multiply a small file. Each node costs its length plus NODE_COST, whenever it is used. */
const MAX_EXPANDED_COST = 64_000_000;
const NODE_COST = 50;
const MAX_MERGE_DEPTH = 100;

const FAULT_DETAILS: Readonly<Record<Exclude<YamlErrorKind, 'alias' | 'deep' | 'noBreakSpace'>, string>> = {
  indent: 'the indentation does not match the lines above',
  tab: 'indent with spaces, not with tabs',
  colon: 'unexpected ": ". Check the indentation, or put the value in quotes',
  key: 'a key followed by ": " is expected',
  bracket: 'a bracket is not closed',
  quote: 'a quote is not closed',
  comma: 'a comma is missing or misplaced',
  escape: 'invalid escape sequence in double quotes',
  start: 'a value that starts with a reserved character needs quotes',
  other: 'unexpected text',
};

type InheritedFlags = Pick<ConfigKey, 'isConvertedBySpring' | 'isInNumberedMap'>;

interface MapEntry {
  readonly key: ScalarField;
  readonly value: Field;
}

/** Returns the keys of each document. */
export function readYamlDocuments(text: string): ConfigKey[][] {
  const findLine = createLineFinder(text);
  const { documents, fault } = parseYaml(text);
  if (fault !== undefined) throw createBadExportError(findLine(fault.at), describeFault(fault.fault));

  for (const root of documents) rejectNoBreakSpaces(text, root, findLine);

  const flattener = new YamlFlattener(findLine);
  return documents.map((root) => flattener.flatten(root));
}

/** No-break spaces often leave the YAML valid, but turn nested keys into one scalar, or move them to the top level. */
function rejectNoBreakSpaces(text: string, root: Field, findLine: (offset: number) => number): void {
  const keysAndValues = listYamlNodes(root).flatMap((node) =>
    node.kind === 'map' ? node.entries.map(getKeyField) : node,
  );

  for (const node of keysAndValues) {
    if (node.kind !== 'scalar' || node.style !== 'plain' || !node.value.includes('\u00a0')) continue;
    const found = findNoBreakSpace(text, node.range.start);
    if (found !== null) throw createBadExportError(findLine(found.at), describeFault(found.fault));
  }
}

function describeFault(kind: YamlErrorKind): KeyedMessage {
  if (kind === 'alias') return configFileMessages.unknownAlias();
  if (kind === 'noBreakSpace') return configFileMessages.noBreakSpace();
  if (kind === 'deep') return configFileMessages.tooComplex();
  return configFileMessages.invalidYaml({ detail: FAULT_DETAILS[kind] });
}

function classifyScalar({ style, tag, value }: ScalarField): PlainScalarKind {
  if (tag?.endsWith(':null')) return 'null';
  const isText = tag === undefined ? style !== 'plain' : tag === '!' || tag.endsWith(':str');
  return isText ? 'string' : classifyPlainScalar(value);
}

const isPlaceholder = (node: Field): boolean =>
  node.kind === 'scalar' && node.style === 'plain' && MAVEN_PLACEHOLDER.test(node.value);

class YamlFlattener {
  readonly #findLine: (offset: number) => number;
  #aliasTargets: ReadonlyMap<Field, Field> = new Map();
  #keys: ConfigKey[] = [];
  #cost = 0;
  #keyCount = 0;

  constructor(findLine: (offset: number) => number) {
    this.#findLine = findLine;
  }

  flatten(root: Field): ConfigKey[] {
    const nodes = listYamlNodes(root);
    for (const node of nodes)
      if (node.tag !== undefined && !SUPPORTED_TAG.test(node.tag))
        this.#fail(node, configFileMessages.unsupportedTag({ tag: node.tag.replace('tag:yaml.org,2002:', '!!') }));

    this.#aliasTargets = findAliasTargets(nodes);
    this.#keys = [];
    if (root.kind === 'map') this.#add([], root, 0, {});
    else if (root.kind !== 'scalar' || classifyScalar(root) !== 'null') this.#fail(root, configFileMessages.notMap());
    return this.#keys;
  }

  #add(names: readonly string[], item: Field, line: number, flags: InheritedFlags): void {
    const node = this.#follow(item);
    this.#cost += names.reduce((sum, name) => sum + name.length, 0);
    if (node.kind === 'map') {
      for (const [name, { key, value }] of this.#listEntries(node, 0)) {
        const keyLine = this.#findLine(key.range.start);
        this.#add(appendKey(names, name, keyLine), value, keyLine, {
          ...flags,
          ...(classifyScalar(key) === 'converted' && { isConvertedBySpring: true }),
          ...(key.value === '0' && name === '[0]' && { isInNumberedMap: true }),
        });
      }
    } else if (node.kind === 'list' && node.items.length > 0) {
      for (const [index, each] of node.items.entries())
        this.#add(appendKey(names, `[${index}]`, line), each, line, flags);
    } else {
      const [kind, text] = node.kind === 'scalar' ? [classifyScalar(node), node.value] : ['string', ''];
      const value = kind === 'null' ? null : text;
      assertZnodeCount(++this.#keyCount, line);
      const isConvertedBySpring = flags.isConvertedBySpring === true || kind === 'converted';
      this.#keys.push({ ...flags, names, value, line, isConvertedBySpring, isPlaceholder: isPlaceholder(node) });
    }
  }

  /** Applies the merge keys. A map's own key wins over a merged one, and an earlier merged map over a later one. */
  #listEntries(map: MapField, depth: number): Map<string, MapEntry> {
    if (depth > MAX_MERGE_DEPTH) this.#fail(map, configFileMessages.tooComplex());
    const entries = new Map<string, MapEntry>();
    const ownNames = new Set<string>();
    for (const pair of map.entries) {
      const key = this.#follow(getKeyField(pair));
      if (key.kind !== 'scalar') return this.#fail(key, configFileMessages.complexKey());
      const text = key.value;
      if (isPlaceholder(key)) this.#fail(key, configFileMessages.mavenPlaceholder({ key: text }));
      if (isMergeKey(key)) {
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

  #listMergedEntries(key: Field, value: Field, depth: number): [string, MapEntry][] {
    const merged = this.#follow(value);
    return (merged.kind === 'list' ? merged.items : [merged]).flatMap((item) => {
      const map = this.#follow(item);
      if (map.kind !== 'map') return this.#fail(key, configFileMessages.invalidMerge());
      return [...this.#listEntries(map, depth + 1)];
    });
  }

  /** Returns the node that an alias refers to, or else the node itself, and charges for its use. */
  #follow(item: Field): Field {
    const node = this.#aliasTargets.get(item) ?? item;
    this.#cost += NODE_COST + (node.kind === 'scalar' ? node.value.length : 0);
    if (this.#cost > MAX_EXPANDED_COST) this.#fail(item, configFileMessages.tooComplex());
    return node;
  }

  #fail(node: Field, problem: KeyedMessage): never {
    throw createBadExportError(this.#findLine(node.range.start), problem);
  }
}
