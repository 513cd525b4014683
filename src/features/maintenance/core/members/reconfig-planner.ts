/** Derives the next step of a membership change on an ensemble that has dynamic reconfiguration enabled. */

import type { MemberChange, MemberStep } from '../../contract/members.ts';
import { getFinalStage, getLeaverId, getNewMemberId, removeMember, type ConfigurationStages } from './change.ts';
import {
  findMember,
  formatMemberConfiguration,
  formsQuorum,
  hasSameMembers,
  listVoterIds,
  type ConfiguredMember,
  type MemberConfiguration,
} from './configuration.ts';
import { memberMessages } from './messages.ts';
import {
  createDoneStep,
  createServerStep,
  listSyncedParticipants,
  refusedStep,
  waitStep,
  type MembershipState,
} from './state.ts';

/** @param stages The stages from the leader's configuration. One `reconfig` goes from the first to the last. */
export function planReconfigStep(
  state: MembershipState,
  change: MemberChange,
  stages: ConfigurationStages,
): MemberStep {
  const [present, withNewMember] = stages;
  const target = getFinalStage(stages);

  const mismatch = checkServerConfigurations(state, present, target);
  if (mismatch !== null) return mismatch;

  const newMember = findMember(target, getNewMemberId(change));
  // With only one stage, the leader's configuration is already the final one.
  if (withNewMember === undefined) return planCompletion(state, change, present, newMember);

  if (newMember !== undefined) {
    const newServer = state.servers.get(newMember.id);
    // The joiner lists the present members and itself, and so cannot form a quorum that the others do not know about.
    if (newServer === undefined && findMember(present, newMember.id) === undefined)
      return createServerStep('startJoiner', newMember, withNewMember);
    if (newServer?.isSynced !== true) return waitStep(memberMessages.notSynced({ id: String(newMember.id) }));
  }

  return checkLossOfVoter(state, change, present, target) ?? planReconfigRequest(state, change, present, target);
}

/** Refuses or waits unless every serving member of `target` has the leader's configuration. */
function checkServerConfigurations(
  state: MembershipState,
  present: MemberConfiguration,
  target: MemberConfiguration,
): MemberStep | null {
  for (const { id, host } of target.members) {
    const configuration = state.servers.get(id)?.configuration;
    if (configuration === undefined) continue;
    if (configuration.version === 0n) return refusedStep(memberMessages.reconfigOffOnServer({ id: String(id) }));

    // Two ensembles often have the same version, because it is the zxid of their first election.
    const hasPresentMembers = hasSameMembers(configuration, present);
    if (!hasPresentMembers && findMember(present, id) === undefined)
      return refusedStep(memberMessages.foreignJoiner({ id: String(id), address: host }));
    if (!hasPresentMembers || configuration.version !== present.version)
      return waitStep(memberMessages.notApplied({ id: String(id) }));
  }
  return null;
}

/** Plans what remains after the `reconfig`: the new member must take its role, and a removal must become final. */
function planCompletion(
  state: MembershipState,
  change: MemberChange,
  present: MemberConfiguration,
  newMember: ConfiguredMember | undefined,
): MemberStep {
  if (newMember !== undefined) {
    const role = state.servers.get(newMember.id)?.role;
    const hasConfiguredRole = newMember.votes ? role === 'leader' || role === 'follower' : role === 'observer';
    if (!hasConfiguredRole) return waitStep(memberMessages.notApplied({ id: String(newMember.id) }));
  }

  // Until a later transaction is committed, a new leader may still need a quorum of the old configuration.
  const needsCommit = getLeaverId(change) !== null && state.leaderZxid <= present.version;
  return needsCommit ? { kind: 'commit', message: memberMessages.commit() } : createDoneStep(state, change);
}

/** Waits if the change gives up a working voter without a replacement, while another voter is not synced. */
function checkLossOfVoter(
  state: MembershipState,
  change: MemberChange,
  present: MemberConfiguration,
  target: MemberConfiguration,
): MemberStep | null {
  const leaver = findMember(present, getLeaverId(change));
  const removesWorkingVoter = leaver?.votes === true && listSyncedParticipants(state).includes(leaver.id);
  const addsVoter = findMember(target, getNewMemberId(change))?.votes === true;
  if (!removesWorkingVoter || addsVoter) return null;

  const unsynced = listVoterIds(target).find((id) => state.servers.get(id)?.isSynced !== true);
  if (unsynced === undefined) return null;
  return waitStep(memberMessages.otherVoterDown({ other: String(unsynced), id: String(leaver.id) }));
}

/** Sends the `reconfig` if the synced participants form a quorum of `target`. */
function planReconfigRequest(
  state: MembershipState,
  change: MemberChange,
  present: MemberConfiguration,
  target: MemberConfiguration,
): MemberStep {
  const send = (configuration: MemberConfiguration, message = memberMessages.reconfig()): MemberStep => ({
    kind: 'reconfig',
    message,
    configuration: formatMemberConfiguration(configuration),
    fromVersion: present.version,
  });

  const synced = listSyncedParticipants(state);
  if (formsQuorum(target, synced)) return send(target);

  // An observer cannot vote for its own promotion. If the quorum needs it, it is removed first and added as a voter.
  const existing = findMember(present, getNewMemberId(change));
  if (existing?.votes === false && formsQuorum(target, [...synced, existing.id]))
    return send(removeMember(present, existing.id), memberMessages.removeObserver({ id: String(existing.id) }));

  return waitStep(memberMessages.noNewQuorum());
}
