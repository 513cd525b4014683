/**
 * Edits that can be applied to many values: replace text, set a property, or set a JSON field. An edit leaves every
 * other byte of the value unchanged.
 */

import {
  selectJsonFields,
  parseJsonTree,
  parseJsonPath,
  type JsonNode,
  type JsonPath,
} from '#core/filter/json-path.ts';
import { Expression } from '#core/filter/expression.ts';
import type { TextRange } from '#core/filter/text-pattern.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';

/** A range of a text, and the text that replaces it. */
export interface TextSplice extends TextRange {
  readonly text: string;
}

/** Ordered, non-overlapping splices, or the reason why the edit does not apply. */
export type ValueEditResult = readonly TextSplice[] | 'notJson' | 'notProperties' | 'notThere';

/** Computes the changes for one value. An edit that can take long does so in steps. */
export type ValueEditFn = (text: string) => ValueEditResult | TimeSlicedTask<ValueEditResult>;

export function applyTextSplices(text: string, splices: readonly TextSplice[]): string {
  return (
    splices
      .map(({ start, text: replacement }, at) => text.slice(splices[at - 1]?.end ?? 0, start) + replacement)
      .join('') + text.slice(splices.at(-1)?.end ?? 0)
  );
}

const splicesOrNotFound = (splices: readonly TextSplice[]): ValueEditResult =>
  splices.length === 0 ? 'notThere' : splices;

/** Creates an edit that replaces every occurrence of `search`, which must not be empty. */
export const createTextReplaceEdit =
  (search: string, replacement: string): ValueEditFn =>
  (text) => {
    const splices: TextSplice[] = [];
    for (let start = text.indexOf(search); start >= 0; start = text.indexOf(search, start + search.length))
      splices.push({ start, end: start + search.length, text: replacement });
    return splicesOrNotFound(splices);
  };

/**
 * Creates an edit that replaces every match of a regular expression.
 *
 * @param replacement `$1` to `$9` insert a group, `$&` inserts the match, and `$$` inserts `$`.
 * @returns Null if the regular expression is invalid.
 */
export function createRegexReplaceEdit(search: string, replacement: string): ValueEditFn | null {
  const expression = Expression.compile(search);
  const mentionsCarriageReturn = /\\r|\r/.test(search);
  return (
    expression &&
    function* (text) {
      // Match against the text with LF line endings. In RE2, `.` matches a carriage return, so replacing `host=.*`
      // would otherwise remove the CR from a CRLF.
      const { folded, offsetOf } = mentionsCarriageReturn
        ? { folded: text, offsetOf: (at: number) => at }
        : foldCrlf(text);
      const groups = /\$[1-9]/.test(replacement) ? Math.min(9, expression.groupCount) : 0;
      const splices: TextSplice[] = [];
      yield* expression.findInSteps(folded, groups, (offsets) => {
        const [start = 0, end = 0, ...others] = offsets.map((at) => (at < 0 ? 0 : offsetOf(at)));
        const group = (whole: string, which: string): string => {
          if (which === '$') return '$';
          const index = which === '&' ? 0 : Number(which);
          if (index > groups) return whole;
          return index === 0 ? text.slice(start, end) : text.slice(others[2 * index - 2], others[2 * index - 1]);
        };
        // As in sed, skip an empty match directly after the previous match, so that `.*` replaces a line only once.
        if (end !== splices.at(-1)?.end) splices.push({ start, end, text: replacement.replace(/\$([\d&$])/g, group) });
        return true;
      });
      return splicesOrNotFound(splices);
    }
  );
}

/** Replaces each CRLF by LF. `offsetOf` maps an offset in the folded text back to the original text. */
function foldCrlf(text: string): { readonly folded: string; readonly offsetOf: (at: number) => number } {
  const folded = text.replaceAll('\r\n', '\n');
  if (folded.length === text.length) return { folded, offsetOf: (at) => at };
  const offsets = new Uint32Array(folded.length + 1);
  for (let at = 1, offset = 0; at <= folded.length; at++) {
    offset += text.startsWith('\r\n', offset) ? 2 : 1;
    offsets[at] = offset;
  }
  return { folded, offsetOf: (at) => offsets[at] ?? text.length };
}

/**
 * Matches one line of a Java properties file: either a comment, or a key, a separator and a value. As in
 * java.util.Properties, a trailing backslash continues the value on the next line.
 */
