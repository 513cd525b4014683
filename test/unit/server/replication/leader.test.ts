/** Tests the leader state machine through message transcripts. Server 1 leads, 2 and 3 follow, and 4 observes. */

import { describe, expect, test } from 'vitest';
import { parseZxidFromEpochAndCounter } from './transcript-format.ts';
import { LeaderTestDriver, createNoopTxns } from './replication-drivers.ts';

/** Creates a leader that serves epoch 1 with server 2 and has no transactions yet. */
function createServingLeader(): LeaderTestDriver {
  const leader = new LeaderTestDriver();
  leader.info(2).completeDiskTask().ackEpoch(2, 0, '0:0').ack(2, '1:0').completeDiskTask();
  leader.takeLines();
  return leader;
}

/** Creates a leader that has committed these transactions and serves epoch 3 with server 2. */
function createLeaderWithHistory(...zxids: string[]): LeaderTestDriver {
  const leader = new LeaderTestDriver({ committed: createNoopTxns(...zxids), acceptedEpoch: 2, currentEpoch: 2 });
  leader
    .info(2, 2)
    .completeDiskTask()
    .ackEpoch(2, 2, zxids.at(-1) as string)
    .ack(2, '3:0')
    .completeDiskTask();
  leader.takeLines();
  return leader;
}

