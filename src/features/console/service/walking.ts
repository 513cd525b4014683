/** Traverses many znodes for console commands, with limited concurrency and no faster than the output is consumed. */

import { onCancel } from '../../../core/base/signal.ts';
import { noCounts, type WalkCounts } from '../../../app/contract/scan.ts';
import { CancelledError, isAnswer } from '../../../core/model/errors.ts';
import { visible } from '../../../core/model/visible-text.ts';
import { joinPath } from '../../../core/model/zpath.ts';
import { Control } from '../../../core/transfer/control.ts';
import { Endpoint } from '../../../core/transfer/endpoint.ts';
import { namesOf, relativePath } from '../../../core/transfer/order.ts';
import type { NodeRecord } from '../../../core/transfer/record.ts';
import { isLeft } from '../../../core/transfer/source.ts';
import { liveGround, noteUnreadable, visitAll, type Walking } from '../../../app/service/scan/ground.ts';
import { refusal } from './console-error.ts';
import type { Invocation } from './invocation.ts';

export const READS_AT_ONCE_MAX = 32;

/**
 * Runs `work` with a scan context on the console's session, as the search feature does.
 *
 * @throws ConsoleError after the scan if some znodes were unreadable.
 */
export async function withWalk(call: Invocation, work: (walking: Walking) => Promise<void>): Promise<WalkCounts> {
  const { clock } = call.host;
  const control = new Control(clock, call.args.integer(1, '--rate') ?? null, () => undefined);
  const stop = onCancel(call.signal, () => control.cancel());
  const counts = noCounts();
  const onStep = (): Promise<void> => {
    call.progress(counts.nodes);
    return call.output.drain();
  };
  try {
    await work({
      ground: await liveGround(new Endpoint(call.session.source, clock, control.signal)),
      control,
      counts,
      onStep,
    });
  } catch (error) {
    // If the command was not cancelled, `work` stopped the scan itself, for example at its result limit.
    if (!(error instanceof CancelledError) || call.signal.aborted) throw error;
  } finally {
    stop();
    control.cancel();
  }
  refuseUnread(counts);
  return counts;
}

function refuseUnread({ unreadable, unreadablePaths }: WalkCounts): void {
  if (unreadable > 0)
    throw refusal('unreadable', { nodes: unreadable, paths: unreadablePaths.map(visible).join(', ') });
}

export const depthBelow = (root: string, path: string): number => namesOf(relativePath(root, path)).length;

/**
 * Visits `root` and its descendants with their values or ACLs.
 *
 * @param levels The maximum depth, or 0 for no limit.
 */
export async function eachRecord(
  call: Invocation,
  root: string,
  part: 'data' | 'acl',
  levels: number,
  visit: (path: string, node: NodeRecord) => void,
): Promise<void> {
  const needs = {
    data: part === 'data',
    acl: part === 'acl',
    within: (relative: string) => levels === 0 || namesOf(relative).length <= levels,
  };
  await withWalk(call, (walking) =>
    visitAll(walking, root, needs, (path, entry) =>
      isLeft(entry) ? noteUnreadable(walking.counts, path) : visit(path, entry),
    ),
  );
}

/** Calls `read` for the items in concurrent batches, and yields the results in the order of the items. */
export async function* inOrder<T, R>(
  call: Invocation,
  items: readonly T[],
  read: (item: T) => Promise<R>,
): AsyncGenerator<R> {
  for (let from = 0; from < items.length; from += READS_AT_ONCE_MAX) {
    yield* await Promise.all(items.slice(from, from + READS_AT_ONCE_MAX).map(read));
    await call.output.drain();
  }
}

export interface Listed {
  readonly path: string;
  /** The sorted child names, or null if they could not be listed. */
  readonly children: readonly string[] | null;
  /**
   * For each path segment below the root, whether it is the last child of its parent. `tree` uses this to draw its
   * branches.
   */
  readonly lasts: readonly boolean[];
}

/**
 * Lists a subtree depth first, including `/zookeeper`. With `-w`, it sets a watch on each znode.
 *
 * @param levels The maximum depth, or 0 for no limit.
 */
export async function eachListing(
  call: Invocation,
  root: string,
  levels: number,
  visit: (node: Listed) => void,
): Promise<void> {
  const counts = noCounts();
  const list = async (path: string): Promise<Omit<Listed, 'lasts'>> => {
    try {
      return { path, children: (await call.client.getChildren(path, call.reading)).children.toSorted() };
    } catch (error) {
      if (path === root || !isAnswer(error, 'NoNode', 'NoAuth')) throw error;
      if (error.code === 'NoAuth') noteUnreadable(counts, path);
      return { path, children: null };
    }
  };
  const descend = async (node: Listed): Promise<void> => {
    visit(node);
    call.progress(++counts.nodes);
    if (node.children === null || (levels > 0 && node.lasts.length >= levels)) return;
    let left = node.children.length;
    for await (const child of inOrder(call, node.children, (name) => list(joinPath(node.path, name))))
      await descend({ ...child, lasts: [...node.lasts, --left === 0] });
  };
  await descend({ ...(await list(root)), lasts: [] });
  refuseUnread(counts);
}
