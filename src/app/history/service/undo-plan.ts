/**
 * Sorts the entries of a journal operation into the order in which they are undone. Then loads their before-images (the
 * recorded znode states) in that order, within a memory limit.
 */

import type { RequiredSteps } from '#core/transfer/counters/created-counters.ts';
import { getGrantedPerms } from '#core/model/acl-comparison.ts';
import { Perms, WORLD_ANYONE_ID } from '#core/model/acl.ts';
import { getParentPath } from '#core/model/znode-path.ts';
import type { JournalEntry } from './journal-entry.ts';
import type { UndoJournal } from './journal.ts';
import type { MoveCopies } from './move-route.ts';
import { measureRequiredSteps, toDeletedZnode, type DeletedZnode } from './required-steps.ts';

/**
 * The maximum amount of an operation's journal file that is held in memory. A larger file is read in several passes.
 */
const MAX_LOADED_BYTES = 64 * 1024 * 1024;

/** The stages of an undo, in order. */
const STAGES = ['removeReplacement', 'restoreAcl', 'restoreContent', 'removeCreated'] as const;
export type UndoStage = (typeof STAGES)[number];

/** Describes one journal entry that will be undone. */
export interface PlannedUndoEntry {
  /** The zero-based line number in the operation's file. */
  readonly index: number;
  readonly stage: UndoStage;
  /** Entries of the same stage and depth are independent, and may run concurrently. */
  readonly depth: number;
  readonly bytes: number;
  /** Whether the entry wrote in the target of a move. Such entries are undone after all originals are restored. */
  readonly isCopy: boolean;
  /** The recorded state. It is null if the operation is too large to hold in memory. */
  readonly image: JournalEntry | null;
}

export interface UndoPlan {
  readonly entries: readonly PlannedUndoEntry[];
  /**
   * The indexes of all entries that a complete undo must restore, including the entries that the user did not select.
   */
  readonly required: readonly number[];
  /** The paths of all znodes that the operation created, including those that the user did not select for the undo. */
  readonly createdPaths: readonly string[];
  /** The paths of the znodes whose ACL the operation set, without writing their data. */
  readonly aclOnlyPaths: readonly string[];
  /** The indexes of the deleted parents whose children are to be recreated, and not everyone may do that, by path. */
  readonly restrictedParents: ReadonlyMap<string, number>;
  /** Whether the operation has set the ACL of a znode without reading its value. */
  readonly hasUnreadValues: boolean;
  /** The number of entries that are damaged or missing from the file. */
  readonly damaged: number;
  /** The steps that give the deleted znodes the counters and versions that applications depend on. */
  readonly counterSteps: RequiredSteps;
}

interface ScannedEntry extends Pick<JournalEntry, 'path' | 'action'> {
  readonly index: number;
  readonly bytes: number;
  readonly deleted: DeletedZnode | null;
  /** Whether its ACL does not let everyone create children. */
  readonly isRestricted: boolean;
}

/**
 * Determines the order in which the entries of an operation are undone.
 *
 * @param selected The indexes of the entries to undo, or null for all.
 */
export async function planUndo(
  journal: UndoJournal,
  operationId: string,
  selected: ReadonlySet<number> | null,
  { maxBytes = MAX_LOADED_BYTES, copies }: { readonly maxBytes?: number; readonly copies?: MoveCopies | null } = {},
): Promise<UndoPlan> {
  const { operation } = await journal.get(operationId);
  // A znode can have several journal entries if another client changed it just before this app's write. Only the last
  // entry for the znode is used.
  const latest = new Map<string, ScannedEntry>();
  let lines = 0;
  let valid = 0;
  let hasUnreadValues = false;
  let bytes = 0;
  const images: JournalEntry[] = [];
  for await (const line of journal.lines(operationId)) {
    const index = lines++;
    const image = journal.parse(line, operationId);
    if (image === null) continue;
    valid++;
    bytes += line.length;
    if (bytes <= maxBytes) images[index] = image;
    else images.length = 0;
    const { path, action } = image;
    if (action === 'setAcl' && image.data === null && image.stat.dataLength > 0) hasUnreadValues = true;
    const deleted = action === 'delete' ? toDeletedZnode(image) : null;
    latest.set(toKey(action, path), {
      path,
      action,
      index,
      bytes: line.length,
      deleted,
      isRestricted: isRestricted(image),
    });
  }

  const all = [...latest.values()];
  const createdPaths = all.filter(({ action }) => action === 'create').map(({ path }) => path);
  const replacedPaths = new Set(createdPaths.filter((path) => latest.has(toKey('delete', path))));
  const toPlannedEntry = (entry: ScannedEntry): PlannedUndoEntry => {
    const { index, path } = entry;
    const stage = chooseStage(entry, replacedPaths);
    return {
      index,
      stage,
      depth: path === '/' ? 0 : path.split('/').length - 1,
      bytes: entry.bytes,
      isCopy: stage !== 'removeReplacement' && copies?.includes(entry) === true,
      image: images[index] ?? null,
    };
  };

  const entries = all
    .filter(({ index }) => selected?.has(index) ?? true)
    .map(toPlannedEntry)
    .sort(compareEntries);
  const aclOnlyPaths = all
    .filter(({ action, path }) => action === 'setAcl' && !latest.has(toKey('setData', path)))
    .map(({ path }) => path);
  const damaged = Math.max(lines, operation.nodes) - valid;
  const required = all.map(({ index }) => index);
  const counterSteps = measureRequiredSteps(listDeletedZnodes(all, selected));
  const restrictedParents = findRestrictedParents(latest, selected);
  return { entries, required, createdPaths, aclOnlyPaths, restrictedParents, hasUnreadValues, damaged, counterSteps };
}

