/** Computes the plain values that the template needs to render one row of the tree. */

import { isEphemeralStat } from '#core/model/stat.ts';
import { decodeReadableName, type ReadableName } from '#core/values/readable-names.ts';
import { STATUS_NOTE_ROW_INDEX } from './rows/flat-tree.ts';
import type { ChildListingStatusRow } from './rows/listing.ts';
import type { ZnodeTreeController } from './stores/tree.ts';
import { findDistinctPartStart } from '../../shared/view/base/distinct-name-part.ts';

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
  /** The index at which the shown name begins to differ from those of its neighbours. */
  readonly distinctFrom: number;
  readonly neighbours?: readonly string[] | undefined;
  readonly expanded: boolean;
  readonly loading: boolean;
  /** The number of children, or null if it is unknown. */
  readonly count: number | null;
  /** The number of children according to the cache, while `count` is unknown. */
  readonly provisionalCount: number | null;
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
    distinctFrom: 0,
    expanded: false,
    loading: false,
    count: null,
    provisionalCount: null,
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
  const name = listing.names.at(index) ?? '';
  const readable = decodeReadableName(name);
  const neighbours = [index - 1, index + 1].flatMap((at) => (at < 0 ? [] : (listing.names.at(at) ?? [])));

  const info = tree.getNodeInfo(path);
  const cachedStat = info.count === null ? tree.readAhead.getProvisionalStat(path) : null;
  const expanded = childListing?.expanded ?? false;
  return {
    ...base,
    ...info,
    provisionalCount: cachedStat?.numChildren ?? null,
    ephemeral: info.ephemeral || isEphemeralStat(cachedStat),
    path,
    name,
    note: null,
    readable,
    neighbours: readable === null ? undefined : neighbours,
    distinctFrom: readable === null ? findDistinctPartStart(name, neighbours) : 0,
    expanded,
    stale: expanded && childListing?.note?.kind === 'stale',
    expandable: info.count !== 0 && !info.ephemeral && !info.gone,
  };
}
