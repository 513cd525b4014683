import { describe, expect, it } from 'vitest';
import {
  appendLogEntries,
  EMPTY_SEQUENCED_LOG,
  findSequenceGapBeforeBatch,
  type SequencedLog,
} from '#app/shared/view/stores/entry-log.ts';
import { createConnectionLogTracker } from '#app/shared/view/stores/entry-tracker.ts';
import { computeRequestTotals, type RequestLogRow } from '#app/watches/view/stores/requests.ts';
import { flushMicrotasks } from './fake-api.ts';

interface Entry {
  readonly seq: number;
  readonly connectionId: string;
}
const entriesBetween = (from: number, to: number, connectionId = 'c'): Entry[] =>
  Array.from({ length: to - from + 1 }, (_, i) => ({ seq: from + i, connectionId }));
/** Lists the sequence numbers of a log, with each gap as `from-to`. */
const listSequenceNumbers = (log: SequencedLog<Entry> | undefined): (number | string)[] =>
  (log?.rows ?? []).map((row) => ('missing' in row ? `${row.fromSeq}-${row.toSeq}` : row.seq));

describe('an entry log', () => {
  it('merges batches, ignores duplicates and sorts the entries', () => {
    const log = appendLogEntries(
      appendLogEntries(EMPTY_SEQUENCED_LOG as SequencedLog<Entry>, entriesBetween(1, 3), 10),
      [...entriesBetween(5, 5), ...entriesBetween(2, 4)],
      10,
    );
    expect(listSequenceNumbers(log)).toEqual([1, 2, 3, 4, 5]);
  });

  it('shows gaps, except for entries that were dropped before the first read', () => {
    const log = appendLogEntries(EMPTY_SEQUENCED_LOG as SequencedLog<Entry>, entriesBetween(100, 101), 10, false);
    expect(listSequenceNumbers(log)).toEqual([100, 101]);
    expect(findSequenceGapBeforeBatch(log, entriesBetween(105, 106))).toBe(101);
    expect(findSequenceGapBeforeBatch(log, entriesBetween(102, 103))).toBeNull();
    expect(listSequenceNumbers(appendLogEntries(log, entriesBetween(105, 106), 10))).toEqual([
      100,
      101,
      '102-104',
      105,
      106,
    ]);
  });

  it('keeps no more rows than its limit', () => {
    let log: SequencedLog<Entry> = EMPTY_SEQUENCED_LOG;
    for (let i = 0; i < 40; i++) log = appendLogEntries(log, entriesBetween(i * 50 + 1, i * 50 + 50), 100);
    expect(log.rows).toHaveLength(100);
    expect(log.lastSeq).toBe(2000);
  });
});

describe('the entry tracker', () => {
  it('reads the history once, buffers entries that arrive meanwhile, and reads again after a gap', async () => {
    const requestedSeqs: number[] = [];
    const pendingReplies: ((entries: Entry[]) => void)[] = [];
    const tracker = createConnectionLogTracker<Entry>(100, (_, afterSeq) => {
      requestedSeqs.push(afterSeq);
      return new Promise((resolve) => pendingReplies.push(resolve));
    });
    const log = (): SequencedLog<Entry> | undefined => tracker.logs.value.get('c');
    tracker.addBatch(entriesBetween(1, 2));
    expect(log()).toBeUndefined();

    const tracked = tracker.track('c');
    tracker.addBatch([...entriesBetween(4, 5), ...entriesBetween(1, 1, 'other')]);
    expect(listSequenceNumbers(log())).toEqual([]);
    pendingReplies[0]!(entriesBetween(1, 4));
    await tracked;
    expect(listSequenceNumbers(log())).toEqual([1, 2, 3, 4, 5]);

    tracker.addBatch(entriesBetween(9, 9));
    tracker.addBatch(entriesBetween(10, 10));
    expect(requestedSeqs).toEqual([0, 5]);
    pendingReplies[1]!(entriesBetween(6, 9));
    await flushMicrotasks();
    expect(listSequenceNumbers(log())).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);

    tracker.addBatch(entriesBetween(15, 15));
    pendingReplies[2]!(entriesBetween(13, 15));
    await flushMicrotasks();
    expect(listSequenceNumbers(log())).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, '11-12', 13, 14, 15]);

    tracker.drop('c');
    tracker.addBatch(entriesBetween(16, 16));
    expect(log()).toBeUndefined();
  });

  it('shows a gap if the history cannot be read', async () => {
    let shouldFail = false;
    const tracker = createConnectionLogTracker<Entry>(100, () =>
      shouldFail ? Promise.reject(new RangeError('lost')) : Promise.resolve(entriesBetween(1, 2)),
    );
    await tracker.track('c');
    shouldFail = true;
    tracker.addBatch(entriesBetween(5, 5));
    await flushMicrotasks();
    expect(listSequenceNumbers(tracker.logs.value.get('c'))).toEqual([1, 2, '3-4', 5]);
  });
});

describe('request totals', () => {
  it('sum the displayed rows and ignore gaps', () => {
    const row = (seq: number, latencyMs: number | null, result = 'Ok'): RequestLogRow => ({
      connectionId: 'c',
      seq,
      atMs: 0,
      operation: 'getData',
      path: '/a',
      bytesOut: 10,
      bytesIn: 100,
      latencyMs,
      result,
      zxid: null,
      server: null,
    });
    expect(
      computeRequestTotals([
        row(1, 2),
        { missing: true, fromSeq: 2, toSeq: 4 },
        row(5, 4, 'NoNode'),
        row(6, null, 'ConnectionLoss'),
      ]),
    ).toEqual({
      requests: 3,
      failed: 2,
      bytesOut: 30,
      bytesIn: 300,
      averageMs: 3,
      slowestMs: 4,
    });
    expect(computeRequestTotals([])).toMatchObject({ requests: 0, averageMs: null, slowestMs: null });
  });
});
