/** Turns a list of stored states into a source of history. Snapshots, exports and backups without logs are such lists. */

import { getErrorText, toTextFields } from '#core/base/keyed-message.ts';
import { MS_PER_MINUTE } from '#core/base/units.ts';
import { isPointReached } from '#core/filter/parse-time.ts';
import { UsageError } from '#core/model/errors.ts';
import { compareInTraversalOrder, getRelativeParent, isInRelativeSubtree } from '#core/model/relative-path.ts';
import { toRelativePath } from '#core/model/relative-path.ts';
import { throwIfCancelled } from '#core/tasks/cancel.ts';
import type { ExportStreamItem } from '#core/transfer/format/read.ts';
import type { NodeRecord } from '#core/transfer/record.ts';
import { hasRedactedName } from '#core/values/redaction/placeholder.ts';
import { mayLackSecrets } from '#core/values/redaction/redact-value.ts';
import { LruMap } from '../../shared/service/util/lru-map.ts';
import { asArrayBufferBytesOrNull } from '../../shared/service/util/plain-bytes.ts';
import type { Evidence, SkippedEvidence } from '../contract/evidence.ts';
import type { HistoryPoint } from '../contract/points.ts';
import { MAX_TIMELINE_PAGE_BYTES, type TimelineNote, type TimelineOrigin } from '../contract/timeline.ts';
import type { TimelinePage, ZnodeStateRecord } from '../contract/timeline.ts';
import { isPartialState, toServerPath, type EvidenceOffer, type EvidenceQuery } from './history-source.ts';
import type { FormerZnode, FormerZnodesQuery, HistorySource, TimelineQuery } from './history-source.ts';

const MAX_SEARCHED_STATES = 100;
const MAX_SEARCHED_BYTES = 256 * 1_024 * 1_024;
const MAX_CACHED_ZNODES = 500;
const MAX_CACHED_DATA_BYTES = 16 * 1_024;
/** The most states on each side of a time that are read for the znodes that the base lacks. */
const MAX_FURTHER_STATES = 5;
const MAX_FORMER_ZNODES = 200_000;
/** The allowed difference between the clock of a server and that of the machine that stored a state. */
export const CLOCK_TOLERANCE_MS = 10 * MS_PER_MINUTE;

export type StoredZnode = Pick<ZnodeStateRecord, 'stat' | 'data' | 'acl'>;

/** One state of the queried subtree, or of an ancestor. */
export interface StoredState extends Pick<Evidence, 'bytes' | 'omits' | 'lacksUnreadable' | 'modifiedMs'> {
  readonly point: HistoryPoint & { readonly file: string };
  /** The path of the state's root on the server, which includes any chroot. */
  readonly root: string;
  /**
   * Streams the znodes in traversal order, and may skip those before the relative path `from`. It is absent if they
   * cannot be streamed, or lack this ensemble's stats.
   */
  readonly readNodes?: ((from: string) => AsyncIterable<readonly NodeRecord[]>) | undefined;
  /** Reads the queried znode from a state without `readNodes`. */
  readonly readZnode?: () => Promise<StoredZnode | null>;
  /** Whether the state is proven to be from the connection's ensemble, without a request. */
  isProven(stat: ZnodeStateRecord['stat']): boolean;
  /** Returns why the state cannot be a base, or null if it can. It may read a few stats. */
  findProblem(): Promise<SkippedEvidence['kind'] | null>;
  /** Returns where a comparison finds the subtree, unless that is in the export `point.file`. */
  locate?(): Promise<Pick<Evidence, 'below' | 'zxid'>>;
}

export interface StoredStates extends Pick<TimelinePage, 'hasBackup'> {
  readonly states: readonly StoredState[];
  readonly notes?: readonly TimelineNote[];
}

export async function* selectNodes(items: AsyncIterable<ExportStreamItem>): AsyncGenerator<readonly NodeRecord[]> {
  for await (const item of items) if (item.kind === 'nodes') yield item.nodes;
}

/** @throws The error itself, unless it only says that a file cannot be used. */
export function toFailureNote(origin: TimelineOrigin, error: unknown): TimelineNote {
  if (!(error instanceof UsageError)) throw error;
  const kind = error.code === 'SecretsMissing' ? 'locked' : 'failed';
  return { kind, origin, ...toTextFields('detail', getErrorText(error)) };
}

const findBelow = (query: TimelineQuery, { root }: StoredState): string =>
  toRelativePath(root, toServerPath(query, query.path));

