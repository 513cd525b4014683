/**
 * Decides which ACLs a transfer job writes. An ACL whose digest hashes the server has masked is never written.
 *
 * A job may add a temporary ACL entry, which remains if the job is killed. Such an entry therefore grants access only
 * to the job's own identities.
 */

import { expandAuthSchemeAclEntries } from '../../model/acl-change.ts';
import {
  areAclsEquivalent,
  compareAcls,
  dedupeAclEntries,
  getGrantedPerms,
  maskDigestHashes,
  matchesRequestedAcl,
} from '../../model/acl-comparison.ts';
import {
  listAuthenticatedIdentities,
  getEffectivePermissions,
  type EffectivePermissions,
  type SessionIdentities,
} from '../../model/acl-rights.ts';
import { WORLD_ANYONE_ID, equalIds, hasMaskedDigest, Perms, type Acl, type Id } from '../../model/acl.ts';
import { getPublicPerms } from '../../model/public-access.ts';
import { getSequenceCounter } from '../../model/sequence-counters.ts';
import { MAX_DEFAULT_COUNTER_STEPS } from '../counters/counter-usage.ts';
import type { NodeRecord } from '../record.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';

/**
 * The permissions of a temporary ACL entry. They let the session create the children of a znode and then set its final
 * ACL.
 */
const TEMPORARY_PERMS = Perms.CREATE | Perms.ADMIN;
/** Advancing a sequence counter also deletes children. */
const TEMPORARY_COUNTER_PERMS = TEMPORARY_PERMS | Perms.DELETE;

/** The ACL with which a znode is created. */
export interface InitialAclPlan {
  readonly acl: readonly Acl[];
  /** The ACL that replaces `acl` once all descendants exist, or null if `acl` is already final. */
  readonly final: readonly Acl[] | null;
  /** True if the ACL of the source znode could not be read completely. `acl` is then a substitute for it. */
  readonly masked: boolean;
}

/** Which sequence counters a job keeps. */
export interface CounterOptions {
  readonly keepsCounters: boolean;
  /** Whether the job keeps the counters in use on the znodes that it creates. */
  readonly keepsCreatedCounters: boolean;
  readonly maxCounterSteps?: number | undefined;
  readonly session: SessionIdentities;
}

/** Why a znode is not written. */
export interface NodeWriteRefusal {
  readonly reason: string;
  readonly message: string;
}

const UNKNOWN_ACL: NodeWriteRefusal = {
  reason: 'aclMasked',
  message:
    'the source ACL is unknown, and this session has no authenticated identity to use in a new ACL. Add credentials and retry',
};

const NEEDS_LOGIN: NodeWriteRefusal = {
  reason: 'needsLogin',
  message:
    "the znode's ACL would not allow this session to create children. Authenticate as any digest user and retry. The job then gives that user temporary access",
};

export const DATA_EXPOSURE_REFUSAL: NodeWriteRefusal = {
  reason: 'wouldExpose',
  message:
    'the data was not written, because more clients could read it in the target than in the source. The target ACL cannot be changed',
};

/**
 * Returns the source's sequence counter if the job must advance the target's counter before it sets `acl`. That is the
 * case if the ACL may prevent the session from creating and deleting children. An empty container is never advanced.
 */
export function findCounterBlockedByAcl(
  { keepsCounters, session }: Pick<CounterOptions, 'keepsCounters' | 'session'>,
  { stat, kind, implied }: NodeRecord,
  acl: readonly Acl[] | null,
  hasChildren: boolean,
): number | undefined {
  if (!keepsCounters || stat === null || acl === null || implied === true) return undefined;
  const counter = getSequenceCounter(stat);
  if (counter === 0 || (kind === 'container' && !hasChildren)) return undefined;
  const permissions = getSessionPermissions(acl, session);
  return permissions.create === true && permissions.delete === true ? undefined : counter;
}

/**
 * Returns the sequence counter that a job may have to keep by default before it sets `acl` on a new znode. It is not
 * known yet whether the counter is in use, so this covers only a parent that needs a temporary ACL anyway.
 */
