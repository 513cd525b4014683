/**
 * Converts a configuration in any supported syntax to flat settings with dotted names, such as
 * `zookeeper.node[0].host`, and their lines.
 */

import { isSpringProfileKey } from '#core/values/fields/item-names.ts';
import { splitPropertyDocuments } from '#core/values/properties-text.ts';
import { LocatedText, type ParsedDocuments, type SyntaxProblem } from './documents.ts';
import { ENSEMBLE_KEYS, MENTIONS_ZOOKEEPER } from './ensemble-keys.ts';
import { matchEnsembleKeys } from './find-ensembles.ts';
import { parseJavaSystemProperties, parseZooKeeperArguments } from './java-options.ts';
import { countLineBreaks, parseSettingLines, splitLogicalLines, type Setting } from './setting-lines.ts';
import { parseXmlDocuments } from './xml-documents.ts';
import { parseYamlDocuments } from './yaml-documents.ts';

/** Settings that belong together: a document, a container's environment, or a file inside a ConfigMap. */
export interface Section {
  readonly label: string;
  readonly settings: Setting[];
  /** Whether this is a Spring profile or another alternative, which inherits the settings of the other sections. */
  readonly isProfile: boolean;
}

export interface SectionList {
  readonly sections: Map<string, Section>;
  /** Parts of the text that only look like settings, such as a command's arguments. They yield only candidates. */
  readonly fragments: Section[];
  /** The non-empty lines that are neither settings nor comments. Each is named `line-N`. */
  readonly others: Setting[];
}

/** Where the settings of a tree belong. */
interface TreeScope {
  readonly label: string;
  readonly out: Setting[];
  /** The number of lines before the document, if it is a file inside a file. */
  readonly lineOffset: number;
  readonly isXml: boolean;
}

