/**
 * Assesses an ensemble from one poll of its servers: how many voters are up, whether they can accept writes, and how
 * many more may fail. The result contains no text; the UI provides that. Missing information is never treated as either
 * good or bad.
 */

import type { Confidence } from './confidence.ts';
import { hierarchical, majority, type Grouping, type QuorumVerifier } from './quorum.ts';

/**
 * The outcome of asking a server for its state.
 * - serves: the server is serving and reported its role.
 * - leaderless: the server is running but has no leader.
 * - mute: the server is running, but refuses `srvr` or sends a reply that cannot be parsed.
 * - hangs: the server accepts connections but never replies.
 * - closes: the server accepts connections and closes them without a reply.
 * - refuses: the connection is refused, so nothing listens on the port.
 * - unreachable: the server cannot be reached from this machine.
 * - unknown: the server has not been polled yet.
 */
export type Answer = 'serves' | 'leaderless' | 'mute' | 'hangs' | 'closes' | 'refuses' | 'unreachable' | 'unknown';

export interface ServerFact {
  /** The address, as `host:port`. */
  readonly server: string;
  readonly answer: Answer;
  readonly role: 'leader' | 'follower' | 'observer' | 'standalone' | 'read-only' | null;
  /** Whether the server is an observer, according to its own reply or to the configuration. */
  readonly isObserver: boolean;
  /**
   * The number of voters that are in sync with this leader, including itself. Null unless the server is a leader that
   * reports it.
   */
  readonly inSync: number | null;
}

/** A member that is listed in the ensemble's configuration. */
export interface MemberFact {
  readonly id: bigint;
  readonly votes: boolean;
  /** The address of the polled server that is this member. Null if no match can be determined. */
  readonly server: string | null;
}

export interface RoundFacts {
  readonly servers: readonly ServerFact[];
  /** Null if the configuration is unknown. The polled servers are then assumed to include all voters. */
  readonly members: readonly MemberFact[] | null;
  /** The groups and weights of a hierarchical quorum. Null if all votes count equally. */
  readonly grouping: Grouping | null;
  /**
   * Whether a session is connected to a server that accepts writes. That proves a quorum, regardless of the other
   * replies.
   */
  readonly takesWrites: boolean;
  /** Whether the servers run on this machine. If so, an unreachable server is certainly down. */
  readonly isLocal: boolean;
}

/**
 * The overall state of an ensemble.
 * - all: every voter is up.
 * - brittle: every voter is up, but one failure would lose the quorum.
 * - stands: some voters are down, and `more` further failures are tolerated.
 * - last: some voters are down, and one more failure would lose the quorum.
 * - electing: enough voters are running, but they have no leader.
 * - stopped: too few voters are running.
 * - seen: the ensemble is serving, although less than a quorum is reachable from here.
 * - atLeast: the ensemble is serving, but some voters were not polled.
 * - adrift: the polled servers are in no quorum, and other voters were not polled.
 * - uneven: votes are weighted, and the missing servers cannot be identified.
 * - mute: some servers reply without reporting their state.
 * - member: the only polled server belongs to an otherwise unknown ensemble.
 * - single: one standalone server is serving.
 * - singleDown, singleHangs, singleMute, singleLeaderless: the only known server is down, hangs, does not report its
 *   state, or is in no quorum.
 * - apart: several servers are each running in standalone mode.
 * - none: no server is reachable from here.
 * - unknown: no server has been polled yet.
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

/** An additional remark about specific servers, shown next to the verdict. */
export interface HealthNote {
  /**
   * What applies to the listed servers.
   * - unseen: they are unreachable from here, but the leader counts them as in sync.
   * - observers: they are down, but have no vote.
   * - outside: they reply, but are in no quorum.
   * - hangs, closes: see `ServerProbeOutcome`.
   * - unreachable: the connection is refused or times out.
   */
  readonly kind: 'unseen' | 'observers' | 'outside' | 'hangs' | 'closes' | 'unreachable';
  readonly servers: readonly string[];
}

