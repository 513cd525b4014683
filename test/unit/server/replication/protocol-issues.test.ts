/**
 * Tests each ambiguity that Apache found by model checking the ZAB protocol
 * (zookeeper-specifications/protocol-spec/issues.md).
 */

import { describe, expect, test } from 'vitest';
import { LeaderTestDriver, LearnerTestDriver, leaderMessageBuilders } from './replication-drivers.ts';

/**
 * Creates a leader in epoch 1 that has a quorum with server 2 and has committed zxid 1:1 (epoch:counter). Server 3 is
 * still joining, and has not yet acknowledged NEWLEADER.
 */
function createLeaderWithLateJoiner(): LeaderTestDriver {
  const driver = new LeaderTestDriver();
  driver.info(2).completeDiskTask().ackEpoch(2, 0, '0:0').ack(2, '1:0').completeDiskTask();
  driver.propose('1:1').durable('1:1').ack(2, '1:1');
  driver.info(3).ackEpoch(3, 0, '0:0').completeDiskTask().takeLines();
  return driver;
}

describe('issue 1: a new proposal', () => {
  test('is sent and committed to a learner that has not yet acknowledged NEWLEADER', () => {
    expect(createLeaderWithLateJoiner().propose('1:2').ack(3, '1:0').durable('1:2').ack(2, '1:2').takeLines()).toEqual([
      'ask: 1:2',
      'disk: log 1:2',
      '> 2 PROPOSAL 1:2',
      '> 3 PROPOSAL 1:2',
      '< 3 ACK 1:0',
      '> 3 UPTODATE',
      'disk: has 1:2',
      '< 2 ACK 1:2',
      '> 2 COMMIT 1:2',
      '> 3 COMMIT 1:2',
      'apply 1:2',
    ]);
  });

  test('is logged by the learner before it serves, and applied on commit', () => {
    const driver = new LearnerTestDriver();
    driver
      .receive(leaderMessageBuilders.leaderInfo(1))
      .completeDiskTask()
      .receive(leaderMessageBuilders.diff('1:1'))
      .receiveCommitted('1:1')
      .receive(leaderMessageBuilders.newLeader(1))
      .takeLines();
    expect(
      driver
        .receive(leaderMessageBuilders.proposal('1:2'))
        .durable('1:2')
        .completeDiskTask()
        .receive(leaderMessageBuilders.upToDate(), leaderMessageBuilders.commit('1:2'))
        .takeLines(),
    ).toEqual([
      '< PROPOSAL 1:2',
      'disk: log 1:2',
      'disk: has 1:2',
      'apply 1:1',
      'disk: done',
      '> ACK 1:0',
      '> ACK 1:1',
      '> ACK 1:2',
      '< UPTODATE',
      '> ACK 1:0',
      'SERVE epoch 1',
      '< COMMIT 1:2',
      'apply 1:2',
    ]);
  });
});

describe('issue 2: a proposal that a learner received during its sync', () => {
  test('is not sent again by the broadcast', () => {
    const driver = new LeaderTestDriver();
    driver.info(2).completeDiskTask().ackEpoch(2, 0, '0:0').ack(2, '1:0').completeDiskTask();
    driver.propose('1:1').info(3).takeLines();
    expect(
      driver
        .ackEpoch(3, 0, '0:0')
        .completeDiskTask()
        .propose('1:2')
        .takeLines()
        .filter((line) => line.startsWith('> 3')),
    ).toEqual(['> 3 SNAP 1:0', '> 3 PROPOSAL 1:1', '> 3 NEWLEADER epoch 1', '> 3 PROPOSAL 1:2']);
  });
});

describe('issue 3: a transaction committed before a learner acknowledges NEWLEADER', () => {
  test('is committed to that learner before UPTODATE, so that later commits stay in order', () => {
    const driver = createLeaderWithLateJoiner().propose('1:2').durable('1:2').ack(2, '1:2').ack(3, '1:0').ack(3, '1:2');
    expect(
      driver
        .propose('1:3')
        .durable('1:3')
        .ack(2, '1:3')
        .takeLines()
        .filter((line) => line.includes(' 3 ')),
    ).toEqual([
      '> 3 PROPOSAL 1:2',
      '> 3 COMMIT 1:2',
      '< 3 ACK 1:0',
      '> 3 UPTODATE',
      '< 3 ACK 1:2',
      '> 3 PROPOSAL 1:3',
      '> 3 COMMIT 1:3',
    ]);
  });
});
