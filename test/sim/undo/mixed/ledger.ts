/** Remembers who wrote and who destroyed each value. It knows only the servers' trees, and nothing of the undo records. */

import { isDeepStrictEqual } from 'node:util';
import { isInSubtree } from '#core/model/znode-path.ts';
import type { Action, Edit } from './actions.ts';
import type { Tree, Znode } from './ensemble.ts';

/** What a change and all its undos and redos share. */
interface Chain {
  readonly edit: Edit;
  /** The values that an undo may take away again: first for the change and its redos, then for their undos. */
  readonly broughtValues: readonly [Set<string>, Set<string>];
}

/** The value that a path had before a change wrote it, and the one that the change left. */
interface ValueChange {
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** One action, with the runs that resume it. */
export class Change {
  readonly action: Action;
  readonly chain: Chain;
  /** The change that this one undoes. */
  readonly undone: Change | undefined;
  /** True for an undo, and false for an edit or a redo. */
  readonly isReverse: boolean;
  readonly writes = new Map<string, ValueChange>();
  /** The paths whose existence, data or ACL it has changed, even to an equal value. A version step is none of these. */
  readonly touchedPaths = new Set<string>();
  /** The znodes that it has deleted, as they were then. */
  readonly deleted = new Map<string, Znode>();
  /** The values that it has overwritten in a znode that someone else then wrote, before the change had ended. */
  readonly supersededValues = new Set<string | undefined>();
  id: string | undefined;
  /** A creation is recorded only after its reply. */
  mayLackCreations = false;
  undoCount = 0;

  constructor(action: Action, undone?: Change) {
    this.action = action;
    this.undone = undone;
    this.isReverse = undone !== undefined && !undone.isReverse;
    this.chain = undone?.chain ?? { edit: action as Edit, broughtValues: [new Set(), new Set()] };
  }

  addWrite(path: string, { before, after }: ValueChange): void {
    const earlier = this.writes.get(path);
    const continuesOwnWrite = earlier !== undefined && earlier.after === before;
    if (earlier !== undefined && !continuesOwnWrite) this.supersededValues.add(earlier.before);
    this.writes.set(path, { before: continuesOwnWrite ? earlier.before : before, after });
  }

  /** The resumed run may save a znode again, even if it is killed before it writes. */
  noteResume(tree: Tree): void {
    for (const [path, { before, after }] of this.writes)
      if (tree.get(path)?.value !== after) this.supersededValues.add(before);
  }

  hasMovedTo(path: string, value: string): boolean {
    return this.action.verb === 'move' && this.writes.get(path)?.after === value;
  }

  get broughtValues(): Set<string> {
    return this.chain.broughtValues[this.isReverse ? 1 : 0];
  }

  get hasOnlyCreated(): boolean {
    return [...this.writes.values()].every(({ before }) => before === undefined);
  }
}

/** A parent that an undo has created without data has no value to lose. */
const listValues = (tree: Tree): Set<string> => new Set([...tree.values()].map(({ value }) => value).filter(Boolean));

const hasVersionInUse = (path: string): boolean => path.endsWith('/brokers/seqid');

export const formatTree = (tree: Tree): string => [...tree].map(([path, { value }]) => `${path}=${value}`).join(' ');

export class Ledger {
  tree: Tree = new Map();
  /** The values that are in no znode, with the change that destroyed the last copy. Another client's are left out. */
  readonly destroyers = new Map<string, Change>();
  /** The paths at which each value was overwritten in place. */
  readonly #replacedPaths = new Map<string, string[]>();
  /** Who last took each value out of a znode. A move that updates its outdated copy does not count. */
  readonly #removers = new Map<string, Change | null>();

