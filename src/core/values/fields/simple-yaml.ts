/**
 * Reads the YAML that most configurations consist of, many times faster than the library: indented maps and lists, whose
 * values each take one line and have no escapes. Its fields equal the library's, including their ranges. It decides
 * nothing about any other text, valid or not.
 */

import {
  extendPath,
  ROOT_PATH,
  type Field,
  type FieldEntry,
  type LinkedPath,
  type ScalarField,
  type ScalarStyle,
} from './model.ts';
import { detectPlainScalarType } from './plain-scalars.ts';
import { findBlockEnd } from './yaml-block-end.ts';

/** Matches tabs, control characters, byte order marks and unusual line breaks. */
const SPECIAL_CHARACTER = /[^\n\r -~\u00a0-\uffff]|[\u2028\u2029\ufeff]|\r(?!\n)/;
/** Matches a scalar such as `-1`, `two words` or `http://host/#top`, up to a comment or the colon of a key. */
const PLAIN = /(?:[^\s?:,[\]{}#&*!|>'"%@`-]|-(?=\S))(?:[^\s:]+|:(?=\S)| +(?=[^\s#:]))*/y;
/** Matches a scalar such as `zk-1:2181`. */
const PLAIN_IN_BRACKETS = /[\w/][\w./@*-]*(?::[\w/][\w./@*-]*)*/y;
const QUOTED = /"[^"\\\r\n]*"|'[^'\r\n]*'/y;
const COLON = /:(?: +|(?=[\r\n]|$))/y;
const DASH = /- +/y;
const SPACES = / */y;
const LIST_START = /\[ */y;
const LIST_SEPARATOR = / *, */y;
const LIST_END = / *\]/y;
const EMPTY_MAP = /\{\}/y;
/** Matches the rest of a line that has at most a comment. */
const LINE_END = / *(?:(?<![^ \n])#.*)?(?:\r?\n|$)/y;
const DOCUMENT_START = /---/y;
const DOCUMENT_MARKER = /---|\.\.\./y;

/** YAML limits a key on the line of its value to 1,024 characters. */
const MAX_KEY_LENGTH = 1_000;
/** The indentation of a document marker and of the end of the text, which end every map and list. */
const NO_CONTENT = -1;

/** Ends the reader early. It never leaves `readSimpleYaml`. */
class NotSimpleError extends Error {}

/**
 * Returns the root of each document, or null if the library must read the text.
 *
 * @throws RangeError if the value is nested too deeply.
 */
export function readSimpleYaml(text: string): Field[] | null {
  if (SPECIAL_CHARACTER.test(text)) return null;

  try {
    return new SimpleYamlReader(text).readDocuments();
  } catch (error) {
    if (error instanceof NotSimpleError) return null;
    throw error;
  }
}

function requireSimple(isSimple: boolean): void {
  if (!isSimple) throw new NotSimpleError();
}

class SimpleYamlReader {
  readonly #text: string;
  #at = 0;
  /** The column of the next key or dash. */
  #indent = NO_CONTENT;

  constructor(text: string) {
    this.#text = text;
  }

  readDocuments(): Field[] {
    const roots: Field[] = [];
    this.#skipToContent();

    do {
      if (this.#indent === NO_CONTENT) {
        requireSimple(this.#skip(DOCUMENT_START) && this.#skip(LINE_END));
        this.#skipToContent();
      }
      requireSimple(this.#indent === 0);
      roots.push(this.#readCollection(ROOT_PATH));
    } while (this.#indent === NO_CONTENT && this.#at < this.#text.length);

    requireSimple(this.#indent === NO_CONTENT);
    return roots;
  }

  #readCollection(path: LinkedPath): Field {
    return this.#isAt(DASH) ? this.#readList(path) : this.#readMap(path);
  }

  #readMap(path: LinkedPath): Field {
    const start = this.#at;
    const indent = this.#indent;
    const entries: FieldEntry[] = [];

    while (this.#indent === indent) {
      const { value: key, range: keyRange } = this.#readScalar(path, PLAIN);
      requireSimple(key.length <= MAX_KEY_LENGTH && this.#skip(COLON));
      entries.push({ key, keyRange, value: this.#readEntryValue(extendPath(path, key), indent) });
    }

    return { kind: 'map', path, range: { start, end: this.#endCollection(indent, entries.at(-1)?.value) }, entries };
  }

  #readEntryValue(path: LinkedPath, indent: number): Field {
    const start = this.#at;
    if (!this.#skip(LINE_END)) return this.#readLineValue(path);

    this.#skipToContent();
    // A list may have the indentation of its key.
    if (this.#indent > indent || (this.#indent === indent && this.#isAt(DASH))) return this.#readCollection(path);

    return { kind: 'scalar', path, range: { start, end: start }, type: 'null', style: 'plain', value: '' };
  }

  #readList(path: LinkedPath): Field {
    const start = this.#at;
    const indent = this.#indent;
    const items: Field[] = [];

    while (this.#indent === indent && this.#isAt(DASH)) items.push(this.#readItem(extendPath(path, items.length)));

    return { kind: 'list', path, range: { start, end: this.#endCollection(indent, items.at(-1)) }, items };
  }

  #readItem(path: LinkedPath): Field {
    const dashStart = this.#at;
    this.#skip(DASH);

    const start = this.#at;
    const isMap = (this.#skip(PLAIN) || this.#skip(QUOTED)) && this.#isAt(COLON);
    this.#at = start;
    if (!isMap) return this.#readLineValue(path);

    this.#indent += start - dashStart;
    return this.#readMap(path);
  }

  #endCollection(indent: number, last: Field | undefined): number {
    // A line with more indentation continues a scalar, or is an error.
    if (this.#indent > indent || last === undefined) throw new NotSimpleError();
    return findBlockEnd(this.#text, last);
  }

  #readLineValue(path: LinkedPath): Field {
    const value = this.#readBrackets(path) ?? this.#readScalar(path, PLAIN);
    requireSimple(this.#skip(LINE_END));

    this.#skipToContent();
    return value;
  }

  #readBrackets(path: LinkedPath): Field | null {
    const start = this.#at;
    if (this.#skip(EMPTY_MAP)) return { kind: 'map', path, range: { start, end: this.#at }, isFlow: true, entries: [] };
    if (!this.#skip(LIST_START)) return null;

    const items: Field[] = [];
    while (!this.#skip(LIST_END)) {
      requireSimple(items.length === 0 || this.#skip(LIST_SEPARATOR));
      items.push(this.#readScalar(extendPath(path, items.length), PLAIN_IN_BRACKETS));
    }
    return { kind: 'list', path, range: { start, end: this.#at }, isFlow: true, items };
  }

  #readScalar(path: LinkedPath, plain: RegExp): ScalarField {
    const start = this.#at;
    if (this.#skip(plain)) {
      const value = this.#text.slice(start, this.#at);
      const type = detectPlainScalarType(value);
      return { kind: 'scalar', path, range: { start, end: this.#at }, type, style: 'plain', value };
    }

    requireSimple(this.#skip(QUOTED));
    const value = this.#text.slice(start + 1, this.#at - 1);
    const style: ScalarStyle = this.#text[start] === '"' ? 'double' : 'single';
    return { kind: 'scalar', path, range: { start, end: this.#at }, type: 'string', style, value };
  }

  /** Moves from the start of a line to the next key, dash or document marker. */
  #skipToContent(): void {
    this.#indent = NO_CONTENT;

    while (this.#at < this.#text.length && !this.#isAt(DOCUMENT_MARKER)) {
      const lineStart = this.#at;
      this.#skip(SPACES);
      const indent = this.#at - lineStart;
      if (this.#skip(LINE_END)) continue;

      this.#indent = indent;
      return;
    }
  }

  #isAt(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    return pattern.test(this.#text);
  }

  #skip(pattern: RegExp): boolean {
    const isThere = this.#isAt(pattern);
    if (isThere) this.#at = pattern.lastIndex;
    return isThere;
  }
}
