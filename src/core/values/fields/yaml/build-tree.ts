/**
 * Builds the tree of fields from the library's events. These have no offset for an empty value, for the header of a
 * block scalar and for the end of a collection, so the builder follows the text between them.
 */

import {
  CHOMPING_MODE,
  COLLECTION_STYLE,
  EVENT_ID,
  getScalarValue,
  SCALAR_STYLE,
  type AliasEvent,
  type DocumentEvent,
  type Event,
  type MappingEvent,
  type ScalarEvent,
  type SequenceEvent,
} from 'js-yaml';
import {
  extendPath,
  MAX_FIELD_DEPTH,
  ROOT_PATH,
  type Field,
  type FieldEntry,
  type LinkedPath,
  type ScalarField,
  type ScalarType,
  type SourceRange,
} from '../model.ts';
import { detectPlainScalarType } from '../plain-scalars.ts';
import { findBlockEnd, findLineStart, skip, skipBlank } from './block-range.ts';
import type { YamlErrorKind, YamlFault } from './faults.ts';

type NodeEvent = ScalarEvent | MappingEvent | SequenceEvent;
/** Matches what stands before a node, if anything does: `-`, `?`, `:`, `,` or `---`. */
type Indicator = RegExp;

const STANDARD_TAG_PREFIX = 'tag:yaml.org,2002:';
const TYPES_BY_TAG: Readonly<Record<string, ScalarType>> = {
  'tag:yaml.org,2002:int': 'number',
  'tag:yaml.org,2002:float': 'number',
  'tag:yaml.org,2002:bool': 'boolean',
  'tag:yaml.org,2002:null': 'null',
};
/** SnakeYAML looks no further for the colon after a key. */
const MAX_KEY_LENGTH = 1024;