export function findDefaultCounterBlockedByAcl(
  { keepsCreatedCounters, session, maxCounterSteps = MAX_DEFAULT_COUNTER_STEPS }: Omit<CounterOptions, 'keepsCounters'>,
  { stat, implied }: NodeRecord,
  acl: readonly Acl[] | null,
  hasChildren: boolean,
): number | undefined {
  if (!keepsCreatedCounters || !hasChildren || stat === null || acl === null || implied === true) return undefined;
  const counter = getSequenceCounter(stat);
  const steps = counter - stat.numChildren;
  if (steps <= 0 || steps > maxCounterSteps) return undefined;
  return getSessionPermissions(acl, session).create === false ? counter : undefined;
}

/**
 * Chooses the ACL with which a znode is created. It differs from the final ACL if that is only partly known, or if it
 * would prevent the session from creating the znode's children or from advancing its counter.
 */
export function chooseInitialAcl(
  { acl, aclMasked }: Pick<NodeRecord, 'acl' | 'aclMasked'>,
  hasChildren: boolean,
  session: SessionIdentities,
  blocksCounter = false,
): InitialAclPlan | NodeWriteRefusal {
  if (acl === null || aclMasked) {
    const known = (acl ?? []).filter(({ id }) => id.scheme !== 'digest');
    const entries = [...known, ...listAuthenticatedIdentities(session).map((id): Acl => ({ perms: Perms.ALL, id }))];
    return entries.length === 0 ? UNKNOWN_ACL : { acl: entries, final: null, masked: true };
  }
  const mayCreate = !hasChildren || getSessionPermissions(acl, session).create;
  if (mayCreate === true && !blocksCounter) return { acl, final: null, masked: false };
  const logins = listAuthenticatedIdentities(session);
  const ids = logins.length > 0 ? logins : listAddresses(session);
  // There is no identity to which temporary access could be granted. If it is unknown whether the ACL allows creating
  // children, try anyway. That happens with servers before 3.7, which do not report the session's IP address.
  if (ids.length === 0) return mayCreate === false ? NEEDS_LOGIN : { acl, final: null, masked: false };
  const perms = blocksCounter ? TEMPORARY_COUNTER_PERMS : TEMPORARY_PERMS;
  return { acl: [...acl, ...ids.map((id) => ({ perms, id }))], final: acl, masked: false };
}

/** The session's permissions once the server has stored `acl`. */
export function getSessionPermissions(acl: readonly Acl[], session: SessionIdentities): EffectivePermissions {
  const hasAuthEntry = acl.some(({ id }) => id.scheme === 'auth');
  return getEffectivePermissions(hasAuthEntry ? expandAuthSchemeAclEntries(acl, session) : acl, session);
}

/**
 * Returns whether a znode still has a temporary ACL that an interrupted job left behind. Such an ACL consists of the
 * `wanted` entries followed by temporary entries. An interrupted job may also have left `world:anyone` as a
 * temporary entry.
 */
export function hasTemporaryAcl(current: NodeRecord, wanted: readonly Acl[], session: SessionIdentities): boolean {
  const candidates = [WORLD_ANYONE_ID, ...listAuthenticatedIdentities(session), ...listAddresses(session)];
  const extra = listTemporaryEntries(current, wanted);
  return extra.length > 0 && extra.every(({ id }) => candidates.some((candidate) => equalIds(candidate, id)));
}

/** Returns the entries after `wanted` if they have the form of temporary ones, whichever session has added them. */
export function listTemporaryEntries(current: Pick<NodeRecord, 'acl' | 'stat'>, wanted: readonly Acl[]): Acl[] {
  const granted = findTemporaryPerms(current);
  if (granted === null || current.acl === null || current.stat?.aversion !== 0) return [];
  const needed = granted & ~Perms.ADMIN;
  if ((getGrantedPerms(wanted, WORLD_ANYONE_ID) & needed) === needed) return [];
  const { length } = dedupeAclEntries(wanted);
  const extra = current.acl.slice(length);
  const isTemporary = extra.every(({ perms }) => perms === granted);
  return isTemporary && areAclsEquivalent(current.acl.slice(0, length), wanted) ? extra : [];
}

