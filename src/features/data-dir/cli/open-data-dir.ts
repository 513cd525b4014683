/** Opens a server's snapshots and transaction logs for the duration of one CLI command. */

import type { CancelSignal } from '#core/base/signal.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { DataDir } from '../core/data-dir.ts';
import { isFollowedByLoss } from '../core/lost-transactions.ts';
import { rebuildLatestTree, rebuildTreeAtZxid, findZxidAtTime } from '../core/point-in-time.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import type { DataDirReadOptions } from '../core/ports.ts';
import { openReplayedTreeForJobs } from '../core/tree-session.ts';
import { nodeJsClock } from '#platform/runtime/node-clock.ts';
import { cryptoRandomGenerator } from '#platform/runtime/node-random.ts';
import { nodeJsTransferPlatformUtils } from '#platform/transfer/tools.ts';
import type { LiveSubtreeRef } from '#core/transfer/api.ts';
import { createDataDirFileSystemWithIndexCache } from '../node/app-data-dir-file-system.ts';
import { formatNodeCount } from '#app/shared/cli/text-format.ts';
import { formatSkippedFiles, formatForeignTxnLogWarning } from './format-inspection.ts';
import { formatZxidWithTime } from './format-log.ts';
import type { PointInTimeArgument } from '#app/shared/cli/server-files/data-dir-arguments.ts';

const PROGRESS_INTERVAL_MS = 5_000;

export interface OpenDataDirDeps {
  /** The directory in which Zooscope stores its own data. This is not the ZooKeeper server's data directory. */
  readonly dataDirectory: string;
  readonly stderr: (text: string) => void;
  readonly signal: CancelSignal;
  /** True if the caller reports skipped and suspect files itself. Otherwise they are listed on standard error. */
  readonly listsSkipped?: boolean;
  /** The age identity file that decrypts a backup archive. */
  readonly identityFile?: string | undefined;
}

/**
 * Opens the server's files, runs `work` and closes the files. Progress is printed periodically on standard error.
 *
 * @throws UsageError with code BadDataDirectory or FileFailed if the files cannot be opened.
 * @throws CancelledError if the signal is aborted.
 */
export async function withDataDir<T>(
  path: string,
  { dataDirectory, stderr, signal, listsSkipped = false, identityFile }: OpenDataDirDeps,
  work: (dir: DataDir, readOptions: DataDirReadOptions) => Promise<T>,
): Promise<T> {
  let lastProgressMs = nodeJsClock.monotonicMs();
  const printProgress = (text: string): void => {
    if (nodeJsClock.monotonicMs() - lastProgressMs < PROGRESS_INTERVAL_MS) return;
    lastProgressMs = nodeJsClock.monotonicMs();
    stderr(`${text}\n`);
  };
  const files = await createDataDirFileSystemWithIndexCache(dataDirectory).open(path, signal, identityFile);
  const readOptions: DataDirReadOptions = {
    signal,
    onNodes: (nodes) => printProgress(`reading snapshot: ${formatNodeCount(nodes)}`),
    onPart: (fraction) => printProgress(`reading transaction logs: ${Math.floor(fraction * 100)}%`),
  };
  const dir = await DataDir.open(files, signal);
  if (!listsSkipped && dir.skipped.length > 0) stderr(formatSkippedFiles(dir.skipped));
  if (!listsSkipped) for (const log of dir.suspectLogs) stderr(formatForeignTxnLogWarning(log, 'reason'));
  return work(dir, readOptions).finally(() => files.close());
}

/**
 * Returns the zxid that a zxid or time argument refers to.
 *
 * @throws UsageError with code BadPointInTime if the files do not cover that time.
 */
export const resolvePointInTimeToZxid = async (
  dir: DataDir,
  at: PointInTimeArgument,
  readOptions: DataDirReadOptions,
): Promise<bigint> => ('zxid' in at ? at.zxid : await findZxidAtTime(dir, at.atMs, readOptions));

/**
 * Rebuilds the tree at the given point in time, or the latest tree if `at` is undefined. Prints the zxid of the tree
 * and any accuracy warnings on standard error.
 *
 * @throws UsageError if the files cannot be opened or do not cover that point in time.
 */
export function readTreeFromDataDir(
  path: string,
  at: PointInTimeArgument | undefined,
  deps: OpenDataDirDeps,
): Promise<ReplayedTree> {
  return withDataDir(path, deps, async (dir, readOptions) => {
    const tree = await (at === undefined
      ? rebuildLatestTree(dir, readOptions)
      : rebuildTreeAtZxid(dir, await resolvePointInTimeToZxid(dir, at, readOptions), readOptions));

    // Unlike a zxid, a time or the latest state may lie beyond the last readable transaction.
    const isOpenEnded = at === undefined || 'atMs' in at;
    tree.endsEarly = isOpenEnded && (await isFollowedByLoss(dir, tree.zxid, readOptions));

    const notes = {
      exact: '',
      about: '. The tree is approximate, because it cannot be verified from the files',
      partial:
        '. No snapshot is available for this point in time, so the tree contains only the znodes that appear in the logs',
    };
    deps.stderr(`${escapeForDisplay(path)} as of ${formatZxidWithTime(tree)}${notes[tree.precision]}\n`);
    const suspect = tree.findSuspectSource(dir);
    if (suspect !== undefined) deps.stderr(formatForeignTxnLogWarning(suspect, 'tree'));
    const requestedMs = at !== undefined && 'atMs' in at ? at.atMs : undefined;
    for (const { text } of dir.files.history?.listCaveats(tree.zxid, requestedMs) ?? []) deps.stderr(`${text}\n`);
    if (tree.lastGoodZxid !== null)
      deps.stderr(
        'the result is incomplete, because the transactions after a gap or a corrupt log entry were not applied. Run zooscope inspect for details\n',
      );
    return tree;
  });
}

/**
 * Wraps a subtree of a tree that was rebuilt from a server's data files, so that export and copy jobs can read it like
 * a live ensemble.
 */
export const wrapReplayedTreeAsLiveSubtree = (name: string, tree: ReplayedTree, path: string): LiveSubtreeRef =>
  openReplayedTreeForJobs(name, tree, path, {
    clock: nodeJsClock,
    random: cryptoRandomGenerator,
    yieldToEventLoop: nodeJsTransferPlatformUtils.yieldToEventLoop,
  });