const SPACES = /[ \t]*/y;
const BLANK_AND_COMMAS = /[\s,]*(?:#[^\r\n]*[\s,]*)*/y;
/** The library takes this for an empty line. */
const TAB_ON_LAST_LINE = /\s*\n *\t[ \t]*$/y;
const BEFORE_VALUE: Indicator = /:/y;
const BEFORE_KEY: Indicator = /(?:,(?:\s|#.*)*)?\??/y;
const BEFORE_ITEM: Indicator = /[-,]/y;
const BEFORE_ROOT: Indicator = /(?:\s|[#%].*|\.\.\.(?=\s))*(?:---)?/y;

class FaultError extends Error {
  readonly found: YamlFault;

  constructor(fault: YamlErrorKind, at: number) {
    super(fault);
    this.found = { fault, at };
  }
}

/** @param repairEscapes Makes the content of double quotes valid, if the parser has not checked it. */
export function buildYamlTree(
  text: string,
  events: readonly Event[],
  repairEscapes?: (quoted: string) => string,
): { readonly documents: Field[] } | { readonly fault: YamlFault } {
  try {
    return { documents: new TreeBuilder(text, events, repairEscapes).readDocuments() };
  } catch (error) {
    if (error instanceof FaultError) return { fault: error.found };
    throw error;
  }
}

class TreeBuilder {
  readonly #text: string;
  readonly #events: readonly Event[];
  readonly #repairEscapes: ((quoted: string) => string) | undefined;
  readonly #anchors = new Set<string>();
  #directives: DocumentEvent['directives'] = [];
  #index = 0;
  /** The offset after the last thing that was read. */
  #offset = 0;

  constructor(text: string, events: readonly Event[], repairEscapes?: (quoted: string) => string) {
    this.#text = text;
    this.#events = events;
    this.#repairEscapes = repairEscapes;
  }

  readDocuments(): Field[] {
    const roots: Field[] = [];
    while (this.#index < this.#events.length) {
      this.#directives = (this.#events[this.#index++] as DocumentEvent).directives;
      this.#anchors.clear();
      roots.push(this.#readNode(ROOT_PATH, BEFORE_ROOT));
      this.#index++;
    }
    return roots;
  }

  #readNode(path: LinkedPath, indicator: Indicator): Field {
    const event = this.#events[this.#index++] as NodeEvent | AliasEvent;
    if (event.type === EVENT_ID.ALIAS) return this.#readAlias(event, path);
    if (event.anchorStart < 0 && event.tagStart < 0) return this.#readContent(event, path, indicator);

    const anchor = event.anchorStart < 0 ? undefined : this.#text.slice(event.anchorStart, event.anchorEnd);
    const tag = event.tagStart < 0 ? undefined : this.#resolveTag(this.#text.slice(event.tagStart, event.tagEnd));
    if (anchor !== undefined) this.#anchors.add(anchor);
    this.#offset = Math.max(event.anchorEnd, event.tagEnd);

    const field = this.#readContent(event, path, null);
    const type = tag !== undefined && field.kind === 'scalar' && { type: TYPES_BY_TAG[tag] ?? 'string' };
    return { ...field, ...(anchor !== undefined && { anchor }), ...(tag !== undefined && { tag }), ...type };
  }

  #readAlias({ anchorStart, anchorEnd }: AliasEvent, path: LinkedPath): Field {
    const name = this.#text.slice(anchorStart, anchorEnd);
    if (!this.#anchors.has(name)) throw new FaultError('alias', anchorStart - 1);
    return { kind: 'alias', path, range: this.#advance(anchorStart - 1, anchorEnd), name };
  }

  #resolveTag(written: string): string {
    if (written.startsWith('!<')) return written.slice(2, -1);

    const handle = written.slice(0, written.lastIndexOf('!') + 1);
    const declared = this.#directives.find((each) => each.kind === 'tag' && each.handle === handle);
    const standardPrefix = handle === '!!' ? STANDARD_TAG_PREFIX : handle;
    return (declared?.kind === 'tag' ? declared.prefix : standardPrefix) + written.slice(handle.length);
  }

  /** @param indicator Null if it has been passed. */
  #readContent(event: NodeEvent, path: LinkedPath, indicator: Indicator | null): Field {
    if (event.type === EVENT_ID.SCALAR) return this.#readScalar(event, path, indicator);

    const { start } = event;
    const isFlow = event.style === COLLECTION_STYLE.FLOW;
    const hasBrackets = isFlow && !this.#isPairInList(event);
    this.#offset = hasBrackets ? start + 1 : start;

    if (event.type === EVENT_ID.SEQUENCE) {
      const items = this.#readItems(path);
      const range = this.#closeCollection(start, hasBrackets, isFlow ? undefined : items.at(-1));
      return isFlow ? { kind: 'list', path, range, isFlow, items } : { kind: 'list', path, range, items };
    }

    const entries = this.#readEntries(path, isFlow);
    // The anchor or the tag of the first key is not in the range.
    const ownStart = /[&!]/.test(this.#text.charAt(start)) ? (entries[0]?.keyRange.start ?? start) : start;
    const range = this.#closeCollection(ownStart, hasBrackets, isFlow ? undefined : entries.at(-1)?.value);
    return isFlow ? { kind: 'map', path, range, isFlow, entries } : { kind: 'map', path, range, entries };
  }

  /** @param lastInBlock The last value, unless the collection is in flow style. */
  #closeCollection(start: number, hasBrackets: boolean, lastInBlock: Field | undefined): SourceRange {
    this.#index++;
    if (hasBrackets) this.#offset = skip(BLANK_AND_COMMAS, this.#text, this.#offset) + 1;
    return { start, end: lastInBlock === undefined ? this.#offset : findBlockEnd(this.#text, start, lastInBlock) };
  }

  /** In `[a: 1]`, the map has no braces. Its key may have some. */
  #isPairInList({ type, start }: MappingEvent | SequenceEvent): boolean {
    const key = this.#events[this.#index];
    return type === EVENT_ID.MAPPING && (this.#text[start] !== '{' || (key as Partial<MappingEvent>).start === start);
  }

  #hasChild(path: LinkedPath): boolean {
    if (this.#events[this.#index]?.type === EVENT_ID.POP) return false;
    if (path.length >= MAX_FIELD_DEPTH) throw new FaultError('deep', this.#offset);
    return true;
  }

  #readItems(path: LinkedPath): Field[] {
    const items: Field[] = [];
    while (this.#hasChild(path)) items.push(this.#readNode(extendPath(path, items.length), BEFORE_ITEM));
    return items;
  }

  #readEntries(path: LinkedPath, isFlow: boolean): FieldEntry[] {
    const entries: FieldEntry[] = [];
    while (this.#hasChild(path)) {
      const event = this.#events[this.#index] as Event;
      if (!isBareKey(event)) {
        entries.push(this.#readUnusualEntry(path, isFlow));
        continue;
      }

      this.#index++;
      const key = this.#text.slice(event.valueStart, event.valueEnd);
      const keyRange = this.#advance(event.valueStart, event.valueEnd);
      entries.push({ key, keyRange, value: this.#readNode(extendPath(path, key), BEFORE_VALUE) });
    }
    return entries;
  }

  #readUnusualEntry(path: LinkedPath, isFlow: boolean): FieldEntry {
    const before = skipBlank(this.#text, this.#offset);
    const keyField = this.#readNode(extendPath(path, ''), BEFORE_KEY);
    const { start, end } = keyField.range;
    const isImplicit = !isFlow && this.#text[before] !== '?';
    if (isImplicit && (end === before || end - start > MAX_KEY_LENGTH)) throw new FaultError('key', start);

    const key = keyField.kind === 'scalar' ? keyField.value : this.#text.slice(start, end);
    return { key, keyRange: keyField.range, keyField, value: this.#readNode(extendPath(path, key), BEFORE_VALUE) };
  }

  #readScalar(event: ScalarEvent, path: LinkedPath, indicator: Indicator | null): ScalarField {
    const { valueStart, valueEnd, style } = event;
    if (valueStart < 0) {
      const at = this.#findEmptyValue(indicator);
      return { kind: 'scalar', path, range: this.#advance(at, at), type: 'null', style: 'plain', value: '' };
    }

    if (style === SCALAR_STYLE.PLAIN) {
      const value = getScalarValue(this.#text, event);
      const range = this.#advance(valueStart, valueEnd);
      return { kind: 'scalar', path, range, type: detectPlainScalarType(value), style: 'plain', value };
    }

    if (style === SCALAR_STYLE.SINGLE_QUOTED || style === SCALAR_STYLE.DOUBLE_QUOTED) {
      const isDouble = style === SCALAR_STYLE.DOUBLE_QUOTED;
      const value = isDouble ? this.#readDoubleQuoted(event) : getScalarValue(this.#text, event);
      const range = this.#advance(valueStart - 1, valueEnd + 1);
      return { kind: 'scalar', path, range, type: 'string', style: isDouble ? 'double' : 'single', value };
    }

    return this.#readBlockScalar(event, path, indicator);
  }

  /** An empty value lies after its indicator and the spaces that follow. In `{ key }`, it has no indicator. */
  #findEmptyValue(indicator: Indicator | null): number {
    const afterIndicator = this.#skipIndicator(indicator);
    const end = skip(TAB_ON_LAST_LINE, this.#text, afterIndicator);
    if (end > afterIndicator) throw new FaultError('tab', end - 1);

    const isUnwritten = indicator === BEFORE_VALUE && afterIndicator === this.#offset;
    return isUnwritten ? this.#offset : skip(SPACES, this.#text, afterIndicator);
  }

  #readDoubleQuoted(event: ScalarEvent): string {
    if (this.#repairEscapes === undefined) return getScalarValue(this.#text, event);

    // The parser has not seen the invalid escapes, so it may have marked the content as needing no decoding.
    const repaired = this.#repairEscapes(this.#text.slice(event.valueStart, event.valueEnd));
    return getScalarValue(repaired, { ...event, valueStart: 0, valueEnd: repaired.length, fast: false });
  }

  #readBlockScalar(event: ScalarEvent, path: LinkedPath, indicator: Indicator | null): ScalarField {
    const start = skipBlank(this.#text, this.#skipIndicator(indicator));
    const end = event.chomping === CHOMPING_MODE.KEEP ? event.valueEnd : this.#findEndOfContent(event);
    const style = event.style === SCALAR_STYLE.LITERAL_BLOCK ? 'literal' : 'folded';

    // The library ends a block with a line break even if the text has none there, but SnakeYAML does not.
    const isOpen = end === this.#text.length && this.#text.slice(findLineStart(this.#text, end)).trim() !== '';
    const content = getScalarValue(this.#text, event);
    const value = isOpen ? content.replace(/\n$/, '') : content;
    return { kind: 'scalar', path, range: this.#advance(start, end), type: 'string', style, value };
  }

  /** The empty lines after a block scalar are not part of it. A line with more spaces than the indentation is. */
  #findEndOfContent({ valueStart, valueEnd, indent }: ScalarEvent): number {
    let end = valueEnd;
    while (end > valueStart) {
      const lineStart = findLineStart(this.#text, this.#text.endsWith('\r\n', end) ? end - 2 : end - 1);
      const spaces = /^( *)\r?\n?$/.exec(this.#text.slice(lineStart, end))?.[1];
      if (spaces === undefined || lineStart === valueStart || (indent >= 0 && spaces.length > indent)) break;
      end = lineStart;
    }
    return end;
  }

  #skipIndicator(indicator: Indicator | null): number {
    if (indicator === null) return this.#offset;

    const at = skipBlank(this.#text, this.#offset);
    const after = skip(indicator, this.#text, at);
    return after === at && indicator !== BEFORE_KEY ? this.#offset : after;
  }

  #advance(start: number, end: number): SourceRange {
    this.#offset = end;
    return { start, end };
  }
}

/** Whether a key is only its text, as almost all are. */
function isBareKey(event: Event): event is ScalarEvent {
  const isPlain = event.type === EVENT_ID.SCALAR && event.style === SCALAR_STYLE.PLAIN && event.fast;
  return isPlain && event.anchorStart < 0 && event.tagStart < 0 && event.valueEnd - event.valueStart <= MAX_KEY_LENGTH;
}
