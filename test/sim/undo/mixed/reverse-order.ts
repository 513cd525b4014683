/**
 * A history that is undone and redone like an editor's, while no other client writes. Each undo must succeed, by any
 * route, and return the trees to their state before the change, also after a cancellation or a kill. A kill can
 * leave the last creations out of the record. They then look like another client's znodes, so the history ends there.
 */

import { EarlyEnd, type MixedHistory } from './history.ts';
import { formatTree, type Change } from './ledger.ts';

const STEPS = 6;

interface StackedChange {
  /** The entries of which each reverts the change. A redo adds its own. */
  readonly entries: readonly Change[];
  readonly before: string;
}

export const runInReverseOrder = (history: MixedHistory): Promise<void> => new UndoStack(history).run();

class UndoStack {
  readonly #history: MixedHistory;
  readonly #done: StackedChange[] = [];
  #undone: { readonly undo: StackedChange; readonly original: StackedChange }[] = [];

  constructor(history: MixedHistory) {
    this.#history = history;
  }

  async run(): Promise<void> {
    const { choices, seen } = this.#history;
    for (let step = 0; step < STEPS; step++) {
      if (this.#undone.length > 0 && choices.chance(60)) await this.#redo();
      else if (this.#done.length > 0 && choices.chance(30)) await this.#undo();
      else await this.#edit();
    }

    while (this.#done.length > 0) await this.#undo();
    seen.add('all undone');
  }

  async #edit(): Promise<void> {
    const history = this.#history;
    const { choices } = history;
    const before = this.#formatTree();

    const change = history.chooseEdit();
    const interruption = choices.chance(30) ? history.chooseInterruption(change) : undefined;
    const { canResume } = await history.perform(change, interruption);
    if (canResume && choices.chance(50)) await history.perform(change, undefined, true);

    if (change.writes.size === 0) return;
    if (change.id === undefined) throw new EarlyEnd('unrecorded creation');
    this.#done.push({ entries: [change], before });
    this.#undone = [];
  }

  async #undo(): Promise<void> {
    const original = this.#done.pop()!;
    const undo = await this.#revert(original, this.#history.choices.chance(20));
    this.#undone = undo === null ? [] : [...this.#undone, { undo, original }];
  }

  async #redo(): Promise<void> {
    const { undo, original } = this.#undone.pop()!;
    const { entries, before } = (await this.#revert(undo, false))!;
    this.#done.push({ entries: [original.entries[0]!, ...entries], before });
  }

  /** Returns null if the undo took two entries, of which neither redoes the whole change. */
  async #revert({ entries, before: expected }: StackedChange, interrupts: boolean): Promise<StackedChange | null> {
    const history = this.#history;
    const before = this.#formatTree();
    const change = history.choices.pick(entries);

    const undo = (await history.chooseUndo(change, false))!;
    let { succeeded } = await history.perform(undo, interrupts ? history.chooseInterruption(undo) : undefined);
    const repeats = interrupts && !succeeded;
    if (repeats)
      succeeded =
        history.isUndone(change) || (await history.perform((await history.chooseUndo(change, false))!)).succeeded;

    if (change.mayLackCreations && this.#hasLeftCreations(change)) throw new EarlyEnd('unrecorded creation');
    if (!succeeded) throw new Error('the undo has failed');
    if (this.#formatTree() !== expected) throw new Error(`the undo has not returned the trees to ${expected}`);
    return repeats ? null : { entries: [undo], before };
  }

  /** Whether the undo has restored all that the change destroyed, but has left znodes that it created. */
  #hasLeftCreations(change: Change): boolean {
    const { ledger } = this.#history;
    const isLeft = [...change.writes].some(([path, { before }]) => before === undefined && ledger.tree.has(path));
    return isLeft && ledger.listUnrestoredPaths(change).length === 0;
  }

  #formatTree(): string {
    return formatTree(this.#history.ledger.tree);
  }
}
