/** Decides which name a user must type before a job on a production connection. */

import { getZnodeName } from './znode-path.ts';

/** A larger job needs the name, whatever it writes. */
export const MAX_WRITES_WITHOUT_NAME = 50;

/** What a job does with the znodes that the user has selected. */
export interface JobEffects {
  /** It may be omitted if another field already asks for the name. */
  readonly writes?: number;
  /** A move deletes its source. */
  readonly deletes?: boolean;
  /** Whether an existing znode gets another ACL. The ACL of a new znode does not count. */
  readonly changesAcl?: boolean;
  /** Whether an undo cannot revert all of the job. */
  readonly isIrreversible?: boolean;
}

/**
 * Returns the name to type, or undefined if the button with its count is enough.
 *
 * @param path The root of the job. `/` has no name, so the connection's name stands for it.
 */
export function chooseTypedName(effects: JobEffects, path: string, connectionName: string): string | undefined {
  const { writes = 0, deletes = false, changesAcl = false, isIrreversible = false } = effects;
  const needsName = deletes || changesAcl || isIrreversible || writes > MAX_WRITES_WITHOUT_NAME;
  return needsName ? getZnodeName(path) || connectionName : undefined;
}
