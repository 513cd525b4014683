/**
 * Chooses the status row that the tree shows below a znode when its children cannot be listed. The row says, for
 * example, that there are no children, that there are too many, or that access is denied.
 */

import type { CommandResult } from '../../../contract/contract.ts';
import type { Failure } from '../../../contract/shapes.ts';
import type { FlatTree } from '../../base/tree/flat-tree.ts';
import { TreeNodeFlag, UNKNOWN_CHILD_COUNT, type ChildListingStatusRow } from '../../base/tree/listing.ts';

export function getChildListingStatusFromReply({
  kind,
  count,
}: CommandResult<'tree.children'>): ChildListingStatusRow | null {
  if (kind === 'wide') return { kind, count };
  return count === 0 ? { kind: 'empty' } : null;
}

function getStatusNoteForFailure({ code }: Failure): ChildListingStatusRow {
  if (code === 'NoAuth') return { kind: 'denied' };
  return code === 'NoNode' ? { kind: 'gone' } : { kind: 'failed', why: code };
}

/** Shows the status row for a failed listing, and marks the znode as locked if access was denied. */
export function showChildListingFailureInTree(model: FlatTree, path: string, failure: Failure): void {
  const note = getStatusNoteForFailure(failure);
  const node = model.locate(path);
  if (node === null) return;
  const listing = model.listingOf(node);
  // Keep the previously listed names visible when the connection fails.
  if (note.kind === 'failed' && listing !== undefined && listing.names.length > 0) model.setNote(listing, note);
  else model.setChildren(node, [], note);
  if (note.kind === 'denied')
    model.setNodeInfo(
      node,
      (node.listing.marks[node.index] ?? 0) | TreeNodeFlag.locked,
      UNKNOWN_CHILD_COUNT,
      performance.now(),
    );
}
