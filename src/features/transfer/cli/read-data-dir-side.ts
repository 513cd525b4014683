/** Builds the source of a transfer job, or one side of a diff, from a server's snapshots and transaction logs. */

import { UsageError } from '#core/model/errors.ts';
import { formatHexId } from '#core/model/zxid.ts';
import { throwIfIncompleteTree } from '../../data-dir/core/point-in-time.ts';
import { rebuildStateBeforeSessionChanges, toRestoreSelections } from '../../data-dir/core/undo-session.ts';
import type { SelectedTransferZnode, LiveSubtreeRef } from '#core/transfer/api.ts';
import {
  readTreeFromDataDir,
  wrapReplayedTreeAsLiveSubtree,
  withDataDir,
  resolvePointInTimeToZxid,
  type OpenDataDirDeps,
} from '../../data-dir/cli/open-data-dir.ts';
import type { EnsembleSubtreeArgument } from './parsed-command.ts';

export interface DataDirTransferSource {
  readonly side: LiveSubtreeRef;
  /** The znodes to transfer, or null for the whole subtree. */
  readonly only: readonly SelectedTransferZnode[] | null;
}

/**
 * Rebuilds a tree from a server's snapshots and logs, for use as the source of a transfer or as one operand of a diff.
 *
 * @param requireCompleteTree True if the data will be written somewhere. The tree must then be complete and contain the
 *   path.
 * @throws UsageError with code NoNode if the path is missing, or with another code if the tree cannot be rebuilt.
 */
export async function readDataDirAsTransferSource(
  { connect, path, past: { moment, undoSession: session, identityFile } = {} }: EnsembleSubtreeArgument,
  requireCompleteTree: boolean,
  deps: OpenDataDirDeps,
): Promise<DataDirTransferSource> {
  const { past, touched } =
    session === undefined
      ? {
          past: await readTreeFromDataDir(connect, moment, { ...deps, identityFile }),
          touched: null,
        }
      : await withDataDir(connect, { ...deps, identityFile }, async (dir, readOptions) => {
          const firstZxid = moment && (await resolvePointInTimeToZxid(dir, moment, readOptions)) + 1n;
          return rebuildStateBeforeSessionChanges(dir, { session, path, firstZxid, onlyDeletions: false }, readOptions);
        });
  if (requireCompleteTree) throwIfIncompleteTree(past);
  if (requireCompleteTree && !past.tree.has(path)) {
    const advice =
      touched === null
        ? 'Run zooscope log --node to find out when the znode existed, then pass that zxid to --at'
        : 'Specify the parent path instead';
    throw new UsageError('NoNode', `${path} does not exist at zxid ${formatHexId(past.zxid)} (NoNode). ${advice}`);
  }
  return {
    side: wrapReplayedTreeAsLiveSubtree(connect, past, path),
    only: touched && toRestoreSelections(path, touched, false),
  };
}
