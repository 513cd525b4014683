/** One edit for many values: a replacement, a property, a field of JSON. Must hold: whatever it does not mean stays, to the byte. */

import { fieldsAt, parseJson, parseJsonPath, type JsonNode, type JsonPath } from '../../../../core/filter/json-path.ts';
import { compileExpression, type Span } from '../../../../core/filter/text-pattern.ts';

/** A place of a text, and what is to stand there. */
export interface Splice extends Span {
  readonly text: string;
}

/** The splices in their order, none overlapping; or why it does not apply. */
export type ValueEdit = (text: string) => readonly Splice[] | 'notJson' | 'notProperties' | 'notThere';

export function spliced(text: string, splices: readonly Splice[]): string {
  return (
    splices.map(({ start, text: put }, at) => text.slice(splices[at - 1]?.end ?? 0, start) + put).join('') +
    text.slice(splices.at(-1)?.end ?? 0)
  );
}

const orNotThere = (splices: readonly Splice[]): ReturnType<ValueEdit> => (splices.length === 0 ? 'notThere' : splices);

/** @param sought not empty */
export const replacing =
  (sought: string, by: string): ValueEdit =>
  (text) => {
    const splices: Splice[] = [];
    for (let start = text.indexOf(sought); start >= 0; start = text.indexOf(sought, start + sought.length))
      splices.push({ start, end: start + sought.length, text: by });
    return orNotThere(splices);
  };

/** @param by `$1` to `$9` stand for groups, `$&` for the match, `$$` for `$` @returns null when it is no expression */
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
        // As sed: `.*` takes a line once, and not again the nothing behind it.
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

/** A line as java.util.Properties reads it: a comment; or key, separator and value, which a backslash continues. */
const PROPERTY_LINE =
  /^[ \t\f]*(?:[#!].*|((?:[^\s=:\\]|\\.)+)([ \t\f]*[=:]?[ \t\f]*)((?:[^\\\r\n]+|\\\r\n|\\[^]?)*))/gm;

/** `key: value # why` is YAML far more often than a property whose value has a `#`. */
const commentLength = (separator: string | undefined, value: string): number =>
  separator?.startsWith(': ') === true && value.includes(' #')
    ? value.length - value.slice(0, value.indexOf(' #')).trimEnd().length
    : 0;

/** @param adds a value that lacks the key gets it as its last line */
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
 * @param value a field that is a string stays one; elsewhere it is taken as JSON where it is that
 * @param adds an object that lacks the last field of the path gets it
 * @returns null when the path is none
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

/** A new field is laid out like the last one of its object. */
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
