/**
 * Traverses subtrees for console commands. A traversal pauses while the command's output has not been consumed.
 */

import { onCancel } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { isWideParent } from '#core/model/read-cost.ts';
import { createEmptyScanCounts, type SubtreeScanCounters } from '#app/sources/contract/scan.ts';
import { CancelledError, KeeperError } from '#core/model/errors.ts';
import { ErrorCode } from '#core/model/error-code.ts';
import { escapeForDisplay } from '#core/model/display-escape.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import { JobController } from '#core/transfer/control.ts';
import { TransferEnsembleConnection } from '#core/transfer/endpoint.ts';
import { splitRelativePath, toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { isSkippedEntry } from '#core/transfer/source.ts';
import { sortChildNames, type SortedChildNames } from '#core/transfer/walk/name-list.ts';
import {
  openLiveScanSource,
  recordUnreadablePath,
  scanSubtree,
  type ScanContext,
} from '#app/shared/service/znodes/scan-source.ts';
import { createCommandError } from './console-error.ts';
import type { CommandInvocation } from './invocation.ts';

/** The number of results that `readInOrderedBatches` holds before it waits for the output. */
const RESULTS_PER_BATCH = 8_192;
const NO_CHILDREN = sortChildNames([]);

/**
 * Prepares a subtree scan that uses the console's session, and passes its `ScanContext` to `work`. The search feature
 * uses the same kind of scan.
 *
 * @throws ConsoleError after the scan if some znodes were unreadable.
 */
export async function runConsoleScan(
  call: CommandInvocation,
  work: (context: ScanContext) => Promise<void>,
): Promise<SubtreeScanCounters> {
  const { clock } = call.host;
  const control = new JobController(clock, call.args.integer(1, '--rate') ?? null, () => undefined);
  const stop = onCancel(call.signal, () => control.cancel());
  const counts = createEmptyScanCounts();
  const onStep = (): Promise<void> => {
    call.reportProgress(counts.nodes);
    return call.output.drain();
  };
  const onWaiting = (): void => call.reportWait();
  try {
    await work({
      source: await openLiveScanSource(
        new TransferEnsembleConnection(call.session.source, clock, control.signal, { onWaiting }),
      ),
      control,
      counts,
      onStep,
    });
  } catch (error) {
    // Ignore a CancelledError unless the user cancelled the command. `work` may cancel the scan on purpose, for example
    // when it has found enough results.
    if (!(error instanceof CancelledError) || call.signal.aborted) throw error;
  } finally {
    stop();
    control.cancel();
  }
  throwIfUnreadable(counts);
  return counts;
}

function throwIfUnreadable({ unreadable, unreadablePaths }: SubtreeScanCounters): void {
  if (unreadable > 0)
    throw createCommandError('unreadable', {
      nodes: unreadable,
      paths: unreadablePaths.map(escapeForDisplay).join(', '),
    });
}

export const getRelativeDepth = (root: string, path: string): number =>
  splitRelativePath(toRelativePath(root, path)).length;

/** The znodes of the last level are not listed, because one of them may be a wide parent. */
const limitDepth = (levels: number) =>
  levels === 0
    ? { within: null }
    : {
        within: (relative: string) => splitRelativePath(relative).length <= levels,
        descends: (relative: string) => splitRelativePath(relative).length < levels,
      };

/** Lists one znode. A script gets the same request as from zkCli, but a user first learns the size of a huge list. */
export async function listOneZnode(call: CommandInvocation, path: string): ReturnType<ZooKeeper['getChildren']> {
  const { client, signal, readOptions } = call;
  const stat = call.output.canAsk ? await getStatIfReadable(client, path, { signal }) : null;
  return stat && isWideParent(stat.numChildren)
    ? client.bulk.getChildren(path, { ...readOptions, stat })
    : client.getChildren(path, { ...readOptions, childCount: stat?.numChildren });
}

/**
 * Visits `root` and its descendants with their values or ACLs.
 *
 * @param levels The maximum depth, or 0 for no limit.
 */
export async function forEachZnodeWithDataOrAcl(
  call: CommandInvocation,
  root: string,
  part: 'data' | 'acl',
  levels: number,
  visit: (path: string, node: NodeRecord) => void,
): Promise<void> {
  const fields = {
    data: part === 'data',
    acl: part === 'acl',
    ...limitDepth(levels),
  };
  await runConsoleScan(call, (context) =>
    scanSubtree(context, root, fields, (path, entry) =>
      isSkippedEntry(entry) ? recordUnreadablePath(context.counts, path) : visit(path, entry),
    ),
  );
}

/** Calls `read`, which must use `client.bulk`, for the items concurrently, and yields the results in their order. */
export async function* readInOrderedBatches<T, R>(
  call: CommandInvocation,
  items: readonly T[],
  read: (item: T) => Promise<R>,
): AsyncGenerator<R> {
  for (let from = 0; from < items.length; from += RESULTS_PER_BATCH) {
    yield* await call.client.scheduler.map(items.slice(from, from + RESULTS_PER_BATCH), call.signal, read);
    await call.output.drain();
  }
}

export function* iterateNames(names: SortedChildNames | null): Generator<string> {
  for (let index = 0; names !== null && index < names.count; index++) yield names.at(index);
}

export interface NodeWithChildNames {
  readonly path: string;
  /** The child names, or null if they could not be listed. They are empty on the last level. */
  readonly children: SortedChildNames | null;
  /**
   * One flag for each level from below the root down to this znode. A flag is true if the znode at that level is the
   * last child of its parent. The console's `tree` command uses the flags to draw its branch lines.
   */
  readonly lasts: readonly boolean[];
}

/**
 * Visits each znode of a subtree depth first, including `/zookeeper`. If the console command has the option `-w`, a
 * watch is set on each znode.
 *
 * @param levels The maximum depth, or 0 for no limit.
 */
export async function forEachNodeWithChildNames(
  call: CommandInvocation,
  root: string,
  levels: number,
  visit: (node: NodeWithChildNames) => void,
): Promise<void> {
  const fields = {
    acl: false,
    data: false,
    names: true,
    needsStat: () => false,
    system: true,
    watch: call.readOptions.watch,
    ...limitDepth(levels),
  };
  /** For each ancestor of the current znode, the number of its children that are still to come. */
  const remaining: number[] = [];
  await runConsoleScan(call, async ({ source, counts, onStep }) => {
    for await (const batch of source.entries(root, fields)) {
      throwIfCancelled(call.signal);
      for (const entry of batch) {
        const path = toAbsolutePath(root, entry.path);
        const depth = splitRelativePath(entry.path).length;
        const isUnreadable = isSkippedEntry(entry) && entry.left === 'unreadable';
        if (depth === 0 && isSkippedEntry(entry))
          throw new KeeperError(isUnreadable ? ErrorCode.NoAuth : ErrorCode.NoNode, root);
        if (isUnreadable) recordUnreadablePath(counts, path);
        const children = isSkippedEntry(entry) ? null : (entry.children ?? NO_CHILDREN);
        remaining.length = depth;
        if (depth > 0) (remaining[depth - 1] as number)--;
        visit({ path, children, lasts: remaining.map((count) => count === 0) });
        remaining.push(children?.count ?? 0);
        counts.nodes++;
      }
      await onStep();
    }
  });
}
