/**
 * Runs the important replication scenarios on the state machines and compares each transcript with its text file. Run
 * vitest on this file with `-u` to regenerate the files, and review them before committing.
 */

import { expect, test } from 'vitest';
import { buildTimelineMarks } from '../../../../src/features/lab/core/timeline/marks.ts';
import { makeZxid } from '../../../../src/core/model/zxid.ts';
import { ReplicationScenario } from './scenario.ts';

/** Returns the zxids of one epoch for an inclusive range of counters. */
const zxids = (epoch: number, from: number, to: number): bigint[] =>
  Array.from({ length: to - from + 1 }, (_, i) => makeZxid(epoch, from + i));

/** Creates servers 1 to 3 with the same log from epoch 1. */
function createSyncedServers(): ReplicationScenario {
  const log = zxids(1, 1, 2);
  return new ReplicationScenario().given(1, { log }).given(2, { log }).given(3, { log });
}

/** Creates an ensemble in which server 3 leads epoch 2 and all learners are synced. */
function createServingScenario(observer = false): ReplicationScenario {
  const scenario = createSyncedServers()
    .comment('Server 3 is elected; servers 1 and 2 follow it.')
    .startLeader(3)
    .startLearner(1)
    .startLearner(2)
    .settle();
  return observer
    ? scenario
        .given(4, { log: zxids(1, 1, 2) })
        .startLearner(4, { observer: true })
        .settle()
    : scenario;
}