/** A state is sorted, so it is read only as far as the end of the subtree. */
async function* readSubtree(query: TimelineQuery, state: StoredState): AsyncGenerator<NodeRecord> {
  const below = findBelow(query, state);
  for await (const batch of state.readNodes?.(below) ?? []) {
    throwIfCancelled(query.signal);
    for (const node of batch) {
      if (isInRelativeSubtree(node.path, below))
        yield below === '' ? node : { ...node, path: toRelativePath(below, node.path) };
      else if (compareInTraversalOrder(node.path, below) > 0) return;
    }
  }
}

async function findZnode(query: TimelineQuery, state: StoredState): Promise<StoredZnode | null> {
  if (state.readZnode !== undefined) return state.readZnode();

  const nodes = readSubtree(query, state);
  const first = await nodes.next();
  await nodes.return(undefined);
  if (first.done === true) return null;

  const { path, stat, data, acl, changed, implied } = first.value;
  if (path !== '' || stat === null || implied === true) return null;

  const isKnown = !state.omits.includes('secrets') || !mayLackSecrets(data);
  // The ACL of a znode that changed during the export may belong to another stat.
  const hasAcl = acl !== null && !changed;
  return { stat, ...(isKnown && { data: asArrayBufferBytesOrNull(data) }), ...(hasAcl && { acl: [...acl] }) };
}

/** Whether an older state can only repeat a version that is known with its value. */
function isRepeated({ point }: StoredState, known: StoredZnode | undefined): boolean {
  if (known?.data === undefined || known.acl === undefined || known.stat.aversion !== 0) return false;
  return point.atMs > Number(known.stat.mtime) + CLOCK_TOLERANCE_MS;
}

type ZnodeCache = LruMap<string, StoredZnode | null>;

async function readVersions(query: TimelineQuery, states: readonly StoredState[], cache: ZnodeCache) {
  const records: ZnodeStateRecord[] = [];
  const notes: TimelineNote[] = [];
  const used = { states: 0, fileBytes: 0, dataBytes: 0 };

  for (const state of states) {
    const { id, origin, atMs } = state.point;
    if (atMs <= (query.afterMs ?? -Infinity) || isRepeated(state, records.at(-1))) continue;

    const isFull = used.fileBytes >= MAX_SEARCHED_BYTES || used.dataBytes >= MAX_TIMELINE_PAGE_BYTES;
    if (isFull || used.states++ === MAX_SEARCHED_STATES)
      return { records, notes: [...notes, { kind: 'truncated', origin: { kind: origin.kind } } as const] };

    const key = `${id} ${toServerPath(query, query.path)}`;
    let znode = cache.get(key);
    try {
      if (znode === undefined) znode = await findZnode(query, state);
    } catch (error) {
      notes.push(toFailureNote(origin, error));
      continue;
    }
    if ((znode?.data?.length ?? 0) <= MAX_CACHED_DATA_BYTES) cache.set(key, znode);
    used.fileBytes += state.bytes;
    used.dataBytes += znode?.data?.length ?? 0;

    if (znode === null) continue;
    if (state.isProven(znode.stat)) records.push({ kind: 'state', origin, ...znode });
    // The exports of an ensemble that has been replaced would otherwise fill the tab.
    else if (!notes.some(({ kind }) => kind === 'unproven')) notes.push({ kind: 'unproven', origin });
  }
  return { records, notes };
}

async function toEvidence(query: TimelineQuery, state: StoredState): Promise<Evidence> {
  const { point, bytes, omits, lacksUnreadable = false, modifiedMs } = state;
  const { id: pointId, origin, atMs, untilMs: confirmedMs = atMs, file } = point;
  const side = (await state.locate?.()) ?? { below: findBelow(query, state) };
  const content = { bytes, transactions: 0, omits, lacksUnreadable, modifiedMs };
  return { kind: 'point', pointId, origin, atMs, confirmedMs, file, ...side, ...content };
}

