/** Offers transaction logs as a source of history: their spans, a subtree's state at a time, and its changes. */

import type { Evidence, LoggedZnode, SkippedEvidence } from '#app/history/contract/evidence.ts';
import type { AddedSource, HistoryPoint, PointList } from '#app/history/contract/points.ts';
import { isContradiction } from '#app/history/service/export-proof.ts';
import { toServerPath, type AddedFile, type EvidenceQuery } from '#app/history/service/history-source.ts';
import type { FormerZnode, HistorySource, SubtreeQuery, TimelineQuery } from '#app/history/service/history-source.ts';
import { listUnknownParts, type KnownFiles } from '#app/history/service/known-files.ts';
import { isSameZnode } from '#core/client/ensemble-fingerprint.ts';
import { getStatIfReadable } from '#core/client/znode-existence.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import type { Stat } from '#core/model/stat.ts';
import { DataDir } from '../core/data-dir.ts';
import { findFirstTransaction } from '../core/log-search.ts';
import type { DataDirFileSystem } from '../core/ports.ts';
import { listLoggedZnodes, locateState } from '../core/subtree-changes.ts';
import { listContiguousTxnRanges } from '../core/summary.ts';
import { listLogCoverage, readSnapshotZnodes } from '../core/timeline-records.ts';
import type { DirQuery, LogTimelineSource } from './timeline-source.ts';

interface DirOffer {
  readonly usable?: { readonly evidence: Evidence; readonly lastZxid: bigint };
  readonly skipped?: SkippedEvidence;
}

interface AddingDeps {
  readonly dataDisk: DataDirFileSystem;
  readonly knownFiles: KnownFiles;
}

/** @param root A live stat of the queried znode, which can be the proof. */
async function checkLogs(logs: LogTimelineSource, query: DirQuery, root: Stat | null) {
  const coverage = await listLogCoverage(query.dir, { signal: query.signal });
  if (coverage.length === 0) return { coverage, problem: 'noLogs' } as const;

  const live = root === null ? [] : [{ kind: 'state', origin: { kind: 'window' }, stat: root } as const];
  const withRoot = { ...query, states: [...query.states, ...live] };
  const problem = await logs.findEvidenceProblem(withRoot, coverage, query.connection.client.lastZxid);
  return { coverage, problem } as const;
}

async function listSpans({ dir, origin, added, signal }: DirQuery) {
  const file = dir.files.path;
  return (await listContiguousTxnRanges(dir, { signal })).map(({ firstZxid, lastZxid, firstMs, lastMs }) => {
    const times = { atMs: firstMs, untilMs: lastMs };
    const point: HistoryPoint = { id: `logs ${file} ${firstZxid}`, kind: 'logs', origin, ...times, path: '/', file };
    return { lastZxid, lastMs, point: added === undefined ? point : { ...point, canForget: true as const } };
  });
}

async function listPoints(logs: LogTimelineSource, query: DirQuery): Promise<PointList> {
  const { problem } = await checkLogs(logs, query, null);
  if (problem !== null) return { points: [], notes: [{ kind: problem, origin: query.origin }] };
  return { points: (await listSpans(query)).map(({ point }) => point), notes: [] };
}

async function offerState(logs: LogTimelineSource, query: DirQuery, request: EvidenceQuery): Promise<DirOffer> {
  const { connection, dir, origin, signal } = query;
  const { sinceMs, root, without } = request;
  const { coverage, problem } = await checkLogs(logs, query, root);
  if (problem === 'noLogs') return {};
  if (problem !== null) return { skipped: { kind: problem, origin } };

  const spans = await listSpans(query);
  const { lastZxid = 0n, lastMs = sinceMs } = spans.at(-1) ?? {};
  const isCurrent = query.isOwn || lastZxid >= connection.client.lastZxid;
  let state = await locateState(dir, coverage, { atMs: sinceMs, isCurrent }, { signal });

  // Logs that end before the time still have an earlier state, like a snapshot.
  const endsEarlier = state === 'gap' && lastMs <= sinceMs;
  if (endsEarlier) state = await locateState(dir, coverage, { atMs: lastMs, isCurrent: true }, { signal });
  if (typeof state === 'string') return { skipped: { kind: state, origin } };

  const { zxid } = state;
  const pointId = spans.find((span) => zxid <= span.lastZxid)?.point.id ?? '';
  if (without.includes(pointId)) return {};

  const atMs = endsEarlier ? lastMs : sinceMs;
  const side = { file: dir.files.path, below: toRelativePath('/', toServerPath(query, query.path)) };
  const found = { pointId, origin, atMs, confirmedMs: atMs, omits: listUnknownParts(query.added), ...side, ...state };
  return { usable: { evidence: { kind: endsEarlier ? 'point' : 'logs', ...found }, lastZxid } };
}

