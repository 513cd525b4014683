/** Undoes a filtered deletion. Its archive also has the ancestors of the deleted znodes, and some skipped matches. */

import { isSameZnode } from '../../client/ensemble-fingerprint.ts';
import { getRelativeParent } from '../../model/relative-path.ts';
import { findIncompleteParents } from '../omitted-znodes.ts';
import { asNodeRecord, isSkippedEntry, type ValidatedExportFile } from '../source.ts';
import type { ZnodeEntryPair } from '../walk/pairs.ts';
import type { NodeWriteStrategy } from '../write/strategy.ts';

/**
 * Returns a test for the existing znodes that the job did not delete, which its undo ignores. A missing ancestor is
 * still created, because the server deletes a container together with its last child.
 */
export async function findKeptZnodes(file: ValidatedExportFile): Promise<(pair: ZnodeEntryPair) => boolean> {
  // An archive may lack the `ancestor` marks. But a znode certainly stayed if the archive lacks one of its descendants.
  const stayed = new Set(['']);
  for (const parent of (await findIncompleteParents(file, '')).paths)
    for (let path = parent; !stayed.has(path); path = getRelativeParent(path) ?? '') stayed.add(path);
  return ({ path, a, b }) => {
    const saved = asNodeRecord(a);
    if (saved === null || b === null || b.kind === 'ephemeral') return false;
    const stat = isSkippedEntry(b) ? b.head?.stat : b.stat;
    return saved.isAncestor === true || stayed.has(path) || isSameZnode(saved.stat, stat);
  };
}

export const ignoreZnodes = (
  strategy: NodeWriteStrategy,
  isIgnored: (pair: ZnodeEntryPair) => boolean,
): NodeWriteStrategy => ({
  ...strategy,
  choose: (path, a, b, isOwnChange) => (isIgnored({ path, a, b }) ? null : strategy.choose(path, a, b, isOwnChange)),
});
