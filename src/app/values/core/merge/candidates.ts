/** Proposes merged texts for a value with fields. They are not checked here, so the edits may touch in any way. */

import type { FieldSyntax } from '#core/values/fields/model.ts';
import { mapSides, type MergeConflict, type Sides } from './conflict.ts';
import {
  applyEdits,
  byPosition,
  combineEdits,
  findEarliestEdits,
  findEdits,
  isOverlap,
  splitEditByName,
  type Edit,
} from './edits.ts';
import { splitLines, type SplitTexts } from './lines.ts';

/** Matches a string, or a comma or a bracket with the whitespace that belongs to it. */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[{]\s*|(?:(?<!\s)\s+)?(?:,\s*|[\]}])/g;
/** Matches the position before a start tag, or after an end tag. */
const XML_TAG_BOUNDARY = /(?=<[^/])|(?<=<\/[^<>]*>)/;
/** Matches what ends the name in `host: a`, `host=a`, `"host": "a"` and `<host>a</host>`. */
const NAME_END = /[:=>]/;
const COMMENT = /^\s*(?:#|<!--)/;

const nameOf = (unit: string): string => unit.split(NAME_END, 1)[0] ?? '';
const joinTokens = (tokens: readonly string[]): string => tokens.join('');

/** A comment at the end of an insertion describes the next line, so another insertion must not come between them. */
function byPositionWithCommentsLast(a: Edit, b: Edit): number {
  const rank = ({ units }: Edit): number => (COMMENT.test(units.at(-1) ?? '') ? 1 : 0);
  return byPosition(a, b) || rank(a) - rank(b);
}

/** The check of the meaning ignores comments, so it would not notice that both sides inserted the same one. */
function repeatsComment(a: Edit, b: Edit): boolean {
  const comments = new Set(a.units.filter((unit) => COMMENT.test(unit)));
  return b.units.some((unit) => comments.has(unit));
}

/** Splits `{"a":1,"b":[2]}` into `{`, `"a":1`, `,`, `"b":[`, `2`, `]` and `}`. */
function splitJson(text: string): string[] {
  const cuts = [0];
  for (const { 0: token, index } of text.matchAll(JSON_TOKEN)) {
    if (token.startsWith('"')) continue;
    const isOpening = token.startsWith('{') || token.startsWith('[');
    if (!isOpening) cuts.push(index);
    cuts.push(index + token.length);
  }
  return cuts.map((start, at) => text.slice(start, cuts[at + 1])).filter((token) => token !== '');
}

/** JSON needs tokens even if it has several lines, because a new last field adds a comma to the line before it. */
function* listSplits(texts: Sides<string>, syntax: FieldSyntax): Generator<SplitTexts> {
  const lines = splitLines(texts);
  yield lines;

  if (syntax === 'json') yield { units: mapSides(texts, splitJson), join: joinTokens };
  const isOneLineXml = syntax === 'xml' && lines.units[0].length === 1;
  if (isOneLineXml) yield { units: mapSides(texts, (text) => text.split(XML_TAG_BOUNDARY)), join: joinTokens };
}

/**
 * Yields the text with both sides' edits, or the conflict if they overlap. Where lines repeat, a diff has several
 * correct results, and two insertions in one place have two orders. The likeliest text comes first.
 */
export function* proposeMergedTexts(texts: Sides<string>, syntax: FieldSyntax): Generator<string | MergeConflict> {
  for (const { units, join } of listSplits(texts, syntax)) {
    const [base, ...sides] = units;

    for (const diff of [findEdits, findEarliestEdits]) {
      const [mine = [], theirs = []] = sides.map((side) =>
        diff(base, side).flatMap((edit) => splitEditByName(edit, base, nameOf)),
      );
      const { all, adjoining } = combineEdits(theirs, mine);

      const overlap = adjoining.find((pair) => isOverlap(pair) || repeatsComment(...pair));
      if (overlap) {
        yield { reason: 'sameLines', line: overlap[1].start + 1 };
        continue;
      }

      yield join(applyEdits(base, all.toSorted(byPositionWithCommentsLast)));
      yield join(applyEdits(base, all));
      yield join(applyEdits(base, combineEdits(mine, theirs).all));
    }
  }
}
