/** Tests the learner state machine, as server 2, through message transcripts. */

import { describe, expect, test } from 'vitest';
import { LearnerTestDriver, leaderMessageBuilders } from './replication-drivers.ts';

/** Creates a learner that serves epoch 1 under a new leader. */
function createServingLearner(observer = false): LearnerTestDriver {
  const learner = new LearnerTestDriver({ observer });
  learner
    .receive(leaderMessageBuilders.leaderInfo(1))
    .completeDiskTask()
    .receive(leaderMessageBuilders.diff('0:0'), leaderMessageBuilders.newLeader(1))
    .completeDiskTask()
    .receive(leaderMessageBuilders.upToDate());
  learner.takeLines();
  return learner;
}

describe('a learner that joins an epoch', () => {
  test('completes the handshake with an empty history', () => {
    expect(
      new LearnerTestDriver()
        .receive(leaderMessageBuilders.leaderInfo(1))
        .completeDiskTask()
        .receive(leaderMessageBuilders.diff('0:0'), leaderMessageBuilders.newLeader(1))
        .completeDiskTask()
        .receive(leaderMessageBuilders.upToDate())
        .takeLines(),
    ).toEqual([
      '> FOLLOWERINFO accepted 0',
      '< LEADERINFO epoch 1',
      'disk: write acceptedEpoch 1',
      'disk: done',
      '> ACKEPOCH epoch 0 at 0:0',
      '< DIFF 0:0',
      '< NEWLEADER epoch 1',
      'disk: all of it, then currentEpoch 1',
      'disk: done',
      '> ACK 1:0',
      '< UPTODATE',
      '> ACK 1:0',
      'SERVE epoch 1',
    ]);
  });

  test('rejects an epoch below its acceptedEpoch', () => {
    expect(
      new LearnerTestDriver({ acceptedEpoch: 4, currentEpoch: 3, lastZxid: '3:1' })
        .receive(leaderMessageBuilders.leaderInfo(3))
        .takeLines(),
    ).toEqual([
      '> FOLLOWERINFO accepted 4',
      '< LEADERINFO epoch 3',
      'END the leader’s epoch, 3, is less than the accepted epoch, 4',
    ]);
  });

  test('replies with epoch -1 to an epoch that it has already accepted', () => {
    expect(
      new LearnerTestDriver({ acceptedEpoch: 4, currentEpoch: 3, lastZxid: '3:1' })
        .receive(leaderMessageBuilders.leaderInfo(4))
        .takeLines(),
    ).toEqual(['> FOLLOWERINFO accepted 4', '< LEADERINFO epoch 4', '> ACKEPOCH epoch -1 at 3:1']);
  });

  test('requests a snapshot with the reserved zxid, but only when its ACKEPOCH does not count as a vote', () => {
    expect(
      new LearnerTestDriver({ acceptedEpoch: 4, currentEpoch: 3, lastZxid: '3:1', wantsTree: true })
        .receive(leaderMessageBuilders.leaderInfo(4))
        .takeLines(),
    ).toEqual(['> FOLLOWERINFO accepted 4', '< LEADERINFO epoch 4', '> ACKEPOCH epoch -1 at 0:4294967295']);
    expect(
      new LearnerTestDriver({ acceptedEpoch: 4, currentEpoch: 3, lastZxid: '3:1', wantsTree: true })
        .receive(leaderMessageBuilders.leaderInfo(5))
        .completeDiskTask()
        .takeLines()
        .at(-1),
    ).toBe('> ACKEPOCH epoch 3 at 3:1');
  });

  test('logs and applies a DIFF, and acknowledges it as a whole', () => {
    const learner = new LearnerTestDriver({ acceptedEpoch: 2, currentEpoch: 2, lastZxid: '2:1' });
    learner.receive(leaderMessageBuilders.leaderInfo(3)).completeDiskTask().takeLines();
    expect(
      learner
        .receive(leaderMessageBuilders.diff('2:2'))
        .receiveCommitted('2:2')
        .receive(leaderMessageBuilders.newLeader(3))
        .durable('2:2')
        .completeDiskTask()
        .takeLines(),
    ).toEqual([
      '< DIFF 2:2',
      '< PROPOSAL 2:2',
      'disk: log 2:2',
      '< COMMIT 2:2',
      '< NEWLEADER epoch 3',
      'disk: all of it, then currentEpoch 3',
      'disk: has 2:2',
      'apply 2:2',
      'disk: done',
      '> ACK 3:0',
    ]);
  });

  test('buffers messages after TRUNC until the log is truncated', () => {
    const learner = new LearnerTestDriver({ acceptedEpoch: 2, currentEpoch: 2, lastZxid: '2:4' });
    learner.receive(leaderMessageBuilders.leaderInfo(3)).completeDiskTask().takeLines();
    expect(
      learner
        .receive(leaderMessageBuilders.trunc('2:2'))
        .receiveCommitted('3:1')
        .receive(leaderMessageBuilders.newLeader(3))
        .completeDiskTask()
        .durable('3:1')
        .completeDiskTask()
        .takeLines(),
    ).toEqual([
      '< TRUNC 2:2',
      'disk: cut after 2:2',
      '< PROPOSAL 3:1',
      '< COMMIT 3:1',
      '< NEWLEADER epoch 3',
      'disk: done',
      'disk: log 3:1',
      'disk: all of it, then currentEpoch 3',
      'disk: has 3:1',
      'apply 3:1',
      'disk: done',
      '> ACK 3:0',
      '> ACK 3:1',
    ]);
  });

  test('replaces its whole state on SNAP', () => {
    const learner = new LearnerTestDriver({ acceptedEpoch: 2, currentEpoch: 2, lastZxid: '2:4' });
    learner.receive(leaderMessageBuilders.leaderInfo(9)).completeDiskTask().takeLines();
    expect(
      learner
        .receive(
          leaderMessageBuilders.snap('8:5'),
          leaderMessageBuilders.proposal('8:6'),
          leaderMessageBuilders.commit('8:6'),
          leaderMessageBuilders.newLeader(9),
        )
        .completeDiskTask()
        .durable('8:6')
        .completeDiskTask()
        .takeLines(),
    ).toEqual([
      '< SNAP 8:5',
      'disk: install the tree of 8:5',
      '< PROPOSAL 8:6',
      '< COMMIT 8:6',
      '< NEWLEADER epoch 9',
      'disk: done',
      'disk: log 8:6',
      'disk: all of it, then currentEpoch 9',
      'disk: has 8:6',
      'apply 8:6',
      'disk: done',
      '> ACK 9:0',
    ]);
  });

  test('acknowledges outstanding proposals individually, after NEWLEADER', () => {
    const learner = new LearnerTestDriver({ acceptedEpoch: 1, currentEpoch: 1, lastZxid: '1:1' });
    learner.receive(leaderMessageBuilders.leaderInfo(2)).completeDiskTask().takeLines();
    expect(
      learner
        .receive(
          leaderMessageBuilders.diff('1:1'),
          leaderMessageBuilders.proposal('2:1'),
          leaderMessageBuilders.newLeader(2),
        )
        .durable('2:1')
        .completeDiskTask()
        .receive(leaderMessageBuilders.upToDate(), leaderMessageBuilders.commit('2:1'))
        .takeLines(),
    ).toEqual([
      '< DIFF 1:1',
      '< PROPOSAL 2:1',
      'disk: log 2:1',
      '< NEWLEADER epoch 2',
      'disk: all of it, then currentEpoch 2',
      'disk: has 2:1',
      'disk: done',
      '> ACK 2:0',
      '> ACK 2:1',
      '< UPTODATE',
      '> ACK 2:0',
      'SERVE epoch 2',
      '< COMMIT 2:1',
      'apply 2:1',
    ]);
  });

  test('logs and acknowledges proposals between NEWLEADER and UPTODATE', () => {
    const learner = new LearnerTestDriver();
    learner
      .receive(leaderMessageBuilders.leaderInfo(1))
      .completeDiskTask()
      .receive(leaderMessageBuilders.diff('0:0'), leaderMessageBuilders.newLeader(1))
      .takeLines();
    expect(
      learner
        .receive(leaderMessageBuilders.proposal('1:1'))
        .completeDiskTask()
        .durable('1:1')
        .receive(leaderMessageBuilders.commit('1:1'), leaderMessageBuilders.upToDate())
        .takeLines(),
    ).toEqual([
      '< PROPOSAL 1:1',
      'disk: log 1:1',
      'disk: done',
      '> ACK 1:0',
      'disk: has 1:1',
      '> ACK 1:1',
      '< COMMIT 1:1',
      'apply 1:1',
      '< UPTODATE',
      '> ACK 1:0',
      'SERVE epoch 1',
    ]);
  });

  test('leaves a silent leader after initLimit', () => {
    expect(new LearnerTestDriver().ticks(21).takeLines()).toEqual([
      '> FOLLOWERINFO accepted 0',
      'END no message from the leader for 10 ticks',
    ]);
  });

  test('leaves on an out-of-order message', () => {
    expect(new LearnerTestDriver().receive(leaderMessageBuilders.proposal('1:1')).takeLines()).toEqual([
      '> FOLLOWERINFO accepted 0',
      '< PROPOSAL 1:1',
      'END received proposal before DIFF, TRUNC or SNAP',
    ]);
    expect(
      new LearnerTestDriver()
        .receive(leaderMessageBuilders.leaderInfo(1))
        .completeDiskTask()
        .receive(leaderMessageBuilders.diff('0:0'), leaderMessageBuilders.newLeader(2))
        .takeLines()
        .slice(-1),
    ).toEqual(['END unexpected NEWLEADER for epoch 2']);
    expect(
      new LearnerTestDriver()
        .receive(leaderMessageBuilders.leaderInfo(1))
        .completeDiskTask()
        .receive(leaderMessageBuilders.diff('0:0'), leaderMessageBuilders.upToDate())
        .takeLines()
        .slice(-1),
    ).toEqual(['END unexpected UPTODATE']);
  });
});

