/** Reads YAML, and therefore also JSON. Every scalar stays a string, so that the password 0123 is not a number. */

import { createLineFinder } from '#core/base/line-finder.ts';
import type { Field, MapField } from '#core/values/fields/model.ts';
import { findAliasTargets, getKeyField, isMergeKey, listYamlNodes } from '#core/values/fields/yaml/aliases.ts';
import { parseYaml } from '#core/values/fields/yaml/parse-yaml.ts';
import { LocatedText, type ParsedDocuments } from './documents.ts';

/** Merge keys can multiply a small text. */
const MAX_MERGED_KEYS = 500_000;
/** Each attempt to read a malformed text parses it again. This limits the characters of all attempts. */
const MAX_REPARSED_LENGTH = 10_000_000;
/** Matches a tag of a template, such as Helm's `{{ .Values.host }}`. */
const TEMPLATE_TAG = /\{\{.*\}\}|\{%.*%\}/;

type Tree = Record<string, unknown>;

/** A document merges too much, or something that is not a map. */
class InvalidMergeError extends Error {}

export function parseYamlDocuments(text: string): ParsedDocuments {
  const { roots, source, ...parsed } = parseWithoutMalformedLines(text);
  const findLine = createLineFinder(source);
  let line = parsed.firstMalformedLine;

  const documents = roots.map((root) => {
    try {
      return new TreeConverter(root, findLine).convert(root);
    } catch (error) {
      if (!(error instanceof InvalidMergeError)) throw error;
      line ??= findLine(root.range.start);
      return null;
    }
  });

  return { documents, problem: line === undefined ? null : { kind: 'syntax', format: 'YAML', line } };
}

/** The rest of a malformed text can still suggest an address, so this repairs or drops one line after another. */
function parseWithoutMalformedLines(text: string): {
  roots: readonly Field[];
  source: string;
  firstMalformedLine: number | undefined;
} {
  const lines = text.split('\n');
  let source = text;
  let firstMalformedLine: number | undefined;

  for (let length = 0; length <= MAX_REPARSED_LENGTH; length += text.length) {
    const { documents, fault } = parseYaml(source, { isLenient: true });
    if (fault === undefined) return { roots: documents, source, firstMalformedLine };

    const index = source.slice(0, fault.at).split('\n').length - 1;
    firstMalformedLine ??= index + 1;
    const line = lines[index] ?? '';
    if (line === '') lines.length = Math.max(0, Math.min(index, lines.length - 1));
    else lines[index] = TEMPLATE_TAG.test(line) ? line.replace(TEMPLATE_TAG, '') : '';
    source = lines.join('\n');
  }

  return { roots: [], source, firstMalformedLine };
}

class TreeConverter {
  readonly #findLine: (offset: number) => number;
  readonly #aliasTargets: ReadonlyMap<Field, Field>;
  /** An alias shares the tree of its anchor. */
  readonly #anchored = new Map<Field, unknown>();
  #mergedKeyCount = 0;

  constructor(root: Field, findLine: (offset: number) => number) {
    this.#findLine = findLine;
    this.#aliasTargets = findAliasTargets(listYamlNodes(root));
  }

  convert(item: Field): unknown {
    const node = this.#aliasTargets.get(item) ?? item;
    if (node.kind === 'scalar') {
      const isNull = node.style === 'plain' && /^(?:~|null|Null|NULL)$/.test(node.value);
      const startsOnNextLine = node.style === 'literal' || node.style === 'folded';
      return new LocatedText(isNull ? '' : node.value, this.#findLine(node.range.start) + (startsOnNextLine ? 1 : 0));
    }
    if (this.#anchored.has(node)) return this.#anchored.get(node);

    const tree = node.kind === 'list' ? [] : (Object.create(null) as Tree);
    if (node.anchor !== undefined) this.#anchored.set(node, tree);
    if (node.kind === 'map') this.#addEntries(node, tree as Tree);
    if (node.kind === 'list') for (const each of node.items) (tree as unknown[]).push(this.convert(each));
    return tree;
  }

  #addEntries({ entries }: MapField, tree: Tree): void {
    for (const entry of entries) {
      // A template's `{{ name }}` is a key without a colon.
      if (entry.value.range.end === entry.keyRange.end) continue;

      const key = getKeyField(entry);
      const target = this.#aliasTargets.get(key);
      const value = this.convert(entry.value);
      if (isMergeKey(key)) for (const each of [value].flat()) this.#merge(each, tree);
      else tree[target?.kind === 'scalar' ? target.value : entry.key] = value;
    }
  }

  #merge(merged: unknown, tree: Tree): void {
    if (merged instanceof LocatedText || Array.isArray(merged)) throw new InvalidMergeError();

    for (const [key, value] of Object.entries(merged as Tree)) {
      if (++this.#mergedKeyCount > MAX_MERGED_KEYS) throw new InvalidMergeError();
      tree[key] ??= value;
    }
  }
}
