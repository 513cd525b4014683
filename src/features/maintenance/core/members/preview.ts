/** Describes a membership change before it is made: the resulting quorum, the remaining steps and the risks. */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { WILDCARD_HOSTS } from '#core/model/server-address.ts';
import type { MemberChangePreview, MemberStep } from '../../contract/members.ts';
import { getFinalStage, getLeaverId, listStages, parseJoiner, toResumableChange } from './change.ts';
import {
  findMember,
  formatMemberConfiguration,
  formatMemberLine,
  listVoterIds,
  parseMemberConfiguration,
} from './configuration.ts';
import { memberMessages } from './messages.ts';
import { planStep, type ChangeInProgress } from './plan.ts';
import { summarizeQuorum } from './quorum-summary.ts';
import { isServerStep, keepOwnWildcard, type MembershipState } from './state.ts';

export interface PreviewDetails {
  /** The ZooKeeper release of each server that reported one. */
  readonly releases: ReadonlyMap<bigint, string>;
  readonly isConfEnabled: boolean;
  /** The client port in the line that the user gave for the joiner. */
  readonly joinerPort: number | undefined;
}

/** The releases that have `reconfig` but lack the fix of ZOOKEEPER-3829. */
const RELEASE_WITH_ELECTION_BUG = /^3\.(5\.[0-8]|6\.[01])$/;

export function previewMemberChange(progress: ChangeInProgress, details: PreviewDetails): MemberChangePreview {
  const { method, stages } = progress;
  const target = getFinalStage(stages);
  const steps = projectSteps(progress);
  const hasWork = steps.some(({ kind }) => kind !== 'commit') || stages.length > 1;
  return {
    method,
    before: summarizeQuorum(stages[0]),
    after: summarizeQuorum(target),
    configuration: formatMemberConfiguration(target),
    steps: steps.map((step) => keepOwnWildcard(step, progress.state)),
    warnings: hasWork ? [...listQuorumWarnings(progress), ...listMethodWarnings(progress, steps, details)] : [],
    notes: hasWork ? listNotes(progress, details) : [],
  };
}

/** Runs the planner on a model in which every server catches up and every step succeeds. */
function projectSteps(progress: ChangeInProgress): MemberStep[] {
  const change = toResumableChange(progress.change, getFinalStage(progress.stages));
  const synced = [...progress.state.servers].map(([id, server]) => [id, { ...server, isSynced: true }] as const);
  let state: MembershipState = { ...progress.state, servers: new Map(synced) };
  const steps: MemberStep[] = [];
  // Each of the two transitions starts and restarts a server at most once, and one restart moves the leader.
  while (steps.length < 4 * progress.stages[0].members.length + 8) {
    const stages = listStages(state.configuration, change);
    if ('key' in stages) break;
    const step = planStep({ ...progress, change, state, stages }, () => null);
    if (step.kind === 'done' || step.kind === 'wait' || step.kind === 'refused') break;
    steps.push(step);
    state = applyStep(state, step, progress);
  }
  return steps;
}

function applyStep(state: MembershipState, step: MemberStep, { method, stages }: ChangeInProgress): MembershipState {
  const parsed = 'configuration' in step ? parseMemberConfiguration(step.configuration) : null;
  if (parsed === null) return { ...state, leaderZxid: state.leaderZxid + 1n };

  const leaderZxid = state.leaderZxid + 1n;
  const afterReconfig = isServerStep(step) ? state.configuration : { ...parsed, version: leaderZxid };
  const own = method === 'restarts' ? parsed : afterReconfig;
  const servers = new Map(state.servers);
  for (const id of isServerStep(step) ? [step.id] : state.servers.keys()) {
    const role = findMember(own, id)?.votes === false ? 'observer' : 'follower';
    servers.set(id, { role, isSynced: true, configuration: own });
  }

  const stepsDown = isServerStep(step) ? step.id === state.leaderId : findMember(own, state.leaderId) === undefined;
  // Among equally up-to-date voters, the one with the highest ID wins an election.
  const successor = listVoterIds(getFinalStage(stages)).findLast((id) => id !== state.leaderId && servers.has(id));
  const leaderId = stepsDown ? (successor ?? state.leaderId) : state.leaderId;
  const configuration = servers.get(leaderId)?.configuration ?? own;

  servers.set(leaderId, { role: 'leader', isSynced: true, configuration });
  return { ...state, servers, leaderId, leaderZxid, configuration };
}

