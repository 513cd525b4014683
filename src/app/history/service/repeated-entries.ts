/**
 * Decides which entries count if an operation has several for one znode. Another client may write a znode just before
 * the operation does, or between two runs of a job. The undo then restores what that client left.
 */

import { hashText } from '../core/text-hashes.ts';
import type { IndexedEntry, JournalEntry } from './journal-entry.ts';
import type { RunLineDeps } from './journal-runs.ts';

export interface Repeats {
  /** The indexes of the entries that do not count. */
  readonly superseded: ReadonlySet<number>;
  /** The znodes that the operation has deleted and created again. */
  readonly replacedPaths: ReadonlySet<string>;
  readonly dataAndAclPaths: ReadonlySet<string>;
}

export const NO_REPEATS: Repeats = { superseded: new Set(), replacedPaths: new Set(), dataAndAclPaths: new Set() };

interface EntryDigest {
  readonly index: number;
  readonly czxid: bigint;
  /** The hash of the value that a create wrote, or that another write replaced. */
  readonly dataHash: string | null | undefined;
}

/** The last entry of each action on one znode. */
type ZnodeEntries = Partial<Record<JournalEntry['action'], EntryDigest>>;

/** @param pathHashes The hashes of the paths that have several entries. */
export async function resolveRepeats(
  batches: AsyncIterable<readonly IndexedEntry[]> | Iterable<readonly IndexedEntry[]>,
  pathHashes: ReadonlySet<number>,
  hashData: RunLineDeps['hashData'],
): Promise<Repeats> {
  const superseded = new Set<number>();
  const entriesByPath = new Map<string, ZnodeEntries>();
  for await (const batch of batches)
    for (const { index, image } of batch) {
      if (image === null || !pathHashes.has(hashText(image.path))) continue;
      if (image.isSuperseded) {
        superseded.add(index);
        continue;
      }

      const { path, action, stat } = image;
      const entries = entriesByPath.get(path);
      if (entries?.[action] !== undefined) superseded.add(entries[action].index);
      const dataHash = action === 'create' ? image.after : hashData?.(image.data);
      entriesByPath.set(path, { ...entries, [action]: { index, czxid: stat.czxid, dataHash } });
    }

  const replacedPaths = new Set<string>();
  const dataAndAclPaths = new Set<string>();
  for (const [path, entries] of entriesByPath) {
    if ('create' in entries && 'delete' in entries) replacedPaths.add(path);
    else for (const { index } of listOvertakenEntries(entries)) superseded.add(index);
    if ('setData' in entries && 'setAcl' in entries) dataAndAclPaths.add(path);
  }
  return { superseded, replacedPaths, dataAndAclPaths };
}

/** Returns the updates of a znode that another client then deleted, or the create of one that another client then set. */
function listOvertakenEntries({ create, setData, setAcl }: ZnodeEntries): EntryDigest[] {
  if (create === undefined) return [];

  const olderUpdates = [setData, setAcl].flatMap((update) => (update && update.czxid < create.czxid ? [update] : []));
  if (olderUpdates.length > 0) return olderUpdates;
  return setData?.dataHash !== undefined && setData.dataHash !== create.dataHash ? [create] : [];
}