const isRestricted = ({ acl }: JournalEntry): boolean =>
  acl !== null && (getGrantedPerms(acl, WORLD_ANYONE_ID) & Perms.CREATE) === 0;

function findRestrictedParents(
  latest: ReadonlyMap<string, ScannedEntry>,
  selected: ReadonlySet<number> | null,
): Map<string, number> {
  const parents = new Map<string, number>();
  for (const { index, path, deleted } of latest.values()) {
    if (deleted === null || deleted.kind === 'ephemeral' || selected?.has(index) === false) continue;
    const parent = latest.get(toKey('delete', getParentPath(path) ?? ''));
    if (parent?.isRestricted === true) parents.set(parent.path, parent.index);
  }
  return parents;
}

/** A parent's path is shorter than those of its children, so it comes first. */
const listDeletedZnodes = (all: readonly ScannedEntry[], selected: ReadonlySet<number> | null): DeletedZnode[] =>
  all
    .flatMap(({ index, deleted }) => (deleted !== null && selected?.has(index) !== false ? deleted : []))
    .sort((a, b) => a.path.length - b.path.length);

/**
 * Yields the planned entries in batches, in the given order, with their recorded states. `image` is null if the entry's
 * line in the journal file was damaged after the plan was made.
 */
export async function* loadBeforeImagesForUndo(
  journal: UndoJournal,
  operationId: string,
  entries: readonly PlannedUndoEntry[],
  maxBytes = MAX_LOADED_BYTES,
): AsyncGenerator<readonly PlannedUndoEntry[]> {
  if (entries.every(({ image }) => image !== null)) {
    yield entries;
    return;
  }
  for (const batch of splitByBytes(entries, maxBytes)) {
    const wanted = new Set(batch.map(({ index }) => index));
    const images = new Map<number, JournalEntry | null>();
    let index = 0;
    for await (const line of journal.lines(operationId)) {
      if (wanted.has(index)) images.set(index, journal.parse(line, operationId));
      if (images.size === wanted.size) break;
      index++;
    }
    yield batch.map((entry) => ({ ...entry, image: images.get(entry.index) ?? null }));
  }
}

function* splitByBytes(entries: readonly PlannedUndoEntry[], maxBytes: number): Generator<readonly PlannedUndoEntry[]> {
  let batch: PlannedUndoEntry[] = [];
  let bytes = 0;
  for (const entry of entries) {
    if (batch.length > 0 && bytes + entry.bytes > maxBytes) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    batch.push(entry);
    bytes += entry.bytes;
  }
  if (batch.length > 0) yield batch;
}

const toKey = (action: JournalEntry['action'], path: string): string => `${action} ${path}`;

function chooseStage({ path, action }: ScannedEntry, replaced: ReadonlySet<string>): UndoStage {
  if (action === 'setAcl') return 'restoreAcl';
  if (action !== 'create') return 'restoreContent';
  return isAtOrBelowAny(path, replaced) ? 'removeReplacement' : 'removeCreated';
}

function isAtOrBelowAny(path: string, roots: ReadonlySet<string>): boolean {
  if (roots.size === 0) return false;
  for (let ancestor: string | null = path; ancestor !== null; ancestor = getParentPath(ancestor)) {
    if (roots.has(ancestor)) return true;
  }
  return false;
}

/**
 * Sorts the copies of a move last, and otherwise by stage and depth. Parents are restored before their children, and
 * deleted after them.
 */
function compareEntries(first: PlannedUndoEntry, second: PlannedUndoEntry): number {
  if (first.isCopy !== second.isCopy) return first.isCopy ? 1 : -1;
  if (first.stage !== second.stage) return STAGES.indexOf(first.stage) - STAGES.indexOf(second.stage);
  const direction = first.stage === 'removeCreated' || first.stage === 'removeReplacement' ? -1 : 1;
  return direction * (first.depth - second.depth) || first.index - second.index;
}
