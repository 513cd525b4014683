/**
 * Tests how a leader handles a server that replies to pings but makes no progress (LearnerHandler.SyncLimitCheck). The
 * stalled server may be the leader itself.
 */

import { describe, expect, test } from 'vitest';
import { LeaderTestDriver } from './replication-drivers.ts';

const SYNC_LIMIT_HALF_TICKS = 10;

/** Creates a leader that serves epoch 1 with servers 2 and 3. */
function createServingLeader(): LeaderTestDriver {
  const leader = new LeaderTestDriver();
  leader
    .info(2)
    .info(3)
    .completeDiskTask()
    .ackEpoch(2, 0, '0:0')
    .ackEpoch(3, 0, '0:0')
    .ack(2, '1:0')
    .ack(3, '1:0')
    .completeDiskTask();
  leader.takeLines();
  return leader;
}

/** Advances the time by `halfTicks` half ticks. The servers in `responders` reply to every ping. */
function tickWithPingReplies(
  leader: LeaderTestDriver,
  halfTicks: number,
  responders: readonly number[],
): LeaderTestDriver {
  for (let i = 0; i < halfTicks; i++) {
    leader.ticks(1);
    for (const sid of responders) leader.pong(sid);
  }
  return leader;
}

/**
 * Returns the transcript lines that report a disconnected learner or the end of the epoch. Duplicates are removed,
 * because a learner that keeps sending is disconnected repeatedly.
 */
const takeDisconnects = (leader: LeaderTestDriver): string[] => [
  ...new Set(leader.takeLines().filter((line) => line.endsWith('is let go') || line.startsWith('END'))),
];

describe('a follower with a stalled disk that still answers pings', () => {
  test('is disconnected after syncLimit ticks', () => {
    const leader = createServingLeader().propose('1:1').durable('1:1').ack(2, '1:1');
    expect(takeDisconnects(tickWithPingReplies(leader, SYNC_LIMIT_HALF_TICKS + 1, [2, 3]))).toEqual([]);
    expect(takeDisconnects(tickWithPingReplies(leader, 1, [2, 3]))).toEqual(['> 3 is let go']);
    expect(leader.machine.serving).toBe(true);
  });

  test('stays connected if it is only slow and makes progress', () => {
    const leader = createServingLeader();
    for (let i = 1; i <= 8; i++) {
      leader.propose(`1:${i}`).durable(`1:${i}`).ack(2, `1:${i}`);
      if (i > 1) leader.ack(3, `1:${i - 1}`);
      tickWithPingReplies(leader, SYNC_LIMIT_HALF_TICKS - 2, [2, 3]);
    }
    expect(takeDisconnects(leader)).toEqual([]);
  });

  test('does not have to acknowledge proposals from before it was synced', () => {
    const leader = createServingLeader().disconnect(3).propose('1:1').durable('1:1').ack(2, '1:1');
    leader.info(3, 1).ackEpoch(3, 1, '1:0').completeDiskTask().ack(3, '1:0');
    expect(takeDisconnects(tickWithPingReplies(leader, 4 * SYNC_LIMIT_HALF_TICKS, [2, 3]))).toEqual([]);
  });
});

test('a learner whose ping replies lag by more than syncLimit is disconnected', () => {
  const leader = createServingLeader().info(4, 0, true).ackEpoch(4, 0, '0:0').completeDiskTask().ack(4, '1:0');
  leader.takeLines();
  tickWithPingReplies(leader, 6, [2, 3]);
  // The ping replies of server 4 now lag by six half ticks, which is within syncLimit. Below, the lag grows to eleven
  // half ticks, which exceeds syncLimit.
  expect(takeDisconnects(tickWithPingReplies(leader, 4 * SYNC_LIMIT_HALF_TICKS, [2, 3, 4]))).toEqual([]);
  tickWithPingReplies(leader, 5, [2, 3]);
  expect(takeDisconnects(tickWithPingReplies(leader, 1, [2, 3, 4]))).toEqual(['> 4 is let go']);
});

describe('a leader with a stalled disk', () => {
  test('steps down when the other servers form a quorum that has the proposal', () => {
    const leader = createServingLeader().propose('1:1').ack(2, '1:1').ack(3, '1:1');
    expect(takeDisconnects(tickWithPingReplies(leader, SYNC_LIMIT_HALF_TICKS + 1, [2, 3]))).toEqual([]);
    expect(takeDisconnects(tickWithPingReplies(leader, 1, [2, 3]))).toEqual([
      'END this server’s transaction log has lagged behind the quorum for 5 ticks',
    ]);
  });

  test('keeps leading if the others have no quorum without it, or if it makes progress', () => {
    const alone = createServingLeader().disconnect(3).propose('1:1').ack(2, '1:1');
    expect(takeDisconnects(tickWithPingReplies(alone, 4 * SYNC_LIMIT_HALF_TICKS, [2]))).toEqual([]);
    const slow = createServingLeader();
    for (let i = 1; i <= 8; i++) {
      slow.propose(`1:${i}`).ack(2, `1:${i}`).ack(3, `1:${i}`);
      if (i > 1) slow.durable(`1:${i - 1}`);
      tickWithPingReplies(slow, SYNC_LIMIT_HALF_TICKS - 2, [2, 3]);
    }
    expect(takeDisconnects(slow)).toEqual([]);
  });
});

describe('a premature acknowledgement', () => {
  test("closes only the learner's connection if no epoch is agreed yet", () => {
    expect(takeDisconnects(new LeaderTestDriver().info(2).disconnect(2).info(4, 0, true).ack(4, '1:0'))).toEqual([
      '> 4 is let go',
    ]);
    expect(takeDisconnects(new LeaderTestDriver().info(2).ack(2, '1:0'))).toEqual(['> 2 is let go']);
  });

  test("does not count for a transaction before the learner's sync has started", () => {
    const leader = createServingLeader().disconnect(3).disconnect(2).propose('1:1').durable('1:1');
    leader.info(3, 1).ack(3, '1:1');
    const lines = leader.takeLines();
    expect(lines.at(-1)).toBe('> 3 is let go');
    expect(lines).not.toContain('apply 1:1');
  });
});
