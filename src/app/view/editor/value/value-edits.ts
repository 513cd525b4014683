/**
 * Edits that can be applied to many values: replace text, set a property, or set a JSON field. An edit leaves every
 * other byte of the value unchanged.
 */

import { fieldsAt, parseJson, parseJsonPath, type JsonNode, type JsonPath } from '../../../../core/filter/json-path.ts';
import { compileExpression, type Span } from '../../../../core/filter/text-pattern.ts';

/** A range of a text, and the text that replaces it. */
export interface Splice extends Span {
  readonly text: string;
}

/**
 * Computes the changes for one value. Returns ordered, non-overlapping splices, or the reason why the edit does not
 * apply.
 */
export type ValueEdit = (text: string) => readonly Splice[] | 'notJson' | 'notProperties' | 'notThere';

export function spliced(text: string, splices: readonly Splice[]): string {
  return (
    splices.map(({ start, text: put }, at) => text.slice(splices[at - 1]?.end ?? 0, start) + put).join('') +
    text.slice(splices.at(-1)?.end ?? 0)
  );
}

const orNotThere = (splices: readonly Splice[]): ReturnType<ValueEdit> => (splices.length === 0 ? 'notThere' : splices);

/** Creates an edit that replaces every occurrence of `search`, which must not be empty. */
export const replacing =
  (sought: string, by: string): ValueEdit =>
  (text) => {
    const splices: Splice[] = [];
    for (let start = text.indexOf(sought); start >= 0; start = text.indexOf(sought, start + sought.length))
      splices.push({ start, end: start + sought.length, text: by });
    return orNotThere(splices);
  };

/**
 * Creates an edit that replaces every match of a regular expression.
 *
 * @param replacement `$1` to `$9` insert a group, `$&` inserts the match, and `$$` inserts `$`.
 * @returns Null if the regular expression is invalid.
 */
export function replacingMatches(sought: string, by: string): ValueEdit | null {
  const expression = compileExpression(sought);
  const namesCarriageReturn = /\\r|\r/.test(sought);
  return (
    expression &&
    ((text) => {
      // `.` matches a carriage return, so `host=.*` would otherwise turn the CRLF of its line into LF.
      const { folded, offsetOf } = namesCarriageReturn
        ? { folded: text, offsetOf: (at: number) => at }
        : foldCrlf(text);
      const matcher = expression.matcher(folded);
      const captured = (index: number): string =>
        matcher.start(index) < 0 ? '' : text.slice(offsetOf(matcher.start(index)), offsetOf(matcher.end(index)));
      const group = (whole: string, which: string): string =>
        which === '$'
          ? '$'
          : Number(which) > matcher.groupCount()
            ? whole
            : captured(which === '&' ? 0 : Number(which));
      const splices: Splice[] = [];
      while (matcher.find()) {
        const end = offsetOf(matcher.end());
        // As in sed, skip an empty match directly after the previous match, so that `.*` replaces a line only once.
        if (end === splices.at(-1)?.end) continue;
        splices.push({ start: offsetOf(matcher.start()), end, text: by.replace(/\$([\d&$])/g, group) });
      }
      return orNotThere(splices);
    })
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
 * Matches a line as java.util.Properties reads it: either a comment, or a key, a separator and a value. A trailing
 * backslash continues the value on the next line.
 */
const PROPERTY_LINE =
  /^[ \t\f]*(?:[#!].*|((?:[^\s=:\\]|\\.)+)([ \t\f]*[=:]?[ \t\f]*)((?:[^\\\r\n]+|\\\r\n|\\[^]?)*))/gm;

/**
 * Returns the length of a trailing comment. A line like `key: value # text` is far more likely to be YAML than a
 * property whose value contains `#`.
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
export const settingProperty =
  (key: string, value: string, adds: boolean): ValueEdit =>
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
    if (splices.length > 0 || !adds) return orNotThere(splices);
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
 * @param value The new value. A string field stays a string. For other fields, the value is used as JSON if it is valid
 *   JSON.
 * @param addIfMissing Whether to add the last field of the path to an object that lacks it.
 * @returns Null if the path is invalid.
 */
export function settingField(pathText: string, value: string, adds: boolean): ValueEdit | null {
  const path = parseJsonPath(pathText);
  // The empty path, `$`, names the whole value and not a field.
  if (path?.length === 0) return null;
  const asString = isJson(value) && value.trim().startsWith('"') ? value.trim() : JSON.stringify(value);
  const asTyped = isJson(value) ? value.trim() : asString;
  return (
    path &&
    ((text) => {
      const root = parseJson(text);
      if (root === null) return 'notJson';
      const present = fieldsAt(root, path).map(({ offset, length, type }) => ({
        start: offset,
        end: offset + length,
        text: type === 'string' ? asString : asTyped,
      }));
      const outermost: Splice[] = [];
      for (const splice of [...present, ...(adds ? additions(text, root, path, asTyped) : [])].sort(
        (a, b) => a.start - b.start,
      )) {
        if (splice.start >= (outermost.at(-1)?.end ?? 0)) outermost.push(splice);
      }
      return orNotThere(outermost);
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
function additions(text: string, root: JsonNode, path: JsonPath, value: string): Splice[] {
  const step = path.at(-1);
  if (typeof step?.key !== 'string' || step.deep) return [];
  return fieldsAt(root, path.slice(0, -1))
    .filter((node) => node.type === 'object' && fieldsAt(node, [step]).length === 0)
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
