/**
 * Defines the sources of history. A source says which times it covers, and gives a subtree's state or a znode's changes.
 * The shell provides the observed values, the undo journal and the exports. Features add the snapshots, the backups and
 * the logs. A source returns only what is proven to be from the connection's ensemble, and every view uses them all.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import { haveCommonZnode } from '#core/client/ensemble-fingerprint.ts';
import { toAbsolutePath, toRelativePath } from '#core/model/relative-path.ts';
import type { Stat } from '#core/model/stat.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { isSameTarget, type EnsembleTarget } from '../../connections/contract/target.ts';
import type { ConnectionsService } from '../../connections/service/connections-service.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import type { ServiceEventEmitFn } from '../../shared/service/context.ts';
import type { PlatformAdapters } from '../../shared/service/ports.ts';
import type { TaskManager } from '../../shared/service/shell/tasks.ts';
import type { DeletedZnode, Evidence, LoggedZnode, OwnWrite, SkippedEvidence } from '../contract/evidence.ts';
import type { AddedSource, PointList } from '../contract/points.ts';
import type { HistorySourceName, TimelinePage } from '../contract/timeline.ts';
import type { KnownFiles } from './known-files.ts';

export interface TimelineQuery {
  readonly connection: ActiveEnsembleConnection;
  /** The path without the chroot. */
  readonly path: string;
  /** The `continuesBefore` of the previous page. */
  readonly before?: bigint | undefined;
  /** A source may leave out the states up to this time. */
  readonly afterMs?: number;
  readonly signal: CancelSignal;
  readonly onProgress: (fraction: number) => void;
}

export interface SubtreeQuery extends TimelineQuery {
  readonly sinceMs: number;
  /** The live stat of the subtree's root, unless that is missing or unreadable. */
  readonly root: Stat | null;
}

export interface EvidenceQuery extends SubtreeQuery {
  readonly pointId: string | undefined;
  readonly without: readonly string[];
}

export interface EvidenceOffer {
  readonly found: readonly Evidence[];
  readonly skipped: readonly SkippedEvidence[];
  /** The time of the first usable point after `sinceMs`. */
  readonly laterMs?: number;
}

export interface FormerZnodesQuery extends SubtreeQuery {
  readonly base: Evidence | null;
}

/** A znode that a source has seen, and that may have been deleted since. */
export interface FormerZnode extends DeletedZnode {
  /** The pzxid that its parent had then. */
  readonly parentPzxid?: bigint | undefined;
}

export interface HistorySource {
  /** Lists the times that it covers. It sends no request to the ensemble. */
  listPoints?(query: TimelineQuery): Promise<PointList>;
  /** Returns a znode's changes. It sends no request to the ensemble. */
  readZnode(query: TimelineQuery): Promise<TimelinePage>;
  /** Offers its best state of a subtree at or before a time, as the base of the changes since then. */
  findState?(query: EvidenceQuery): Promise<EvidenceOffer>;
  listAuthors?(query: SubtreeQuery): Promise<{ readonly own?: OwnWrite[]; readonly logged?: LoggedZnode[] }>;
  /** Lists the znodes that may have existed at the time, and that the base may lack. */
  listFormerZnodes?(query: FormerZnodesQuery): Promise<FormerZnode[]>;
  /** Returns null if the file is of another kind than this source reads. */
  addFile?(query: TimelineQuery, request: AddedFile): Promise<AddedSource | null>;
}

export interface AddedFile {
  readonly file: string;
  /** Whether the user has vouched for a file without a proof. */
  readonly isConfirmed: boolean;
}

export interface HistoryDeps {
  readonly ports: PlatformAdapters;
  readonly connections: ConnectionsService;
  readonly tasks: TaskManager;
  readonly emit: ServiceEventEmitFn;
  readonly knownFiles: KnownFiles;
  /** The extension point at which features set their sources. */
  readonly historySources: Map<HistorySourceName, HistorySource>;
}

/** Returns a function that runs a query as a task, which ends with its call and with its connection. */
export function createQueryRunner({ connections, tasks }: HistoryDeps) {
  return <T>(
    { connectionId, path }: { readonly connectionId: string; readonly path: string },
    signal: CancelSignal,
    work: (query: TimelineQuery) => Promise<T>,
    onProgress: (fraction: number) => void = () => undefined,
  ): Promise<T> => {
    const connection = connections.get(connectionId);
    return tasks.run({ title: null, connectionId, signal, onProgress }, async (task) => {
      // Until a new session has been checked, the records of the previous one may be from another ensemble.
      if (connection.client.state.startsWith('connected')) await connection.binding.waitForCheck(task.signal);
      return work({ connection, path, signal: task.signal, onProgress: task.setProgress });
    });
  };
}

export const toServerPath = ({ connection }: TimelineQuery, path: string): string =>
  toAbsolutePath(connection.client.chroot || '/', path.slice(1));

/** Returns `/` for a path above the chroot. */
export function toClientPath({ connection }: TimelineQuery, serverPath: string): string {
  const chroot = connection.client.chroot || '/';
  return isInSubtree(serverPath, chroot) ? `/${toRelativePath(chroot, serverPath)}` : '/';
}

/**
 * Such a state can restore less than an older complete one, or with other ACLs. So it is a base only if there is no
 * other. No restore needs the ephemeral znodes.
 */
export const isPartialState = ({ omits }: Pick<Evidence, 'omits'>): boolean =>
  omits.some((each) => each !== 'ephemerals');

/** After the ensemble at an address was replaced, the connection's fingerprint still describes the old one. */
export const getLiveFingerprint = ({ binding, target }: ActiveEnsembleConnection): EnsembleTarget['fingerprint'] =>
  binding.isReplaced ? undefined : target.fingerprint;

/**
 * Whether a stored record is proven to be from the connection's ensemble, by what the connection has already read.
 *
 * @param recorded Undefined for a record without a target.
 * @param stat The recorded stat of the queried znode.
 */
export function isFromSameEnsemble(
  { connection, path }: TimelineQuery,
  recorded: EnsembleTarget | undefined,
  { czxid, ctime }: Pick<Stat, 'czxid' | 'ctime'>,
): boolean {
  const { target } = connection;
  if (recorded?.lineage === target.lineage) return true;
  // An ensemble that was restored from another's files has the same znodes, so the addresses must match too.
  if (recorded !== undefined && !isSameTarget(recorded, target)) return false;
  const fingerprint = getLiveFingerprint(connection);
  if (recorded?.fingerprint && fingerprint) {
    if (haveCommonZnode(recorded.fingerprint, fingerprint)) return true;
    if (fingerprint.serverRun !== undefined && fingerprint.serverRun === recorded.fingerprint.serverRun) return true;
  }
  return connection.subscriptions.observed
    .list(path)
    .some((each) => each.kind === 'state' && czxid !== 0n && each.stat.czxid === czxid && each.stat.ctime === ctime);
}
