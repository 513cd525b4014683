/** Contributes a local ensemble's own logs, a backup's logs, and the open and added data directories to a znode's timeline. */

import type { LogCoverageRecord, TimelineNote, TimelineOrigin } from '#app/history/contract/timeline.ts';
import type { LoggedChangeRecord, TimelinePage, ZnodeStateRecord } from '#app/history/contract/timeline.ts';
import { maxZxid } from '#app/history/core/znode-series.ts';
import { getLiveFingerprint, toServerPath, type TimelineQuery } from '#app/history/service/history-source.ts';
import type { KnownFile } from '#app/history/service/known-files.ts';
import { toFailureNote } from '#app/history/service/stored-states.ts';
import { LruMap } from '#app/shared/service/util/lru-map.ts';
import { isSameZnode, listFingerprintZnodes } from '#core/client/ensemble-fingerprint.ts';
import { getZxidEpoch, MIN_RESTORE_EPOCH_JUMP } from '#core/model/zxid.ts';
import type { SessionHistory } from '../../sessions/service/session-history.ts';
import type { SnapshotFile } from '../core/catalog.ts';
import { DataDir, MAX_ZXID } from '../core/data-dir.ts';
import { haveSameTransactions, isContradictedByState } from '../core/log-evidence.ts';
import { searchNodeChanges } from '../core/node-history.ts';
import type { DataDirFileSystem } from '../core/ports.ts';
import { listLogCoverage, readLoggedChanges, readSnapshotZnodes } from '../core/timeline-records.ts';
import type { SnapshotZnode } from '../core/timeline-records.ts';
import type { OwnLogsFinder } from './own-logs.ts';

/** A snapshot has no index, so the znodes that were looked up in one are cached. */
const MAX_CACHED_LOOKUPS = 32;
/** The newest ranges of the logs for which a snapshot is read. */
const MAX_BASE_SNAPSHOTS = 3;

export interface LogTimelineDeps {
  readonly dataDisk: DataDirFileSystem;
  readonly listOpenDirs: () => DataDir[];
  readonly findArchive: (profileId: string) => Promise<string | null>;
  readonly listAdded: (connection: TimelineQuery['connection']) => Promise<KnownFile[]>;
  readonly isArchiveOfStates: (path: string) => Promise<boolean>;
  readonly findOwnLogs: OwnLogsFinder;
  readonly sessions: Pick<SessionHistory, 'findAnywhere'>;
}

export interface DirQuery extends TimelineQuery {
  readonly dir: DataDir;
  readonly origin: TimelineOrigin;
  /** Whether the files are known to be those of the connection's server, so that they need no other proof. */
  readonly isOwn: boolean;
  /** Set if the user has added the files. */
  readonly added?: Pick<KnownFile, 'isConfirmed'> | undefined;
  /** The live states of the znode. */
  readonly states: readonly ZnodeStateRecord[];
}

type NamedOrigin = TimelineOrigin & { readonly name: string };

const minZxid = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const toNotePage = (note: TimelineNote): TimelinePage => ({ records: [], notes: [note] });

/** Returns the znodes whose creation the connection has seen, by their path on the server. */
function listLiveCreations(query: DirQuery): { path: string; czxid: bigint; ctime: bigint }[] {
  const recorded = listFingerprintZnodes(getLiveFingerprint(query.connection));
  return [
    ...recorded.map(({ path, czxid, ctime }) => ({ path, czxid: BigInt(czxid), ctime: BigInt(ctime) })),
    ...query.states.slice(-1).map(({ stat: { czxid, ctime } }) => ({ path: query.path, czxid, ctime })),
  ].map((znode) => ({ ...znode, path: toServerPath(query, znode.path) }));
}

export class LogTimelineSource {
  readonly #deps: LogTimelineDeps;
  readonly #lookups = new LruMap<string, SnapshotZnode | null>(MAX_CACHED_LOOKUPS);

  constructor(deps: LogTimelineDeps) {
    this.#deps = deps;
  }