const SCENARIOS: Readonly<Record<string, () => ReplicationScenario>> = {
  'first-epoch': () =>
    new ReplicationScenario()
      .comment(
        'Three servers that have nothing elect server 3. Discovery: a quorum promises an epoch that is new to all of it.',
      )
      .startLeader(3)
      .startLearner(2)
      .settle()
      .comment('Server 1 comes late: the epoch is established without it.')
      .startLearner(1)
      .settle(),

  'sync-by-diff': () =>
    new ReplicationScenario()
      .given(3, { log: zxids(1, 1, 4) })
      .given(2, { log: zxids(1, 1, 4) })
      .given(1, { log: zxids(1, 1, 2) })
      .comment('Server 2 has everything, server 1 lacks the last two transactions.')
      .startLeader(3)
      .startLearner(2)
      .startLearner(1)
      .settle(),

  'sync-by-trunc': () =>
    new ReplicationScenario()
      .given(3, { log: zxids(1, 1, 2), accepted: 3, current: 3 })
      .given(2, { log: zxids(1, 1, 2), accepted: 3, current: 3 })
      .given(1, { log: [...zxids(1, 1, 2), ...zxids(2, 1, 2)] })
      .comment(
        'Server 1 led epoch 2 and has two transactions that nobody else had. Servers 2 and 3 had epoch 3 without it, and wrote nothing.',
      )
      .comment(
        'It is not refused for having more: the epoch was agreed before it came, and its own is an earlier one. It cuts off what goes past the end of the leader’s log.',
      )
      .startLeader(3)
      .startLearner(2)
      .settle()
      .startLearner(1)
      .settle(),

  'sync-across-an-epoch': () => {
    const log = [...zxids(1, 1, 3), ...zxids(2, 1, 2)];
    return new ReplicationScenario()
      .given(3, { log })
      .given(2, { log })
      .given(1, { log: zxids(1, 1, 5) })
      .comment(
        'Server 1 led epoch 1 and has two transactions of it that nobody else had. Epoch 2 went on from 0x100000003.',
      )
      .comment(
        'The leader’s log goes on in another epoch than the learner’s end is of, and then it does not say up to where they agree: it sends its tree.',
      )
      .startLeader(3)
      .startLearner(2)
      .startLearner(1)
      .settle();
  },

  'sync-by-trunc-then-diff': () => {
    const log = [...zxids(1, 1, 3), ...zxids(1, 6, 7)];
    return new ReplicationScenario()
      .given(3, { log })
      .given(2, { log })
      .given(1, { log: zxids(1, 1, 4) })
      .comment(
        'The leader has no 0x100000004 and goes on in the same epoch, which only a damaged log does: the counter of an epoch has no gaps.',
      )
      .comment('It does as Apache’s leader does. A learner of ours does not follow a history with a hole in it.')
      .startLeader(3)
      .startLearner(2)
      .startLearner(1)
      .settle();
  },

  'sync-by-snap': () =>
    new ReplicationScenario()
      .given(3, { log: zxids(5, 1, 2), base: makeZxid(4, 9) })
      .given(2, { log: zxids(5, 1, 2), base: makeZxid(4, 9) })
      .given(1, { log: zxids(1, 1, 2) })
      .comment('Server 1 was away for long: the leader’s logs do not reach back so far.')
      .startLeader(3)
      .startLearner(2)
      .settle()
      .startLearner(1)
      .stallDisk(3)
      .settle()
      .comment('While server 1 is being brought up to date, a client writes.')
      .write(3)
      .settle()
      .resumeDisk(3)
      .settle(),

  'tree-asked-for': () =>
    new ReplicationScenario()
      .given(3, { log: zxids(2, 1, 2), accepted: 3, current: 3 })
      .given(2, { log: zxids(2, 1, 2), accepted: 3, current: 3 })
      .given(1, { log: zxids(2, 1, 4) })
      .comment('Server 1 is to cut off two transactions, but all its snapshots are newer.')
      .comment(
        'It comes again. It has promised the epoch, so what it says of its log decides about nothing but how it is brought up to date.',
      )
      .startLeader(3)
      .startLearner(2)
      .settle()
      .preventTruncation(1)
      .startLearner(1)
      .settle(),

  'a-write': () =>
    createServingScenario(true)
      .comment('A client of the leader writes.')
      .write(3)
      .settle()
      .comment(
        'The leader’s own disk is slow: the followers alone are a quorum, yet nothing is committed that the leader itself could lose.',
      )
      .stallDisk(3)
      .write(3)
      .settle()
      .resumeDisk(3)
      .settle()
      .comment(
        'A follower’s disk is slow: the others are a quorum. Its acknowledgement comes late and changes nothing.',
      )
      .stallDisk(1)
      .write(3)
      .write(3)
      .settle()
      .resumeDisk(1)
      .settle(),

  'requests-of-learners': () =>
    createServingScenario(true)
      .comment('A client of a follower writes, then one of the observer.')
      .write(1)
      .settle()
      .write(4)
      .settle()
      .comment('A sync is answered immediately if no write is in flight, and otherwise after that write commits.')
      .sync(1)
      .settle()
      .stallDisk(3)
      .stallDisk(2)
      .write(1)
      .sync(1)
      .settle()
      .resumeDisk(3)
      .resumeDisk(2)
      .settle()
      .comment('A client moves: the leader knows whether its session is alive.')
      .revalidate(2, 7n)
      .settle()
      .revalidate(2, 8n)
      .settle()
      .comment('Pings bring the sessions that were heard of.')
      .touchSession(1, 7n)
      .touchSession(4, 9n)
      .ticks(1)
      .settle(),

  'reconfig-add-a-voter': () => {
    const scenario = createServingScenario()
      .given(4, {})
      .comment(
        'Server 4 has come as an observer, and is made a voter. Until that is committed, quorums of both configurations are needed.',
      );
    return scenario
      .startLearner(4, { observer: true })
      .settle()
      .stallDisk(2)
      .setNextVoters([1, 2, 3, 4])
      .write(3, 'voters 1, 2, 3, 4')
      .settle()
      .resumeDisk(2)
      .settle();
  },

  'reconfig-remove-the-leader': () =>
    createServingScenario()
      .comment('The leader is taken out. It names the follower that has most, and commits nothing more.')
      .setNextVoters([1, 2])
      .write(3, 'voters 1, 2')
      .settle()
      .comment('What it is still asked for is proposed, and left to the next leader.')
      .write(3)
      .settle(),

  'uncommitted-and-lost': () =>
    createServingScenario()
      .comment('The leader alone has a proposal on its disk when it crashes: its packets were never sent.')
      .crashWithUnsentProposal(3)
      .comment('Servers 1 and 2 elect server 2. Nobody has heard of the proposal, and epoch 3 begins without it.')
      .startLeader(2)
      .startLearner(1)
      .settle()
      .write(2)
      .settle()
      .comment('Server 3 comes back with the proposal that nobody else has, and a later epoch has begun.')
      .startLearner(3)
      .settle(),

  'uncommitted-and-kept': () =>
    createServingScenario()
      .comment(
        'The leader crashes when one follower has its proposal on disk, and so does the other follower. Nobody was told that it is committed.',
      )
      .stallDisk(3)
      .stallDisk(1)
      .write(3)
      .settle()
      .crash(3)
      .crash(1)
      .comment(
        'Servers 1 and 2 elect server 2, which has more. What it has is the history of epoch 3, and server 1 gets it.',
      )
      .startLeader(2)
      .startLearner(1)
      .settle()
      .comment('Server 3 comes back. It never synced the proposal.')
      .startLearner(3)
      .settle(),

  'zxids-run-out': () => {
    const log = [makeZxid(1, 0xffff_fffd)];
    return new ReplicationScenario()
      .given(1, { log, base: 1n })
      .given(2, { log, base: 1n })
      .given(3, { log, base: 1n })
      .comment('Server 3 leads epoch 2.')
      .startLeader(3)
      .startLearner(2)
      .settle()
      .comment('Four billion transactions are left out here. The last counter, 0xffffffff, is given to nobody.')
      .exhaustZxids(3)
      .settle()
      .comment('The same servers begin a new epoch, whose counter restarts.')
      .startLeader(3)
      .startLearner(2)
      .settle()
      .write(3)
      .settle();
  },

  'a-paused-leader': () =>
    createServingScenario()
      .comment('The leader is paused past syncLimit. Its followers leave it, and will elect server 2.')
      .pause(6)
      .ticks(1, 1)
      .ticks(1, 2)
      .comment(
        'It goes on. A client’s sync is read before the end of the connections is: nobody can say whether it still leads, so it does not answer.',
      )
      .sync(3)
      .ticks(2, 3)
      .settle(),
};