function listQuorumWarnings({ state, stages }: ChangeInProgress): KeyedMessage[] {
  const target = getFinalStage(stages);
  const before = summarizeQuorum(stages[0]);
  const after = summarizeQuorum(target);
  const warnings: KeyedMessage[] = [];
  if (after.toleratedFailures < 1) warnings.push(memberMessages.noTolerance());
  else if (after.toleratedFailures < before.toleratedFailures)
    warnings.push(memberMessages.lessTolerance({ before: before.toleratedFailures, after: after.toleratedFailures }));
  if (after.quorum !== null && after.voters % 2 === 0)
    warnings.push(memberMessages.evenVoters({ voters: after.voters, fewer: after.voters - 1 }));
  if (after.voters === 1) warnings.push(memberMessages.singleVoter());
  const down = listVoterIds(target).filter((id) => findMember(stages[0], id) && !state.servers.get(id)?.isSynced);
  if (down.length > 0) warnings.push(memberMessages.votersDown({ ids: down.join(', ') }));
  for (const { id, host } of target.members)
    if (WILDCARD_HOSTS.has(host)) warnings.push(memberMessages.wildcardMember({ id: String(id), host }));
  return warnings;
}

function listMethodWarnings(
  { method, change, state, stages }: ChangeInProgress,
  steps: readonly MemberStep[],
  { releases }: PreviewDetails,
): KeyedMessage[] {
  if (method === 'restarts') {
    const leaver = findMember(stages[0], getLeaverId(change));
    const isLeaverSkipped =
      leaver && !state.servers.has(leaver.id) && !steps.some((step) => isServerStep(step) && step.id === leaver.id);
    const old = [...releases].find(([, release]) => RELEASE_WITH_ELECTION_BUG.test(release));
    return [
      ...(steps.length > 0 ? [memberMessages.leaderRestarted()] : []),
      ...(isLeaverSkipped ? [memberMessages.keepStopped({ id: String(leaver.id) })] : []),
      ...(old === undefined ? [] : [memberMessages.oldRelease({ id: String(old[0]), version: old[1] })]),
    ];
  }
  if (getLeaverId(change) === state.leaderId) return [memberMessages.leaderRemoved({ id: String(state.leaderId) })];
  const promoted = findMember(getFinalStage(stages), change.kind === 'promote' ? change.id : null);
  if (promoted === undefined || steps.filter(({ kind }) => kind === 'reconfig').length < 2) return [];
  return [memberMessages.twoStepPromotion({ id: String(promoted.id), line: formatMemberLine(promoted) })];
}

function listNotes({ method, change, stages }: ChangeInProgress, details: PreviewDetails): KeyedMessage[] {
  const joiner = parseJoiner(change);
  const notes = method === 'reconfig' ? [memberMessages.permissionNeeded()] : [];
  // No setting gives ZooKeeper 3.4 `reconfig` or a member list.
  if (method === 'restarts' && ![...details.releases.values()].some((release) => release.startsWith('3.4.')))
    notes.push(memberMessages.usesRestarts(), ...(details.isConfEnabled ? [] : [memberMessages.confDisabled()]));
  if (method === 'reconfig' && joiner !== null && findMember(stages[0], joiner.id) === undefined)
    notes.push(memberMessages.joinerRules());
  if (joiner?.clientPart === '' && details.joinerPort !== undefined)
    notes.push(memberMessages.setClientPort({ id: String(joiner.id), port: String(details.joinerPort) }));
  if (change.kind === 'promote') notes.push(memberMessages.removePeerType({ id: String(change.id) }));
  if (change.kind === 'replace') notes.push(memberMessages.updateClients());
  return notes;
}
