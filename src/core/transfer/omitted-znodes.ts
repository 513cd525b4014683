/** An export does not name the znodes that it omits. The child counts in its stats show where they can be. */

import { isSameZnode } from '../client/ensemble-fingerprint.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath, toRelativePath } from '../model/relative-path.ts';
import { isInSubtree } from '../model/znode-path.ts';
import type { LiveSubtreeRef } from './api.ts';
import { asNodeRecord, isSkippedEntry, type ValidatedExportFile, type ZnodeRecordOrSkippedEntry } from './source.ts';
import type { ZnodeEntryPair } from './walk/pairs.ts';

export interface IncompleteParents {
  /** The znodes that may have had more children than the file contains. */
  readonly paths: ReadonlySet<string>;
  readonly endZxid: bigint | undefined;
}

/** The paths in the result are relative to the subtree `below`. */
export async function findIncompleteParents(file: ValidatedExportFile, below: string): Promise<IncompleteParents> {
  const missing = new Map<string, number>();
  for await (const batch of file.records()) {
    for (const record of batch) {
      if (!isInRelativeSubtree(record.path, below)) continue;
      const path = below === '' ? record.path : toRelativePath(below, record.path);
      const parent = getRelativeParent(path);
      if (parent !== null) {
        const left = (missing.get(parent) ?? 0) - 1;
        if (left === 0) missing.delete(parent);
        else missing.set(parent, left);
      }
      const children = record.stat?.numChildren ?? Infinity;
      if (children > 0) missing.set(path, children);
    }
  }
  return { paths: new Set(missing.keys()), endZxid: file.metadata.endZxid };
}

/** Returns the relative paths in a subtree of a backup whose children may be incomplete. */
export const listIncompleteBackupParents = ({ source, path: root }: LiveSubtreeRef): string[] =>
  [...(source.omittedChildren?.keys() ?? [])]
    .filter((path) => isInSubtree(path, root))
    .map((path) => toRelativePath(root, path));

/** Counts the children that a backup lacks in their parents' stats, so that an export of it shows the gaps too. */
export async function* countOmittedChildren(
  batches: AsyncIterable<readonly ZnodeRecordOrSkippedEntry[]>,
  root: string,
  omittedChildren: ReadonlyMap<string, number>,
): AsyncGenerator<readonly ZnodeRecordOrSkippedEntry[]> {
  const correct = (entry: ZnodeRecordOrSkippedEntry): ZnodeRecordOrSkippedEntry => {
    const omitted = omittedChildren.get(toAbsolutePath(root, entry.path));
    if (omitted === undefined || isSkippedEntry(entry) || entry.stat === null) return entry;

    // The sum of the two fields determines the sequence counter, which must not change.
    const { numChildren, cversion } = entry.stat;
    return { ...entry, stat: { ...entry.stat, numChildren: numChildren + omitted, cversion: cversion - omitted } };
  };
  for await (const batch of batches) yield batch.map(correct);
}

/**
 * Marks what cannot be compared with an export that could not read some znodes. A znode that only the other side has
 * may be one of them, unless the export has all children of its parent, or the znode is newer than all of those.
 */
export async function* markOmittedZnodes(
  batches: AsyncIterable<readonly ZnodeEntryPair[]>,
  side: 'a' | 'b',
  { paths: incompleteParents, endZxid }: IncompleteParents = { paths: new Set(), endZxid: undefined },
): AsyncGenerator<readonly ZnodeEntryPair[]> {
  /** The zxid of the last change to each parent's children, if both sides have the same znode there. */
  const exportedPzxids = new Map<string, bigint>();
  const mark = (pair: ZnodeEntryPair): ZnodeEntryPair => {
    const { path } = pair;
    const exported = asNodeRecord(pair[side]);
    const other = asNodeRecord(pair[side === 'a' ? 'b' : 'a']);
    if (exported !== null && incompleteParents.has(path)) {
      const { stat, changed } = exported;
      // The stat of a znode that changed during the export may be older than its listing.
      const pzxid = changed ? endZxid : stat?.pzxid;
      // The ancestors of a backup's chroot have only placeholder stats, with the pzxid 0.
      if (pzxid !== undefined && pzxid > 0n && isSameZnode(stat, other?.stat)) exportedPzxids.set(path, pzxid);
      return { ...pair, [side]: { ...exported, lacksChildren: true } };
    }
    const parent = getRelativeParent(path);
    if (pair[side] !== null || other === null || parent === null || !incompleteParents.has(parent)) return pair;
    const pzxid = exportedPzxids.get(parent);
    if (pzxid !== undefined && other.stat !== null && other.stat.czxid > pzxid) return pair;
    const message = 'the znode may be one of those that the export could not read';
    return { ...pair, [side]: { path, left: 'notExported', kind: other.kind, message } };
  };
  for await (const batch of batches) yield incompleteParents.size === 0 ? batch : batch.map(mark);
}
