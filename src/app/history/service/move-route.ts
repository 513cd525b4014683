/** Finds where a recorded move took its znodes from. The undo of a move is a move in the opposite direction. */

import type { ZooKeeper } from '#core/client/api.ts';
import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError, ZooError } from '#core/model/errors.ts';
import { toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import { haveCommonServer } from '#core/model/server-address.ts';
import { listPathsFromRoot } from '#core/model/znode-path.ts';
import { formatTarget, type EnsembleTarget } from '../../connections/contract/target.ts';
import type { HistoryOperation, MoveEnd, MoveRoute } from '../contract/history.ts';
import { isSameEnd } from '../core/changes.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';

/** What only the app knows about a move. The console has neither jobs nor other connections. */
export interface MoveLookup {
  /** Reads the route from the job's own record, for an operation without `route`. */
  findJobRoute(jobId: string): Promise<MoveRoute | undefined>;
  /**
   * Returns the `bulk` client of an open connection to a move's source, or null if there is none. If the same undo
   * restores the source, it is that connection, wherever it leads.
   */
  findClient(end: MoveEnd): Promise<ZooKeeper | null>;
}

const UNKNOWN_ROUTE: MoveRoute = { paths: [] };

/** The result has no zxid, because an undo also gives existing znodes older values. */
export const reverseMoveRoute = ({ paths, ends }: MoveRoute): MoveRoute => ({
  paths: paths.map(({ from, to }) => ({ from: to, to: from })),
  ...(ends && { ends: { from: ends.to, to: ends.from } }),
});

export const createMergedSidesError = (now: string): UsageError =>
  new UsageError('OtherEnsemble', jobMessages.moveSidesMerged({ now }));

/** Whether the addresses of a move's two sides now lead to the same znodes. */
function leadsToSameZnodes({ paths }: MoveRoute, source: EnsembleTarget, target: EnsembleTarget): boolean {
  const toFullPath = ({ chroot }: EnsembleTarget, path: string): string => chroot + (path === '/' ? '' : path);
  const hasSamePath = paths.some(({ from, to }) => toFullPath(source, from) === toFullPath(target, to));
  return hasSamePath && source.route === target.route && haveCommonServer(source.servers, target.servers);
}

/**
 * After a migration, the saved connection of the source often leads to the target. If the user confirms that address,
 * the undo would take the copies for the restored originals, and then delete them. This refuses before anything is
 * written. `compareSides` finds the aliases that it misses, before the first copy is deleted.
 *
 * @param targets Where the pending sides of the change lead now, in the order of their undo.
 * @throws UsageError OtherEnsemble
 */
export function assertSidesDiffer(
  route: MoveRoute | undefined,
  [source, target]: readonly (EnsembleTarget | undefined)[],
): void {
  if (route !== undefined && source !== undefined && target !== undefined && leadsToSameZnodes(route, source, target))
    throw createMergedSidesError(formatTarget(target));
}

/** Returns undefined if the operation is neither a move nor derived from one by undos. */
export async function findMoveRoute(
  journal: UndoJournal,
  operation: HistoryOperation,
  lookup: MoveLookup | undefined,
): Promise<MoveRoute | undefined> {
  const { route, path, renamedTo, moved, job, jobId, undoes } = operation;
  if (route !== undefined) return route;
  if (renamedTo !== undefined) return { paths: [{ from: path, to: renamedTo }] };
  if (moved !== undefined) return { paths: moved };
  if (job === 'move') return (await lookup?.findJobRoute(jobId ?? '')) ?? UNKNOWN_ROUTE;
  if (undoes === undefined) return undefined;

  try {
    const undoneRoute = await findMoveRoute(journal, (await journal.get(undoes)).operation, lookup);
    return undoneRoute && reverseMoveRoute(undoneRoute);
  } catch (error) {
    if (error instanceof ZooError) return undefined;
    throw error;
  }
}

/** Tells the copies among an operation's entries from the originals. */
export class MoveCopies {
  readonly route: MoveRoute;
  readonly operation: HistoryOperation;
  readonly #sourceByTarget: ReadonlyMap<string, string>;

  private constructor(operation: HistoryOperation, route: MoveRoute) {
    this.operation = operation;
    this.route = route;
    this.#sourceByTarget = new Map(route.paths.map(({ from, to }) => [to, from]));
  }

  /** Returns null if the operation has made no copies, like the source's operation of a move between connections. */
  static async find(
    journal: UndoJournal,
    operation: HistoryOperation,
    lookup?: MoveLookup,
  ): Promise<MoveCopies | null> {
    const route = await findMoveRoute(journal, operation, lookup);
    if (route === undefined) return null;
    const isTarget = route.ends === undefined || isSameEnd(route.ends.to, operation);
    return isTarget ? new MoveCopies(operation, route) : null;
  }

  get isRouteKnown(): boolean {
    return this.route.paths.length > 0;
  }

  /** Whether the entry wrote in the move's target. */
  includes({ action, path }: Pick<JournalEntry, 'action' | 'path'>): boolean {
    if (action === 'create') return true;
    if (action === 'delete') return false;
    return this.isRouteKnown ? this.locateOriginal(path) !== null : this.operation.kind !== 'undo';
  }

  /** Returns null for a path outside the target, such as a parent that was missing. */
  locateOriginal(copy: string): string | null {
    for (const target of listPathsFromRoot(copy).toReversed()) {
      const source = this.#sourceByTarget.get(target);
      if (source !== undefined) return toAbsolutePath(source, toRelativePath(target, copy));
    }
    return null;
  }
}