describe('a leader that starts an epoch', () => {
  test('persists acceptedEpoch before LEADERINFO, and serves only when a quorum has the history', () => {
    expect(
      new LeaderTestDriver()
        .info(2)
        .completeDiskTask()
        .ackEpoch(2, 0, '0:0')
        .ack(2, '1:0')
        .completeDiskTask()
        .takeLines(),
    ).toEqual([
      '< 2 FOLLOWERINFO accepted 0',
      'disk: write acceptedEpoch 1',
      'disk: done',
      '> 2 LEADERINFO epoch 1',
      '< 2 ACKEPOCH epoch 0 at 0:0',
      'disk: all of it, then currentEpoch 1',
      '> 2 DIFF 0:0',
      '> 2 NEWLEADER epoch 1',
      '< 2 ACK 1:0',
      'disk: done',
      '> 2 UPTODATE',
      'SERVE epoch 1',
    ]);
  });

  test("also serves when the learner's ACK arrives after its own disk write", () => {
    expect(
      new LeaderTestDriver()
        .info(2)
        .completeDiskTask()
        .ackEpoch(2, 0, '0:0')
        .completeDiskTask()
        .ack(2, '1:0')
        .takeLines(),
    ).toEqual([
      '< 2 FOLLOWERINFO accepted 0',
      'disk: write acceptedEpoch 1',
      'disk: done',
      '> 2 LEADERINFO epoch 1',
      '< 2 ACKEPOCH epoch 0 at 0:0',
      'disk: all of it, then currentEpoch 1',
      '> 2 DIFF 0:0',
      '> 2 NEWLEADER epoch 1',
      'disk: done',
      '< 2 ACK 1:0',
      '> 2 UPTODATE',
      'SERVE epoch 1',
    ]);
  });

  test('picks an epoch above every acceptedEpoch in the quorum', () => {
    expect(
      new LeaderTestDriver({ acceptedEpoch: 3, currentEpoch: 2, lastZxid: '2:9' })
        .info(2, 7)
        .completeDiskTask()
        .takeLines(),
    ).toEqual(['< 2 FOLLOWERINFO accepted 7', 'disk: write acceptedEpoch 8', 'disk: done', '> 2 LEADERINFO epoch 8']);
  });

  test("adopts a voter's higher acceptedEpoch and steps down, so that the voter can join the next epoch", () => {
    const leader = createServingLeader();
    expect(leader.info(3, 4).completeDiskTask().takeLines()).toEqual([
      '< 3 FOLLOWERINFO accepted 4',
      'disk: write acceptedEpoch 4',
      'disk: done',
      'END a voting member has already accepted epoch 4 and cannot follow epoch 1',
    ]);
  });

  test('keeps leading when an observer has a higher acceptedEpoch', () => {
    expect(createServingLeader().info(4, 4, true).takeLines()).toEqual([
      '< 4 OBSERVERINFO accepted 4',
      '> 4 LEADERINFO epoch 1',
    ]);
  });

  test('does not count an observer or a repeated ACKEPOCH towards the quorum', () => {
    expect(
      new LeaderTestDriver()
        .info(4, 0, true)
        .info(2)
        .completeDiskTask()
        .ackEpoch(4, 0, '0:0')
        .ackEpoch(2, -1, '0:0')
        .takeLines(),
    ).toEqual([
      '< 4 OBSERVERINFO accepted 0',
      '< 2 FOLLOWERINFO accepted 0',
      'disk: write acceptedEpoch 1',
      'disk: done',
      '> 4 LEADERINFO epoch 1',
      '> 2 LEADERINFO epoch 1',
      '< 4 ACKEPOCH epoch 0 at 0:0',
      '< 2 ACKEPOCH epoch -1 at 0:0',
    ]);
  });

  test('disconnects a learner that is ahead of it', () => {
    expect(
      new LeaderTestDriver({ lastZxid: '1:5', currentEpoch: 1, acceptedEpoch: 1 })
        .info(2, 1)
        .completeDiskTask()
        .ackEpoch(2, 1, '1:6')
        .takeLines(),
    ).toEqual([
      '< 2 FOLLOWERINFO accepted 1',
      'disk: write acceptedEpoch 2',
      'disk: done',
      '> 2 LEADERINFO epoch 2',
      '< 2 ACKEPOCH epoch 1 at 1:6',
      '> 2 is let go',
    ]);
    expect(
      new LeaderTestDriver({ lastZxid: '1:5', currentEpoch: 1, acceptedEpoch: 1 })
        .info(2, 1)
        .completeDiskTask()
        .ackEpoch(2, 2, '1:2')
        .takeLines(),
    ).toEqual([
      '< 2 FOLLOWERINFO accepted 1',
      'disk: write acceptedEpoch 2',
      'disk: done',
      '> 2 LEADERINFO epoch 2',
      '< 2 ACKEPOCH epoch 2 at 1:2',
      '> 2 is let go',
    ]);
  });

  test('gives up after initLimit without a quorum', () => {
    expect(new LeaderTestDriver().info(4, 0, true).ticks(21).takeLines()).toEqual([
      '< 4 OBSERVERINFO accepted 0',
      'END no quorum formed within 10 ticks',
    ]);
  });

  test('disconnects a learner with a later configuration', () => {
    expect(
      new LeaderTestDriver()
        .receive(2, { kind: 'info', sid: 2n, observer: false, acceptedEpoch: 0, configVersion: 1n })
        .takeLines(),
    ).toEqual(['< 2 FOLLOWERINFO accepted 0', '> 2 is let go']);
  });
});

