/** Finds the fields for the term `field $.…`. It is apart from the matcher, because the window needs no parser. */

import type { TimeSlicedTask } from '../tasks/time-slicer.ts';
import { readSettings, type Settings, type SettingsProblem } from '../values/fields/read-settings.ts';
import { selectFields, type SelectedField } from '../values/fields/select-fields.ts';
import { listFieldConditions, type NodeFilter } from './filter.ts';
import type { JsonPath } from './json-path.ts';
import { escapeRegExp } from './regex-source.ts';
import type { TextRange } from './text-pattern.ts';

export interface FoundField extends TextRange {
  /** The value of a scalar, or the source text of a map or a list. */
  readonly value: string;
}

/** Matches an escape of JSON, YAML or properties, or a line continuation. */
const ESCAPE = /\\(?:(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5})|(?:\r\n?|\n)[ \t\f]*|([^]))/g;
/** Matches characters that every syntax writes either as they are or as an ESCAPE. */
const SIMPLE_RUN = /[\p{L}\p{N}_-]+/u;

const decodeEscapes = (text: string): string =>
  text.replace(ESCAPE, (_escape, code?: string, literal?: string) =>
    code === undefined ? (literal ?? '') : String.fromCodePoint(Number.parseInt(code.slice(1), 16)),
  );

/** Returns a pattern that a text must contain to have a field at the path. `localhost` is not the name `host`. */
function createNamePattern(path: JsonPath): RegExp {
  const names = path.map(({ key }) => key).filter((key) => typeof key === 'string');
  const name = names.findLast((each) => !/^\d+$/.test(each)) ?? '';
  const run = SIMPLE_RUN.exec(name)?.[0];
  if (run === undefined) return /[^]/;
  return new RegExp(run === name ? `(?<![A-Za-z\\d])${escapeRegExp(run)}(?![A-Za-z\\d])` : escapeRegExp(run));
}

function toFoundField(text: string, { field, isKeyPrefix, range, keyStart }: SelectedField): FoundField {
  const { end } = range;
  if (isKeyPrefix) return { start: keyStart, end, value: text.slice(keyStart, end) };

  // An excerpt starts in the first line of the range, and masks a secret only if it includes the key.
  const isBelowKey = text.slice(keyStart, range.start).includes('\n');
  const value = field.kind === 'scalar' ? field.value : text.slice(field.range.start, field.range.end);
  return { start: isBelowKey ? keyStart : range.start, end, value };
}

/** Returns undefined if the filter has no `field` term. */
export const createFieldMatcher = (filter: NodeFilter): FieldMatcher | undefined =>
  listFieldConditions(filter, 'field').length === 0 ? undefined : new FieldMatcher();

export class FieldMatcher {
  readonly #namePatterns = new Map<JsonPath, RegExp>();
  /** Several terms and the excerpt of a hit examine the same value, one after another. */
  #last: { readonly text: string; readonly settings: Settings | SettingsProblem } | null = null;

  /** Returns null if the text may have such a field, but cannot be parsed or is too large. */
  *find(path: JsonPath, text: string): TimeSlicedTask<FoundField[] | null> {
    if (!this.#mayContainName(path, text)) return [];

    const settings = this.#last?.text === text ? this.#last.settings : yield* readSettings(text);
    this.#last = { text, settings };
    if (typeof settings === 'string') return null;

    const found: FoundField[] = [];
    for (const root of settings.documents) {
      for (const selected of yield* selectFields(root, path)) {
        // Such an alias refers to an anchored key, whose text the model does not keep.
        if (selected.field.kind === 'alias') return null;
        found.push(toFoundField(text, selected));
      }
    }
    return found;
  }

  #mayContainName(path: JsonPath, text: string): boolean {
    const pattern = this.#namePatterns.get(path) ?? createNamePattern(path);
    this.#namePatterns.set(path, pattern);
    return pattern.test(text) || (text.includes('\\') && pattern.test(decodeEscapes(text)));
  }
}
