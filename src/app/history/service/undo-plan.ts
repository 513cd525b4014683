/**
 * Streams the entries of an operation in the order of their undo, within a memory limit. A group of entries that does
 * not fit is undone while the record is read again.
 */

import { jobMessages } from '#core/messages/jobs.ts';
import { UsageError } from '#core/model/errors.ts';
import { NumberList } from '../core/number-list.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import type { OperationSummary } from './operation-summary.ts';
import { NO_GROUP, OperationScan, type ScanOptions } from './scan-operation.ts';
import { describeGroup, type UndoGroup } from './undo-order.ts';

/** It applies once to the entries that the scan keeps, and once to those that a later pass reads ahead. */
const MAX_LOADED_BYTES = 16 * 1024 * 1024;

export interface PlannedUndoEntry extends UndoGroup {
  /** The zero-based position in the operation. */
  readonly index: number;
  readonly image: JournalEntry;
}

export type EntryFilter = (index: number, group: UndoGroup) => boolean;

interface WantedGroup {
  readonly group: UndoGroup;
  readonly indexes: NumberList;
  bytes: number;
}

/** An entry is undefined until it has been read. */
type ImagesByGroup = Map<number, Map<number, JournalEntry | undefined>>;

/**
 * @param selected The indexes of the entries to undo, or null for all.
 * @throws UsageError UnknownOperation, FileFailed or BadExport.
 */
export async function planUndo(
  journal: UndoJournal,
  operationId: string,
  selected: ReadonlySet<number> | null,
  { maxBytes = MAX_LOADED_BYTES, copies = null }: Partial<Pick<ScanOptions, 'maxBytes' | 'copies'>> = {},
): Promise<UndoPlan> {
  const { operation } = await journal.get(operationId);
  const options = { copies, selected, maxBytes, hashData: journal.hashData };
  const read: UndoPlanSource = (isWanted) => journal.readEntries(operationId, isWanted);
  return new UndoPlan(await OperationScan.run(read, options), read, options, operation.nodes);
}

type UndoPlanSource = (isWanted?: (index: number) => boolean) => ReturnType<UndoJournal['readEntries']>;

export class UndoPlan {
  readonly summary: OperationSummary;
  /** The number of entries that are damaged or missing from the file. */
  readonly damaged: number;
  /** The number of entries in the file, which is above every index. */
  readonly length: number;
  /** The estimated size of all entries in memory. */
  readonly bytes: number;
  /** The paths whose data and ACL the operation has both set. Each has two entries. */
  readonly dataAndAclPaths: ReadonlySet<string>;
  /** See `OperationSummary.listRestrictedParents`. */
  readonly restrictedParents: ReadonlyMap<string, number>;
  readonly #scan: OperationScan;
  readonly #read: UndoPlanSource;
  readonly #options: ScanOptions;

  constructor(scan: OperationScan, read: UndoPlanSource, options: ScanOptions, recordedNodes: number) {
    this.#scan = scan;
    this.#read = read;
    this.#options = options;
    this.summary = scan.summary;
    this.length = scan.groups.values.length;
    this.bytes = scan.sizes.values.values().reduce((sum, bytes) => sum + bytes, 0);
    this.damaged = Math.max(this.length, recordedNodes) - scan.valid;
    this.dataAndAclPaths = scan.dataAndAclPaths;
    this.restrictedParents = scan.summary.listRestrictedParents();
  }

  /** Whether `isUndone` accepts every entry that a complete undo must restore, selected or not. */
  isComplete(isUndone: (index: number) => boolean): boolean {
    return (
      this.damaged === 0 && this.#scan.groups.values.every((group, index) => group === NO_GROUP || isUndone(index))
    );
  }

  /** Counts the selected entries. */
  count(filter: EntryFilter = () => true): number {
    let count = 0;
    this.#forEach(filter, () => count++);
    return count;
  }