  /**
   * Attributes the differences from the last tree to one author.
   *
   * @param author Null for another client.
   * @returns The values that are no longer in any znode.
   */
  record(tree: Tree, author: Change | null): string[] {
    const earlierValues = listValues(this.tree);
    const values = listValues(tree);
    for (const path of new Set([...this.tree.keys(), ...tree.keys()])) {
      const old = this.tree.get(path);
      const written = tree.get(path);
      if (author !== null && !isDeepStrictEqual(old, written) && !this.#isVersionStep(author, path, written))
        author.touchedPaths.add(path);
      if (old !== undefined && written === undefined) author?.deleted.set(path, old);
      if (old?.value === written?.value) continue;
      if (old !== undefined && old.czxid === written?.czxid)
        this.#replacedPaths.set(old.value, [...(this.#replacedPaths.get(old.value) ?? []), path]);
      if (old !== undefined && !author?.hasMovedTo(path, old.value)) this.#removers.set(old.value, author);
      if (author !== null) recordWrite(author, path, { old, written, earlierValues });
    }
    this.tree = tree;

    const vanished = [...earlierValues].filter((value) => !values.has(value));
    for (const value of values) this.destroyers.delete(value);
    for (const value of vanished) {
      const remover = this.#removers.get(value);
      if (remover != null) this.destroyers.set(value, remover);
    }
    return vanished;
  }

  /**
   * Whether a move has only raised the version in use of an identical copy to exactly that of its source. No client can
   * lower a version, so the entry must not offer to undo that.
   */
  #isVersionStep({ action }: Change, path: string, written: Znode | undefined): boolean {
    if (action.verb !== 'move' || !hasVersionInUse(path) || !isInSubtree(path, action.path)) return false;

    const copy = this.tree.get(path);
    const source = this.tree.get(action.from + path.slice(action.path.length));
    if (copy === undefined || source?.value !== copy.value) return false;
    return isDeepStrictEqual(written, { ...copy, version: source.version });
  }

  /** Attributes the writes of a run to the earlier change that it has continued. */
  merge(earlier: Change, run: Change): void {
    for (const [path, write] of run.writes) earlier.addWrite(path, write);
    for (const [value, destroyer] of this.destroyers) if (destroyer === run) this.destroyers.set(value, earlier);
    for (const [value, remover] of this.#removers) if (remover === run) this.#removers.set(value, earlier);
    earlier.mayLackCreations ||= run.mayLackCreations;
    run.id = earlier.id;
  }

  /** Whether an undo without `--overwrite` may destroy the last copy of a value. */
  mayUndoDestroy(undone: Change, value: string): boolean {
    if (undone.broughtValues.has(value)) return true;

    // The copy that a move has made is outdated once the application has replaced the value in the source.
    const { edit } = undone.chain;
    if (edit.verb !== 'move' || undone.isReverse) return false;
    return (this.#replacedPaths.get(value) ?? []).some((path) => isInSubtree(path, edit.from));
  }

  /** Returns the deleted znodes that are back with another ACL, or with a version in use that is lower. */
  listWrongRecreations({ deleted }: Change): string[] {
    const isWrong = ([path, { acl, version }]: [string, Znode]): boolean => {
      const now = this.tree.get(path);
      return now !== undefined && (now.acl !== acl || (hasVersionInUse(path) && now.version < version));
    };
    return [...deleted].filter(isWrong).map(([path]) => path);
  }

  /** Returns the paths that do not have the value from before a change. */
  listUnrestoredPaths({ writes, mayLackCreations }: Change): string[] {
    return [...writes]
      .filter(([, { before }]) => before !== undefined || !mayLackCreations)
      .filter(([path, { before }]) => (this.tree.get(path)?.value ?? '') !== (before ?? ''))
      .map(([path]) => path);
  }
}

interface Write {
  readonly old: Znode | undefined;
  readonly written: Znode | undefined;
  readonly earlierValues: ReadonlySet<string>;
}

function recordWrite(author: Change, path: string, { old, written, earlierValues }: Write): void {
  author.addWrite(path, { before: old?.value, after: written?.value });
  if (written === undefined) return;

  // A move brings no value, because its copy may be the only one. Its undo brings those that it takes from its record.
  const isFromRecord = author.undone !== undefined && (old !== undefined || !earlierValues.has(written.value));
  if (author.chain.edit.verb !== 'move' || isFromRecord) author.broughtValues.add(written.value);
}
