/**
 * Compares the events of the Lab's election timeline, under faults, with the simulation's trace, the servers' disks and
 * the bytes that the servers sent.
 */

import { expect, test } from 'vitest';
import { marksOf } from '../../../src/features/lab/core/timeline/marks.ts';
import type { LabEvent, VotedFor } from '../../../src/core/model/server-events.ts';
import { formatId } from '../../../src/core/model/zxid.ts';
import { decodeNotification, STATE } from '../../../src/core/wire/quorum/notification.ts';
import { ElectionWorld } from './election-world.ts';

const SEEDS = 60;

function witnessed(seed: number) {
  const events: LabEvent[] = [];
  const stood = new Set<string>();
  const written: (VotedFor & { server: number; round: number; settled: boolean })[] = [];
  const world = new ElectionWorld({
    seed,
    witness: (sid) => ({
      event: (event) => void events.push({ ...event, server: Number(sid), at: events.length, seq: events.length }),
      stands: ({ lastZxid, currentEpoch }) => void stood.add([sid, currentEpoch, formatId(lastZxid)].join()),
      writes(bytes) {
        // An initial message starts with a negative protocol version, and a notification starts with its length.
        if (bytes[0] !== 0) return;
        const { leader, zxid, peerEpoch, round, state } = decodeNotification(bytes.subarray(4));
        written.push({
          server: Number(sid),
          leader: Number(leader),
          zxid: formatId(zxid),
          epoch: Number(peerEpoch),
          round: Number(round),
          settled: state !== STATE.looking,
        });
      },
    }),
  });
  world.run();
  const voters = new Set(
    [...world.membership.members.values()].filter(({ role }) => role === 'participant').map(({ sid }) => Number(sid)),
  );
  return {
    seed: `seed ${seed}`,
    events,
    stood,
    written,
    voters,
    trace: world.trace.join('\n'),
    votes: events.filter((event) => event.kind === 'vote'),
  };
}

const runs = Array.from({ length: SEEDS }, (_, at) => witnessed(at + 1));
const candidate = ({ leader, epoch, zxid }: VotedFor): string => [leader, epoch, zxid].join();

test('the elected events match the leaders in the trace, and each has a quorum of supporters', () => {
  for (const { seed, events, trace, voters } of runs) {
    const elected = events.filter((event) => event.kind === 'elected');
    expect(
      elected.map(({ server, leader }) => [server, leader].join()),
      seed,
    ).toEqual([...trace.matchAll(/(\d) is \w+ing (\d), round/g)].map((found) => found.slice(1).join()));
    expect(
      elected.filter(({ supporters }) => supporters.filter((id) => voters.has(id)).length * 2 <= voters.size),
      seed,
    ).toEqual([]);
  }
});

test('every vote on the wire has an event, and every vote event names a state that was on a server’s disk', () => {
  const ballot = (vote: VotedFor & { server: number; round: number }): string =>
    [vote.server, vote.round, candidate(vote)].join();
  for (const { seed, events, votes, written, stood, voters } of runs) {
    const told = new Set(votes.map(ballot));
    // A server answers an observer with the last election result, in a message that looks like a vote.
    if (events.every(({ server }) => voters.has(server)))
      expect(
        written.filter((each) => !each.settled && !told.has(ballot(each))),
        seed,
      ).toEqual([]);
    expect(
      votes.filter(
        (vote) => !voters.has(vote.server) || !stood.has(candidate(vote)) || !stood.has(candidate(vote.over ?? vote)),
      ),
      seed,
    ).toEqual([]);
  }
});

test('each vote event gives the correct reason for the vote', () => {
  for (const { seed, votes } of runs) {
    const untrue = votes.filter(({ why, over, server, leader, epoch, zxid }) => {
      if (over === undefined) return why !== 'own' || leader !== server;
      if (why === 'epoch') return epoch <= over.epoch;
      return (
        epoch !== over.epoch ||
        (why === 'zxid' ? BigInt(zxid) <= BigInt(over.zxid) : zxid !== over.zxid || leader <= over.leader)
      );
    });
    expect(untrue, seed).toEqual([]);
  }
  expect(new Set(runs.flatMap(({ votes }) => votes.map(({ why }) => why)))).toEqual(
    new Set(['own', 'epoch', 'zxid', 'id']),
  );
});

test('a vote arrow is shown as delivered only if its sender wrote that vote', () => {
  for (const { seed, events, written } of runs) {
    const onWire = new Set(
      written.flatMap(({ server, leader, round, settled }) =>
        [leader, ''].map((named) => [server, named, round, settled].join()),
      ),
    );
    const arrows = marksOf(events, {}).flatMap(({ event, arrival }) =>
      event.kind === 'sent' && arrival !== undefined ? [event] : [],
    );
    expect(arrows.length, seed).toBeGreaterThan(5);
    expect(
      arrows.filter(({ server, leader, round, settled }) => !onWire.has([server, leader, round, settled].join())),
      seed,
    ).toEqual([]);
  }
});

test('an “I vote for” label always names the candidate that the server currently votes for', () => {
  for (const { seed, events } of runs) {
    const votesFor = new Map<number, number>();
    const untrue = events.filter((event) => {
      if (event.kind === 'vote') votesFor.set(event.server, event.leader);
      return (
        event.kind === 'sent' &&
        event.settled === false &&
        event.leader !== undefined &&
        event.leader !== votesFor.get(event.server)
      );
    });
    expect(untrue, seed).toEqual([]);
  }
});
