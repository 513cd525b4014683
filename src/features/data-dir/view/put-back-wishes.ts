/** Builds the requests that the restore buttons send. */

import type { DeletionRun, PutBackWish } from '../contract.ts';

/** Creates a request to restore all znodes that a burst of deletions removed. */
export const wishOfDeletion = ({ session, path, firstZxid, lastZxid }: DeletionRun): PutBackWish => ({
  what: 'deeds',
  deeds: { session, path, firstZxid, lastZxid, onlyDeletions: true },
});

/** Creates a request to undo all changes of a session at or below a path, optionally limited to a zxid range. */
export const wishOfSession = (session: bigint, path = '/', firstZxid?: bigint, lastZxid?: bigint): PutBackWish => ({
  what: 'deeds',
  deeds: { session, path, firstZxid, lastZxid, onlyDeletions: false },
});
