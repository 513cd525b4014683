/**
 * Assesses an ensemble from one poll of its servers: how many voters are up, whether they can accept writes, and how
 * many more may fail. The result contains no text; the UI provides that. Missing information is never treated as either
 * good or bad.
 */

import type { Confidence } from './confidence.ts';
import type { EnsemblePollResult, MemberState, ServerProbeResult } from './ensemble-poll.ts';
import { createHierarchicalVerifier, createMajorityVerifier, type QuorumVerifier } from './quorum.ts';
import {
  buildFailureNotes,
  buildOutsideNotes,
  buildUnidentifiedNotes,
  toNotes,
  type ServerHealthRemark,
} from './server-remarks.ts';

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
 * - adrift: the polled servers are in no quorum, and it is unknown whether the other voters have one.
 * - uneven: votes are weighted, and the missing servers cannot be identified.
 * - mute: some servers reply without reporting their state.
 * - member: the only polled server belongs to an otherwise unknown ensemble.
 * - single: one standalone server is serving.
 * - singleDown, singleHangs, singleMute, singleLeaderless, singleReadOnly: the only known server is down, hangs, does
 *   not report its state, is in no quorum, or is in read-only mode.
 * - apart: several servers are each running in standalone mode.
 * - none: no server is reachable from here.
 * - unknown: no server has been polled yet.
 */
export type EnsembleHealthVerdict =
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
  | 'singleReadOnly'
  | 'apart'
  | 'none'
  | 'unknown';

export interface EnsembleHealth {
  readonly verdict: EnsembleHealthVerdict;
  /**
   * The severity. `warning` means degraded, `error` means that writes are impossible, and `unknown` means that the state
   * cannot be determined.
   */
  readonly severity: 'ok' | 'warning' | 'error' | 'unknown';
  /**
   * How certain the verdict is. The value is `inferred` if the member list is unknown, or if a voter that does not
   * reply may still be in the quorum.
   */
  readonly confidence: Confidence;
  /** The number of voters that are known to be up. */
  readonly up: number;
  /** The total number of voters. */
  readonly all: number;
  /** How many more voters can fail without losing the quorum, in the worst case. */
  readonly more: number;
  /** Whether votes are weighted. If so, the quorum depends on which servers fail, and not only on how many. */
  readonly weighed: boolean;
  readonly notes: readonly ServerHealthRemark[];
}

type Assessment = Omit<EnsembleHealth, 'confidence'>;

const UNKNOWN: Assessment = {
  verdict: 'unknown',
  severity: 'unknown',
  up: 0,
  all: 0,
  more: 0,
  weighed: false,
  notes: [],
};

/** The verdicts whose confidence is always `unknown`, because the state could not be determined. */
const UNDETERMINED: readonly EnsembleHealthVerdict[] = ['unknown', 'mute', 'singleMute', 'member'];
/** The verdicts that are always `confirmed`, because they only repeat what the servers replied. */
const OBSERVED: readonly EnsembleHealthVerdict[] = ['single', 'singleDown', 'singleHangs', 'apart', 'none'];

/** Assesses the health of an ensemble from one poll of its servers. */
export function assessEnsembleHealth(poll: EnsemblePollResult): EnsembleHealth {
  const groups = groupServersByState(poll);
  const assessment = assessQuorum(poll, groups);
  return { ...assessment, confidence: rateConfidence(poll, groups, assessment) };
}

function assessQuorum(poll: EnsemblePollResult, groups: ServerGroups): Assessment {
  const { servers, unidentified = [] } = poll;
  // Behind a load balancer, the members can be known although none of them is polled.
  const isBehindBalancer = servers.length === 0 && (poll.members !== null || unidentified.length > 0);
  if (!isBehindBalancer && servers.every(({ state }) => state === 'pending')) return UNKNOWN;
  const configuredVoters = poll.members?.filter(({ votes }) => votes).length ?? 0;
  if (!groups.isEnsemble && (groups.alone.length > 0 || servers.length === 1) && configuredVoters <= 1)
    return assessStandalone(poll, groups);
  const isBalancerProof = unidentified.some(({ state }) => state === 'up');
  const serves =
    groups.quorum.length > 0 || groups.observers.length > 0 || isSessionProof(poll, groups) || isBalancerProof;
  return serves ? assessServing(poll, groups) : assessLeaderless(poll, groups);
}

/**
 * Whether the session shows that the ensemble serves. A session notices only after two thirds of its timeout that its
 * server hangs, so it counts only if it can be on a server that has not been seen to fail.
 */
