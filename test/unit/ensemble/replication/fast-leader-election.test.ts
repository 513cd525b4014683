/** How long an election takes: it waits for better votes only as long as there can be any (FastLeaderElection.finalizeWait). */

import { describe, expect, test } from 'vitest';
import { silentLogger } from '../../../../src/core/base/logger.ts';
import type { ElectionEffects, Outcome } from '../../../../src/server/replication/election/election-effects.ts';
import {
  ELECTION_DEFAULTS,
  FastLeaderElection,
} from '../../../../src/server/replication/election/fast-leader-election.ts';
import { formatMembership, parseMembershipText } from '../../../../src/server/replication/quorum/membership.ts';
import { STATE, decodeNotification, encodeNotification } from '../../../../src/core/wire/quorum/notification.ts';

const membership = parseMembershipText(['1', '2', '3'].map((id) => `server.${id}=n${id}:1:2:participant;3\n`).join(''));
const EMPTY = { lastZxid: 0n, currentEpoch: 0n };

/** Servers 1 to 3, whose messages arrive in the order in which they were sent, in no time. */
class Ensemble {
  readonly servers = new Map([1n, 2n, 3n].map((sid) => [sid, electionOf(sid)]));
  readonly outcomes = new Map<bigint, Outcome & { readonly atMs: number }>();
  readonly #mail: { readonly from: bigint; readonly to: bigint; readonly payload: Uint8Array }[] = [];
  /** Who said what to whom: `2>1 votes 2`. */
  readonly said: string[] = [];
  /** `1 from 2` */
  readonly turned = new Set<string>();
  nowMs = 0;

  look(...sids: bigint[]): this {
    for (const sid of sids) this.#took(sid, this.#server(sid).look(EMPTY, this.nowMs));
    return this;
  }

  /** Delivers what was sent; whoever is not up hears nothing. */
  deliver(...up: bigint[]): this {
    for (let mail = this.#mail.shift(); mail !== undefined; mail = this.#mail.shift()) {
      if (up.includes(mail.to)) this.#took(mail.to, this.#server(mail.to).receive(mail.from, mail.payload, this.nowMs));
    }
    return this;
  }

  tick(nowMs: number, ...sids: bigint[]): this {
    this.nowMs = nowMs;
    for (const sid of sids) this.#took(sid, this.#server(sid).tick(true, nowMs));
    return this;
  }

  /** `1 follows 3 at 0`, in the order in which they decided. */
  get decided(): string[] {
    return [...this.outcomes].map(([sid, { state, vote, atMs }]) =>
      state === STATE.leading ? `${sid} leads at ${atMs}` : `${sid} follows ${vote.leader} at ${atMs}`,
    );
  }

  #server(sid: bigint): FastLeaderElection {
    return this.servers.get(sid) as FastLeaderElection;
  }

  #took(from: bigint, { send, outcome, turned }: ElectionEffects): void {
    for (const sid of turned) this.turned.add(`${sid} from ${from}`);
    for (const { sid: to, payload } of send) {
      this.#mail.push({ from, to, payload });
      this.said.push(`${from}>${to} votes ${decodeNotification(payload).leader}`);
    }
    if (outcome !== null) this.outcomes.set(from, { ...outcome, atMs: this.nowMs });
  }
}

function electionOf(sid: bigint, current = membership, lastSeen = current): FastLeaderElection {
  return new FastLeaderElection({
    ...ELECTION_DEFAULTS,
    sid,
    logger: silentLogger,
    reconfigEnabled: true,
    memberships: { current, lastSeen },
  });
}

/** Two servers say what they have to say to each other until nothing is left. @returns how many messages that took */
function talk(
  one: readonly [bigint, FastLeaderElection],
  other: readonly [bigint, FastLeaderElection],
  first: ElectionEffects,
): number {
  const mail = first.send
    .filter(({ sid }) => sid === other[0])
    .map(({ payload }) => ({ from: one, to: other, payload }));
  let count = 0;
  for (let next = mail.shift(); next !== undefined && count < 100; next = mail.shift()) {
    const { from, to, payload } = next;
    count++;
    for (const said of to[1].receive(from[0], payload, 0).send)
      if (said.sid === from[0]) mail.push({ from: to, to: from, payload: said.payload });
  }
  return count;
}

