/** Finds the fields for the term `field $.…`. It is apart from the matcher, because the window needs no parser. */

import type { TimeSlicedTask } from '../tasks/time-slicer.ts';
import { readSettings, type Settings, type SettingsProblem } from '../values/fields/read-settings.ts';
import { selectFields, type SelectedField } from '../values/fields/select-fields.ts';
import { listFieldConditions, type NodeFilter } from './filter.ts';
import type { SettingAddress } from '../model/setting-address.ts';
import type { TextRange } from './text-pattern.ts';

export interface FoundField extends TextRange {
  /** The value of a scalar, or the source text of a map or a list. */
  readonly value: string;
}

/** The text of binary data is a known format decoded to JSON, or else the bytes as far as they are UTF-8. */
export type BinaryTextKind = 'decoded' | 'unknown';

export interface FieldSubject {
  readonly path: string;
  readonly text: string;
  readonly binary: BinaryTextKind | undefined;
}

/** Matches an escape of JSON, YAML or properties, or a line continuation. */
const ESCAPE = /\\(?:(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5})|(?:\r\n?|\n)[ \t\f]*|([^]))/g;
/** Matches characters that every syntax writes either as they are or as an ESCAPE. */
const SIMPLE_RUN = /[\p{L}\p{N}_-]+/u;

const decodeEscapes = (text: string): string =>
  text.replace(ESCAPE, (_escape, code?: string, literal?: string) =>
    code === undefined ? (literal ?? '') : String.fromCodePoint(Number.parseInt(code.slice(1), 16)),
  );

/**
 * Returns a pattern that a text must contain to have a field at the path. `localhost` is not the name `host`, except in
 * binary data, where a letter may be a length.
 */
function createNamePattern(path: SettingAddress, isBinary: boolean): RegExp {
  const names = path.flatMap(({ key, isItem }) => (typeof key === 'string' && !isItem ? key : []));
  const name = names.findLast((each) => !/^\d+$/.test(each)) ?? '';
  const run = SIMPLE_RUN.exec(name)?.[0];
  if (run === undefined) return /[^]/;
  return new RegExp(
    run === name && !isBinary ? `(?<![A-Za-z\\d])${RegExp.escape(run)}(?![A-Za-z\\d])` : RegExp.escape(run),
  );
}

function toFoundField(text: string, { field, isKeyPrefix, range, keyStart }: SelectedField): FoundField {
  const { end } = range;
  if (isKeyPrefix) return { start: keyStart, end, value: text.slice(keyStart, end) };

  // An excerpt starts in the first line of the range, which should show the key.
  const isBelowKey = text.slice(keyStart, range.start).includes('\n');
  const value = field.kind === 'scalar' ? field.value : text.slice(field.range.start, field.range.end);
  return { start: isBelowKey ? keyStart : range.start, end, value };
}

/** Returns undefined if the filter has no `field` term. */
export const createFieldMatcher = (filter: NodeFilter): FieldMatcher | undefined =>
  listFieldConditions(filter, 'field').length === 0 ? undefined : new FieldMatcher();

export class FieldMatcher {
  readonly #namePatterns = new Map<SettingAddress, RegExp>();
  /** Several terms and the excerpt of a hit examine the same value, one after another. */
  #last: { readonly path: string; readonly text: string; readonly settings: Settings | SettingsProblem } | null = null;

  /** Returns null if the value may have such a field, but is binary, cannot be parsed or is too large. */
  *find(path: SettingAddress, subject: FieldSubject): TimeSlicedTask<FoundField[] | null> {
    const { text, binary } = subject;
    if (binary === 'unknown') return createNamePattern(path, true).test(text) ? null : [];
    if (!this.#mayContainName(path, text)) return [];

    const settings = yield* this.#read(subject);
    if (typeof settings === 'string') return null;

    const found: FoundField[] = [];
    const options = { omitsOverridden: true, joinsDottedKeys: settings.syntax !== 'json' };
    for (const root of settings.documents) {
      const selection = yield* selectFields(root, path, options);
      // Such an alias refers to an anchored key, whose text the model does not keep.
      if (selection === null || selection.some(({ field }) => field.kind === 'alias')) return null;
      for (const selected of selection) found.push(toFoundField(text, selected));
    }

    // A string inside a binary format may hold settings of its own.
    return found.length === 0 && binary === 'decoded' ? null : found;
  }

  *#read({ path, text }: FieldSubject): TimeSlicedTask<Settings | SettingsProblem> {
    if (this.#last?.path === path && this.#last.text === text) return this.#last.settings;

    const settings = yield* readSettings(text, path);
    this.#last = { path, text, settings };
    return settings;
  }

  #mayContainName(path: SettingAddress, text: string): boolean {
    const pattern = this.#namePatterns.get(path) ?? createNamePattern(path, false);
    this.#namePatterns.set(path, pattern);
    return pattern.test(text) || (text.includes('\\') && pattern.test(decodeEscapes(text)));
  }
}
