/** Says what the entries of an access report allow, and summarises a report. */

import { getGrantedPerms } from '#core/model/acl-comparison.ts';
import { formatPerms, parsePerms, type Id } from '#core/model/acl.ts';
import { parseIpNetwork } from '#core/model/ip-address.ts';
import { expandAdmin, getPublicPerms } from '#core/model/public-access.ts';
import type { AccessEntry, AccessReport } from '../contract/access-report.ts';

const EVERYONE = 'world:anyone';

function toId(user: string): Id {
  const colon = user.indexOf(':');
  return { scheme: user.slice(0, Math.max(0, colon)), id: user.slice(colon + 1) };
}

/** Returns the identities that a typed user may mean. Without a scheme, that is the name in every scheme. */
function listMeantIds(user: string, entries: readonly AccessEntry[]): Id[] {
  const named = entries.map((entry) => toId(entry.user)).filter(({ id }) => id === user);
  return [parseIpNetwork(user) === null ? toId(user) : { scheme: 'ip', id: user }, ...named];
}

function getUserPerms(entries: readonly AccessEntry[], user: string): number {
  const acl = entries.map((entry) => ({ id: toId(entry.user), perms: parsePerms(entry.perms) ?? 0 }));
  const granted = listMeantIds(user, entries).reduce((perms, id) => perms | getGrantedPerms(acl, id), 0);
  return expandAdmin(granted) | getPublicPerms(acl);
}

/**
 * Keeps the groups on which a user has a permission, including what everyone has.
 *
 * @param user A name such as `ann`, `digest:ann` or `10.0.0.5`. It stands for all passwords of a digest user.
 */
export function filterReportByUser(report: AccessReport, user: string): AccessReport {
  const groups = report.groups.map((group) => ({ ...group, userPerms: formatPerms(getUserPerms(group.acl, user)) }));
  return { ...report, user, groups: groups.filter(({ userPerms }) => userPerms !== '') };
}

export const formatAccessEntry = ({ user, perms, password }: AccessEntry): string =>
  `${user}:${perms}${password === undefined ? '' : ` (password ${password})`}`;

/** Returns the users that the ACLs name, after `world:anyone`. */
export const listReportUsers = ({ groups }: AccessReport): string[] => [
  ...new Set([EVERYONE, ...groups.flatMap(({ acl }) => acl.map(({ user }) => user)).sort()]),
];

export const countFindings = ({ findings }: AccessReport): number => findings.exposed.count + findings.deletable.count;

/** Whether every znode has the default ACL and there is no finding, so that one sentence says it all. */
export const usesNoAcls = (report: AccessReport): boolean =>
  countFindings(report) === 0 &&
  report.groups.reduce((sum, { count }) => sum + count, 0) === report.scanned &&
  report.unreadable.count === 0 &&
  report.incomplete.every((reason) => reason.kind === 'missing' && reason.part === 'parent') &&
  report.groups.every(({ acl }) => acl.every(({ user, perms }) => user === EVERYONE && perms === 'cdrwa'));
