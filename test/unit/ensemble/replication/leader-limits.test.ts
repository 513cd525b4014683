/**
 * Tests how a leader handles servers, including itself, that answer pings but make no progress
 * (LearnerHandler.SyncLimitCheck).
 */

import { describe, expect, test } from 'vitest';
import { LeaderTalk } from './talk.ts';

const SYNC_LIMIT_HALF_TICKS = 10;

/** Creates a leader that serves epoch 1 with servers 2 and 3. */
function serving(): LeaderTalk {
  const talk = new LeaderTalk();
  talk.info(2).info(3).done().ackEpoch(2, 0, '0:0').ackEpoch(3, 0, '0:0').ack(2, '1:0').ack(3, '1:0').done();
  talk.take();
  return talk;
}

/** Advances by `halfTicks`, with the given servers answering every ping. */
function answered(talk: LeaderTalk, halfTicks: number, by: readonly number[]): LeaderTalk {
  for (let i = 0; i < halfTicks; i++) {
    talk.ticks(1);
    for (const sid of by) talk.pong(sid);
  }
  return talk;
}

/** Returns the disconnect and END lines without duplicates. A learner that keeps sending is disconnected repeatedly. */
const gone = (talk: LeaderTalk): string[] => [
  ...new Set(talk.take().filter((line) => line.endsWith('is let go') || line.startsWith('END'))),
];

describe('a follower with a stalled disk that still answers pings', () => {
  test('is disconnected after syncLimit ticks', () => {
    const talk = serving().propose('1:1').durable('1:1').ack(2, '1:1');
    expect(gone(answered(talk, SYNC_LIMIT_HALF_TICKS + 1, [2, 3]))).toEqual([]);
    expect(gone(answered(talk, 1, [2, 3]))).toEqual(['> 3 is let go']);
    expect(talk.machine.serving).toBe(true);
  });

  test('stays connected if it is only slow and makes progress', () => {
    const talk = serving();
    for (let i = 1; i <= 8; i++) {
      talk.propose(`1:${i}`).durable(`1:${i}`).ack(2, `1:${i}`);
      if (i > 1) talk.ack(3, `1:${i - 1}`);
      answered(talk, SYNC_LIMIT_HALF_TICKS - 2, [2, 3]);
    }
    expect(gone(talk)).toEqual([]);
  });

  test('does not have to acknowledge proposals from before it was synced', () => {
    const talk = serving().gone(3).propose('1:1').durable('1:1').ack(2, '1:1');
    talk.info(3, 1).ackEpoch(3, 1, '1:0').done().ack(3, '1:0');
    expect(gone(answered(talk, 4 * SYNC_LIMIT_HALF_TICKS, [2, 3]))).toEqual([]);
  });
});

test('a learner whose ping replies lag by more than syncLimit is disconnected', () => {
  const talk = serving().info(4, 0, true).ackEpoch(4, 0, '0:0').done().ack(4, '1:0');
  talk.take();
  answered(talk, 6, [2, 3]);
  // The learner now answers once per ping, but with a lag of six half ticks, and later eleven.
  expect(gone(answered(talk, 4 * SYNC_LIMIT_HALF_TICKS, [2, 3, 4]))).toEqual([]);
  answered(talk, 5, [2, 3]);
  expect(gone(answered(talk, 1, [2, 3, 4]))).toEqual(['> 4 is let go']);
});

describe('a leader with a stalled disk', () => {
  test('steps down when the other servers form a quorum that has the proposal', () => {
    const talk = serving().propose('1:1').ack(2, '1:1').ack(3, '1:1');
    expect(gone(answered(talk, SYNC_LIMIT_HALF_TICKS + 1, [2, 3]))).toEqual([]);
    expect(gone(answered(talk, 1, [2, 3]))).toEqual([
      'END this server’s disk did not take in for 5 ticks what the others have',
    ]);
  });

  test('keeps leading if the others have no quorum without it, or if it makes progress', () => {
    const alone = serving().gone(3).propose('1:1').ack(2, '1:1');
    expect(gone(answered(alone, 4 * SYNC_LIMIT_HALF_TICKS, [2]))).toEqual([]);
    const slow = serving();
    for (let i = 1; i <= 8; i++) {
      slow.propose(`1:${i}`).ack(2, `1:${i}`).ack(3, `1:${i}`);
      if (i > 1) slow.durable(`1:${i - 1}`);
      answered(slow, SYNC_LIMIT_HALF_TICKS - 2, [2, 3]);
    }
    expect(gone(slow)).toEqual([]);
  });
});

describe('a premature acknowledgement', () => {
  test('closes only the learner\'s connection if no epoch is agreed yet', () => {
    expect(gone(new LeaderTalk().info(2).gone(2).info(4, 0, true).ack(4, '1:0'))).toEqual(['> 4 is let go']);
    expect(gone(new LeaderTalk().info(2).ack(2, '1:0'))).toEqual(['> 2 is let go']);
  });

  test('does not count for a transaction before the learner\'s sync has started', () => {
    const talk = serving().gone(3).gone(2).propose('1:1').durable('1:1');
    talk.info(3, 1).ack(3, '1:1');
    const lines = talk.take();
    expect(lines.at(-1)).toBe('> 3 is let go');
    expect(lines).not.toContain('apply 1:1');
  });
});
