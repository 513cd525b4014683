/** Offers transaction logs as evidence of a subtree's state at a time. */

import type { Evidence, SkippedEvidence } from '#app/history/contract/evidence.ts';
import type { EvidenceQuery, EvidenceSource } from '#app/history/service/evidence-source.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { listLoggedZnodes, locateState } from '../core/subtree-changes.ts';
import { listLogCoverage } from '../core/timeline-records.ts';
import { toServerPath, type DirQuery, type LogTimelineSource } from './timeline-source.ts';

interface DirOffer {
  readonly usable?: { readonly evidence: Evidence; readonly lastZxid: bigint };
  readonly skipped?: SkippedEvidence;
}

async function examine(logs: LogTimelineSource, query: DirQuery, { sinceMs, root }: EvidenceQuery): Promise<DirOffer> {
  const { connection, dir, origin, signal } = query;
  const coverage = await listLogCoverage(dir, { signal });
  const lastZxid = coverage.at(-1)?.lastZxid;
  // The backup feature offers the archives without logs.
  if (lastZxid === undefined) return {};

  const liveZxid = connection.client.lastZxid;
  const states = [...query.states, { kind: 'state', origin: { kind: 'window' }, stat: root } as const];
  const problem = await logs.findEvidenceProblem({ ...query, states }, coverage, liveZxid);
  if (problem !== null) return { skipped: { kind: problem, origin } };

  const isCurrent = query.isOwn || lastZxid >= liveZxid;
  const state = await locateState(dir, coverage, { atMs: sinceMs, isCurrent }, { signal });
  if (typeof state === 'string') return { skipped: { kind: state, origin } };

  const side = { file: dir.files.path, below: toRelativePath('/', toServerPath(query, query.path)) };
  return {
    usable: { evidence: { kind: 'logs', origin, atMs: sinceMs, confirmedMs: sinceMs, ...side, ...state }, lastZxid },
  };
}

async function listWithClients(logs: LogTimelineSource, query: DirQuery, afterZxid: bigint) {
  const znodes = await listLoggedZnodes(query.dir, toServerPath(query, query.path), afterZxid, query);
  const clients = new Map<bigint, string | null>();
  for (const change of znodes.flatMap(({ latest }) => latest)) {
    if (!clients.has(change.session)) clients.set(change.session, await logs.describeClient(change.session));
    change.client = clients.get(change.session) ?? null;
  }
  return znodes;
}

export const createLogEvidenceSource = (logs: LogTimelineSource): EvidenceSource => ({
  async find(query) {
    const { all } = await logs.searchDirs<DirOffer>(
      query,
      (each) => examine(logs, each, query),
      (skipped) => ({ skipped }),
    );

    // The logs that reach furthest know the most authors.
    const usable = all.flatMap((offer) => offer.usable ?? []).sort((a, b) => Number(b.lastZxid - a.lastZxid));
    return {
      found: usable.slice(0, 1).map(({ evidence }) => evidence),
      skipped: all.flatMap(({ skipped }) => skipped ?? []),
    };
  },
  async listLoggedZnodes(query, file, afterZxid) {
    const search = async (each: DirQuery) =>
      each.dir.files.path === file ? listWithClients(logs, each, afterZxid) : [];
    // The authors of a change are unknown if its logs have become unreadable.
    const { all } = await logs.searchDirs(query, search, () => []);
    return all.find((znodes) => znodes.length > 0) ?? [];
  },
});
