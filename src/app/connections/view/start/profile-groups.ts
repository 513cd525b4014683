/**
 * Filters and groups the saved connections for the start page, with recently opened ones first. A named group always
 * lists all its members, also the recent ones.
 */

import type { ConnectionProfile } from '../../contract/connections.ts';

export interface ProfileGroup {
  readonly key: string;
  /** The name that the connections store. It is null for Recent and Ungrouped. */
  readonly name: string | null;
  readonly title: string;
  readonly profiles: readonly ConnectionProfile[];
}

/** The order that the user has chosen. Whatever it does not list follows, sorted by name. */
export interface ManualOrder {
  readonly groupNames: readonly string[];
  readonly profileIds: readonly string[];
}

export const toGroupKey = (name: string): string => `group ${name}`;

function sortManually<Item>(items: readonly Item[], order: readonly string[], keyOf: (item: Item) => string): Item[] {
  const ranks = new Map(order.map((key, rank) => [key, rank]));
  const getRank = (item: Item): number => ranks.get(keyOf(item)) ?? order.length;
  return items.toSorted((one, other) => getRank(one) - getRank(other));
}

export function sortProfiles(
  profiles: readonly ConnectionProfile[],
  collator: Intl.Collator,
  { profileIds }: ManualOrder,
): ConnectionProfile[] {
  const byName = profiles.toSorted((a, b) => collator.compare(a.name, b.name));
  return sortManually(byName, profileIds, ({ id }) => id);
}

export function sortGroupNames(
  profiles: readonly ConnectionProfile[],
  collator: Intl.Collator,
  { groupNames }: ManualOrder,
): string[] {
  const names = [...new Set(profiles.flatMap(({ group }) => group ?? []))].sort((a, b) => collator.compare(a, b));
  return sortManually(names, groupNames, (name) => name);
}

const MAX_RECENT_PROFILES = 4;
/** With fewer connections than this, the list is short enough to need no Recent group. */
const MIN_PROFILES_FOR_RECENT = 6;

export interface ProfileGroupTitles {
  readonly recent: string;
  readonly ungrouped: string;
}

/** Returns true if every search term occurs in the connection's name, group or connect string. */
export function profileMatchesSearch(profile: ConnectionProfile, search: string): boolean {
  const text = `${profile.name}\n${profile.group ?? ''}\n${profile.connectString}`.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}

function findRecentProfiles(profiles: readonly ConnectionProfile[]): readonly ConnectionProfile[] {
  if (profiles.length < MIN_PROFILES_FOR_RECENT) return [];
  const opened = profiles.filter(({ lastOpenedMs }) => lastOpenedMs !== null);
  return opened.sort((a, b) => (b.lastOpenedMs ?? 0) - (a.lastOpenedMs ?? 0)).slice(0, MAX_RECENT_PROFILES);
}

/**
 * Returns the saved connections that match the search, in groups for the start page.
 *
 * @param collator Sorts connection and group names for the user's language.
 */
export function groupProfiles(
  profiles: readonly ConnectionProfile[],
  search: string,
  titles: ProfileGroupTitles,
  collator: Intl.Collator,
  order: ManualOrder = { groupNames: [], profileIds: [] },
): ProfileGroup[] {
  const recent = search.trim() === '' ? findRecentProfiles(profiles) : [];
  const matches = sortProfiles(profiles, collator, order).filter(
    (profile) => profileMatchesSearch(profile, search) && (profile.group !== null || !recent.includes(profile)),
  );

  const groups: ProfileGroup[] = [];
  if (recent.length > 0) groups.push({ key: 'recent', name: null, title: titles.recent, profiles: recent });
  for (const name of sortGroupNames(matches, collator, order))
    groups.push({ key: toGroupKey(name), name, title: name, profiles: matches.filter(({ group }) => group === name) });
  const ungrouped = matches.filter(({ group }) => group === null);
  if (ungrouped.length > 0) groups.push({ key: 'ungrouped', name: null, title: titles.ungrouped, profiles: ungrouped });
  return groups;
}
