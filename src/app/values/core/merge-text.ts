/**
 * Merges two edits of a text. It applies both sides' edits to the text, so that comments and layout stay, and then
 * checks that the result means what the three-way merge of the parsed sides means. Whatever is unclear is a conflict.
 *
 * The check compares a map by key. It compares a list, XML elements and YAML documents by item and order. If the edits
 * overlap in the text, as in a `{…}` map or after one side has minified the JSON, one side's changed settings are applied
 * to the other's text instead. That needs texts without aliases or duplicate keys.
 */

import { FIELD_PARSERS } from '#core/values/fields/parsers.ts';
import { isPropertiesName } from '#core/values/properties-text.ts';
import { guessFieldSyntax, isLineOfSeveralPairs } from '#core/values/fields/guess-syntax.ts';
import { getFingerprint } from '#core/values/fields/meaning.ts';
import { hasFields } from '#core/values/fields/read-settings.ts';
import {
  listAllFields,
  listPathSteps,
  type Field,
  type FieldParser,
  type FieldSyntax,
} from '#core/values/fields/model.ts';
import { proposeBySettings } from './merge/by-settings.ts';
import { proposeMergedTexts } from './merge/candidates.ts';
import {
  catchConflict,
  isEverySide,
  mapSides,
  MergeConflictError,
  type MergeConflict,
  type Sides,
} from './merge/conflict.ts';
import { findDoubledUnit } from './merge/edits.ts';
import { alignLineEndings } from './merge/line-endings.ts';
import { mergeDocuments } from './merge/merge-fields.ts';
import { mergePlainText } from './merge/plain-text.ts';

export interface MergedText {
  readonly text: string;
  /** False for plain text, and if a side has a syntax error. The result may then have a new one. */
  readonly isParsed: boolean;
}

export type TextMergeResult = MergedText | MergeConflict;

type Documents = readonly Field[];

export interface MergeRequest {
  readonly texts: Sides<string>;
  /** The path of the znode. */
  readonly name: string;
}

/** Matches one line such as `{host: a}`, which is not JSON. */
const YAML_MAP_IN_BRACES = /^\s*\{ *[\w.-]+: [^\r\n]*[\r\n]*$/;

/** This takes seconds for a megabyte of YAML, so the window runs it in a worker. */
export async function mergeText(sides: Sides<string>, name = ''): Promise<TextMergeResult> {
  const texts = alignLineEndings(sides);
  const syntax = YAML_MAP_IN_BRACES.test(texts[0]) ? 'yaml' : guessFieldSyntax(texts[0], name);
  const parse = FIELD_PARSERS[syntax];
  const documents = mapSides(texts, (text) => parse(text));

  const result = catchConflict(() =>
    hasFields(documents[0]) && isEverySide(documents, (side) => side !== null)
      ? { text: mergeParsedText(texts, documents, syntax, parse), isParsed: true }
      : { text: mergePlainText(texts), isParsed: false },
  );
  if (!(result instanceof MergeConflictError)) return result;

  // The parser takes `host=a&port=1` for the one property `host`, which the user may not have changed.
  const hasSeveralPairs = syntax === 'properties' && !isPropertiesName(name) && texts.some(isLineOfSeveralPairs);
  if (hasSeveralPairs && ['bothChanged', 'changedAndRemoved'].includes(result.conflict.reason))
    return { reason: 'severalPairs' };

  // The diff formats a value of one line, so a line number would only mislead.
  const { line: _line, ...withoutLine } = result.conflict;
  return /[\r\n]/.test(texts[0].trim()) ? result.conflict : withoutLine;
}

function mergeParsedText(texts: Sides<string>, sides: Sides<Documents>, syntax: FieldSyntax, parse: FieldParser) {
  const expected = mergeDocuments(sides, texts[0]).map(getFingerprint).join();
  const rejected = new Set<string>();
  let overlap: MergeConflict | undefined;

  for (const proposal of proposeMergedTexts(texts, syntax)) {
    if (typeof proposal !== 'string') {
      overlap ??= proposal;
    } else if (!rejected.has(proposal)) {
      const merged = parse(proposal);
      if (merged?.map(getFingerprint).join() === expected) {
        if (syntax === 'yaml') checkDottedKeys(sides, merged);
        return proposal;
      }
      rejected.add(proposal);
    }
  }

  if (syntax !== 'xml') {
    const settings = mapSides([0, 1, 2] as const, (at) => ({ syntax, text: texts[at], documents: sides[at] }));
    for (const { text, documents } of proposeBySettings(settings)) {
      if (documents.map(getFingerprint).join() === expected) return text;
    }
  }

  throw new MergeConflictError(overlap ?? { reason: 'otherMeaning' });
}

/** To Spring, `db.host` is the same setting as `host` below `db`, so the sides must not add one each. */
function checkDottedKeys(sides: Sides<Documents>, merged: Documents): void {
  const listSettings = (documents: Documents): string[] =>
    documents.flatMap((root, index) =>
      listAllFields([root])
        .filter(({ kind }) => kind !== 'map')
        .map(({ path }) => `${index} ${listPathSteps(path).join('.')}`),
    );

  const doubled = findDoubledUnit(mapSides(sides, listSettings), listSettings(merged));
  if (doubled !== undefined)
    throw new MergeConflictError({ reason: 'bothAdded', path: [doubled.replace(/^\d+ /, '')] });
}
