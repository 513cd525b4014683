/**
 * Chooses the stats that probably reveal children, so that a `NameBound` becomes small after few requests.
 * Znodes in similar positions usually have similar children. A wrong guess only costs requests.
 */

import { HEAVY_LIST_CHILDREN, WIDE_PARENT_CHILDREN } from '../../model/read-cost.ts';
import { getRelativeParent } from '../../model/relative-path.ts';
import type { Stat } from '../../model/stat.ts';
import type { SortedChildNames } from './name-list.ts';

/** In a longer list, a name identifies an instance and does not describe a role. */
const MAX_ROLE_NAMES = 16;
/** This many sibling groups of each pattern are sampled, each with this many stats. */
const PROBED_GROUPS = 4;
const PROBE_STATS = 4;
const STATS_PER_FOUND_PARENT = 16;
/** No further list is chosen once the names in memory have this size. */
const MAX_LISTED_BYTES = 4_000_000;

/** The sibling groups that have the same pattern. */
interface SimilarGroups {
  count: number;
  /** Whether a stat in one of them has shown children. */
  hasParents: boolean;
}

/** The children of one znode. */
export interface SiblingGroup {
  readonly relative: string;
  /** The parent's stat. */
  readonly stat: Stat;
  /** The parent's path with `*` for each name of an instance, such as `/topics/*`. */
  readonly pattern: string;
  readonly similar: SimilarGroups;
  readonly isProbed: boolean;
  names: SortedChildNames | null;
  isListRequested: boolean;
  /** The number of children that have been chosen. */
  chosen: number;
  /** The number of children that are known to be parents. */
  parents: number;
}

export interface FinderRound {
  /** The relative paths whose stats to read. */
  readonly stats: string[];
  /** The groups whose names are needed first. */
  readonly lists: SiblingGroup[];
}

const getSize = ({ names, stat }: SiblingGroup): number => names?.count ?? stat.numChildren;

const needsProbe = (group: SiblingGroup): boolean => group.isProbed && group.chosen === 0;

/** Marks the next children of a listed group as chosen, and returns their relative paths. */
function chooseChildren(group: SiblingGroup, names: SortedChildNames, count: number): string[] {
  const first = group.chosen;
  const prefix = group.relative === '' ? '' : `${group.relative}/`;
  group.chosen += count;
  return Array.from({ length: count }, (_, index) => prefix + names.at(first + index));
}

export class ParentFinder {
  /** The groups by the relative path of their parent. */
  readonly groups = new Map<string, SiblingGroup>();
  /** The number of stats that have been chosen. */
  chosen = 0;
  readonly #groupsByPattern = new Map<string, SimilarGroups>();
  #listedBytes = 0;

  recordStat(relative: string, stat: Stat): void {
    if (stat.numChildren === 0 || this.groups.has(relative)) return;

    const parent = relative === '' ? undefined : this.groups.get(getRelativeParent(relative) as string);
    if (parent !== undefined) {
      parent.parents++;
      parent.similar.hasParents = true;
    }

    const name = relative.slice(relative.lastIndexOf('/') + 1);
    const isRole = parent !== undefined && getSize(parent) <= MAX_ROLE_NAMES;
    const pattern = `${parent?.pattern ?? ''}/${isRole ? name : '*'}`;
    const similar = this.#groupsByPattern.get(pattern) ?? { count: 0, hasParents: false };
    this.#groupsByPattern.set(pattern, similar);

    const isProbed = similar.count++ < PROBED_GROUPS;
    const unread = { names: null, isListRequested: false, chosen: 0, parents: 0 };
    this.groups.set(relative, { relative, stat, pattern, similar, isProbed, ...unread });
  }

  /** @param names Null if the znode cannot be listed. */
  recordNames(relative: string, names: SortedChildNames | null): void {
    const group = this.groups.get(relative);
    if (group === undefined || group.names !== null) return;
    if (names === null || names.count === 0) return void this.groups.delete(relative);

    group.names = names;
    this.#listedBytes += names.bytes;
  }

  /**
   * Chooses the reads of the next round trip. It is empty while no group is likely to contain parents.
   */
  chooseRound(maxStats: number): FinderRound {
    const round: FinderRound = { stats: [], lists: [] };
    let stats = 0;
    let listedNames = 0;

    for (const group of this.#listCandidates()) {
      if (stats >= maxStats || listedNames >= WIDE_PARENT_CHILDREN / 2) break;

      const quota = Math.max(PROBE_STATS, STATS_PER_FOUND_PARENT * group.parents);
      const count = Math.min(quota, getSize(group) - group.chosen, maxStats - stats);
      stats += count;

      if (group.names === null) {
        round.lists.push(group);
        listedNames += getSize(group);
      } else round.stats.push(...chooseChildren(group, group.names, count));
    }

    this.chosen += round.stats.length;
    return round;
  }

  /** Returns the groups to probe, and then those whose pattern is known to contain parents. */
  #listCandidates(): SiblingGroup[] {
    const open = [...this.groups.values()].filter((group) => group.chosen < getSize(group) && this.#mayUse(group));
    const promising = open.filter((group) => !needsProbe(group) && group.similar.hasParents);
    return [...open.filter(needsProbe), ...promising];
  }

  /** A heavy list is left to the walk, which may be stopped before it needs that list. */
  #mayUse(group: SiblingGroup): boolean {
    if (group.names !== null) return true;
    return getSize(group) < HEAVY_LIST_CHILDREN && this.#listedBytes < MAX_LISTED_BYTES;
  }
}