export interface EnsembleHealth {
  readonly verdict: Verdict;
  /**
   * The severity. `warning` means degraded, `bad` means that writes are impossible, and `unknown` means that the state
   * cannot be determined.
   */
  readonly tone: 'good' | 'warning' | 'bad' | 'unknown';
  /** Inferred if the member list is unknown, or if a voter that does not reply may still be in the quorum. */
  readonly confidence: Confidence;
  /** The number of voters that are known to be up. */
  readonly up: number;
  /** The total number of voters. */
  readonly all: number;
  /** The number of further failures that the quorum survives, whichever servers fail. */
  readonly more: number;
  /** Whether votes are weighted, so that it matters which server fails. */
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

/** Assesses the health of an ensemble from one poll of its servers. */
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
  /** The leader and the followers. */
  readonly quorum: readonly ServerFact[];
  readonly observers: readonly ServerFact[];
  readonly alone: readonly ServerFact[];
  /** The voters that are running without a leader. */
  readonly leaderless: readonly ServerFact[];
  /** The servers that are running but are not part of a quorum. */
  readonly outside: readonly ServerFact[];
  readonly mute: readonly ServerFact[];
  /** The servers that did not reply. */
  readonly gone: readonly ServerFact[];
  readonly isEnsemble: boolean;
  /** Voters that the leader reports as in sync, including itself. Null if no leader reports it. */
  readonly counted: number | null;
  /** The total number of voters. */
  readonly all: number;
  /** The number of voters that were not polled. */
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
    // A server with an unrecognized role is treated like one that did not report its state.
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

/** Assesses an ensemble in which no server reports having a leader. */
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

/** Assesses an ensemble in which at least one server has a leader. */
function judgeServing(facts: RoundFacts, sorted: Sorted): Judgement {
  const { quorum, mute, leaderless, outside, gone, counted, all, unasked } = sorted;
  // A leader counts a follower shortly before that follower serves clients, and keeps counting a hung follower until
  // syncLimit.
  const hung = gone.filter(({ answer, isObserver }) => answer === 'hangs' && !isObserver);
  const up = Math.min(all, Math.max(quorum.length, Math.min(counted ?? 0, all - leaderless.length - hung.length)));
  const notes = [...notesOfGone(facts, sorted, up), ...note('outside', outside)];
  const base = { up, all, more: 0, weighed: facts.grouping !== null, notes };
  const isWhole = notes.length === 0;
  if (facts.members === null && facts.servers.length === 1)
    return { ...base, up: 1, all: 1, verdict: 'member', tone: 'unknown' };
  // The leader's count covers the whole ensemble. Without it, only the polled servers are known.
  if (counted === null && up < all && mute.length + unasked > 0) {
    const answering = Math.min(all, up + mute.length);
    // A server that has a leader proves that at least a quorum is up.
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

/**
 * Returns notes about the servers that did not reply: observers first, then voters. If all voters are known to be up,
 * the voters that did not reply are marked `unseen`.
 */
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

/** Creates a quorum verifier from the configuration. If that is unknown, assumes `all` voters with placeholder ids. */
function verifierOf({ members, grouping }: RoundFacts, all: number): QuorumVerifier {
  const named = members?.filter(({ votes }) => votes).map(({ id }) => id) ?? [];
  const voters = new Set(named.length > 0 ? named : Array.from({ length: all }, (_, index) => BigInt(index)));
  return grouping === null ? majority(voters) : hierarchical(voters, grouping);
}

/**
 * Returns the ids of the servers. With equal votes only their number matters, so any ids will do. Returns null if votes
 * are weighted and an id is unknown.
 */
function idsOf(facts: RoundFacts, servers: readonly ServerFact[]): ReadonlySet<bigint> | null {
  if (facts.grouping === null) return someOf(verifierOf(facts, servers.length), servers.length);
  const ids = servers.map(({ server }) => facts.members?.find((member) => member.server === server)?.id);
  return ids.includes(undefined) ? null : new Set(ids as bigint[]);
}

const someOf = ({ voters }: QuorumVerifier, count: number): ReadonlySet<bigint> => new Set([...voters].slice(0, count));

/** Returns how many of these servers can fail together, in any combination, without losing the quorum. */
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

/** Counting stops here, because higher values are of little use and the number of combinations grows quickly. */
const STOOD_MAX = 3;
