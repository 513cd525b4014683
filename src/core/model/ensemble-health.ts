/**
 * What the answers of an ensemble's servers mean: how many of those that vote are up, whether they can take a write,
 * and how many more may fail. In: the facts of one round. Out: a judgement without words; the view has them.
 * Must hold: what nobody told is never made up, neither as good news nor as bad.
 */

import type { Confidence } from './confidence.ts';
import { hierarchical, majority, type Grouping, type QuorumVerifier } from './quorum.ts';

/**
 * How a server answered when it was asked for its state.
 * - serves: with its role
 * - leaderless: it runs, and has no leader
 * - mute: it runs, but refuses `srvr` or sends a reply that cannot be parsed
 * - hangs: it takes connections, and says nothing on them
 * - closes: it accepts connections and closes them without a reply
 * - refuses: the connection is refused, so nothing listens on its port
 * - unreachable: no connection from here
 * - unknown: not asked yet
 */
export type Answer = 'serves' | 'leaderless' | 'mute' | 'hangs' | 'closes' | 'refuses' | 'unreachable' | 'unknown';

export interface ServerFact {
  /** host:port */
  readonly server: string;
  readonly answer: Answer;
  readonly role: 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only' | null;
  /** It has no vote, as it said itself or as the configuration says. */
  readonly isObserver: boolean;
  /** Of a leader that tells it: voters in sync with it, itself among them. */
  readonly inSync: number | null;
}

/** A member that the ensemble's configuration names. */
export interface MemberFact {
  readonly id: bigint;
  readonly votes: boolean;
  /** Which of those asked it is; null where that cannot be told. */
  readonly server: string | null;
}

export interface RoundFacts {
  readonly servers: readonly ServerFact[];
  /** null: the configuration is not known; then everybody who may vote is taken to be among those asked. */
  readonly members: readonly MemberFact[] | null;
  /** null: every vote counts the same. */
  readonly grouping: Grouping | null;
  /** Whether a session stands on a server that takes writes: then there is a majority, whatever else was told. */
  readonly takesWrites: boolean;
  /** They run on this machine: whoever cannot be reached is gone. */
  readonly isLocal: boolean;
}

/**
 * - all: every voter is up; brittle: the same, and one failure stops it
 * - stands: some are missing, and `more` may follow; last: one more failure stops it
 * - electing: enough run, and have no leader; stopped: too few run
 * - seen: it serves, although too few for that can be reached from here
 * - atLeast: the others are not among those asked
 * - adrift: those asked belong to no quorum; the others are not among them
 * - uneven: votes count differently, and who is missing cannot be told
 * - mute: some answer without saying how they are
 * - member: the only one asked belongs to an ensemble of which nothing else is known
 * - single: one server alone; singleDown, singleHangs, singleMute: the same, or as much as can be told;
 *   singleLeaderless: it runs, and belongs to no quorum
 * - apart: several servers that each stand alone
 * - none: not one can be reached from here; unknown: not asked yet
 */
export type Verdict =
  | 'all'
  | 'brittle'
  | 'stands'
  | 'last'
  | 'electing'
  | 'stopped'
  | 'seen'
  | 'atLeast'
  | 'adrift'
  | 'uneven'
  | 'mute'
  | 'member'
  | 'single'
  | 'singleDown'
  | 'singleHangs'
  | 'singleMute'
  | 'singleLeaderless'
  | 'apart'
  | 'none'
  | 'unknown';

/** Something beside the verdict, about the servers named. */
export interface HealthNote {
  /**
   * - unseen: it cannot be reached from here, and its leader counts it as in sync
   * - observers: they are missing, and have no vote
   * - outside: it answers, and belongs to no quorum
   * - hangs, closes: as in `Answer`
   * - unreachable: no connection can be made, whether it is refused or times out
   */
  readonly kind: 'unseen' | 'observers' | 'outside' | 'hangs' | 'closes' | 'unreachable';
  readonly servers: readonly string[];
}

