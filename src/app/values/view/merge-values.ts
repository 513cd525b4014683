/** Merges two edits of a value within its layers, such as gzip. */

import type { ValueLayerName } from '#core/values/layers.ts';
import { mergeOneLineJson } from '../core/merge-json.ts';
import { mergeText } from '../core/merge-text.ts';
import { buildValueDiffSides, reencodeEditedValue, type LayeredValueEdit } from './layered-value.ts';
import { encodeUtf8Text } from './utf8-text.ts';
import { detectValueKind } from './value-kind.ts';

export interface MergedValue {
  readonly data: Uint8Array<ArrayBuffer>;
  readonly within: LayeredValueEdit;
}

export type MergeSides = readonly [base: Uint8Array | null, mine: Uint8Array | null, theirs: Uint8Array | null];

/** Returns null unless all sides are text in the same encoding, and the changes do not overlap. */
export function mergeValues(values: MergeSides, layers?: readonly ValueLayerName[]): MergedValue | null {
  const sides = buildValueDiffSides(values, layers);
  const { chain, opened } = sides[1];
  const [base, mine, theirs] = sides
    .map((side) => (side.chain === chain && side.opened?.stopped === null ? detectValueKind(side.opened.bytes) : null))
    .map((detected) => (detected?.kind === 'binary' ? null : detected?.form));
  if (!opened || !base || !mine || !theirs) return null;
  const text = mergeText(base.text, mine.text, theirs.text) ?? mergeOneLineJson(base.text, mine.text, theirs.text);
  if (text === null) return null;
  const { data, edit } = reencodeEditedValue(
    opened,
    encodeUtf8Text(text, mine.bom === base.bom ? theirs.bom : mine.bom),
  );
  return edit.unwritable === null ? { data, within: edit } : null;
}