function isSessionProof(
  { takesWrites, servers, unidentified = [] }: EnsemblePollResult,
  { alone, mute, gone, unasked }: ServerGroups,
): boolean {
  if (!takesWrites || alone.length > 0) return false;
  if (servers.length === 0) return unidentified.length === 0 || unidentified.some(({ state }) => state === 'unknown');
  if (mute.length > 0) return true;
  return unasked > 0 && gone.length < servers.length && gone.every(({ state }) => state !== 'unresponsive');
}

function rateConfidence(
  poll: EnsemblePollResult,
  { counted, gone: unresponsive }: ServerGroups,
  { verdict, up, all }: Assessment,
): Confidence {
  if (UNDETERMINED.includes(verdict)) return 'unknown';
  if (poll.isLocal || OBSERVED.includes(verdict)) return 'confirmed';
  if (poll.members === null || verdict === 'adrift') return 'inferred';
  if (up === all || verdict === 'seen' || verdict === 'atLeast') return 'confirmed';
  if (counted !== null) return counted > up ? 'inferred' : 'confirmed';
  // Without the leader's follower count, only a refused connection proves that a voter is down. A voter that times out
  // may be up, but unreachable from this machine.
  return unresponsive.every(({ state, isObserver }) => state === 'down' || isObserver) ? 'confirmed' : 'inferred';
}

interface ServerGroups {
  /** The leader and the followers. */
  readonly quorum: readonly ServerProbeResult[];
  readonly observers: readonly ServerProbeResult[];
  readonly alone: readonly ServerProbeResult[];
  /** The voters that are running without a leader. */
  readonly leaderless: readonly ServerProbeResult[];
  /** The servers that are running but are not part of a quorum. */
  readonly outside: readonly ServerProbeResult[];
  readonly mute: readonly ServerProbeResult[];
  /** The servers that did not reply. */
  readonly gone: readonly ServerProbeResult[];
  readonly isEnsemble: boolean;
  /**
   * The number of voters that the leader reports as in sync, including the leader. Null if no leader reports this
   * number.
   */
  readonly counted: number | null;
  /** The total number of voters. */
  readonly all: number;
  /** The number of voters that were not polled. */
  readonly unasked: number;
}

function groupServersByState({ servers, members }: EnsemblePollResult): ServerGroups {
  const serving = (...roles: readonly ServerProbeResult['role'][]): ServerProbeResult[] =>
    servers.filter(({ state, role }) => state === 'up' && roles.includes(role));
  const inState = (...states: readonly MemberState[]): ServerProbeResult[] =>
    servers.filter(({ state }) => states.includes(state));

  const quorum = serving('leader', 'follower');
  const observers = serving('observer');
  const standalone = serving('standalone');
  const readOnly = inState('readOnly');
  const outside = [...inState('noQuorum'), ...readOnly];
  const mayVote = servers.filter(({ isObserver, role }) => !isObserver && role !== 'observer').length;
  const unresponsive = inState('unresponsive', 'closing', 'down', 'unreachable', 'pending');

  const counts = quorum.flatMap(({ inSync }) => inSync ?? []);
  const counted = counts.length === 0 ? null : Math.max(...counts);

  // Estimate the number of voters, in case the member list is unknown. If all polled servers are followers or
  // observers, add one for the leader.
  const lacksLeader = serving('follower').length + observers.length === servers.length;
  const unseenLeaders = lacksLeader ? 1 : 0;
  const nonMembers = quorum.length > 0 ? standalone.length : 0;
  const assumed = Math.max(mayVote - nonMembers + unseenLeaders, counted ?? 0);
  const all = members?.filter(({ votes }) => votes).length || assumed;

  return {
    quorum,
    observers,
    alone: standalone,
    leaderless: outside.filter(({ isObserver }) => !isObserver),
    outside: [...outside, ...standalone],
    // A server with an unrecognized role is treated like one that did not report its state.
    mute: [...inState('unknown'), ...serving(null)],
    gone: unresponsive,
    counted,
    isEnsemble: quorum.length + observers.length > 0 || (readOnly.length > 0 && servers.length > 1),
    all,
    unasked: Math.max(0, all - mayVote),
  };
}

function assessStandalone(
  { servers }: EnsemblePollResult,
  { alone: standalone, gone: unresponsive }: ServerGroups,
): Assessment {
  const withVerdict = (verdict: EnsembleHealthVerdict, severity: EnsembleHealth['severity']): Assessment => ({
    ...UNKNOWN,
    verdict,
    severity,
    up: standalone.length,
    all: servers.length,
    notes: buildFailureNotes(unresponsive),
  });
  if (standalone.length > 1) return withVerdict('apart', 'error');
  if (standalone.length === 1) return withVerdict('single', servers.length === 1 ? 'ok' : 'warning');
  switch (servers[0]?.state) {
    case 'noQuorum':
      return withVerdict('singleLeaderless', 'error');
    case 'readOnly':
      return { ...withVerdict('singleReadOnly', 'error'), notes: toNotes('readOnly', servers) };
    case 'unresponsive':
      return { ...withVerdict('singleHangs', 'error'), notes: [] };
    case 'closing':
    case 'down':
    case 'unreachable':
      return { ...withVerdict('singleDown', 'error'), notes: [] };
    default:
      return withVerdict('singleMute', 'unknown');
  }
}