describe('an election', () => {
  test('ends at once for the leader when all who vote agree, and for the others when it had time to listen', () => {
    const ensemble = new Ensemble().look(1n, 2n, 3n).deliver(1n, 2n, 3n);
    expect(ensemble.decided).toEqual(['3 leads at 0']);
    ensemble.tick(30, 1n, 2n);
    expect(ensemble.decided.sort()).toEqual(['1 follows 3 at 30', '2 follows 3 at 30', '3 leads at 0']);
    expect([...(ensemble.outcomes.get(3n)?.supporters ?? [])].sort()).toEqual([1n, 2n, 3n]);
  });

  test('waits for one who has not been heard, as that one may have more', () => {
    const ensemble = new Ensemble().look(1n, 2n).deliver(1n, 2n);
    expect(ensemble.tick(199, 1n, 2n).deliver(1n, 2n).decided).toEqual([]);
    expect(ensemble.tick(200, 1n, 2n).decided.sort()).toEqual(['1 follows 2 at 200', '2 leads at 200']);
  });

  test('and no longer when that one is heard', () => {
    const ensemble = new Ensemble().look(2n, 3n).deliver(2n, 3n);
    ensemble.tick(100, 2n, 3n).look(1n).deliver(1n, 2n, 3n).tick(130, 1n, 2n);
    expect(ensemble.decided.sort()).toEqual(['1 follows 3 at 130', '2 follows 3 at 130', '3 leads at 100']);
  });

  test('believes those who have settled meanwhile, although what they had said before came first', () => {
    const late = electionOf(1n);
    late.look(EMPTY, 0);
    const said = (state: number, peerEpoch: bigint): Uint8Array =>
      encodeNotification({ state, leader: 3n, zxid: 0n, round: 1n, peerEpoch, config: formatMembership(membership) });
    expect(late.receive(2n, said(STATE.looking, 0n), 1).outcome).toBeNull();
    expect(late.receive(3n, said(STATE.looking, 0n), 1).outcome).toBeNull();
    expect(late.receive(2n, said(STATE.following, 1n), 5).outcome).toBeNull();
    expect(late.receive(3n, said(STATE.leading, 1n), 6).outcome).toMatchObject({
      state: STATE.following,
      vote: { leader: 3n, peerEpoch: 1n },
    });
  });

  test('tells a better vote once to one that begins after it was told', () => {
    const ensemble = new Ensemble().look(2n).deliver();
    ensemble.look(1n).deliver(1n, 2n);
    expect(ensemble.said.filter((line) => line.startsWith('2>1'))).toEqual(['2>1 votes 2', '2>1 votes 2']);
    ensemble.tick(200, 1n, 2n);
    expect(ensemble.decided.sort()).toEqual(['1 follows 2 at 200', '2 leads at 200']);
  });
});

describe('a server without a vote', () => {
  const text = 'server.1=n1:1:2;3\nserver.2=n2:1:2;3\nserver.3=n3:1:2:observer;3';

  test('and one that has no leader either come to an end with what they tell each other, whosever round is later', () => {
    const observed = parseMembershipText(text);
    const voter = electionOf(1n, observed);
    const observer = electionOf(3n, observed);
    voter.look(EMPTY, 0);
    observer.look(EMPTY, 0);
    const first = observer.look(EMPTY, 0);
    expect(observer.round).toBe(2n);
    expect(talk([3n, observer], [1n, voter], first)).toBeLessThan(10);
    expect([observer.round, observer.proposal.leader]).toEqual([1n, 1n]);
  });

  test('is not answered the same again and again, as one of Apache’s asks as often as it is answered', () => {
    const voter = electionOf(1n, parseMembershipText(text));
    voter.look(EMPTY, 0);
    const asks = (round: bigint, nowMs: number): number =>
      voter.receive(
        3n,
        encodeNotification({ state: STATE.looking, leader: -1n, zxid: 0n, round, peerEpoch: 0n, config: text }),
        nowMs,
      ).send.length;
    expect([asks(2n, 0), asks(2n, 1), asks(3n, 2), asks(3n, 201), asks(3n, 202)]).toEqual([1, 0, 1, 0, 1]);
  });

  test('gives it for a configuration that is being introduced and that it has not seen, though its round is later', () => {
    const now = parseMembershipText('server.1=n1:1:2;3\nversion=100000000');
    const next = parseMembershipText('server.1=n1:1:2;3\nserver.2=n2:1:2;3\nversion=100000005');
    const leader = electionOf(1n, now, next);
    const joins = electionOf(2n, now);
    joins.look(EMPTY, 0);
    joins.look(EMPTY, 0);
    talk([1n, leader], [2n, joins], leader.look(EMPTY, 0));
    leader.tick(true, 200);
    expect([leader.state, joins.proposal.leader]).toEqual([STATE.leading, 1n]);
  });

  test('follows, and does not observe, when it gets its vote with the configuration that is being introduced', () => {
    const observed = parseMembershipText(`${text}\nversion=100000000`);
    const next = parseMembershipText(`${text.replace(':observer', '')}\nversion=100000005`);
    const states = [observed, next].map((lastSeen) => {
      const election = electionOf(3n, observed, lastSeen);
      election.look(EMPTY, 0);
      const says = (state: number): Uint8Array =>
        encodeNotification({ state, leader: 1n, zxid: 0n, round: 9n, peerEpoch: 1n, config: text });
      return [election.receive(2n, says(STATE.following), 1), election.receive(1n, says(STATE.leading), 1)].at(-1)
        ?.outcome?.state;
    });
    expect(states).toEqual([STATE.observing, STATE.following]);
  });

  test('takes in the configuration of a single voter, whatever standaloneEnabled says here', () => {
    const joins = electionOf(2n);
    joins.look(EMPTY, 0);
    const config = 'server.1=n1:1:2:participant;3\nserver.3=n3:1:2|m3:1:2:observer;3\nversion=100000000';
    const { adopted } = joins.receive(
      1n,
      encodeNotification({ state: STATE.leading, leader: 1n, zxid: 0n, round: 1n, peerEpoch: 1n, config }),
      0,
    );
    expect(adopted?.version).toBe(0x1_0000_0000n);
  });
});

test('one that has decided hears when a latecomer wins its voter, and not when that has decided too', () => {
  const afterLatecomer = (...decided: bigint[]): Ensemble =>
    new Ensemble()
      .look(1n, 2n)
      .deliver(1n, 2n)
      .tick(200, ...decided)
      .look(3n)
      .deliver(1n, 2n, 3n);
  expect(afterLatecomer(2n).decided).toEqual(['2 leads at 200']);
  expect(afterLatecomer(2n).turned).toContain('1 from 2');
  expect(afterLatecomer(1n, 2n).turned).not.toContain('1 from 2');
});
