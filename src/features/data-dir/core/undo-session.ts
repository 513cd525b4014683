/**
 * Collects what is needed to undo a session's changes: the state of each znode just before the session first changed
 * it.
 */

import { dataDirErrors } from '../contract/errors.ts';
import type { SessionChangeSelector } from '#app/jobs/contract/jobs.ts';
import type { DataTree } from '#server/tree/data-tree.ts';
import { UsageError } from '#core/model/errors.ts';
import { isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import { formatHexId } from '#core/model/zxid.ts';
import type { SelectedTransferZnode } from '#core/transfer/api.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { findFirstTransaction, operationMatchesQuery, type TxnLogSearchOptions } from './log-search.ts';
import { MAX_ZXID, type DataDir } from './data-dir.ts';
import { isEphemeralCreateTxn, listTxnOperations } from './log/txn-operations.ts';
import { throwIfIncompleteTree, rebuildTreeAtZxid } from './point-in-time.ts';
import { ReplayedTree } from './replayed-tree.ts';
import type { DataDirReadOptions } from './ports.ts';

/** The maximum number of znodes in a restore job that names each of its znodes explicitly. */
export const MAX_ZNODES_PER_RESTORE_JOB = 100_000;

export interface StateBeforeSessionChanges {
  /** The znodes that the session changed, in their state before the change, and the ancestors of these znodes. */
  readonly past: ReplayedTree;
  /** The paths that the session changed or created, excluding ephemeral znodes. */
  readonly touched: ReadonlySet<string>;
}

/**
 * Rebuilds the state of each znode just before the session first changed it.
 *
 * @throws UsageError NothingToRestore if the session changed nothing, BadPointInTime if the files lack the earlier
 *   state, or FileFailed if a file cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function rebuildStateBeforeSessionChanges(
  dir: DataDir,
  sessionChanges: SessionChangeSelector,
  readOptions: DataDirReadOptions,
): Promise<StateBeforeSessionChanges> {
  const query: TxnLogSearchOptions = {
    ...sessionChanges,
    kinds: sessionChanges.onlyDeletions ? ['delete'] : ['create', 'setData', 'setACL', 'delete'],
  };
  const first = await findFirstTransaction(dir, query, readOptions);
  const last = await findFirstTransaction(dir, { ...query, back: true }, readOptions);

  const noChangesError = new UsageError(
    'NothingToRestore',
    dataDirErrors.noSessionChanges({ session: formatHexId(sessionChanges.session), path: sessionChanges.path }),
  );
  if (first === null || last === null) throw noChangesError;

  const running = await rebuildTreeAtZxid(dir, first.header.zxid - 1n, readOptions);
  throwIfIncompleteTree(running);

  const past = new ReplayedTree();
  past.atMs = running.atMs;
  past.tree.lastZxid = running.zxid;
  if (running.precision !== 'exact') past.horizon = MAX_ZXID;

  const touched = new Set<string>();
  await running.advance(dir, last.header.zxid, readOptions, ({ header, body }) => {
    if (header.sessionId !== sessionChanges.session) return;
    for (const part of listTxnOperations(body)) {
      const { path } = part;
      if (
        path === null ||
        touched.has(path) ||
        !operationMatchesQuery(part, query) ||
        isEphemeralCreateTxn(part.body) ||
        (running.tree.stat(path)?.ephemeralOwner ?? 0n) !== 0n
      )
        continue;
      // Copy the current state of the znode and its ancestors into `past`. Znodes that the session itself created, and
      // their descendants, are not copied.
      for (const each of listPathsFromRoot(path))
        if (!touched.has(each) && (each === path || !past.tree.has(each))) copyNode(running.tree, past.tree, each);
      touched.add(path);
    }
  });

  if (running.zxid !== last.header.zxid)
    throw new UsageError('BadPointInTime', dataDirErrors.gapInSession({ zxid: formatHexId(running.zxid) }));
  if (touched.size === 0) throw noChangesError;
  return { past, touched };
}

function copyNode(from: DataTree, to: DataTree, path: string): void {
  const node = from.node(path);
  if (node === undefined) return;
  const { data, acl } = node;
  if (!to.has(path))
    to.state.create(
      { path, data: null, acl, owner: node.ephemeralOwner, parentCVersion: -1 },
      { zxid: node.czxid, timeMs: node.ctime, changes: null },
    );
  to.state.setData(path, data, node.version, { zxid: node.mzxid, timeMs: node.mtime, changes: null });
  to.state.setAcl(path, acl, node.aversion);
}

/**
 * Converts paths to the list of znodes that a restore job handles, relative to the job's `root`. The list also includes
 * the ancestors of the paths. The job creates an ancestor if it is missing, and otherwise leaves it unchanged.
 */
export function toRestoreSelections(root: string, paths: ReadonlySet<string>, below: boolean): SelectedTransferZnode[] {
  const all = new Set([...paths].flatMap((path) => listPathsFromRoot(path)));
  return [...all]
    .filter((path) => isInSubtree(path, root))
    .map((path) => ({
      path: toRelativePath(root, path),
      below: below && paths.has(path),
      ifMissing: !paths.has(path),
    }));
}
