/** Builds the requests that the restore buttons send. */

import type { DeletionBurst, RestoreRequest } from '../contract.ts';

/** Creates a request to restore all znodes that a burst of deletions removed. */
export const createRequestToRestoreDeletedZnodes = ({
  session,
  path,
  firstZxid,
  lastZxid,
}: DeletionBurst): RestoreRequest => ({
  what: 'sessionChanges',
  sessionChanges: { session, path, firstZxid, lastZxid, onlyDeletions: true },
});

/** Creates a request to undo all changes of a session at or below a path, optionally limited to a zxid range. */
export const createRequestToUndoSessionChanges = (
  session: bigint,
  path = '/',
  firstZxid?: bigint,
  lastZxid?: bigint,
): RestoreRequest => ({
  what: 'sessionChanges',
  sessionChanges: { session, path, firstZxid, lastZxid, onlyDeletions: false },
});
