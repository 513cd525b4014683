/**
 * Applies a membership change to a configuration. Applying it to a configuration in which it is partly or fully done
 * gives the same result, so an interrupted change needs no stored state.
 */

import type { KeyedMessage } from '#core/base/keyed-message.ts';
import { WILDCARD_HOSTS, formatAddress, includesServer } from '#core/model/server-address.ts';
import type { MemberChange } from '../../contract/members.ts';
import {
  findMember,
  formatMemberLine,
  formsQuorum,
  hasGroups,
  hasSamePeerAddresses,
  listVoterIds,
  parseMemberLine,
  sortById,
  type ConfiguredMember,
  type MemberConfiguration,
} from './configuration.ts';
import { memberMessages } from './messages.ts';

/** The configurations from the present one to the final one. Neighbours differ in one member. */
export type ConfigurationStages = readonly [MemberConfiguration, ...MemberConfiguration[]];

export const getFinalStage = (stages: ConfigurationStages): MemberConfiguration => stages.at(-1) ?? stages[0];

export const getLeaverId = (change: MemberChange): bigint | null =>
  change.kind === 'remove' || change.kind === 'replace' ? change.id : null;

/** Returns the server that a change adds, or null if it adds none or its line is invalid. */
export const parseJoiner = (change: MemberChange): ConfiguredMember | null =>
  'line' in change ? parseMemberLine(change.line.trim()) : null;

/** Returns the ID of the server that a change adds or promotes, or null if there is none. */
export const getNewMemberId = (change: MemberChange): bigint | null =>
  change.kind === 'promote' ? change.id : (parseJoiner(change)?.id ?? null);

/** Returns the problem that makes a change invalid for every ensemble, or null. */
export function validateMemberChange(change: MemberChange): KeyedMessage | null {
  if (!('line' in change)) return null;
  const joiner = parseJoiner(change);
  if (joiner === null || joiner.clientAddresses.length === 0) return memberMessages.invalidLine();
  const id = String(joiner.id);
  const wildcard = joiner.peerAddresses.find(({ host }) => WILDCARD_HOSTS.has(host));
  if (wildcard !== undefined) return memberMessages.wildcardJoiner({ id, host: wildcard.host });
  return joiner.id === getLeaverId(change) ? memberMessages.sameId({ id }) : null;
}

/** Returns the stages of a valid change, or the reason why it cannot be applied. A replacement adds before it removes. */
export function listStages(present: MemberConfiguration, change: MemberChange): ConfigurationStages | KeyedMessage {
  const stages: [MemberConfiguration, ...MemberConfiguration[]] = [present];
  const leaver = findMember(present, getLeaverId(change));
  if (change.kind !== 'remove') {
    const member = resolveNewMember(present, change, leaver);
    if (member !== null && 'key' in member) return member;
    if (member !== null)
      stages.push({ ...present, members: sortById([...removeMember(present, member.id).members, member]) });
  }
  if (leaver !== undefined) stages.push(removeMember(getFinalStage(stages), leaver.id));
  const final = getFinalStage(stages);
  return formsQuorum(final, listVoterIds(final)) ? stages : memberMessages.noVoters();
}

/** Turns a promotion into the addition of a voter, which stays valid while the observer is temporarily removed. */
export function toResumableChange(change: MemberChange, target: MemberConfiguration): MemberChange {
  const member = change.kind === 'promote' ? findMember(target, change.id) : undefined;
  if (member === undefined) return change;
  const { group, weight } = member;
  return { kind: 'add', line: formatMemberLine(member), ...(group === null ? {} : { group, weight }) };
}

export const removeMember = (configuration: MemberConfiguration, id: bigint): MemberConfiguration => ({
  ...configuration,
  members: configuration.members.filter((member) => member.id !== id),
});

/** Returns the member that the change adds or promotes, or null if the configuration already has it. */
function resolveNewMember(
  present: MemberConfiguration,
  change: Exclude<MemberChange, { kind: 'remove' }>,
  leaver: ConfiguredMember | undefined,
): ConfiguredMember | KeyedMessage | null {
  const joiner = parseJoiner(change);
  const existing = findMember(present, getNewMemberId(change));
  const wanted = joiner ?? (existing && { ...existing, votes: true });

  const replacesUnknownMember = change.kind === 'replace' && existing === undefined && leaver === undefined;
  if (wanted === undefined || replacesUnknownMember) {
    const members = present.members.map(({ id }) => id).join(', ');
    return memberMessages.notMember({ id: String('id' in change ? change.id : ''), members });
  }

  // The weight of an observer counts towards its group's total, so an observer does not inherit a group.
  const predecessor = existing ?? (wanted.votes ? leaver : undefined);
  const member = assignGroup(present, wanted, change, predecessor);
  if ('key' in member) return member;

  if (existing === undefined) return findAddressConflict(present, member) ?? member;
  return reconcileWithExisting(existing, member);
}

/** Gives a member the requested group and weight, or else those of its predecessor. */
function assignGroup(
  present: MemberConfiguration,
  member: ConfiguredMember,
  requested: Exclude<MemberChange, { kind: 'remove' }>,
  predecessor: ConfiguredMember | undefined,
): ConfiguredMember | KeyedMessage {
  const requestsGroups = requested.group !== undefined || requested.weight !== undefined;
  if (requestsGroups && !hasGroups(present)) return memberMessages.noGroups();

  const group = requested.group ?? predecessor?.group ?? null;
  if (group !== null) return { ...member, group, weight: requested.weight ?? predecessor?.weight ?? 1n };

  if (hasGroups(present) && member.votes) return memberMessages.groupRequired({ id: String(member.id) });
  return { ...member, group, weight: 1n };
}

/** A member with the same ID may only be the same server, either unchanged (null) or as an observer to promote. */
function reconcileWithExisting(
  existing: ConfiguredMember,
  member: ConfiguredMember,
): ConfiguredMember | KeyedMessage | null {
  const isSameServer = hasSamePeerAddresses(existing, member);
  const isPromotion = member.votes && !existing.votes;
  if (isSameServer && isPromotion) return member;

  const isUnchanged =
    existing.votes === member.votes && existing.group === member.group && existing.weight === member.weight;
  if (isSameServer && isUnchanged) return null;

  return memberMessages.idInUse({ id: String(member.id), line: formatMemberLine(existing) });
}

function findAddressConflict({ members }: MemberConfiguration, joiner: ConfiguredMember): KeyedMessage | null {
  const listAddresses = ({ peerAddresses, clientAddresses }: ConfiguredMember) => [
    ...peerAddresses.flatMap(({ host, quorumPort, electionPort }) =>
      [quorumPort, electionPort].map((port) => ({ host, port })),
    ),
    ...clientAddresses,
  ];
  for (const member of members) {
    const shared = listAddresses(member).find((address) => includesServer(listAddresses(joiner), address));
    if (shared !== undefined)
      return memberMessages.addressInUse({ id: String(member.id), address: formatAddress(shared) });
  }
  return null;
}
