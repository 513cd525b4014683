/** Tests a member's metrics for elections and learner synchronization. */

import { describe, expect, test } from 'vitest';
import { LearnerHandler } from '../../../../src/server/peer/learner-handler.ts';
import { Availability } from '../../../../src/server/peer/availability.ts';
import { LearnerSyncStats } from '../../../../src/server/peer/learner-sync-stats.ts';
import { learnerBytes } from '../../../../src/server/peer/quorum-packet-codec.ts';
import { ServerStats, type CounterName, type SummaryName } from '../../../../src/server/processors/stats.ts';
import type { LearnerMessage } from '../../../../src/server/replication/messages.ts';
import { ZkDatabase } from '../../../../src/server/tree/zk-database.ts';
import { TestClient, TestClock } from '../server/harness.ts';

const count = (stats: ServerStats, name: CounterName): number => new Map(stats.counters()).get(name) ?? NaN;
/** Returns the number of samples and their sum. */
function summary(stats: ServerStats, name: SummaryName): readonly [number, number] {
  const { count: values = NaN, average = NaN } = new Map(stats.summaries()).get(name) ?? {};
  return [values, values * average];
}

describe('availability metrics', () => {
  test('record election time and unavailable time, and separately for a leader', async () => {
    const stats = new ServerStats();
    const clock = new TestClock();
    const availability = new Availability(stats, clock);
    availability.looks();
    await clock.advance(200);
    availability.elected(false);
    await clock.advance(50);
    availability.serves(true);
    availability.serves(true);
    expect(summary(stats, 'election_time')).toEqual([1, 200]);
    expect(summary(stats, 'unavailable_time')).toEqual([1, 250]);
    expect(summary(stats, 'leader_unavailable_time')).toEqual([1, 250]);
    expect(count(stats, 'looking_count')).toBe(1);
  });

  test('count a failed term as unavailable time', async () => {
    const stats = new ServerStats();
    const clock = new TestClock();
    const availability = new Availability(stats, clock);
    for (let round = 0; round < 2; round++) {
      availability.looks();
      await clock.advance(100);
      availability.elected(false);
      await clock.advance(30);
    }
    availability.serves(false);
    expect(summary(stats, 'election_time')).toEqual([2, 200]);
    expect(summary(stats, 'unavailable_time')).toEqual([1, 260]);
    expect(summary(stats, 'leader_unavailable_time')).toEqual([0, 0]);
    expect(count(stats, 'looking_count')).toBe(2);
  });

  test('record no election for an observer or a designated leader', async () => {
    const stats = new ServerStats();
    const clock = new TestClock();
    const availability = new Availability(stats, clock);
    availability.looks();
    await clock.advance(100);
    availability.elected(true);
    availability.serves(false);
    availability.lost();
    await clock.advance(20);
    availability.elected(false);
    availability.serves(false);
    expect(summary(stats, 'election_time')).toEqual([0, 0]);
    expect(summary(stats, 'unavailable_time')).toEqual([2, 120]);
  });
});

describe('learner sync metrics', () => {
  const EPOCH_BEGINS = 0x1_0000_0000n;

  class Learner {
    readonly #socket = new TestClient('1.1.1.1');
    readonly link: LearnerHandler;

    constructor(syncStats: LearnerSyncStats) {
      const database = new ZkDatabase({ extendedTypes: true, digestEnabled: true, hashSeed: 1 });
      this.link = new LearnerHandler(
        this.#socket,
        () => database,
        { bufferMax: 1000, establishedMs: 0, syncStats },
        { onMessage: () => undefined, onClosed: () => undefined },
      );
    }

    says(message: LearnerMessage): void {
      this.link.onData(learnerBytes(message).slice());
    }
  }

  test('count syncs by type, and sample the number in flight at each start and acknowledgement', () => {
    const stats = new ServerStats();
    const syncStats = new LearnerSyncStats(stats);
    const one = new Learner(syncStats);
    const other = new Learner(syncStats);
    const third = new Learner(syncStats);
    one.link.send({ kind: 'diff', zxid: 1n });
    other.link.send({ kind: 'trunc', zxid: 1n });
    third.link.send({ kind: 'snap', zxid: 1n });
    expect([count(stats, 'diff_count'), count(stats, 'snap_count')]).toEqual([2, 1]);
    expect(summary(stats, 'inflight_diff_count')).toEqual([2, 3]);
    expect(summary(stats, 'inflight_snap_count')).toEqual([1, 1]);
    one.says({ kind: 'ack', zxid: EPOCH_BEGINS });
    one.says({ kind: 'ack', zxid: EPOCH_BEGINS });
    third.says({ kind: 'ack', zxid: EPOCH_BEGINS });
    expect(summary(stats, 'inflight_diff_count')).toEqual([3, 4]);
    expect(summary(stats, 'inflight_snap_count')).toEqual([2, 1]);
  });

  test('stop counting a disconnected learner as in flight', () => {
    const stats = new ServerStats();
    const syncStats = new LearnerSyncStats(stats);
    const gone = new Learner(syncStats);
    const after = new Learner(syncStats);
    gone.link.send({ kind: 'diff', zxid: 1n });
    gone.link.onClose();
    after.link.send({ kind: 'diff', zxid: 1n });
    expect(summary(stats, 'inflight_diff_count')).toEqual([2, 2]);
  });

  test('count session revalidation requests', () => {
    const stats = new ServerStats();
    const learner = new Learner(new LearnerSyncStats(stats));
    learner.says({ kind: 'revalidate', sessionId: 5n, timeoutMs: 1000 });
    expect(count(stats, 'revalidate_count')).toBe(1);
  });
});

describe('latency between two machines', () => {
  test('ignores a negative value caused by clock skew', () => {
    const stats = new ServerStats();
    stats.since('propagation_latency', { timeMs: 1_000n }, 1_040);
    stats.since('propagation_latency', { timeMs: 1_000n }, 990);
    expect(summary(stats, 'propagation_latency')).toEqual([1, 40]);
  });
});

describe('srst', () => {
  test('resets counters and summaries, except when Prometheus needs them or they are never reset', () => {
    for (const figuresStay of [false, true]) {
      const stats = new ServerStats(figuresStay);
      stats.count('commit_count');
      stats.count('auth_failed_count');
      stats.add('election_time', 200);
      stats.packetsSent = 5;
      stats.reset();
      expect([count(stats, 'commit_count'), count(stats, 'auth_failed_count'), stats.packetsSent]).toEqual([
        figuresStay ? 1 : 0,
        1,
        0,
      ]);
      expect(summary(stats, 'election_time')).toEqual(figuresStay ? [1, 200] : [0, 0]);
    }
  });
});