/** Assesses the health of an ensemble in which no server reports that it is the leader or follows a leader. */
function assessLeaderless(
  poll: EnsemblePollResult,
  { leaderless, mute, gone: unresponsive, all, unasked, alone: standalone }: ServerGroups,
): Assessment {
  const hidden = buildUnidentifiedNotes(poll).filter(({ kind }) => kind !== 'hangs');
  const readOnly = poll.servers.filter(({ state }) => state === 'readOnly');
  const up = leaderless.length + mute.length;
  const withVerdict = (verdict: EnsembleHealthVerdict, severity: EnsembleHealth['severity']): Assessment => ({
    ...UNKNOWN,
    verdict,
    severity,
    up,
    all,
    weighed: poll.grouping !== null,
    notes: [...buildFailureNotes(unresponsive), ...buildOutsideNotes([...standalone, ...readOnly]), ...hidden],
  });

  if (up === 0 && hidden.length > 0) return { ...withVerdict('adrift', 'error'), up: 1 };
  if (up === 0) return withVerdict(standalone.length > 0 ? 'stopped' : 'none', 'error');
  if (mute.length > 0) return withVerdict('mute', up < all ? 'warning' : 'unknown');

  const verifier = createVerifier(poll, all);
  const ids = up === all ? verifier.voters : findServerIds(poll, leaderless);
  if (ids === null) return withVerdict('uneven', 'error');
  if (verifier.hasQuorum(ids)) return withVerdict('electing', 'error');

  // While the session lasts, the voters that do not reply may still have a quorum.
  const silent = unresponsive.filter(({ state, isObserver }) => state !== 'down' && !isObserver);
  const unseen = unasked + (poll.takesWrites && !poll.isLocal ? silent.length : 0);
  return unseen > 0 && up + unseen > all / 2 ? withVerdict('adrift', 'warning') : withVerdict('stopped', 'error');
}

/** Assesses the health of an ensemble in which at least one server is the leader or follows a leader. */
function assessServing(poll: EnsemblePollResult, groups: ServerGroups): Assessment {
  const { mute, outside, counted, all, unasked } = groups;
  const up = countVotersUp(groups);

  // If all voters are up, a faulty server at a guessed address is not one of them.
  const hidden = buildUnidentifiedNotes(poll).filter(({ via }) => via === 'balancer' || up < all);
  const notes = [...buildMissingServerNotes(poll, groups, up), ...buildOutsideNotes(outside), ...hidden];
  const base = { up, all, more: 0, weighed: poll.grouping !== null, notes };

  if (poll.members === null && poll.servers.length <= 1)
    return { ...base, up: 1, all: 1, verdict: 'member', severity: warnIfNoted(base, 'unknown') };

  // The leader's count of synced followers is missing. It is the only information about voters that were not polled or
  // did not report their state, so the state of those voters is unknown.
  if (counted === null && up < all && mute.length + unasked > 0) return assessPartlyKnownVoters(poll, groups, base);

  return assessFaultTolerance(poll, groups, base);
}

type AssessmentFigures = Omit<Assessment, 'verdict' | 'severity'>;

const warnIfNoted = ({ notes }: AssessmentFigures, otherwise: Assessment['severity']): Assessment['severity'] =>
  notes.length === 0 ? otherwise : 'warning';

function countVotersUp({ quorum, leaderless, gone: unresponsive, counted, all }: ServerGroups): number {
  // The leader's count of synced followers can be too high. It includes a follower that is not serving yet. It also
  // includes a hung follower until syncLimit has passed.
  const hung = unresponsive.filter(({ state, isObserver }) => state === 'unresponsive' && !isObserver);
  const correctedCount = Math.min(counted ?? 0, all - leaderless.length - hung.length);
  return Math.min(all, Math.max(quorum.length, correctedCount));
}

function assessPartlyKnownVoters(
  poll: EnsemblePollResult,
  { mute, all, unasked }: ServerGroups,
  base: AssessmentFigures,
): Assessment {
  const replying = Math.min(all, base.up + mute.length);
  if (unasked > 0) {
    // At least one server is the leader or follows a leader, which proves that a quorum is up.
    const quorumSize = poll.grouping === null ? Math.floor(all / 2) + 1 : 0;
    return { ...base, verdict: 'atLeast', up: Math.max(replying, quorumSize), severity: warnIfNoted(base, 'ok') };
  }
  return { ...base, verdict: 'mute', up: replying, severity: warnIfNoted(base, 'unknown') };
}

