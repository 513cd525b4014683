/** Finds the lines, the indentation and the punctuation around the fields of a text. */

import { listAllFields, listChildFields, type Field, type FieldEntry, type ScalarField } from '../model.ts';
import type { Settings } from '../read-settings.ts';

/** Matches whitespace and the comments of YAML or JSON. */
const BLANK = /(?:\s+|(?:#|\/\/).*|\/\*[^]*?\*\/)*/y;
const REST_OF_LINE = /[^\r\n]*(?:\r\n?|\n)?/y;

const layouts = new WeakMap<Settings, Layout>();

export function getLayout(settings: Settings): Layout {
  const layout = layouts.get(settings) ?? new Layout(settings);
  layouts.set(settings, layout);
  return layout;
}

export const isBlockScalar = (field: Field): field is ScalarField =>
  field.kind === 'scalar' && (field.style === 'literal' || field.style === 'folded');

export class Layout {
  readonly text: string;
  readonly syntax: Settings['syntax'];
  readonly lineBreak: string;
  /** One level of indentation. */
  readonly indentUnit: string;
  /** What stands between a key and its value. */
  readonly separator: string;
  /** Whether new properties escape all but ASCII. Spring Boot and Java's default read them as ISO 8859-1. */
  readonly escapesUnicode: boolean;
  readonly #parents = new Map<Field, Field>();
  readonly #entries = new Map<Field, FieldEntry>();

  constructor({ text, syntax, documents }: Settings) {
    this.text = text;
    this.syntax = syntax;
    this.lineBreak = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
    this.indentUnit = /[:{[]\r?\n([ \t]{1,8})[^\s#-]/.exec(text)?.[1] ?? '  ';

    for (const field of listAllFields(documents)) {
      for (const child of listChildFields(field)) this.#parents.set(child, field);
      if (field.kind === 'map') for (const entry of field.entries) this.#entries.set(entry.value, entry);
    }

    const entries = [...this.#entries.values()];
    const hasUnicode = ({ keyRange, value }: FieldEntry) => /[^\0-~]/.test(text.slice(keyRange.start, value.range.end));
    this.separator = syntax === 'yaml' ? ': ' : this.#findSeparator(entries);
    this.escapesUnicode = syntax === 'properties' && (/\\u[\da-f]{4}/i.test(text) || !entries.some(hasUnicode));
  }

  #findSeparator(entries: readonly FieldEntry[]): string {
    const separators = entries.map(({ value }) => this.getSeparator(value));
    return separators.find((each) => /^[ \t]?[=:][ \t]?$/.test(each)) ?? (this.syntax === 'json' ? ':' : '=');
  }

  getParent(field: Field): Field | undefined {
    return this.#parents.get(field);
  }

  /** Returns undefined for a list item and a root. */
  getEntry(field: Field): FieldEntry | undefined {
    return this.#entries.get(field);
  }

  getSeparator(field: Field): string {
    return this.text.slice(this.getEntry(field)?.keyRange.end ?? field.range.start, field.range.start);
  }

  /** Whether the field is a map or a list in brackets. */
  hasBrackets(field: Field | undefined): boolean {
    return (field?.kind === 'map' || field?.kind === 'list') && (this.syntax === 'json' || field.isFlow === true);
  }

  isInBrackets(field: Field): boolean {
    return this.hasBrackets(this.getParent(field));
  }

  /** Returns the offset of the field's key or dash, or else of the field itself. */
  findStart(field: Field): number {
    const parent = this.getParent(field);
    if (parent?.kind !== 'list' || this.hasBrackets(parent))
      return (this.getEntry(field)?.keyRange ?? field.range).start;

    const previous = parent.items[Number(field.path.step) - 1];
    return this.skipBlank(previous === undefined ? parent.range.start : this.findEnd(previous));
  }

  /** Returns the offset after the colon or the dash that introduces a field of YAML. */
  findValueStart(field: Field): number {
    const entry = this.getEntry(field);
    if (entry !== undefined) return this.skipBlank(entry.keyRange.end) + 1;
    return this.getParent(field) === undefined || this.isInBrackets(field)
      ? field.range.start
      : this.findStart(field) + 1;
  }

  /** Returns the offset after the field's last character. The range of a YAML block also has what follows that. */
  findEnd(field: Field): number {
    const { start, end } = field.range;
    if (isBlockScalar(field)) return start + this.text.slice(start, end).replace(/\r?\n$/, '').length;

    const last = this.hasBrackets(field) ? undefined : listChildFields(field).at(-1);
    return last === undefined ? end : this.findEnd(last);
  }

  skipBlank(from: number): number {
    return this.#skip(BLANK, from);
  }

  /** Returns the offset after the line break, or the end of the text. */
  findLineEnd(from: number): number {
    return this.#skip(REST_OF_LINE, from);
  }

  /** Returns the offset of the first of these characters that directly precede `from`. */
  skipBack(from: number, characters = ' \t\f'): number {
    let at = from;
    while (at > 0 && characters.includes(this.text.charAt(at - 1))) at--;
    return at;
  }

  isLineStart(at: number): boolean {
    return at === 0 || /[\r\n]/.test(this.text.charAt(at - 1));
  }

  /** Returns the whitespace with which a further line aligns with the field's key or dash. */
  findIndent(field: Field): string {
    const start = this.findStart(field);
    return this.text.slice(this.skipBack(start, ' \t-'), start).replaceAll('-', ' ');
  }

  #skip(pattern: RegExp, from: number): number {
    pattern.lastIndex = from;
    return pattern.test(this.text) ? pattern.lastIndex : from;
  }
}
