/** Merges two edits of a value within its layers, such as gzip. */

import type { ValueLayerName } from '#core/values/layers.ts';
import { isEverySide, mapSides, type MergeConflict, type Sides } from '../core/merge/conflict.ts';
import { buildValueDiffSides, reencodeEditedValue, type LayeredValueEdit } from './layered-value.ts';
import { mergeInWorker } from './merge-in-worker.ts';
import { encodeUtf8Text } from './utf8-text.ts';
import { detectValueKind } from './value-kind.ts';
import { findValueSyntaxProblem } from '#core/values/syntax/value-syntax.ts';
import { MAX_BYTES_TO_OPEN_AS_TEXT } from './view-mode.ts';
import { WINDOW_PARSERS } from './yaml-checker.ts';

export interface MergedValue {
  readonly data: Uint8Array<ArrayBuffer>;
  readonly within: LayeredValueEdit;
}

export type MergeSides = Sides<Uint8Array | null>;

/** The user could not review a larger result, because it is not compared as text. */
export const MAX_MERGE_BYTES = MAX_BYTES_TO_OPEN_AS_TEXT;

function decodeText(bytes: Uint8Array | undefined) {
  const detected = detectValueKind(bytes ?? null);
  return detected.kind === 'binary' ? null : (detected.form ?? null);
}

/** Never rejects. */
export async function mergeValues(
  values: MergeSides,
  layers?: readonly ValueLayerName[],
  signal?: AbortSignal,
  path = '',
): Promise<MergedValue | MergeConflict> {
  if (values.includes(null)) return { reason: 'notText' };

  const sides = buildValueDiffSides(values, layers);
  const { chain, opened } = sides[1];
  const hasOneEncoding = sides.every((side) => side.chain === chain && side.opened?.stopped === null);
  if (!opened || !hasOneEncoding) return { reason: 'encoding' };

  const contents = mapSides(sides, (side) => side.opened?.bytes);
  if (contents.some((bytes) => bytes && bytes.length > MAX_MERGE_BYTES)) return { reason: 'tooLarge' };

  const decoded = mapSides(contents, decodeText);
  if (!isEverySide(decoded, (side) => side !== null)) return { reason: 'notText' };

  const texts = mapSides(decoded, ({ text }) => text);
  const text = await mergeAndCheckSyntax(texts, path, signal);
  if (typeof text !== 'string') return text;

  const [base, mine, theirs] = decoded;
  const hasBom = mine.bom === base.bom ? theirs.bom : mine.bom;
  const { data, edit } = reencodeEditedValue(opened, encodeUtf8Text(text, hasBom));
  return edit.unwritable === null ? { data, within: edit } : { reason: 'encoding' };
}

async function mergeAndCheckSyntax(
  texts: Sides<string>,
  path: string,
  signal?: AbortSignal,
): Promise<string | MergeConflict> {
  const merged = await mergeInWorker({ texts, name: path }, signal);
  if (merged === 'unfinished') return { reason: 'unfinished' };
  if ('reason' in merged) return merged;

  const { text, isParsed } = merged;
  if (isParsed) return text;

  const problem = await findValueSyntaxProblem({ text, previous: texts[0], path }, WINDOW_PARSERS);
  if (problem?.key === 'unchecked') return { reason: 'unfinished' };
  return problem?.isNew ? { reason: 'syntax' } : text;
}