/** Returns the permissions of the ACL's last entry if they are those of a temporary entry, and otherwise null. */
export function findTemporaryPerms({ acl }: Pick<NodeRecord, 'acl'>): number | null {
  const perms = acl?.at(-1)?.perms;
  return perms === TEMPORARY_PERMS || perms === TEMPORARY_COUNTER_PERMS ? perms : null;
}

/** Whether an ACL is known, and does not let everyone read. */
export const isPrivateAcl = (acl: readonly Acl[] | null): acl is readonly Acl[] =>
  acl !== null && (getPublicPerms(acl) & Perms.READ) === 0;

/** Whether `current` lets a client read data that `wanted` hides from it. */
export function aclExposesData(current: readonly Acl[], wanted: readonly Acl[]): boolean {
  return compareAcls(current, wanted).lost.some(({ perms }) => (perms & Perms.READ) !== 0);
}

/** Whether `after` lets another client read. If `before` is masked, digest users are compared by name. */
export const addsReader = (before: readonly Acl[], after: readonly Acl[]): boolean =>
  hasMaskedDigest(before)
    ? aclExposesData(maskDigestHashes(after), maskDigestHashes(before))
    : aclExposesData(after, before);

/**
 * Returns a stated ACL without the permissions of its `auth` entries. They name the job's own login, which has the value
 * already, and which the login that saves a plan cannot know. The entries stay, because an empty ACL counts as open.
 */
export const ignoreOwnLogin = (acl: readonly Acl[]): readonly Acl[] =>
  acl.map((entry) => (entry.id.scheme === 'auth' ? { ...entry, perms: 0 } : entry));

/**
 * Whether a recorded value would get a new reader in a znode with the ACL `current`. An unknown ACL is no evidence of
 * that. Every undo uses this rule.
 */
export function wouldExposeValue(
  { data, acl }: Pick<NodeRecord, 'data' | 'acl'>,
  current: readonly Acl[] | null,
): boolean {
  if (!data?.length || acl === null || current === null) return false;
  return addsReader(hasMaskedDigest(current) ? maskDigestHashes(acl) : acl, current);
}

/** Whether a new znode gets its ACL from its parent or from an option, instead of from its source. */
export const inheritsAcl = (source: NodeRecord, copiesAcls: boolean): boolean =>
  !copiesAcls || source.implied === true || source.defaultAcl === true;

/** Returns the ACL that a source's entry gives to an existing znode, if any. */
export function getStatedAcl(entry: ZnodeRecordOrSkippedEntry | null): readonly Acl[] | null {
  const record = asNodeRecord(entry);
  if (record === null || record.aclMasked || record.implied || record.defaultAcl) return null;
  return record.write?.action === 'create' ? null : record.acl;
}

/**
 * Builds the temporary ACL for overwriting a znode's data. It grants the wanted ACL, plus all current permissions
 * except READ. So the session can still write, but former readers cannot see the new data.
 */
export function buildTemporaryAclForOverwrite(current: readonly Acl[], wanted: readonly Acl[]): readonly Acl[] {
  const rest = current.map(({ perms, id }) => ({ perms: perms & ~Perms.READ, id }));
  return dedupeAclEntries([...wanted, ...rest.filter(({ perms }) => perms !== 0)]);
}

/** Whether a znode's current ACL could be the result of writing `written`. An unreadable ACL could. */
export const matchesWrittenAcl = ({ acl }: Pick<NodeRecord, 'acl'>, written: readonly Acl[]): boolean =>
  acl === null || matchesRequestedAcl(written, acl);

/**
 * Returns the session's IPv4 addresses as the server sees them. IPv6 is excluded, because many servers reject it in an
 * ACL.
 */
function listAddresses({ reported }: SessionIdentities): Id[] {
  return (reported ?? []).filter(({ scheme, id }) => scheme === 'ip' && !id.includes(':'));
}
