/** What the buttons that put back ask for. */

import type { DeletionRun, PutBackWish } from '../contract.ts';

/** All that a deletion took away. */
export const wishOfDeletion = ({ session, path, firstZxid, lastZxid }: DeletionRun): PutBackWish => ({
  what: 'deeds',
  deeds: { session, path, firstZxid, lastZxid, onlyDeletions: true },
});

/** All that a session changed at or below a path, within two zxids where they are given. */
export const wishOfSession = (session: bigint, path = '/', firstZxid?: bigint, lastZxid?: bigint): PutBackWish => ({
  what: 'deeds',
  deeds: { session, path, firstZxid, lastZxid, onlyDeletions: false },
});