const PROPERTY_LINE =
  /^[ \t\f]*(?:[#!].*|((?:[^\s=:\\]|\\.)+)([ \t\f]*[=:]?[ \t\f]*)((?:[^\\\r\n]+|\\\r\n|\\[^]?)*))/gm;

/**
 * Returns the length of a ` # text` comment at the end of a value. Properties files have no such comments, but a line
 * like `key: value # text` is most likely YAML, which has them.
 */
const commentLength = (separator: string | undefined, value: string): number =>
  separator?.startsWith(': ') === true && value.includes(' #')
    ? value.length - value.slice(0, value.indexOf(' #')).trimEnd().length
    : 0;

/**
 * Creates an edit that sets a key in Java properties text.
 *
 * @param addIfMissing Whether to append the property as the last line if the key is absent.
 */
export const createSetPropertyEdit =
  (key: string, value: string, addIfMissing: boolean): ValueEditFn =>
  (text) => {
    if (/^\s*[{[<]/.test(text)) return 'notProperties';
    const written = value.replaceAll('\\', '\\\\').replace(/^ /, '\\ ');
    const lines = [...text.matchAll(PROPERTY_LINE)].filter(([, name]) => name !== undefined);
    const splices = lines
      .filter(([, name = '']) => name.replace(/\\(.)/g, '$1') === key)
      .map(({ index, 0: line, 2: separator, 3: old = '' }) => ({
        start: index + line.length - old.length,
        end: index + line.length - commentLength(separator, old),
        text: separator === '' ? `=${written}` : written,
      }));
    if (splices.length > 0 || !addIfMissing) return splicesOrNotFound(splices);
    const separator = lines.length === 0 ? '=' : lines.find((line) => /[=:]/.test(line[2] ?? ''))?.[2];
    if (separator === undefined || /\\\s*$/.test(text.slice(-3))) return 'notProperties';
    const line = key.replace(/[\s=:#!\\]/g, '\\$&') + separator + written;
    const end = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
    return [
      { start: text.length, end: text.length, text: text === '' || text.endsWith(end) ? line + end : end + line },
    ];
  };

/**
 * Creates an edit that sets a JSON field.
 *
 * @param value The new value. If the field is a string, it stays a string. Otherwise `value` is inserted as JSON if it
 *   is valid JSON, and as a string if it is not.
 * @param addIfMissing Whether to create the field if its parent object exists but lacks the field.
 * @returns Null if the path is invalid.
 */
export function createSetJsonFieldEdit(pathText: string, value: string, addIfMissing: boolean): ValueEditFn | null {
  const path = parseJsonPath(pathText);
  // The empty path, `$`, names the whole value and not a field.
  if (path?.length === 0) return null;
  const asString = isJson(value) && value.trim().startsWith('"') ? value.trim() : JSON.stringify(value);
  const asTyped = isJson(value) ? value.trim() : asString;
  return (
    path &&
    ((text) => {
      const root = parseJsonTree(text);
      if (root === null) return 'notJson';
      const present = selectJsonFields(root, path).map(({ offset, length, type }) => ({
        start: offset,
        end: offset + length,
        text: type === 'string' ? asString : asTyped,
      }));
      const outermost: TextSplice[] = [];
      for (const splice of [...present, ...(addIfMissing ? buildFieldInsertions(text, root, path, asTyped) : [])].sort(
        (a, b) => a.start - b.start,
      )) {
        if (splice.start >= (outermost.at(-1)?.end ?? 0)) outermost.push(splice);
      }
      return splicesOrNotFound(outermost);
    })
  );
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the splices that add a missing field. The new field copies the whitespace of the last field in its object.
 */
function buildFieldInsertions(text: string, root: JsonNode, path: JsonPath, value: string): TextSplice[] {
  const step = path.at(-1);
  if (typeof step?.key !== 'string' || step.deep) return [];
  return selectJsonFields(root, path.slice(0, -1))
    .filter((node) => node.type === 'object' && selectJsonFields(node, [step]).length === 0)
    .map(({ offset, children }) => {
      const [name, last] = children?.at(-1)?.children ?? [];
      if (name === undefined || last === undefined)
        return { start: offset + 1, end: offset + 1, text: `${JSON.stringify(step.key)}:${value}` };
      const before = text.slice(offset, name.offset);
      const end = last.offset + last.length;
      return {
        start: end,
        end,
        text: `,${before.slice(before.trimEnd().length)}${JSON.stringify(step.key)}${text.slice(name.offset + name.length, last.offset)}${value}`,
      };
    });
}