  /** Calls `search` for the connection's backup and own logs, which keep growing, and for the added and open directories. */
  async searchDirs<T>(query: TimelineQuery, search: (query: DirQuery) => Promise<T>, fail: (note: TimelineNote) => T) {
    const { connection, path, signal } = query;
    const { dataDisk, listOpenDirs, findArchive, findOwnLogs, listAdded, isArchiveOfStates } = this.#deps;
    const states = connection.subscriptions.observed.list(path).filter((record) => record.kind === 'state');
    const archive = await findArchive(connection.profile.id);
    const ownLogs = await findOwnLogs(connection, signal);
    const addedDirs = new Map((await listAdded(connection)).map((each) => [each.file, each]));
    const visit = async (origin: NamedOrigin, open: () => Promise<DataDir>, isOwned: boolean): Promise<T[]> => {
      if (await isArchiveOfStates(origin.name)) return [];

      let dir: DataDir | undefined;
      try {
        dir = await open();
        const added = addedDirs.get(origin.name);
        return [await search({ ...query, dir, origin, states, added, isOwn: origin.name === ownLogs })];
      } catch (error) {
        return [fail(toFailureNote(origin, error))];
      } finally {
        if (isOwned) await dir?.files.close();
      }
    };

    // These are opened again for each search, because a continuous backup and a server keep adding to them.
    const reopen = (name: string) => async (): Promise<DataDir> =>
      DataDir.open(await dataDisk.open(name, signal), signal);
    const growing: T[] = [];
    if (archive !== null) growing.push(...(await visit({ kind: 'backup', name: archive }, reopen(archive), true)));
    if (ownLogs !== null) growing.push(...(await visit({ kind: 'dataDir', name: ownLogs }, reopen(ownLogs), true)));

    const all = [...growing];
    const visited = new Set([archive, ownLogs]);
    for (const name of addedDirs.keys()) {
      // A copy that has been deleted is no longer a source, like an export.
      if (visited.has(name) || !(await dataDisk.recognises(name))) continue;
      visited.add(name);
      all.push(...(await visit({ kind: 'dataDir', name }, reopen(name), true)));
    }
    for (const dir of listOpenDirs().filter(({ files }) => !visited.has(files.path)))
      all.push(...(await visit({ kind: 'dataDir', name: dir.files.path }, () => Promise.resolve(dir), false)));
    return { growing, all };
  }