async function listChangesInDir(logs: LogTimelineSource, query: DirQuery, { sinceMs, root }: SubtreeQuery) {
  const { dir, origin, signal } = query;
  if ((await checkLogs(logs, query, root)).problem !== null) return [];

  const lastEarlier = await findFirstTransaction(dir, { untilMs: sinceMs, back: true }, { signal });
  const znodes = await listLoggedZnodes(dir, toServerPath(query, query.path), lastEarlier?.header.zxid ?? 0n, query);
  return znodes.map((znode) => ({ znode, origin }));
}

/** Returns each changed znode from the logs that have the most of its changes. */
async function listChanges(logs: LogTimelineSource, query: SubtreeQuery) {
  // The authors of a change are unknown if its logs have become unreadable.
  const { all } = await logs.searchDirs(
    query,
    (each) => listChangesInDir(logs, each, query),
    () => [],
  );
  const sorted = all.flat().sort((a, b) => a.znode.count - b.znode.count);
  return [...new Map(sorted.map((each) => [each.znode.path, each])).values()];
}

async function listAuthors(logs: LogTimelineSource, query: SubtreeQuery): Promise<LoggedZnode[]> {
  const znodes = (await listChanges(logs, query)).map(({ znode }) => znode);
  const clients = new Map<bigint, string | null>();
  for (const change of znodes.flatMap(({ latest }) => latest)) {
    if (!clients.has(change.session)) clients.set(change.session, await logs.describeClient(change.session));
    change.client = clients.get(change.session) ?? null;
  }
  return znodes;
}

async function listFormerZnodes(logs: LogTimelineSource, query: SubtreeQuery): Promise<FormerZnode[]> {
  return (await listChanges(logs, query)).flatMap(({ znode: { path, latest }, origin }) => {
    const last = latest.at(-1);
    return last?.change === 'delete' ? { path, origin, seenMs: last.atMs, isEphemeral: false } : [];
  });
}

/** The logs of another ensemble rarely cover this one's zxids, but its snapshot may have the same path. */
async function isContradictedBySnapshot(query: DirQuery, live: Stat | null): Promise<boolean> {
  const { dir, signal } = query;
  const snapshot = dir.snapshots.at(-1);
  if (snapshot === undefined || live === null) return false;

  const path = toServerPath(query, query.path);
  const stored = (await readSnapshotZnodes(dir, snapshot, [path], { signal }))?.get(path);
  return stored !== undefined && !isSameZnode(stored.stat, live) && isContradiction(stored.stat, live, null);
}

async function addDataDir(
  logs: LogTimelineSource,
  { dataDisk, knownFiles }: AddingDeps,
  query: TimelineQuery,
  request: AddedFile,
): Promise<AddedSource | null> {
  const { connection, path, signal } = query;
  if (!(await dataDisk.recognises(request.file))) return null;

  const files = await dataDisk.open(request.file, signal);
  try {
    const file = files.path;
    const states = connection.subscriptions.observed.list(path).filter((record) => record.kind === 'state');
    const origin = { kind: 'dataDir', name: file } as const;
    const dirQuery = { ...query, dir: await DataDir.open(files, signal), origin, states, isOwn: false, added: {} };

    const root = (await getStatIfReadable(connection.client, path, { signal })) ?? null;
    const { problem } = await checkLogs(logs, dirQuery, root);
    const point = (await listSpans(dirQuery)).at(-1)?.point;
    if (point === undefined) return { outcome: 'absent', file };
    if (problem === 'otherEnsemble' || (problem !== null && (await isContradictedBySnapshot(dirQuery, root))))
      return { outcome: 'contradicts', file };
    if (problem !== null && !request.isConfirmed) return { outcome: 'unproven', file };

    const { target } = connection;
    await knownFiles.add({ kind: 'dataDir', file, target, ...(problem !== null && { isConfirmed: true }) });
    return { outcome: 'added', point };
  } finally {
    await files.close();
  }
}

export const createLogSource = (logs: LogTimelineSource, deps: AddingDeps): HistorySource => ({
  async listPoints(query) {
    const { all } = await logs.searchDirs<PointList>(
      query,
      (each) => listPoints(logs, each),
      (note) => ({ points: [], notes: [note] }),
    );
    return { points: all.flatMap(({ points }) => points), notes: all.flatMap(({ notes }) => notes) };
  },
  readZnode: (query) => logs.read(query),
  async findState(query) {
    const { all } = await logs.searchDirs<DirOffer>(
      query,
      (each) => offerState(logs, each, query),
      (skipped) => ({ skipped }),
    );

    const usable = all.flatMap((offer) => offer.usable ?? []).sort((a, b) => Number(b.lastZxid - a.lastZxid));
    return { found: usable.map(({ evidence }) => evidence), skipped: all.flatMap(({ skipped }) => skipped ?? []) };
  },
  listAuthors: async (query) => ({ logged: await listAuthors(logs, query) }),
  listFormerZnodes: (query) => listFormerZnodes(logs, query),
  addFile: (query, request) => addDataDir(logs, deps, query, request),
});