test.each(Object.keys(SCENARIOS))('the Lab timeline of %s shows exactly the events in its transcript', (name) => {
  const {
    text,
    taps: { events },
  } = (SCENARIOS[name] as () => ReplicationScenario)();
  const findInTranscript = (pattern: RegExp): string[] =>
    [...text.matchAll(pattern)].map((match) => match.slice(1).join());
  const arrived = buildTimelineMarks(events, {})
    .filter(({ arrival }) => arrival !== undefined)
    .sort((a, b) => (a.arrival?.at ?? 0) - (b.arrival?.at ?? 0));
  const arrows = arrived.map(
    ({ lane, to, event }) => event.kind === 'sent' && [lane, to, event.packet, event.zxid].join(),
  );
  expect(arrows).toEqual(findInTranscript(/^\w+ (\d) -> \w+ (\d): (?!PING)([A-Z]+)(?: zxid (\w+))?/gm));
  const quorums = events.filter((event) => event.kind === 'quorum');
  expect(quorums.map(({ server, zxid }) => [server, zxid].join())).toEqual(
    findInTranscript(/^ {2}leader (\d) applies (\w+)/gm),
  );
  for (const { acks, voters } of quorums) expect(acks.length * 2).toBeGreaterThan(voters);
  const servingServers = events
    .filter((event) => event.kind === 'serving')
    .map(({ role, server, epoch }) => [role, server, epoch].join());
  expect(servingServers).toEqual(findInTranscript(/^ {2}(\w+) (\d) serves clients in epoch (\d+)/gm));
});

test.each(Object.keys(SCENARIOS))('the transcript of %s matches its file', async (name) => {
  const scenario = (SCENARIOS[name] as () => ReplicationScenario)();
  await expect(scenario.text).toMatchFileSnapshot(`./${name}.txt`);
});