  /**
   * Yields the selected entries in batches, in the order of their undo.
   *
   * @throws UsageError HistoryDamaged if the record has been damaged since the plan was made.
   */
  async *read(filter: EntryFilter = () => true): AsyncGenerator<readonly PlannedUndoEntry[]> {
    const wanted = this.#listGroups(filter);
    let ahead: ImagesByGroup = new Map();
    for (const [at, each] of wanted.entries()) {
      const { group, indexes } = each;
      const images = this.#scan.findImages(group.group) ?? ahead.get(group.group);
      if (images === undefined) {
        ahead = this.#chooseGroupsToLoad(wanted.slice(at + 1));
        yield* this.#stream(each, ahead);
      } else yield Array.from(indexes.values, (index) => toPlannedEntry(group, index, images.get(index)));
    }
  }

  /** Returns the first entries of `read`. */
  async load(filter: EntryFilter, maxEntries = Infinity): Promise<PlannedUndoEntry[]> {
    const loaded: PlannedUndoEntry[] = [];
    for await (const batch of this.read(filter))
      for (const entry of batch) if (loaded.push(entry) === maxEntries) return loaded;
    return loaded;
  }

  #forEach(filter: EntryFilter, visit: (index: number, group: UndoGroup) => void): void {
    const { selected } = this.#options;
    let group: UndoGroup | undefined;
    this.#scan.groups.values.forEach((each, index) => {
      if (each === NO_GROUP || selected?.has(index) === false) return;
      if (each !== group?.group) group = describeGroup(each);
      if (filter(index, group)) visit(index, group);
    });
  }

  #listGroups(filter: EntryFilter): WantedGroup[] {
    const groups = new Map<number, WantedGroup>();
    const sizes = this.#scan.sizes.values;
    this.#forEach(filter, (index, group) => {
      const wanted = groups.get(group.group) ?? { group, indexes: new NumberList(Int32Array), bytes: 0 };
      groups.set(group.group, wanted);
      wanted.indexes.push(index);
      wanted.bytes += sizes[index] ?? 0;
    });
    return [...groups.values()].sort((a, b) => a.group.group - b.group.group);
  }

  /** Returns a slot for each entry of the next groups that fit. */
  #chooseGroupsToLoad(later: readonly WantedGroup[]): ImagesByGroup {
    const slots: ImagesByGroup = new Map();
    let room = this.#options.maxBytes;
    for (const { group, indexes, bytes } of later) {
      if (this.#scan.findImages(group.group) !== undefined) continue;
      if ((room -= bytes) < 0) break;
      slots.set(group.group, new Map(Array.from(indexes.values, (index) => [index, undefined])));
    }
    return slots;
  }

  /** Yields one group from the record, and fills the slots of `ahead` on the way. */
  async *#stream(wanted: WantedGroup, ahead: ImagesByGroup): AsyncGenerator<readonly PlannedUndoEntry[]> {
    const { group } = wanted;
    const indexes = wanted.indexes.values;
    const groups = this.#scan.groups.values;
    const findSlots = (index: number) => ahead.get(groups[index] ?? NO_GROUP);
    const isWanted = (index: number): boolean => groups[index] === group.group || findSlots(index)?.has(index) === true;

    let next = 0;
    for await (const batch of this.#read(isWanted)) {
      const due: PlannedUndoEntry[] = [];
      for (const { index, image } of batch) {
        if (index === indexes[next]) {
          due.push(toPlannedEntry(group, index, image));
          next++;
        } else if (image !== null) findSlots(index)?.set(index, image);
      }
      if (due.length > 0) yield due;
      if (next === indexes.length && ahead.size === 0) return;
    }
    if (next < indexes.length) throw createDamageError();
  }
}

const createDamageError = (): UsageError => new UsageError('HistoryDamaged', jobMessages.corruptHistory());

function toPlannedEntry(
  { group, stage, isCopy }: UndoGroup,
  index: number,
  image: JournalEntry | null | undefined,
): PlannedUndoEntry {
  if (image == null) throw createDamageError();
  return { group, stage, isCopy, index, image };
}