async function offerState(query: EvidenceQuery, states: readonly StoredState[]): Promise<EvidenceOffer> {
  const { sinceMs, pointId, without } = query;
  const earlier = states.filter(({ point }) => isPointReached(point.atMs, sinceMs) && !without.includes(point.id));
  const candidates = new Set([
    ...earlier.filter(({ point }) => point.id === pointId),
    ...earlier.filter((state) => !isPartialState(state)),
    ...earlier,
  ]);

  const found: Evidence[] = [];
  const skipped: SkippedEvidence[] = [];
  for (const state of candidates) {
    const { origin } = state.point;
    try {
      const problem = await state.findProblem();
      if (problem === null) found.push(await toEvidence(query, state));
      else if (!skipped.some(({ kind }) => kind === problem)) skipped.push({ kind: problem, origin });
    } catch (error) {
      skipped.push(toFailureNote(origin, error));
    }
    if (found.length > 0 || skipped.at(-1)?.kind === 'locked') break;
  }

  for (const state of states.filter(({ point }) => !isPointReached(point.atMs, sinceMs)).reverse())
    if (await isUsable(state)) return { found, skipped, laterMs: state.point.atMs };
  return { found, skipped };
}

async function isUsable(state: StoredState): Promise<boolean> {
  try {
    return (await state.findProblem()) === null;
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}

const hasEveryZnode = ({ omits, lacksUnreadable }: Pick<Evidence, 'omits' | 'lacksUnreadable'>): boolean =>
  !omits.includes('secrets') && !omits.includes('znodes') && lacksUnreadable !== true;

/** Returns the usable states up to the first complete one. Any further one has no other znode of that time. */
async function takeUntilComplete(states: readonly StoredState[]): Promise<StoredState[]> {
  const taken: StoredState[] = [];
  for (const state of states) {
    if (state.readNodes === undefined || !(await isUsable(state))) continue;
    taken.push(state);
    if (hasEveryZnode(state) || taken.length === MAX_FURTHER_STATES) break;
  }
  return taken;
}

async function listFormerZnodes(query: FormerZnodesQuery, states: readonly StoredState[]): Promise<FormerZnode[]> {
  const { sinceMs, base } = query;
  const isBaseComplete = base !== null && hasEveryZnode(base);
  if (isBaseComplete && base.confirmedMs >= sinceMs) return [];

  const createdAfterMs = isBaseComplete ? base.confirmedMs - CLOCK_TOLERANCE_MS : -Infinity;
  const others = states.filter(({ point }) => point.id !== base?.pointId);
  const later = others.filter(({ point }) => point.atMs > sinceMs).reverse();
  const earlier = others.filter(({ point }) => point.atMs <= sinceMs && (!isBaseComplete || point.atMs > base.atMs));

  const znodes: FormerZnode[] = [];
  for (const state of [...(await takeUntilComplete(later)), ...(await takeUntilComplete(earlier))]) {
    const { origin, atMs: seenMs } = state.point;
    const pzxids = new Map<string | null, bigint>();
    try {
      for await (const { path, stat, kind } of readSubtree(query, state)) {
        if (stat === null || (state.omits.includes('secrets') && hasRedactedName(path))) continue;
        if (stat.numChildren > 0) pzxids.set(path, stat.pzxid);
        if (stat.ctime <= createdAfterMs || stat.ctime >= sinceMs) continue;

        const parentPzxid = pzxids.get(getRelativeParent(path));
        znodes.push({ path, origin, seenMs, isEphemeral: kind === 'ephemeral', parentPzxid });
        if (znodes.length === MAX_FORMER_ZNODES) return znodes;
      }
    } catch (error) {
      // The row of its parent still reveals a deletion that a damaged file would have named.
      if (!(error instanceof UsageError)) throw error;
    }
  }
  return znodes;
}

/** @param list Returns the states that cover the queried znode. It sends no request, and opens none of them. */
export function createStoredStateSource(list: (query: TimelineQuery) => Promise<StoredStates>): HistorySource {
  const cache: ZnodeCache = new LruMap(MAX_CACHED_ZNODES);
  async function listNewestFirst(query: TimelineQuery) {
    const { states, notes = [], ...rest } = await list(query);
    return { ...rest, states: states.toSorted((a, b) => b.point.atMs - a.point.atMs), notes: [...notes] };
  }

  return {
    async listPoints(query) {
      const { states, notes } = await listNewestFirst(query);
      return { points: states.map(({ point }) => point), notes };
    },
    async readZnode(query) {
      const { states, notes, ...rest } = await listNewestFirst(query);
      const page = await readVersions(query, states, cache);
      return { ...rest, records: page.records, notes: [...notes, ...page.notes] };
    },
    async findState(query) {
      const { states, notes } = await listNewestFirst(query);
      const offer = await offerState(query, states);
      return { ...offer, skipped: [...notes, ...offer.skipped] };
    },
    listFormerZnodes: async (query) => listFormerZnodes(query, (await listNewestFirst(query)).states),
  };
}
