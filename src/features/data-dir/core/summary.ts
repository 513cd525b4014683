/** Summarizes all logs from their indexes: the zxid ranges that they cover, large deletions, and activity over time. */

import type { ChangeQuery, DeletionRun, LogSpan, LogSummary, SessionTally, TimeBar } from '../contract.ts';
import { nodeName } from '../../../core/model/zpath.ts';
import { counterOf, epochOf } from '../../../core/model/zxid.ts';
import { readName } from '../../../core/recipes/names.ts';
import { Op } from '../../../core/wire/operations.ts';
import { findChanges, headerFields } from './changes.ts';
import { ZXID_MAX, type DataDir } from './data-dir.ts';
import { commonAncestor, DeletionRuns } from './log/deletion-runs.ts';
import { partsOf } from './log/parts.ts';
import type { ReadWatch } from './ports.ts';

const BARS = 200;
const TALLIED_TXNS_MAX = 100_000;

/**
 * Returns the gap-free ranges that the logs cover up to a zxid, oldest first.
 *
 * @throws UsageError FileFailed if a log cannot be read.
 * @throws CancelledError if the signal is cancelled.
 */
export async function spansOf(dir: DataDir, watch: ReadWatch, upTo = ZXID_MAX): Promise<LogSpan[]> {
  const spans: LogSpan[] = [];
  for await (const [{ firstZxid, lastZxid, firstMs, lastMs, count }] of dir.blocks(0n, upTo, false, watch)) {
    const span = spans.at(-1);
    if (span === undefined || !dir.adjoins(span.lastZxid, firstZxid))
      spans.push({ firstZxid, lastZxid, firstMs, lastMs, count });
    else if (lastZxid > span.lastZxid) {
      span.count += Math.min(count, Number(lastZxid - span.lastZxid));
      span.lastZxid = lastZxid;
      span.lastMs = Math.max(lastMs, span.lastMs);
    }
  }
  return spans;
}

/** Throws the same errors as `listContiguousLogSpans`. */
export async function summariseLogs(dir: DataDir, watch: ReadWatch): Promise<LogSummary> {
  const spans = await spansOf(dir, watch);
  const runs = new DeletionRuns();
  const electionsMs: number[] = [];
  for (const log of dir.logs) {
    const { blocks, deletions: own } = await log.index(watch.signal);
    for (const run of own) runs.add(run);
    for (const { firstZxid, firstMs } of blocks)
      if (counterOf(firstZxid) === 1 && epochOf(firstZxid) > 1) electionsMs.push(firstMs);
  }
  // If a lock znode was created in one log and deleted in the next, the index does not know that it was ephemeral.
  // Recognize it by its name.
  const deletions = runs.largest().filter(({ nodes, path }) => nodes > 1 || readName(nodeName(path))?.row == null);
  return { spans, deletions, electionsMs };
}

/**
 * Returns the largest deletion runs that match a query. It reads the logs themselves, because the indexes omit small
 * runs.
 */
export async function findDeletions(dir: DataDir, query: ChangeQuery, watch: ReadWatch): Promise<DeletionRun[]> {
  const runs = new DeletionRuns();
  for await (const { header, parts } of findChanges(dir, { ...query, kinds: ['delete'] }, watch)) {
    const { zxid, atMs, session } = headerFields(header);
    for (const { path } of parts)
      runs.add({ session, path: path ?? '/', nodes: 1, firstZxid: zxid, lastZxid: zxid, firstMs: atMs, lastMs: atMs });
  }
  return runs.largest();
}

/** Counts a session's changes by kind, so that a single overwritten value stands out among thousands of deletes. */
export async function tallySession(dir: DataDir, session: bigint, watch: ReadWatch): Promise<SessionTally> {
  const kinds: SessionTally['kinds'] = [];
  let txns = 0;
  for await (const { parts } of findChanges(
    dir,
    { session, kinds: ['create', 'setData', 'setACL', 'delete'], back: true },
    watch,
  )) {
    if (txns++ === TALLIED_TXNS_MAX) return { kinds, more: true };
    for (const { kind, path } of parts) {
      const row = kinds.find((each) => each.kind === kind);
      if (row === undefined) kinds.push({ kind, count: 1, path: path ?? '/' });
      else Object.assign(row, { count: row.count + 1, path: commonAncestor(row.path, path ?? '/') });
    }
  }
  return { kinds, more: false };
}

/**
 * Counts the transactions of a time range in buckets of equal width. Only blocks that span a bucket boundary are read;
 * the index covers the rest.
 */
export async function timeBars(dir: DataDir, sinceMs: number, untilMs: number, watch: ReadWatch): Promise<TimeBar[]> {
  const bars = Array.from({ length: BARS }, () => ({ count: 0, deleted: 0, closed: 0 }));
  const barAt = (atMs: number): number => Math.floor(((atMs - sinceMs) * BARS) / (untilMs + 1 - sinceMs));
  const add = (atMs: number, { count, deleted, closed }: TimeBar): void => {
    const bar = bars[barAt(atMs)];
    if (bar === undefined) return;
    bar.count += count;
    bar.deleted += deleted;
    bar.closed += closed;
  };
  for await (const [block, log] of dir.blocks(0n, ZXID_MAX, false, watch)) {
    if (block.lastMs < sinceMs || block.firstMs > untilMs) continue;
    if (barAt(block.firstMs) === barAt(block.lastMs)) {
      add(block.firstMs, block);
      continue;
    }
    for (const { header, body } of await log.read(block)) {
      add(Number(header.timeMs), {
        count: 1,
        deleted: partsOf(body).filter(({ kind }) => kind === 'delete').length,
        closed: Number(body.type === Op.closeSession),
      });
    }
  }
  return bars;
}