export interface EnsembleHealth {
  readonly verdict: Verdict;
  /** good: all is as it should be; warning: something is missing; bad: no writes; unknown: nobody can tell. */
  readonly tone: 'good' | 'warning' | 'bad' | 'unknown';
  /** Inferred if the member list is unknown, or if a voter that does not reply may still be in the quorum. */
  readonly confidence: Confidence;
  /** Voters that are up, as far as it is known. */
  readonly up: number;
  /** Voters in all. */
  readonly all: number;
  /** How many more may fail, whichever they are. */
  readonly more: number;
  /** Votes have weights: which server fails matters. */
  readonly weighed: boolean;
  readonly notes: readonly HealthNote[];
}

type Judgement = Omit<EnsembleHealth, 'confidence'>;

const UNKNOWN: Judgement = {
  verdict: 'unknown',
  tone: 'unknown',
  up: 0,
  all: 0,
  more: 0,
  weighed: false,
  notes: [],
};

/** These verdicts say that the state could not be determined. */
const UNDETERMINED: readonly Verdict[] = ['unknown', 'mute', 'singleMute', 'member'];
/** These verdicts only repeat what the servers replied, and draw no conclusion about the quorum. */
const OBSERVED: readonly Verdict[] = ['single', 'singleDown', 'singleHangs', 'apart', 'none'];

/** Judges one round. */
export function judgeHealth(facts: RoundFacts): EnsembleHealth {
  const sorted = sortAnswers(facts);
  const judgement = judgeQuorum(facts, sorted);
  return { ...judgement, confidence: rateConfidence(facts, sorted, judgement) };
}

function judgeQuorum(facts: RoundFacts, seen: Sorted): Judgement {
  const { servers } = facts;
  if (servers.every(({ answer }) => answer === 'unknown')) return UNKNOWN;
  const named = facts.members?.filter(({ votes }) => votes).length ?? 0;
  if (!seen.isEnsemble && (seen.alone.length > 0 || servers.length === 1) && named <= 1) return judgeAlone(facts, seen);
  const serves = seen.quorum.length > 0 || seen.observers.length > 0 || (facts.takesWrites && seen.alone.length === 0);
  return serves ? judgeServing(facts, seen) : judgeStopped(facts, seen);
}

function rateConfidence(facts: RoundFacts, { counted, gone }: Sorted, { verdict, up, all }: Judgement): Confidence {
  if (UNDETERMINED.includes(verdict)) return 'unknown';
  if (facts.isLocal || OBSERVED.includes(verdict)) return 'confirmed';
  if (facts.members === null || verdict === 'adrift') return 'inferred';
  if (up === all || verdict === 'seen' || verdict === 'atLeast') return 'confirmed';
  if (counted !== null) return counted > up ? 'inferred' : 'confirmed';
  // Without the leader's count, a server that times out may only be cut off from this machine.
  return gone.every(({ answer, isObserver }) => answer === 'refuses' || isObserver) ? 'confirmed' : 'inferred';
}

interface Sorted {
  /** They lead or follow. */
  readonly quorum: readonly ServerFact[];
  readonly observers: readonly ServerFact[];
  readonly alone: readonly ServerFact[];
  /** They run without a leader, and may vote for one. */
  readonly leaderless: readonly ServerFact[];
  /** They run, and belong to no quorum that there is. */
  readonly outside: readonly ServerFact[];
  readonly mute: readonly ServerFact[];
  /** Nothing was heard of them. */
  readonly gone: readonly ServerFact[];
  readonly isEnsemble: boolean;
  /** Voters that the leader reports as in sync, including itself. Null if no leader reports it. */
  readonly counted: number | null;
  /** Voters in all. */
  readonly all: number;
  /** Voters that are not among those asked. */
  readonly unasked: number;
}

