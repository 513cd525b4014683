/** The calls for the keys that are expected to differ. They throw ApiError. */

import type { IgnoredField } from '#core/model/ignored-fields.ts';
import { getBackend } from '#app/shared/view/stores/backend.ts';
import type { SubtreePair } from '../../contract/expected-differences.ts';

export const listExpectedKeys = (pair: SubtreePair): Promise<IgnoredField[]> =>
  getBackend().call('compare.listExpected', { pair });

/** Returns all keys of the pair after the change. */
export const changeExpectedKeys = (
  pair: SubtreePair,
  add: readonly IgnoredField[],
  remove: readonly IgnoredField[],
): Promise<IgnoredField[]> => getBackend().call('compare.changeExpected', { pair, add: [...add], remove: [...remove] });
