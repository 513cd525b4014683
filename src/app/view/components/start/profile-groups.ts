/**
 * Filters and groups the saved connections for the start page, with recently opened ones first. Each connection appears
 * only once.
 */

import type { Profile } from '../../../contract/connections.ts';

export interface ProfileGroup {
  readonly key: string;
  readonly title: string;
  readonly profiles: readonly Profile[];
}

const RECENT_MAX = 4;
/** With fewer connections than this, the list is short enough to need no Recent group. */
const RECENT_FROM = 6;

export interface GroupTitles {
  readonly recent: string;
  readonly ungrouped: string;
}

/** Returns true if every search term occurs in the connection's name, group or connect string. */
export function matchesSearch(profile: Profile, search: string): boolean {
  const text = `${profile.name}\n${profile.group ?? ''}\n${profile.connectString}`.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}

function recentOf(profiles: readonly Profile[]): readonly Profile[] {
  if (profiles.length < RECENT_FROM) return [];
  const opened = profiles.filter(({ lastOpenedMs }) => lastOpenedMs !== null);
  return opened.sort((a, b) => (b.lastOpenedMs ?? 0) - (a.lastOpenedMs ?? 0)).slice(0, RECENT_MAX);
}

/** @param collator Sorts connection and group names for the user's language. */
export function groupProfiles(
  profiles: readonly Profile[],
  search: string,
  titles: GroupTitles,
  collator: Intl.Collator,
): ProfileGroup[] {
  const recent = search.trim() === '' ? recentOf(profiles) : [];
  const found = profiles
    .filter((profile) => matchesSearch(profile, search) && !recent.includes(profile))
    .sort((a, b) => collator.compare(a.name, b.name));
  const groups: ProfileGroup[] = recent.length === 0 ? [] : [{ key: 'recent', title: titles.recent, profiles: recent }];
  const names = [...new Set(found.flatMap(({ group }) => (group === null ? [] : [group])))].sort((a, b) =>
    collator.compare(a, b),
  );
  for (const name of names)
    groups.push({ key: `group ${name}`, title: name, profiles: found.filter(({ group }) => group === name) });
  const rest = found.filter(({ group }) => group === null);
  if (rest.length > 0) groups.push({ key: 'ungrouped', title: titles.ungrouped, profiles: rest });
  return groups;
}