function sortAnswers({ servers, members }: RoundFacts): Sorted {
  const serving = (...roles: readonly ServerFact['role'][]): ServerFact[] =>
    servers.filter(({ answer, role }) => answer === 'serves' && roles.includes(role));
  const answered = (...answers: readonly Answer[]): ServerFact[] =>
    servers.filter(({ answer }) => answers.includes(answer));
  const quorum = serving('leader', 'follower');
  const observers = serving('observer');
  const alone = serving('standalone');
  const readOnly = serving('read-only');
  const outside = [...answered('leaderless'), ...readOnly];
  const mayVote = servers.filter(({ isObserver, role }) => !isObserver && role !== 'observer').length;
  const gone = answered('hangs', 'closes', 'refuses', 'unreachable', 'unknown');
  const counts = quorum.flatMap(({ inSync }) => inSync ?? []);
  const counted = counts.length === 0 ? null : Math.max(...counts);
  // Without a member list, the leader's count or its absence can still show that the connect string is incomplete.
  const lacksLeader = serving('follower').length + observers.length === servers.length;
  const assumed = Math.max(mayVote - (quorum.length > 0 ? alone.length : 0) + Number(lacksLeader), counted ?? 0);
  const all = members?.filter(({ votes }) => votes).length || assumed;
  return {
    quorum,
    observers,
    alone,
    leaderless: outside.filter(({ isObserver }) => !isObserver),
    outside: [...outside, ...alone],
    // A role that no release had until now tells as little as none.
    mute: [...answered('mute'), ...serving(null)],
    gone,
    counted,
    isEnsemble: quorum.length + observers.length + readOnly.length > 0,
    all,
    unasked: Math.max(0, all - mayVote),
  };
}

function judgeAlone({ servers }: RoundFacts, { alone, gone }: Sorted): Judgement {
  const made = (verdict: Verdict, tone: EnsembleHealth['tone']): Judgement => ({
    ...UNKNOWN,
    verdict,
    tone,
    up: alone.length,
    all: servers.length,
    notes: notesOn(gone),
  });
  if (alone.length > 1) return made('apart', 'bad');
  if (alone.length === 1) return made('single', servers.length === 1 ? 'good' : 'warning');
  switch (servers[0]?.answer) {
    case 'leaderless':
      return made('singleLeaderless', 'bad');
    case 'hangs':
      return { ...made('singleHangs', 'bad'), notes: [] };
    case 'closes':
    case 'refuses':
    case 'unreachable':
      return { ...made('singleDown', 'bad'), notes: [] };
    default:
      return made('singleMute', 'unknown');
  }
}

/** Nobody says that it has a leader. */
function judgeStopped(facts: RoundFacts, { leaderless, mute, gone, all, unasked, alone }: Sorted): Judgement {
  const up = leaderless.length + mute.length;
  const made = (verdict: Verdict, tone: EnsembleHealth['tone']): Judgement => ({
    ...UNKNOWN,
    verdict,
    tone,
    up,
    all,
    weighed: facts.grouping !== null,
    notes: [...notesOn(gone), ...note('outside', alone)],
  });
  if (up === 0) return made(alone.length > 0 ? 'stopped' : 'none', 'bad');
  if (mute.length > 0) return made('mute', up < all ? 'warning' : 'unknown');
  const verifier = verifierOf(facts, all);
  const ids = up === all ? verifier.voters : idsOf(facts, leaderless);
  if (ids === null) return made('uneven', 'bad');
  if (verifier.hasQuorum(ids)) return made('electing', 'bad');
  return unasked > 0 && up + unasked > all / 2 ? made('adrift', 'warning') : made('stopped', 'bad');
}