describe('a learner that receives transactions', () => {
  test('acknowledges them when logged, and applies them when committed', () => {
    expect(
      createServingLearner()
        .receive(leaderMessageBuilders.proposal('1:1'), leaderMessageBuilders.proposal('1:2'))
        .durable('1:2')
        .receive(leaderMessageBuilders.commit('1:1'), leaderMessageBuilders.commit('1:2'))
        .takeLines(),
    ).toEqual([
      '< PROPOSAL 1:1',
      'disk: log 1:1',
      '< PROPOSAL 1:2',
      'disk: log 1:2',
      'disk: has 1:2',
      '> ACK 1:1',
      '> ACK 1:2',
      '< COMMIT 1:1',
      'apply 1:1',
      '< COMMIT 1:2',
      'apply 1:2',
    ]);
  });

  test('delays applying a commit until its own disk has logged the transaction', () => {
    expect(
      createServingLearner()
        .receive(
          leaderMessageBuilders.proposal('1:1'),
          leaderMessageBuilders.commit('1:1'),
          leaderMessageBuilders.sync(),
        )
        .durable('1:1')
        .takeLines(),
    ).toEqual([
      '< PROPOSAL 1:1',
      'disk: log 1:1',
      '< COMMIT 1:1',
      '< SYNC',
      'disk: has 1:1',
      '> ACK 1:1',
      'apply 1:1',
      'answer sync',
    ]);
  });

  test('applies INFORM without acknowledging it if it is an observer', () => {
    expect(createServingLearner(true).receive(leaderMessageBuilders.inform('1:1')).durable('1:1').takeLines()).toEqual([
      '< INFORM 1:1',
      'disk: log 1:1',
      'disk: has 1:1',
      'apply 1:1',
    ]);
  });

  test('leaves on a gap in the proposals or commits', () => {
    expect(createServingLearner().receive(leaderMessageBuilders.proposal('1:2')).takeLines()).toEqual([
      '< PROPOSAL 1:2',
      'END the leader proposed 1:2 after 0:0, so transactions are missing',
    ]);
    expect(
      createServingLearner()
        .receive(
          leaderMessageBuilders.proposal('1:1'),
          leaderMessageBuilders.proposal('1:2'),
          leaderMessageBuilders.commit('1:2'),
        )
        .takeLines()
        .slice(-1),
    ).toEqual(['END the leader committed 1:2, which is not the next pending transaction']);
  });

  test('answers a ping with the sessions that were touched', () => {
    expect(createServingLearner().receive(leaderMessageBuilders.ping('1:0')).takeLines()).toEqual([
      '< PING 1:0',
      '> PING 1:0 sessions 7',
    ]);
  });

  test('does not answer a ping before it acknowledges NEWLEADER, because the leader expects that ACK next', () => {
    const learner = new LearnerTestDriver();
    learner.receive(leaderMessageBuilders.leaderInfo(1)).completeDiskTask().takeLines();
    expect(
      learner
        .receive(
          leaderMessageBuilders.diff('0:0'),
          leaderMessageBuilders.ping('1:0'),
          leaderMessageBuilders.newLeader(1),
          leaderMessageBuilders.ping('1:0'),
        )
        .completeDiskTask()
        .takeLines(),
    ).toEqual([
      '< DIFF 0:0',
      '< PING 1:0',
      '< NEWLEADER epoch 1',
      'disk: all of it, then currentEpoch 1',
      '< PING 1:0',
      'disk: done',
      '> ACK 1:0',
    ]);
  });

  test('ignores proposals and commits that the leader’s snapshot already contains', () => {
    const learner = new LearnerTestDriver();
    learner
      .receive(leaderMessageBuilders.leaderInfo(1))
      .completeDiskTask()
      .receive(leaderMessageBuilders.snap('1:5'))
      .completeDiskTask()
      .takeLines();
    expect(
      learner
        .receive(
          leaderMessageBuilders.proposal('1:4'),
          leaderMessageBuilders.proposal('1:5'),
          leaderMessageBuilders.commit('1:4'),
          leaderMessageBuilders.commit('1:5'),
          leaderMessageBuilders.proposal('1:6'),
        )
        .takeLines(),
    ).toEqual(['< PROPOSAL 1:4', '< PROPOSAL 1:5', '< COMMIT 1:4', '< COMMIT 1:5', '< PROPOSAL 1:6', 'disk: log 1:6']);
  });

  test('leaves a silent leader after syncLimit', () => {
    expect(createServingLearner().ticks(11).takeLines()).toEqual(['END no message from the leader for 5 ticks']);
  });

  test('leaves when its own disk stalls, but not when the disk is only slow', () => {
    const learner = createServingLearner().receive(
      leaderMessageBuilders.proposal('1:1'),
      leaderMessageBuilders.commit('1:1'),
      leaderMessageBuilders.proposal('1:2'),
    );
    for (let i = 0; i < 11; i++) learner.receive(leaderMessageBuilders.ping('1:2')).ticks(1);
    expect(learner.machine.serving).toBe(true);
    learner.receive(leaderMessageBuilders.ping('1:2')).ticks(1);
    expect(learner.takeLines().at(-1)).toBe(
      'END this server’s transaction log has lagged behind the leader for 5 ticks',
    );
    const slow = createServingLearner();
    for (let i = 1; i <= 8; i++) {
      slow.receive(leaderMessageBuilders.proposal(`1:${i}`));
      if (i > 1) slow.durable(`1:${i - 1}`);
      for (let half = 0; half < 8; half++) slow.receive(leaderMessageBuilders.ping('1:0')).ticks(1);
    }
    expect(slow.machine.serving).toBe(true);
  });
});