/** Determines whether the voters that are up form a quorum, and how many more of them may fail. */
function assessFaultTolerance(poll: EnsemblePollResult, groups: ServerGroups, base: AssessmentFigures): Assessment {
  const { up, all } = base;
  const verifier = createVerifier(poll, all);
  const ids = identifyVotersUp(poll, groups, verifier, up);
  if (ids === null) return { ...base, verdict: 'uneven', severity: 'warning' };

  if (!verifier.hasQuorum(ids)) {
    const mayHaveUnseenVoters = groups.counted === null && !poll.isLocal;
    if (mayHaveUnseenVoters) return { ...base, verdict: 'seen', severity: 'warning' };
    return { ...base, verdict: 'stopped', severity: 'error' };
  }

  const more = poll.grouping === null ? ids.size - Math.floor(all / 2) - 1 : countToleratedFailures(verifier, ids);
  if (up === all) return { ...base, more, verdict: more === 0 ? 'brittle' : 'all', severity: warnIfNoted(base, 'ok') };
  return { ...base, more, verdict: more === 0 ? 'last' : 'stands', severity: 'warning' };
}

/** Returns the ids of the `up` voters for a quorum check. Returns null if votes are weighted and an id is unknown. */
function identifyVotersUp(
  poll: EnsemblePollResult,
  { quorum, all }: ServerGroups,
  verifier: QuorumVerifier,
  up: number,
): QuorumVerifier['voters'] | null {
  if (up === all) return verifier.voters;
  if (up === quorum.length) return findServerIds(poll, quorum);
  return poll.grouping === null ? takeVoterIds(verifier, up) : null;
}

/**
 * Returns notes about the servers that did not reply: observers first, then voters. If all voters are known to be up, a
 * voter that did not reply is only unreachable from here (`unseen`).
 */
function buildMissingServerNotes(
  { members }: EnsemblePollResult,
  { quorum, gone: unresponsive, all }: ServerGroups,
  up: number,
): ServerHealthRemark[] {
  const allVotersSeen = members !== null && quorum.length === all;
  const observers = unresponsive.filter(({ isObserver }) => allVotersSeen || isObserver);
  const voters = unresponsive.filter((probe) => !observers.includes(probe));
  return [...toNotes('observers', observers), ...(up === all ? toNotes('unseen', voters) : buildFailureNotes(voters))];
}

/**
 * Creates a quorum verifier from the ensemble's configuration. If the configuration is unknown, it uses placeholder
 * ids, and `all` gives the number of voters.
 */
function createVerifier({ members, grouping }: EnsemblePollResult, all: number): QuorumVerifier {
  const configuredVoters = members?.filter(({ votes }) => votes).map(({ id }) => id) ?? [];
  const voters = new Set(
    configuredVoters.length > 0 ? configuredVoters : Array.from({ length: all }, (_, index) => BigInt(index)),
  );
  return grouping === null ? createMajorityVerifier(voters) : createHierarchicalVerifier(voters, grouping);
}

/**
 * Returns the servers' ids for a quorum check. Without weights, only the number of ids matters, so arbitrary voter ids
 * are returned. With weights, returns null if an id is unknown.
 */
function findServerIds(poll: EnsemblePollResult, servers: readonly ServerProbeResult[]): ReadonlySet<bigint> | null {
  if (poll.grouping === null) return takeVoterIds(createVerifier(poll, servers.length), servers.length);
  const ids = servers.map(({ server }) => poll.members?.find((member) => member.server === server)?.id);
  return ids.includes(undefined) ? null : new Set(ids as bigint[]);
}

const takeVoterIds = ({ voters }: QuorumVerifier, count: number): ReadonlySet<bigint> =>
  new Set([...voters].slice(0, count));

/** Returns how many of these servers can fail together, in any combination, without losing the quorum. */
function countToleratedFailures(verifier: QuorumVerifier, ids: ReadonlySet<bigint>): number {
  const alwaysKeepsQuorum = (remaining: readonly bigint[], unresponsive: number, from: number): boolean => {
    if (unresponsive === 0) return verifier.hasQuorum(new Set(remaining));
    return remaining.every(
      (_, index) => index < from || alwaysKeepsQuorum(remaining.toSpliced(index, 1), unresponsive - 1, index),
    );
  };
  const all = [...ids];
  let tolerated = 0;
  while (tolerated < MAX_TOLERATED_FAILURES && tolerated < all.length && alwaysKeepsQuorum(all, tolerated + 1, 0))
    tolerated++;
  return tolerated;
}

/** The upper limit for `countToleratedFailures`. Higher values are of little use, and are expensive to compute. */
const MAX_TOLERATED_FAILURES = 3;