describe('learner synchronization', () => {
  const join = (leader: LeaderTestDriver, lastZxid: string): string[] =>
    leader.info(3, 2).ackEpoch(3, 2, lastZxid).takeLines().slice(2);

  test('sends an empty DIFF to a learner that is up to date', () => {
    expect(join(createLeaderWithHistory('2:1', '2:2'), '2:2')).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:2',
      '> 3 DIFF 2:2',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends a DIFF with the missing transactions', () => {
    expect(join(createLeaderWithHistory('2:1', '2:2', '2:3'), '2:1')).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:1',
      '> 3 DIFF 2:3',
      '> 3 PROPOSAL 2:2',
      '> 3 COMMIT 2:2',
      '> 3 PROPOSAL 2:3',
      '> 3 COMMIT 2:3',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends SNAP for the reserved zxid, whether or not the leader’s log reaches back that far', () => {
    const handshake = [
      '< 3 FOLLOWERINFO accepted 3',
      '> 3 LEADERINFO epoch 3',
      '< 3 ACKEPOCH epoch -1 at 0:4294967295',
    ];
    const leader = createLeaderWithHistory('2:1', '2:2').info(3, 3).ackEpoch(3, -1, '0:4294967295');
    expect(leader.completeDiskTask(createNoopTxns('0:7', '1:1', '2:1')).takeLines()).toEqual([
      ...handshake,
      'disk: read the log from 0:4294967295 for 3',
      'disk: done',
      '> 3 SNAP 3:0',
      '> 3 NEWLEADER epoch 3',
    ]);
    expect(createLeaderWithHistory('0:7', '2:1').info(3, 3).ackEpoch(3, -1, '0:4294967295').takeLines()).toEqual([
      ...handshake,
      '> 3 SNAP 3:0',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends TRUNC to a learner with uncommitted transactions', () => {
    const leader = new LeaderTestDriver({ committed: createNoopTxns('2:1', '2:2'), acceptedEpoch: 2, currentEpoch: 2 });
    leader.info(2, 2).info(3, 2).completeDiskTask().takeLines();
    expect(leader.ackEpoch(2, 2, '2:2').ackEpoch(3, 1, '2:4').takeLines()).toEqual([
      '< 2 ACKEPOCH epoch 2 at 2:2',
      'disk: all of it, then currentEpoch 3',
      '> 2 DIFF 2:2',
      '> 2 NEWLEADER epoch 3',
      '< 3 ACKEPOCH epoch 1 at 2:4',
      '> 3 TRUNC 2:2',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends TRUNC and then later commits to a learner whose log has diverged', () => {
    expect(join(createLeaderWithHistory('2:1', '2:2', '2:5'), '2:4')).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:4',
      '> 3 TRUNC 2:2',
      '> 3 PROPOSAL 2:5',
      '> 3 COMMIT 2:5',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends outstanding proposals after TRUNC', () => {
    const leader = createLeaderWithHistory('2:1', '2:2').propose('3:1');
    leader.takeLines();
    expect(join(leader, '2:3')).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:3',
      '> 3 TRUNC 2:2',
      '> 3 PROPOSAL 3:1',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends SNAP instead of a TRUNC across epochs', () => {
    const leader = createLeaderWithHistory('1:1', '1:2').propose('3:1').durable('3:1').ack(2, '3:1');
    leader.takeLines();
    expect(join(leader, '2:1')).toEqual(['< 3 ACKEPOCH epoch 2 at 2:1', '> 3 SNAP 3:1', '> 3 NEWLEADER epoch 3']);
  });

  test('sends a late learner the committed history and then the outstanding proposals', () => {
    const leader = createLeaderWithHistory('2:1').propose('3:1').propose('3:2').durable('3:2').ack(2, '3:1');
    leader.takeLines();
    expect(join(leader, '2:1')).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:1',
      '> 3 DIFF 3:1',
      '> 3 PROPOSAL 3:1',
      '> 3 COMMIT 3:1',
      '> 3 PROPOSAL 3:2',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends SNAP when the log on disk does not reach back far enough', () => {
    expect(
      createLeaderWithHistory('2:8', '2:9').info(3, 2).ackEpoch(3, 2, '2:1').completeDiskTask().takeLines().slice(2),
    ).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:1',
      'disk: read the log from 2:1 for 3',
      'disk: done',
      '> 3 SNAP 3:0',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends a DIFF from disk when the in-memory log does not reach back far enough', () => {
    expect(
      createLeaderWithHistory('2:3', '2:4')
        .info(3, 2)
        .ackEpoch(3, 2, '2:1')
        .completeDiskTask(createNoopTxns('2:1', '2:2', '2:3', '2:4'))
        .takeLines()
        .slice(2),
    ).toEqual([
      '< 3 ACKEPOCH epoch 2 at 2:1',
      'disk: read the log from 2:1 for 3',
      'disk: done',
      '> 3 DIFF 2:4',
      '> 3 PROPOSAL 2:2',
      '> 3 COMMIT 2:2',
      '> 3 PROPOSAL 2:3',
      '> 3 COMMIT 2:3',
      '> 3 PROPOSAL 2:4',
      '> 3 COMMIT 2:4',
      '> 3 NEWLEADER epoch 3',
    ]);
  });

  test('sends an observer only committed transactions', () => {
    const leader = createLeaderWithHistory('2:1').propose('3:1').durable('3:1').ack(2, '3:1').propose('3:2');
    leader.takeLines();
    expect(
      leader.info(4, 0, true).ackEpoch(4, 0, '2:1').ack(4, '3:0').durable('3:2').ack(2, '3:2').takeLines(),
    ).toEqual([
      '< 4 OBSERVERINFO accepted 0',
      '> 4 LEADERINFO epoch 3',
      '< 4 ACKEPOCH epoch 0 at 2:1',
      '> 4 DIFF 3:1',
      '> 4 PROPOSAL 3:1',
      '> 4 COMMIT 3:1',
      '> 4 NEWLEADER epoch 3',
      '< 4 ACK 3:0',
      '> 4 UPTODATE',
      'disk: has 3:2',
      '< 2 ACK 3:2',
      '> 2 COMMIT 3:2',
      '> 4 INFORM 3:2',
      'apply 3:2',
    ]);
  });

  test('turns away an observer, but never a voter, while too many syncs of the same type are running', () => {
    const leader = new LeaderTestDriver({
      acceptedEpoch: 2,
      currentEpoch: 2,
      committed: createNoopTxns('2:1'),
      syncsMax: { snap: 1, diff: 1 },
    });
    leader.info(2, 2).completeDiskTask().ackEpoch(2, 2, '2:1').ack(2, '3:0').completeDiskTask();
    leader.info(4, 0, true).ackEpoch(4, 0, '2:1');
    leader.takeLines();
    expect(leader.info(5, 0, true).ackEpoch(5, 0, '2:1').takeLines()).toEqual([
      '< 5 OBSERVERINFO accepted 0',
      '> 5 LEADERINFO epoch 3',
      '< 5 ACKEPOCH epoch 0 at 2:1',
      '> 5 is let go',
    ]);
    // SNAP syncs are limited separately from DIFF syncs.
    expect(leader.info(6, 0, true).ackEpoch(6, 1, '1:9').completeDiskTask().takeLines()).toContain('> 6 SNAP 3:0');
    expect(leader.info(3, 2).ackEpoch(3, 2, '2:1').takeLines()).toContain('> 3 NEWLEADER epoch 3');
    leader.ack(4, '3:0').ack(3, '3:0');
    expect(leader.info(5, 0, true).ackEpoch(5, 0, '2:1').takeLines()).toContain('> 5 NEWLEADER epoch 3');
  });

  test('treats a reconnecting learner as new and closes its old connection', () => {
    expect(
      createServingLeader()
        .receive(22, { kind: 'info', sid: 2n, observer: false, acceptedEpoch: 1, configVersion: 0n })
        .takeLines(),
    ).toEqual(['< 22 FOLLOWERINFO accepted 1', '> 22 LEADERINFO epoch 1', '> 2 is let go']);
  });
});

describe('transactions', () => {
  test('are proposed immediately, and committed when the leader and a quorum have logged them', () => {
    expect(createServingLeader().propose('1:1').ack(2, '1:1').durable('1:1').takeLines()).toEqual([
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      '< 2 ACK 1:1',
      'disk: has 1:1',
      '> 2 COMMIT 1:1',
      'apply 1:1',
    ]);
  });

  test('are committed in order, even if one ACK covers several', () => {
    expect(createServingLeader().propose('1:1').propose('1:2').durable('1:2').ack(2, '1:2').takeLines()).toEqual([
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      'ask: 1:2',
      'disk: log 1:2',
      '> 2 PROPOSAL 1:2',
      'disk: has 1:2',
      '< 2 ACK 1:2',
      '> 2 COMMIT 1:1',
      '> 2 COMMIT 1:2',
      'apply 1:1',
      'apply 1:2',
    ]);
  });

  test('are not committed by an observer’s ACK', () => {
    const leader = createServingLeader();
    leader.info(4, 0, true).ackEpoch(4, 0, '0:0').completeDiskTask().ack(4, '1:0').takeLines();
    expect(leader.propose('1:1').durable('1:1').ack(4, '1:1').takeLines()).toEqual([
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      'disk: has 1:1',
      '< 4 ACK 1:1',
    ]);
  });

  test('are not committed by the ACK of a learner that has since disconnected', () => {
    expect(createServingLeader().propose('1:1').ack(2, '1:1').disconnect(2).durable('1:1').takeLines()).toEqual([
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      '< 2 ACK 1:1',
      '< 2 is gone',
      'disk: has 1:1',
    ]);
  });

  test('delay a sync only if they were proposed before it', () => {
    expect(
      createServingLeader().sync().propose('1:1').sync().propose('1:2').durable('1:2').ack(2, '1:2').takeLines(),
    ).toEqual([
      'ask: sync',
      'answer sync',
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      'ask: sync',
      'ask: 1:2',
      'disk: log 1:2',
      '> 2 PROPOSAL 1:2',
      'disk: has 1:2',
      '< 2 ACK 1:2',
      '> 2 COMMIT 1:1',
      '> 2 COMMIT 1:2',
      'apply 1:1',
      'answer sync',
      'apply 1:2',
    ]);
  });

  test('are committed on both sides of a learner’s SYNC in request order', () => {
    const request = { sessionId: 7n, cxid: 5, type: 9, body: new Uint8Array(0), identities: [] };
    expect(
      createServingLeader()
        .propose('1:1')
        .receive(2, { kind: 'request', request })
        .propose('1:2')
        .durable('1:2')
        .ack(2, '1:2')
        .takeLines(),
    ).toEqual([
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      '< 2 REQUEST type 9 of session 7',
      'ask: 1:2',
      'disk: log 1:2',
      '> 2 PROPOSAL 1:2',
      'disk: has 1:2',
      '< 2 ACK 1:2',
      '> 2 COMMIT 1:1',
      '> 2 SYNC',
      '> 2 COMMIT 1:2',
      'apply 1:1',
      'apply 1:2',
    ]);
  });
});

describe('a leader that was paused for syncLimit and may have been replaced', () => {
  test('does not answer a sync based on old ping replies from a learner that has left', () => {
    const leader = createServingLeader().ticks(2);
    leader.takeLines();
    expect(leader.pause(6).sync().pong(2).pong(2).disconnect(2).sync().ticks(2).takeLines()).toEqual([
      '6 ticks pass unnoticed',
      'ask: sync',
      '< 2 PING 0:0 sessions ',
      'touched',
      '< 2 PING 0:0 sessions ',
      'touched',
      '< 2 is gone',
      'ask: sync',
      'END too few followers are in sync to form a quorum',
    ]);
  });

  test('answers syncs in order as soon as a quorum replies to a new ping', () => {
    const request = { sessionId: 7n, cxid: 5, type: 9, body: new Uint8Array(0), identities: [] };
    const leader = createServingLeader().ticks(1);
    leader.takeLines();
    expect(
      leader.pause(6).sync().pong(2).receive(2, { kind: 'request', request }).sync().ticks(1).pong(2).takeLines(),
    ).toEqual([
      '6 ticks pass unnoticed',
      'ask: sync',
      '< 2 PING 0:0 sessions ',
      'touched',
      '< 2 REQUEST type 9 of session 7',
      'ask: sync',
      '> 2 PING 1:0',
      '< 2 PING 0:0 sessions ',
      '> 2 SYNC',
      'touched',
      'answer sync',
      'answer sync',
    ]);
  });

  test('accepts the quorum of a later proposal as confirmation, and answers the sync first', () => {
    const leader = createServingLeader().ticks(1);
    leader.takeLines();
    expect(leader.pause(6).sync().propose('1:1').durable('1:1').ack(2, '1:1').takeLines()).toEqual([
      '6 ticks pass unnoticed',
      'ask: sync',
      'ask: 1:1',
      'disk: log 1:1',
      '> 2 PROPOSAL 1:1',
      'disk: has 1:1',
      '< 2 ACK 1:1',
      '> 2 COMMIT 1:1',
      'answer sync',
      'apply 1:1',
    ]);
  });
});

describe('an epoch', () => {
  test('ends when no quorum has responded for syncLimit ticks', () => {
    const leader = createServingLeader();
    leader.ticks(10).takeLines();
    expect(leader.ticks(2).takeLines()).toEqual([
      '> 2 is let go',
      'END too few followers are in sync to form a quorum',
    ]);
  });

  test('continues while a quorum answers pings', () => {
    const leader = createServingLeader();
    for (let i = 0; i < 40; i++) leader.ticks(1).pong(2);
    expect(leader.machine.serving).toBe(true);
  });

  test('ends when only observers answer pings', () => {
    const leader = createServingLeader().info(4, 0, true).ackEpoch(4, 0, '0:0').completeDiskTask().ack(4, '1:0');
    expect([...leader.machine.synced]).toEqual([1n, 2n]);
    leader.takeLines();
    for (let i = 0; i < 6 && leader.machine.serving; i++)
      leader.receive(4, { kind: 'ping', zxid: 0n, sessions: [] }).ticks(2);
    expect(leader.takeLines().at(-1)).toBe('END too few followers are in sync to form a quorum');
  });

  test('ends before the zxid counter reaches 0xffffffff', () => {
    expect(createServingLeader().propose('1:4294967295').takeLines()).toEqual([
      'ask: 1:4294967295',
      'END zxid lower 32 bits have rolled over, forcing re-election',
    ]);
  });
});

describe('the synced set after a reconfiguration', () => {
  test.each([
    ['itself: a further one is counted', 1n, [1n, 2n]],
    ['another one, in which case a further transaction would never be committed', 2n, []],
  ] as const)('depends on the designated leader, here %s', (_by, designated, counted) => {
    const leader = new LeaderTestDriver({ designated });
    leader.info(2).completeDiskTask().ackEpoch(2, 0, '0:0').ack(2, '1:0').completeDiskTask();
    expect([...leader.machine.synced]).toEqual([1n, 2n]);
    leader.reconfigure('1:1').durable('1:1').ack(2, '1:1');
    expect([...leader.machine.synced]).toEqual(counted);
  });
});

test('a proposal after a reconfiguration does not wait for servers that lost their vote', () => {
  let voters: readonly (readonly bigint[])[] = [[1n, 2n]];
  const leader = new LeaderTestDriver({ designated: 1n, voters: () => voters });
  leader.info(2).completeDiskTask().ackEpoch(2, 0, '0:0').ack(2, '1:0').completeDiskTask();
  voters = [[1n, 2n], [1n]];
  leader.reconfigure('1:1').propose('1:2').durable('1:2').ack(2, '1:1');
  expect(leader.machine.lastCommitted).toBe(parseZxidFromEpochAndCounter('1:1'));
  leader.disconnect(2);
  voters = [[1n]];
  leader.activated();
  expect(leader.machine.lastCommitted).toBe(parseZxidFromEpochAndCounter('1:2'));
});

test('a follower that reconnects as an observer leaves the synced set, even if its disconnect went unnoticed', () => {
  const leader = createServingLeader();
  expect([...leader.machine.synced]).toEqual([1n, 2n]);
  // Server 2 reconnects as an observer while its old follower connection is still open.
  leader.receive(22, { kind: 'info', sid: 2n, observer: true, acceptedEpoch: 1, configVersion: 0n });
  expect([...leader.machine.synced]).toEqual([1n]);
});