const MAX_DEPTH = 50;
/** YAML aliases can describe a tree that is far larger than the text. */
const MAX_TREE_NODES = 500_000;
/** Matches the variables of a container, such as `services.app.environment`. */
const ENVIRONMENT_PATH = /(?:^|\.)(?:environment|Env)$/;
const CLICKHOUSE_KEEPER_PATH = /(?:^|\.)(?:zoo)?keeper$/;
/** Matches a line that starts a section of an INI file, or starts or ends a branch of a shell script. */
const BLOCK_BOUNDARY = /^[ \t]*(?:\[([\w. -]+)\][ \t]*$|(fi|esac)\b|(?:if|elif|else)(?=\s)|[\w*|"-]+\)(?=\s))/;

/** Thrown if a document has more nodes than any real configuration. */
export class TreeTooLargeError extends Error {}

/** @throws TreeTooLargeError */
export function readSections(text: string): SectionList & { readonly problem: SyntaxProblem | null } {
  const reader = new SectionReader();
  const problem = reader.read(text, '', 0);
  // A file inside a file is read only one level deep.
  for (const { name, value, line } of reader.embeddedFiles.splice(0)) reader.read(value, name, line - 1);
  return { sections: reader.sections, fragments: reader.fragments, others: reader.others, problem };
}

/** Parses XML or YAML. Returns null for line-based text. */
function parseDocuments(text: string): ParsedDocuments | null {
  const first = /^[^\S\n]*([^\s#].*)/m.exec(text)?.[1]?.trim() ?? '';
  if (first.startsWith('<')) return parseXmlDocuments(text);
  if (!/^(?:\{|\[\s*(?:\{|$)|---|%YAML|(?:- +)?["']?[\w.@/-]+["']? *:(?:\s|$))/.test(first)) return null;
  const parsed = parseYamlDocuments(text);
  // Properties files and Flink's flink-conf.yaml also have `name: value` lines, but need not be valid YAML.
  const isNested = /^[{[]/.test(first) || /^[^:\n]*:[ \t]*(?:#.*)?\n[ \t]+[^\s#]/m.test(text);
  return parsed.problem !== null && !isNested ? null : parsed;
}

const join = (path: string, name: string, separator = '.'): string =>
  path === '' || name === '' ? path + name : `${path}${separator}${name}`;

function getOnlyField(node: unknown): string | undefined {
  const fields = Object.keys(node ?? {});
  return fields.length === 1 ? fields[0] : undefined;
}

/** Splits text into INI sections and shell branches. The blocks outside of them have an empty name. */
function splitIntoBlocks(text: string): { name: string; start: number; lines: string[] }[] {
  const blocks = [{ name: '', start: 0, lines: [] as string[] }];
  for (const [index, line] of text.split('\n').entries()) {
    const [boundary, header, end] = BLOCK_BOUNDARY.exec(`${line} `) ?? [];
    if (boundary !== undefined)
      blocks.push({ name: header ?? (end === undefined ? `line-${index + 1}` : ''), start: index, lines: [] });
    // In a `case`, the assignment often follows its pattern on the same line.
    const isPattern = boundary?.endsWith(')') === true;
    blocks.at(-1)?.lines.push(isPattern ? line.slice(boundary.length).replace(/;;\s*$/, '') : line);
  }
  return blocks;
}

class SectionReader implements SectionList {
  readonly sections = new Map<string, Section>();
  readonly fragments: Section[] = [];
  readonly others: Setting[] = [];
  readonly embeddedFiles: Setting[] = [];
  #nodes = 0;

  read(text: string, label: string, linesBefore: number): SyntaxProblem | null {
    const parsed = parseDocuments(text);
    // Any multi-line value can be taken for a file, so a malformed one is skipped.
    if (parsed?.problem && label !== '') return null;
    let lineOffset = linesBefore;
    const isXml = /^\s*</.test(text);
    for (const [index, document] of (parsed?.documents ?? splitPropertyDocuments(text)).entries()) {
      const out: Setting[] = [];
      const scope = { label: join(label, index > 0 ? String(index + 1) : '', '/'), out, lineOffset, isXml };
      if (typeof document === 'string') {
        this.#addLines(document, scope);
        lineOffset += countLineBreaks(document);
      } else if (document instanceof LocatedText)
        this.#addLines(document.text, { ...scope, lineOffset: lineOffset + document.line - 1 });
      else this.#addTree(document, '', scope, 0);
      const profile = out.find(({ name }) => isSpringProfileKey(name))?.value;
      const section = this.#getSection(
        profile === undefined ? scope.label : join(label, profile, '/'),
        profile !== undefined,
      );
      for (const setting of out) section.push(setting);
    }
    return parsed?.problem ?? null;
  }

  #getSection(label: string, isProfile = false): Setting[] {
    const section = this.sections.get(label) ?? { label, settings: [], isProfile };
    this.sections.set(label, section);
    return section.settings;
  }

  #addFragment(settings: Setting[]): void {
    if (settings[0] !== undefined)
      this.fragments.push({ label: `line-${settings[0].line}`, settings, isProfile: true });
  }

  /** If several blocks set an address, they are alternatives, so the last one must not win. */
  #addLines(text: string, { out, label, lineOffset }: TreeScope): void {
    const blocks = splitIntoBlocks(text).map(({ name, start, lines }) => {
      const logicalLines = splitLogicalLines(lines.join('\n'), lineOffset + start + 1);
      for (const line of logicalLines) this.#addFragment(parseZooKeeperArguments(line));
      return { name, ...parseSettingLines(logicalLines) };
    });
    const withAddress = new Set(blocks.filter(({ settings }) => matchEnsembleKeys(settings, ENSEMBLE_KEYS).length > 0));
    for (const block of blocks) {
      const isAlternative = block.name !== '' && withAddress.size > 1 && withAddress.has(block);
      const section = isAlternative ? this.#getSection(join(label, block.name, '/'), true) : out;
      for (const setting of block.settings) section.push(setting);
      for (const line of block.others) this.others.push(line);
      if (MENTIONS_ZOOKEEPER.test(block.name))
        this.#addFragment(block.settings.map((setting) => ({ ...setting, name: join(block.name, setting.name) })));
    }
  }

  #addTree(node: unknown, path: string, scope: TreeScope, depth: number): void {
    if (depth > MAX_DEPTH || ++this.#nodes > MAX_TREE_NODES) throw new TreeTooLargeError();
    if (node instanceof LocatedText) return this.#addValue(path, node, scope);
    if (typeof node !== 'object' || node === null) return;

    if (ENVIRONMENT_PATH.test(path)) this.#addEnvironment(node, path, scope, depth);
    else if (Array.isArray(node)) this.#addList(node, path, scope, depth);
    else this.#addObject(node, path, scope, depth);
  }

  /** Returns the scope of a separate section for the settings at `path`. All items of a list share one. */
  #openSection(path: string, scope: TreeScope): TreeScope {
    const label = join(scope.label, path.replace(/\[\d+\]$/, ''), '/');
    return { ...scope, label, out: this.#getSection(label) };
  }

  /** A container's environment is either a map or a list of `NAME=value`. */
  #addEnvironment(node: object, path: string, scope: TreeScope, depth: number): void {
    if (!Array.isArray(node)) return this.#addTree(node, '', this.#openSection(path, scope), depth + 1);

    for (const item of node as unknown[]) {
      const [, name, value = ''] = /^([^=]+)=(.*)$/s.exec(item instanceof LocatedText ? item.text : '') ?? [];
      const child = name === undefined ? item : new LocatedText(value, (item as LocatedText).line);
      this.#addTree(child, name ?? '', this.#openSection(path, scope), depth + 1);
    }
  }

  #addList(items: unknown[], path: string, scope: TreeScope, depth: number): void {
    if (items.every((item) => item instanceof LocatedText)) {
      const texts = items.map(({ text }) => text);
      return this.#addValue(path, new LocatedText(texts.join(','), items[0]?.line ?? 1), scope, items);
    }

    // ClickHouse's YAML lists the children of <zookeeper> one by one.
    const mayListChildren = !scope.isXml && CLICKHOUSE_KEEPER_PATH.test(path);
    for (const [index, item] of items.entries()) {
      const field = mayListChildren ? getOnlyField(item) : undefined;
      if (field === 'node')
        this.#addTree({ [`node[${index}]`]: (item as { node: unknown }).node }, path, scope, depth + 1);
      else if (field === 'root' || field === 'identity') this.#addTree(item, path, scope, depth + 1);
      else this.#addTree(item, `${path}[${index}]`, scope, depth + 1);
    }
  }

  #addObject(node: object, path: string, scope: TreeScope, depth: number): void {
    // Hadoop's properties, Spring's beans and Kubernetes' variables are pairs of a name and a value.
    const { key, name = key, value, valueFrom } = node as Record<string, unknown>;
    if (name instanceof LocatedText && value instanceof LocatedText)
      return this.#addValue(name.text, value, this.#openSection(path, scope));

    // A password that comes from a Kubernetes secret becomes a placeholder.
    if (name instanceof LocatedText && valueFrom !== undefined && /PASSWORD$/.test(name.text))
      return this.#addValue(name.text, new LocatedText(`\${${name.text}}`, name.line), this.#openSection(path, scope));

    for (const [field, child] of Object.entries(node)) this.#addTree(child, join(path, field), scope, depth + 1);
  }

  /** @param items The items of a list, which `located` joins with commas. */
  #addValue(name: string, located: LocatedText, scope: TreeScope, items = [located]): void {
    const value = located.text.trim();
    const line = scope.lineOffset + located.line;
    if (/\.(?:ya?ml|properties|xml|conf|cfg|sh)$|PROPERTIES$/.test(name) && /[\n=<]|: /.test(value))
      return void this.embeddedFiles.push({ name: join(scope.label, name, '/'), value: located.text, line });
    const options = value.split('\n').flatMap((text, at) => parseJavaSystemProperties({ text, line: line + at }));
    for (const setting of options.length > 0 ? options : [{ name, value, line }]) scope.out.push(setting);
    const lines = items.flatMap((item) => splitLogicalLines(item.text, scope.lineOffset + item.line));
    if (items.length > 1) this.#addFragment(lines.flatMap(parseZooKeeperArguments));
    else for (const each of lines) this.#addFragment(parseZooKeeperArguments(each));
  }
}
