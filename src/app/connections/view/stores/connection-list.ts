/**
 * Remembers the order of the start page's connections and groups, and which groups are collapsed. These are
 * preferences of the window, so the connections file and `connections list` are not affected.
 */

import { useEventListener } from '@vueuse/core';
import { defineStore } from 'pinia';
import { shallowRef } from 'vue';
import { saveVersionedEntry } from '#app/shared/view/base/stored-entries.ts';
import { localeCollator } from '#app/shared/view/i18n/use-format.ts';
import type { ConnectionProfile } from '../../contract/connections.ts';
import { sortGroupNames, sortProfiles, toGroupKey, type ManualOrder } from '../start/profile-groups.ts';
import { useProfilesStore } from './profiles.ts';

const STORAGE_KEY = 'zooscope.connectionList';
const VERSION = 1;

interface ListLayout extends ManualOrder {
  readonly collapsedKeys: readonly string[];
}

const EMPTY_LAYOUT: ListLayout = { groupNames: [], profileIds: [], collapsedKeys: [] };

const toStrings = (list: unknown): string[] =>
  Array.isArray(list) ? list.filter((each) => typeof each === 'string') : [];

function loadLayout(): ListLayout {
  try {
    const stored = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}') as Record<string, unknown>;
    const { version, groupNames, profileIds, collapsedKeys } = stored;
    if (version !== VERSION) return EMPTY_LAYOUT;
    return {
      groupNames: toStrings(groupNames),
      profileIds: toStrings(profileIds),
      collapsedKeys: toStrings(collapsedKeys),
    };
  } catch {
    return EMPTY_LAYOUT;
  }
}

/** Returns the list with `moved` at the position of `target`. */
const moveTo = (list: readonly string[], moved: string, target: string): string[] =>
  list.filter((each) => each !== moved).toSpliced(list.indexOf(target), 0, moved);

export const useConnectionListStore = defineStore('connectionList', () => {
  const profiles = useProfilesStore();
  const layout = shallowRef(loadLayout());
  // Without this, a change in one window would overwrite those of another.
  useEventListener('storage', ({ key }) => key === STORAGE_KEY && (layout.value = loadLayout()));

  function update(patch: Partial<ListLayout>): void {
    layout.value = { ...layout.value, ...patch };
    saveVersionedEntry(STORAGE_KEY, { version: VERSION, ...layout.value });
  }

  function setCollapsed(key: string, isCollapsed: boolean): void {
    const others = layout.value.collapsedKeys.filter((each) => each !== key);
    update({ collapsedKeys: isCollapsed ? [...others, key] : others });
  }

  /** Only this group gets a manual order. The others stay sorted by name. */
  function moveProfile(moved: ConnectionProfile, target: ConnectionProfile): void {
    const members = profiles.profiles.filter(({ group }) => group === moved.group);
    const ids = sortProfiles(members, localeCollator.value, layout.value).map(({ id }) => id);
    const otherIds = layout.value.profileIds.filter((id) => !ids.includes(id) && profiles.byId(id) !== undefined);
    update({ profileIds: [...otherIds, ...moveTo(ids, moved.id, target.id)] });
  }

  function moveGroup(moved: string, target: string): void {
    const names = sortGroupNames(profiles.profiles, localeCollator.value, layout.value);
    update({ groupNames: moveTo(names, moved, target) });
  }

  /** Renames a group, which keeps its manual position and stays collapsed. @throws ApiError if it cannot be saved. */
  async function renameGroup(from: string, to: string): Promise<void> {
    await profiles.renameGroup(from, to);
    const rename = (list: readonly string[], old: string, next: string): string[] =>
      list.filter((each) => each !== next).map((each) => (each === old ? next : each));
    update({
      groupNames: rename(layout.value.groupNames, from, to),
      collapsedKeys: rename(layout.value.collapsedKeys, toGroupKey(from), toGroupKey(to)),
    });
  }

  return { layout, setCollapsed, moveProfile, moveGroup, renameGroup };
});