/** Somebody has a leader. */
function judgeServing(facts: RoundFacts, sorted: Sorted): Judgement {
  const { quorum, mute, leaderless, outside, gone, counted, all, unasked } = sorted;
  // A leader counts a follower just before that serves clients, and keeps counting a hung one until syncLimit.
  const hung = gone.filter(({ answer, isObserver }) => answer === 'hangs' && !isObserver);
  const up = Math.min(all, Math.max(quorum.length, Math.min(counted ?? 0, all - leaderless.length - hung.length)));
  const notes = [...notesOfGone(facts, sorted, up), ...note('outside', outside)];
  const base = { up, all, more: 0, weighed: facts.grouping !== null, notes };
  const isWhole = notes.length === 0;
  if (facts.members === null && facts.servers.length === 1)
    return { ...base, up: 1, all: 1, verdict: 'member', tone: 'unknown' };
  // What a leader counts is the whole truth; without it there is only what was seen.
  if (counted === null && up < all && mute.length + unasked > 0) {
    const answering = Math.min(all, up + mute.length);
    // Whoever has a leader is in a quorum, and so are others.
    const quorum = facts.grouping === null ? Math.floor(all / 2) + 1 : 0;
    if (unasked > 0)
      return { ...base, verdict: 'atLeast', up: Math.max(answering, quorum), tone: isWhole ? 'good' : 'warning' };
    return { ...base, verdict: 'mute', up: answering, tone: isWhole ? 'unknown' : 'warning' };
  }
  const verifier = verifierOf(facts, all);
  const ids =
    up === all
      ? verifier.voters
      : quorum.length === up
        ? idsOf(facts, quorum)
        : facts.grouping === null
          ? someOf(verifier, up)
          : null;
  if (ids === null) return { ...base, verdict: 'uneven', tone: 'warning' };
  if (!verifier.hasQuorum(ids))
    return counted === null && !facts.isLocal
      ? { ...base, verdict: 'seen', tone: 'warning' }
      : { ...base, verdict: 'stopped', tone: 'bad' };
  const more = facts.grouping === null ? ids.size - Math.floor(all / 2) - 1 : failuresStood(verifier, ids);
  if (up === all) return { ...base, more, verdict: more === 0 ? 'brittle' : 'all', tone: isWhole ? 'good' : 'warning' };
  return { ...base, more, verdict: more === 0 ? 'last' : 'stands', tone: 'warning' };
}

/** Who is not heard of, as far as it can be told what that means: first those without a vote, then those that are in sync all the same. */
function notesOfGone({ members }: RoundFacts, { quorum, gone, all }: Sorted, up: number): HealthNote[] {
  const allVotersSeen = members !== null && quorum.length === all;
  const observers = gone.filter(({ isObserver }) => allVotersSeen || isObserver);
  const voters = gone.filter((fact) => !observers.includes(fact));
  return [...note('observers', observers), ...(up === all ? note('unseen', voters) : notesOn(voters))];
}

function notesOn(gone: readonly ServerFact[]): HealthNote[] {
  const answered = (...answers: readonly Answer[]): ServerFact[] =>
    gone.filter(({ answer }) => answers.includes(answer));
  return [
    ...note('hangs', answered('hangs')),
    ...note('closes', answered('closes')),
    ...note('unreachable', answered('refuses', 'unreachable')),
  ];
}

function note(kind: HealthNote['kind'], facts: readonly ServerFact[]): HealthNote[] {
  return facts.length === 0 ? [] : [{ kind, servers: facts.map(({ server }) => server) }];
}

/** By the configuration, or of as many voters as there seem to be. */
function verifierOf({ members, grouping }: RoundFacts, all: number): QuorumVerifier {
  const named = members?.filter(({ votes }) => votes).map(({ id }) => id) ?? [];
  const voters = new Set(named.length > 0 ? named : Array.from({ length: all }, (_, index) => BigInt(index)));
  return grouping === null ? majority(voters) : hierarchical(voters, grouping);
}

/** Their ids; where every vote counts the same, any as many do. Null: they matter, and cannot be told. */
function idsOf(facts: RoundFacts, servers: readonly ServerFact[]): ReadonlySet<bigint> | null {
  if (facts.grouping === null) return someOf(verifierOf(facts, servers.length), servers.length);
  const ids = servers.map(({ server }) => facts.members?.find((member) => member.server === server)?.id);
  return ids.includes(undefined) ? null : new Set(ids as bigint[]);
}

const someOf = ({ voters }: QuorumVerifier, count: number): ReadonlySet<bigint> => new Set([...voters].slice(0, count));

/** How many of these may fail at the same time, whichever they are, and the others still decide. */
function failuresStood(verifier: QuorumVerifier, ids: ReadonlySet<bigint>): number {
  const alwaysStands = (left: readonly bigint[], gone: number, from: number): boolean => {
    if (gone === 0) return verifier.hasQuorum(new Set(left));
    return left.every((_, index) => index < from || alwaysStands(left.toSpliced(index, 1), gone - 1, index));
  };
  const all = [...ids];
  let stood = 0;
  while (stood < STOOD_MAX && stood < all.length && alwaysStands(all, stood + 1, 0)) stood++;
  return stood;
}

/** Nobody needs to know that more may fail, and looking would take ever longer. */
const STOOD_MAX = 3;
