/** Merges two edits of a value within its layers, such as gzip. */

import type { ValueLayerName } from '#core/values/layers.ts';
import { mergeText } from '../core/merge-text.ts';
import { buildValueDiffSides, reencodeEditedValue, type LayeredValueEdit } from './layered-value.ts';
import { encodeUtf8Text } from './utf8-text.ts';
import { detectValueKind } from './value-kind.ts';
import { findValueSyntaxProblem } from './value-syntax.ts';
import { checkYamlInWorker } from './yaml-checker.ts';

export interface MergedValue {
  readonly data: Uint8Array<ArrayBuffer>;
  readonly within: LayeredValueEdit;
}

export type MergeSides = readonly [base: Uint8Array | null, mine: Uint8Array | null, theirs: Uint8Array | null];

/** Returns null unless all sides are text in the same encoding, the changes do not overlap, and the result parses. */
export async function mergeValues(values: MergeSides, layers?: readonly ValueLayerName[]): Promise<MergedValue | null> {
  const sides = buildValueDiffSides(values, layers);
  const { chain, opened } = sides[1];
  const [base, mine, theirs] = sides
    .map((side) => (side.chain === chain && side.opened?.stopped === null ? detectValueKind(side.opened.bytes) : null))
    .map((detected) => (detected?.kind === 'binary' ? null : detected?.form));
  if (!opened || !base || !mine || !theirs) return null;
  const text = mergeText([base.text, mine.text, theirs.text]);
  if (text === null) return null;
  const problem = await findValueSyntaxProblem({ text, previous: base.text, path: '' }, checkYamlInWorker);
  if (problem?.isNew || problem?.key === 'unchecked') return null;
  const hasBom = mine.bom === base.bom ? theirs.bom : mine.bom;
  const { data, edit } = reencodeEditedValue(opened, encodeUtf8Text(text, hasBom));
  return edit.unwritable === null ? { data, within: edit } : null;
}
