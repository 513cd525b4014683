/** Keeps a pasted `password=••••••` from being saved unnoticed. Every save of an edited value must call this first. */

import type { ValueLayerName } from '#core/values/layers.ts';
import { countSecretMasks } from '#core/values/secrets.ts';
import { decodeWithPreferredLayers } from './layered-value.ts';
import { confirmSavingMask, describeSavedMask } from './mask-questions.ts';

interface ValueChange {
  readonly path: string;
  /** The stored bytes, including any compression or encoding. */
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
  /** The layers with which the value was edited. By default, they are detected. */
  readonly layers?: readonly ValueLayerName[] | undefined;
}

function introducesMask({ before, after, layers }: ValueChange): boolean {
  const count = (data: Uint8Array | null): number =>
    data === null ? 0 : countSecretMasks(new TextDecoder().decode(decodeWithPreferredLayers(data, layers).bytes));
  const masks = count(after);
  return masks > 0 && masks > count(before);
}

/** Returns the warning for a review, which then replaces the question. */
export const describeIntroducedMask = (changes: readonly ValueChange[]): string | undefined =>
  describeSavedMask(changes.filter(introducesMask).map(({ path }) => path));

/** Resolves to whether the save may proceed. It asks once, and only if a value would have more masks than before. */
export const confirmIntroducedMask = (changes: readonly ValueChange[]): Promise<boolean> =>
  confirmSavingMask(changes.filter(introducesMask).map(({ path }) => path));