  async read(query: TimelineQuery): Promise<TimelinePage> {
    const { growing, all: pages } = await this.searchDirs(query, (each) => this.#search(each), toNotePage);
    const hasBackup = growing.some(({ notes }) => notes.length === 0);
    const ends = pages.flatMap(({ continuesBefore }) => continuesBefore ?? []);
    return {
      records: pages.flatMap(({ records }) => records),
      notes: pages.flatMap(({ notes }) => notes),
      hasBackup,
      ...(ends.length > 0 && { continuesBefore: ends.reduce(maxZxid) }),
    };
  }

  async #search(query: DirQuery): Promise<TimelinePage> {
    const { connection, dir, origin, states, signal, before = MAX_ZXID } = query;
    const all = await listLogCoverage(dir, { signal, onPart: query.onProgress });
    if (all.length === 0) return toNotePage({ kind: 'noLogs', origin });

    // A new session has no zxid before its first reply.
    const liveZxid = states.map(({ stat }) => stat.mzxid).reduce(maxZxid, connection.client.lastZxid);
    const problem = await this.findEvidenceProblem(query, all, liveZxid);
    if (problem !== null) return toNotePage({ kind: problem, origin });

    // The logs can end with proposals that the ensemble has not committed.
    const lastZxid = minZxid(before - 1n, liveZxid);
    const path = toServerPath(query, query.path);
    const page = await readLoggedChanges(searchNodeChanges(dir, path, lastZxid, { signal }), path, origin);
    if (page.records.some((txn) => states.some((state) => isContradictedByState(txn, state))))
      return toNotePage({ kind: 'otherEnsemble', origin });

    const pageStart = (page.continuesBefore ?? 0n) - 1n;
    const searched = all.filter((range) => range.afterZxid < lastZxid && range.lastZxid > pageStart);
    const bases: ZnodeStateRecord[] = [];
    for (const range of searched.filter(({ afterZxid }) => afterZxid >= pageStart).slice(-MAX_BASE_SNAPSHOTS))
      bases.push(...(await this.#readBaseState(query, range, page.records)));

    const coverage = searched.map((range) => ({
      ...range,
      afterZxid: maxZxid(range.afterZxid, pageStart),
      lastZxid: minZxid(range.lastZxid, lastZxid),
    }));
    for (const txn of page.records) await this.#identifyClient(query, txn);
    return { ...page, records: [...page.records, ...bases, ...coverage], notes: [] };
  }

  /** Returns why the logs cannot be taken for those of the connection's ensemble, or null if they can. */
  async findEvidenceProblem(query: DirQuery, coverage: readonly LogCoverageRecord[], liveZxid: bigint) {
    const { connection, dir, states, signal } = query;
    if (dir.suspectLogs.length > 0 || liveZxid === 0n) return 'unproven';

    // A restored ensemble has the old transactions of its original, but not those after the point of the restore.
    const epochJump = Math.abs(getZxidEpoch(liveZxid) - getZxidEpoch(coverage.at(-1)?.lastZxid ?? 0n));
    if (epochJump >= MIN_RESTORE_EPOCH_JUMP) return 'otherEnsemble';

    const creations = listLiveCreations(query);
    const stats = [...states, ...connection.subscriptions.observed.listLatestStates()].map(({ stat }) => stat);
    const known = [
      ...[...creations, ...stats].map(({ czxid, ctime }) => ({ zxid: czxid, timeMs: ctime })),
      // A server sets the mzxid and mtime of /zookeeper/config when it starts, without a transaction.
      ...stats.filter(({ version }) => version !== -1).map(({ mzxid, mtime }) => ({ zxid: mzxid, timeMs: mtime })),
    ];
    const isSame = await haveSameTransactions(dir, coverage, known, { signal });
    if (isSame !== null) return isSame ? null : 'otherEnsemble';

    if (query.isOwn || query.added?.isConfirmed === true) return null;

    const snapshot = dir.snapshots.at(-1);
    if (snapshot === undefined) return 'unproven';
    // The fingerprint comes first, because its lookup is cached for all znodes.
    for (const group of [creations.slice(0, -1), creations.slice(-1)]) {
      const paths = group.map(({ path }) => path);
      const found = await this.#lookUp(query, snapshot, paths);
      if (group.some((creation, at) => isSameZnode(creation, found[at]?.stat))) return null;
    }
    return 'unproven';
  }

  /** Returns the state that the oldest change in a range replaced, if the znode is older than the range. */
  async #readBaseState(query: DirQuery, range: LogCoverageRecord, txns: readonly LoggedChangeRecord[]) {
    const { dir, origin, states } = query;
    const { afterZxid, lastZxid } = range;
    const oldest = txns.findLast(({ zxid }) => afterZxid < zxid && zxid <= lastZxid);
    const isSeen = ({ stat, seenAtZxid = 0n }: ZnodeStateRecord): boolean =>
      stat.mzxid <= afterZxid && afterZxid <= seenAtZxid;
    if (oldest === undefined ? states.some(isSeen) : oldest.change === 'create' && oldest.part === 0) return [];
    const snapshot = dir.snapshots.find(({ zxid }) => afterZxid <= zxid && zxid <= lastZxid);
    if (snapshot === undefined) return [];
    const [znode] = await this.#lookUp(query, snapshot, [toServerPath(query, query.path)]);
    // A snapshot is written while the server runs, so it can have a znode that was created after the snapshot's zxid.
    if (!znode || znode.stat.czxid > snapshot.zxid) return [];
    return [{ kind: 'state', origin, ...znode, seenAtZxid: snapshot.zxid } as const];
  }

  async #lookUp({ dir, signal }: DirQuery, snapshot: SnapshotFile, paths: readonly string[]) {
    const toKey = (path: string): string => `${dir.files.path} ${snapshot.file.name} ${snapshot.file.bytes} ${path}`;
    const cached = paths.map((path) => this.#lookups.get(toKey(path)));
    if (!cached.includes(undefined)) return cached;
    const found = await readSnapshotZnodes(dir, snapshot, paths, { signal });
    for (const path of paths) this.#lookups.set(toKey(path), found?.get(path) ?? null);
    return paths.map((path) => found?.get(path));
  }

  async describeClient(session: bigint): Promise<string | null> {
    const seen = await this.#deps.sessions.findAnywhere(session);
    return seen && (seen.who === null ? seen.address : `${seen.who} (${seen.address})`);
  }

  async #identifyClient({ connection }: TimelineQuery, txn: LoggedChangeRecord): Promise<void> {
    txn.client = await this.describeClient(txn.session);
    txn.isOwnSession = txn.session !== 0n && txn.session === connection.client.sessionId;
  }
}
