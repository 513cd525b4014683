/**
 * Chooses the stats that probably reveal the most children, so that a `NameBound` becomes small after few requests.
 * Znodes in similar positions usually have similar children. That guess only decides the order of the reads.
 */

import { HEAVY_LIST_CHILDREN, isWideParent, WIDE_PARENT_CHILDREN } from '../../model/read-cost.ts';
import { getRelativeParent } from '../../model/relative-path.ts';
import type { Stat } from '../../model/stat.ts';
import type { SortedChildNames } from './name-list.ts';

/** In a longer list, and with digits, a name identifies an instance and does not describe a role. */
const MAX_ROLE_NAMES = 16;
/** This many sibling groups of each pattern are sampled, each with this many stats. */
const PROBED_GROUPS = 4;
const PROBE_STATS = 4;
/** A group is read further if at least this share of it probably has children. */
const MIN_PARENT_SHARE = 0.2;
const STATS_PER_FOUND_PARENT = 16;
const MAX_STATS_FOR_SIMILAR_GROUP = 64;
const MIN_ROUND_STATS = 256;
const MAX_ROUND_STATS = 2_048;
/** No further list is chosen once the names in memory have this many characters. */
const MAX_LISTED_CHARACTERS = 4_000_000;

class Sample {
  znodes = 0;
  parents = 0;
  children = 0;
  /** The number of sibling groups that share this sample. */
  groups = 0;

  add(childCount: number): void {
    this.znodes++;
    this.parents += Math.sign(childCount);
    this.children += childCount;
  }
}

/** The children of one znode. */
export interface SiblingGroup {
  readonly relative: string;
  /** The parent's stat. */
  readonly stat: Stat;
  /** The parent's path with `*` for each name of an instance, such as `/topics/*`. */
  readonly pattern: string;
  readonly own: Sample;
  /** The sample of all groups with the same pattern. */
  readonly similar: Sample;
  readonly isProbed: boolean;
  names: SortedChildNames | null;
  isListRequested: boolean;
  /** The number of children that have been chosen. */
  chosen: number;
}

export interface FinderRound {
  /** The relative paths whose stats to read. */
  readonly stats: string[];
  /** The groups whose names are needed first. */
  readonly lists: SiblingGroup[];
}

const getSize = ({ names, stat }: SiblingGroup): number => names?.count ?? stat.numChildren;

/** Estimates the parents or the children per znode of a group. The similar groups together count as one more znode. */
const estimate = ({ own, similar }: SiblingGroup, field: 'parents' | 'children'): number =>
  (own[field] + similar[field] / Math.max(1, similar.znodes)) / (own.znodes + 1);

const needsProbe = (group: SiblingGroup): boolean => group.isProbed && group.chosen === 0;

const getQuota = ({ own, similar }: SiblingGroup): number =>
  Math.max(
    PROBE_STATS,
    STATS_PER_FOUND_PARENT * own.parents,
    own.znodes === 0 ? Math.min(similar.parents, MAX_STATS_FOR_SIMILAR_GROUP) : 0,
  );

export class ParentFinder {
  /** The groups by the relative path of their parent. */
  readonly groups = new Map<string, SiblingGroup>();
  /** The number of stats that have been chosen. */
  chosen = 0;
  readonly #samples = new Map<string, Sample>();
  #listedCharacters = 0;

  recordStat(relative: string, stat: Stat): void {
    const parent = relative === '' ? undefined : this.groups.get(getRelativeParent(relative) as string);
    parent?.own.add(stat.numChildren);
    parent?.similar.add(stat.numChildren);
    if (stat.numChildren === 0 || this.groups.has(relative)) return;
    const name = relative.slice(relative.lastIndexOf('/') + 1);
    const isRole = parent !== undefined && getSize(parent) <= MAX_ROLE_NAMES && !/\d/.test(name);
    const pattern = `${parent?.pattern ?? ''}/${isRole ? name : '*'}`;
    const similar = this.#samples.get(pattern) ?? new Sample();
    this.#samples.set(pattern, similar);
    const isProbed = similar.groups++ < PROBED_GROUPS;
    const unread = { own: new Sample(), names: null, isListRequested: false, chosen: 0 };
    this.groups.set(relative, { relative, stat, pattern, similar, isProbed, ...unread });
  }

  /** @param names Null if the znode cannot be listed. */
  recordNames(relative: string, names: SortedChildNames | null): void {
    const group = this.groups.get(relative);
    if (group === undefined || group.names !== null) return;
    if (names === null || names.count === 0) return void this.groups.delete(relative);
    group.names = names;
    this.#listedCharacters += names.count * names.at(0).length;
  }

  /**
   * Chooses the reads of the next round trip. It is empty if nothing is left to read.
   *
   * @param missingNames The number of children that must still be found.
   */
  chooseRound(missingNames: number, maxStats: number): FinderRound {
    const mayList = this.#listedCharacters < MAX_LISTED_CHARACTERS;
    const open = [...this.groups.values()].filter(
      (group) => group.chosen < getSize(group) && (group.names !== null || (mayList && !isWideParent(getSize(group)))),
    );
    // A heavy list is a last resort, because a walk with a limit might never have needed it.
    const light = open.filter((group) => group.names !== null || getSize(group) < HEAVY_LIST_CHILDREN);
    const promising = light
      .filter((group) => !needsProbe(group) && estimate(group, 'parents') >= MIN_PARENT_SHARE)
      .sort((a, b) => estimate(b, 'children') - estimate(a, 'children'));
    const preferred = [...light.filter(needsProbe), ...promising];
    const limit = Math.min(maxStats, MAX_ROUND_STATS);
    if (preferred.length > 0) return this.#take(preferred, getQuota, limit, missingNames);
    // The remaining parents are unlike their siblings, so the least known groups get larger and larger samples.
    const rank = ({ own, similar }: SiblingGroup): number => (own.znodes + 1) * (similar.znodes + 1);
    open.sort((a, b) => rank(a) - rank(b));
    const widened = Math.min(limit, Math.max(MIN_ROUND_STATS, this.chosen));
    const least = Math.ceil(MIN_ROUND_STATS / 4 / open.length);
    return this.#take(open, (group) => Math.max(least, 2 * group.chosen), widened, Infinity);
  }

  #take(
    groups: readonly SiblingGroup[],
    getCount: (group: SiblingGroup) => number,
    maxStats: number,
    missingNames: number,
  ): FinderRound {
    const round: FinderRound = { stats: [], lists: [] };
    let stats = 0;
    let expectedNames = 0;
    let listedNames = 0;
    for (const group of groups) {
      if (stats >= maxStats || expectedNames >= missingNames || listedNames >= WIDE_PARENT_CHILDREN / 2) break;
      const { names, relative } = group;
      const count = Math.min(getCount(group), getSize(group) - group.chosen, maxStats - stats);
      stats += count;
      expectedNames += count * estimate(group, 'children');
      if (names === null) {
        round.lists.push(group);
        listedNames += getSize(group);
        continue;
      }
      for (const end = group.chosen + count; group.chosen < end; group.chosen++) {
        // The last name comes first, because unusual names often sort to one end.
        const name = names.at((group.chosen || names.count) - 1);
        round.stats.push(relative === '' ? name : `${relative}/${name}`);
      }
    }
    this.chosen += round.stats.length;
    return round;
  }
}
