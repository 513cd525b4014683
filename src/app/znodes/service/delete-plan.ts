/** Decides which of the scanned znodes a deletion removes. Every count that the user sees comes from this plan. */

import type { ExpectedNodeVersion, DeleteSelectionSummary } from '../contract/deletion.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import { isUnsavable } from '#core/model/saving.ts';
import type { DeleteScanResult } from './delete-scan.ts';
import type { NodeToDelete } from '../../writes/service/change.ts';

const MAX_UNSELECTED_SAMPLE = 5;

export interface ZnodesSelectedForDeletion {
  /** The absolute paths of the selected znodes. */
  readonly paths: ReadonlySet<string>;
  readonly expected: readonly ExpectedNodeVersion[];
}

export interface DeletePlan {
  /** The znodes to delete, parents before children. */
  readonly nodes: readonly NodeToDelete[];
  /** The znodes that cannot be deleted, because the session lacks permission to list some of their descendants. */
  readonly undeletable: readonly string[];
  /** The znodes that stay with their ancestors, because they cannot be saved for an undo. */
  readonly unsavable: readonly string[];
  readonly noArchive: boolean;
  readonly summary: DeleteSelectionSummary;
}

export const isUnsavableNode = ({ ephemeral, mustRecord = false, aclMasked = false }: NodeToDelete): boolean =>
  isUnsavable({ isEphemeral: ephemeral, isReadable: mustRecord, aclMasked });

/**
 * Decides which of the scanned znodes to delete. A znode is skipped if it has changed since the user saw it, or if one
 * of its descendants will remain. The descendants of a skipped znode are skipped too, unless the user selected them
 * directly.
 *
 * @param descended Whether the scan visited the descendants of the selected znodes.
 * @param noArchive Whether the deletion goes without an undo.
 */
export function planDeletion(
  scan: DeleteScanResult,
  selection: ZnodesSelectedForDeletion,
  descended: boolean,
  noArchive: boolean,
): DeletePlan {
  // Sorting by length puts parents first, because a parent's path is shorter than its children's paths.
  const scanned = scan.planned.toSorted((a, b) => a.path.length - b.path.length);
  const known = new Set([...scanned.map(({ path }) => path), ...scan.closed]);
  const changed = findChanged(scanned, selection.expected);
  const incomplete = descended ? [] : findWithUnselectedChildren(scanned, known);
  const undeletable = withAncestors(scan.closed, known);
  const skipped = withAncestors([...changed, ...incomplete], known);

  const included = new Set<string | null>();
  for (const { path } of scanned) {
    if (!skipped.has(path) && (selection.paths.has(path) || included.has(getParentPath(path)))) included.add(path);
  }
  const deletable = scanned.filter(({ path }) => included.has(path) && !undeletable.has(path));

  const unsavable = noArchive ? [] : deletable.filter(isUnsavableNode).map(({ path }) => path);
  const kept = withAncestors(unsavable, known);
  const nodes = deletable.filter(({ path }) => !kept.has(path));

  const selected = [...selection.paths];
  const unselected = nodes.map(({ path }) => path).filter((path) => !selection.paths.has(path));
  return {
    nodes,
    undeletable: [...undeletable],
    unsavable,
    noArchive,
    summary: {
      changed: [...changed],
      blocked: selected.filter((path) => skipped.has(path) && !changed.has(path) && !undeletable.has(path)),
      canIncludeDescendants: incomplete.some((path) => !changed.has(path)),
      missing: selected.filter((path) => !known.has(path)).length,
      unselected: unselected.length,
      unselectedSample: unselected.slice(0, MAX_UNSELECTED_SAMPLE),
    },
  };
}

function findChanged(scanned: readonly NodeToDelete[], expected: readonly ExpectedNodeVersion[]): Set<string> {
  const byPath = new Map(scanned.map((node) => [node.path, node]));
  const changed = expected.filter(({ path, czxid, version, aversion }) => {
    const node = byPath.get(path);
    return node !== undefined && (node.czxid !== czxid || node.version !== version || node.aversion !== aversion);
  });
  return new Set(changed.map(({ path }) => path));
}

function findWithUnselectedChildren(scanned: readonly NodeToDelete[], known: ReadonlySet<string>): string[] {
  const selectedChildren = new Map<string | null, number>();
  for (const path of known) {
    const parent = getParentPath(path);
    selectedChildren.set(parent, (selectedChildren.get(parent) ?? 0) + 1);
  }
  return scanned
    .filter(({ path, numChildren = 0 }) => numChildren > (selectedChildren.get(path) ?? 0))
    .map(({ path }) => path);
}

/** Returns `paths` together with their scanned ancestors, because ZooKeeper cannot delete a znode that has children. */
function withAncestors(paths: readonly string[], known: ReadonlySet<string>): Set<string> {
  const result = new Set<string>();
  for (const path of paths) {
    for (let at: string | null = path; at !== null && known.has(at) && !result.has(at); at = getParentPath(at)) {
      result.add(at);
    }
  }
  return result;
}
