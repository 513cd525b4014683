/** Defines the calls for the keys that are expected to differ between two subtrees. No value is stored. */

import * as v from 'valibot';
import { defineCommand } from '../../shared/contract/define.ts';

export const MAX_EXPECTED_KEYS = 1_000;

/** A subtree of a saved connection, or of a file if `profileId` is null. */
export const ComparedSubtree = v.object({
  profileId: v.nullable(v.string()),
  file: v.optional(v.string()),
  path: v.string(),
});
export type ComparedSubtree = v.InferOutput<typeof ComparedSubtree>;

/** The order of the two does not matter. */
export const SubtreePair = v.tuple([ComparedSubtree, ComparedSubtree]);
export type SubtreePair = v.InferOutput<typeof SubtreePair>;

/** See `IgnoredField` in src/core/model/ignored-fields.ts. */
export const ExpectedKeys = v.array(
  v.object({ znode: v.nullable(v.string()), key: v.string(), isOneSided: v.optional(v.literal(true)) }),
);

export const expectedDifferenceCommands = {
  /** Includes the marks of pairs above and below this one. All paths are relative to `pair`. */
  'compare.listExpected': defineCommand('read', v.object({ pair: SubtreePair }), ExpectedKeys),
  /** Returns all keys of the pair after the change. */
  'compare.changeExpected': defineCommand(
    'admin',
    v.object({ pair: SubtreePair, add: ExpectedKeys, remove: ExpectedKeys }),
    ExpectedKeys,
  ),
};
