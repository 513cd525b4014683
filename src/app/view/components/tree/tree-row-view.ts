/** Computes the plain values that the template needs to render one row of the tree. */

import { STATUS_NOTE_ROW_INDEX } from '../../base/tree/flat-tree.ts';
import { TreeNodeFlag, UNKNOWN_CHILD_COUNT, type ChildListingStatusRow } from '../../base/tree/listing.ts';
import { decodeReadableName, type ReadableName } from '../../base/readable-names.ts';
import type { ZnodeTreeController } from '../../stores/tree.ts';

export interface TreeRowViewModel {
  readonly row: number;
  readonly key: string;
  readonly path: string;
  /** The 1-based depth, for `aria-level`. */
  readonly level: number;
  readonly position: number;
  readonly setSize: number;
  readonly note: ChildListingStatusRow | null;
  readonly name: string;
  /** The decoded name if the name is URL-encoded, otherwise null. */
  readonly readable: ReadableName | null;
  readonly expanded: boolean;
  readonly loading: boolean;
  /** The number of children, or null if it is unknown. */
  readonly count: number | null;
  readonly ephemeral: boolean;
  readonly locked: boolean;
  readonly gone: boolean;
  readonly stale: boolean;
  /** Whether the znode may have children to show. */
  readonly expandable: boolean;
  /**
   * True for a root row of the tree, and for the status row below a root. Other rows come from their parent's list of
   * children, but a root does not, so its znode may never have existed.
   */
  readonly ofRoot: boolean;
}

export function buildTreeRowViewModel(tree: ZnodeTreeController, row: number): TreeRowViewModel {
  const { model } = tree;
  const position = model.at(row);
  const { listing, index } = position;
  const key = tree.keyOf(position);
  const base = {
    row,
    key,
    level: listing.depth + 1,
    position: index + 1,
    setSize: listing.names.length,
    readable: null,
    expanded: false,
    loading: false,
    count: null,
    ephemeral: false,
    locked: false,
    gone: false,
    stale: false,
    expandable: false,
    ofRoot: listing.depth === (index === STATUS_NOTE_ROW_INDEX ? 1 : 0),
  };
  if (index === STATUS_NOTE_ROW_INDEX)
    return { ...base, path: listing.path, position: 1, setSize: 1, note: listing.note, name: '' };
  const path = model.pathOf(position);
  const childListing = model.listingOf(position);
  const marks = listing.marks[index] ?? 0;
  const count = listing.counts[index] ?? UNKNOWN_CHILD_COUNT;
  const name = listing.names.at(index) ?? '';
  const ephemeral = (marks & TreeNodeFlag.ephemeral) !== 0;
  const gone = (marks & TreeNodeFlag.gone) !== 0;
  return {
    ...base,
    path,
    name,
    note: null,
    ephemeral,
    gone,
    readable: decodeReadableName(name),
    expanded: childListing?.expanded ?? false,
    loading: tree.loading.has(path),
    // An outdated count is misleading, so it is not shown.
    count: count === UNKNOWN_CHILD_COUNT || childListing?.note?.kind === 'stale' ? null : count,
    locked: (marks & TreeNodeFlag.locked) !== 0 || childListing?.note?.kind === 'denied',
    stale: childListing?.note?.kind === 'stale',
    expandable: count !== 0 && !ephemeral && !gone,
  };
}
