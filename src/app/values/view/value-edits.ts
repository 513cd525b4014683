/** Edits that can be applied to many values. An edit leaves every other byte of the value unchanged. */

import { Expression } from '#core/filter/expression.ts';
import type { TimeSlicedTask } from '#core/tasks/time-slicer.ts';
import type { TextSplice } from '#core/values/text-splices.ts';

/** Why a field cannot be set. */
export type FieldEditProblem =
  'unparsable' | 'tooLargeToParse' | 'severalPairs' | 'notScalar' | 'shared' | 'misread' | 'notSettable' | 'notMatched';

/** Ordered, non-overlapping splices, or the reason why the edit does not apply. */
export type ValueEditResult = readonly TextSplice[] | FieldEditProblem | 'notThere';

/** Computes the changes for the value of the znode at `path`. An edit that can take long does so in steps. */
export type ValueEditFn = (text: string, path: string) => ValueEditResult | TimeSlicedTask<ValueEditResult>;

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
