/**
 * Runs random changes, undos and redos as an editor's undo stack would, while no other client writes. Each undo must
 * succeed and return the tree to its state before the change, and each redo to its state after it.
 */

import { decodeUtf8, encodeUtf8 } from '#core/base/utf8.ts';
import { RandomScenarioGenerator } from './choices.ts';
import type { HistoryJob, HistoryRoute } from './histories.ts';

const STEPS = 10;
const SUBTREES = ['a', 'b', 'c'];

interface StackedChange {
  /** The lists of IDs, newest first, of which each reverts the change. A redo adds its own. */
  readonly ways: readonly (readonly string[])[];
  readonly before: string;
}

export async function runReverseOrder(route: HistoryRoute, root: string, seed: number): Promise<void> {
  const stack = new UndoStack(route, root, seed);
  await stack.run().catch((error: Error) => {
    throw new Error(`seed ${seed}: ${error.message}\n${stack.trace.join('\n')}`, { cause: error });
  });
}

class UndoStack {
  readonly trace: string[] = [];
  readonly #route: HistoryRoute;
  readonly #root: string;
  readonly #choices: RandomScenarioGenerator;
  readonly #knownIds = new Set<string>();
  readonly #done: StackedChange[] = [];
  #undone: { readonly undo: StackedChange; readonly original: StackedChange }[] = [];
  #tree = new Map<string, string>();

  constructor(route: HistoryRoute, root: string, seed: number) {
    this.#route = route;
    this.#root = root;
    this.#choices = new RandomScenarioGenerator(seed);
  }

  async run(): Promise<void> {
    const route = this.#route;
    for (const path of ['', '/a', '/a/p', '/a/p/x', '/a/z'])
      await route.settle(route.other.create(this.#root + path, encodeUtf8(this.#choices.value())));
    await this.#observe('start');

    for (let step = 0; step < STEPS; step++) {
      if (this.#undone.length > 0 && this.#choices.chance(50)) await this.#redo();
      else if (this.#done.length > 0 && (this.#tree.size === 1 || this.#choices.chance(35))) await this.#undo();
      else await this.#change();
    }
    while (this.#done.length > 0) await this.#undo();
  }

  async #change(): Promise<void> {
    const choices = this.#choices;
    const before = this.#formatTree();

    let step: string;
    if (this.#route.edit !== undefined && choices.chance(25)) {
      const path = choices.pick([...this.#tree.keys()].slice(1));
      const name = `n${this.trace.length}`;
      const rename = path.split('/').length > 3 ? [`mv ${path} ${path}${name}`] : [];
      step = choices.pick([`set ${path} ${name}`, `create ${path}/${name} new`, ...rename]);
      await this.#route.edit(step);
    } else {
      const job = this.#chooseJob();
      step = `${JSON.stringify(job)}: done=${await this.#route.run(job, 'new', () => ({ stops: false }))}`;
    }

    const ids = await this.#observe(step);
    if (this.#formatTree() === before && ids.length === 0) return;
    this.#done.push({ ways: [ids], before });
    this.#undone = [];
  }

  #chooseJob(): HistoryJob {
    const choices = this.#choices;
    const subtrees = SUBTREES.map((name) => `${this.#root}/${name}`);
    const top = choices.pick(subtrees.filter((path) => this.#tree.has(path)));
    const below = this.#tree.has(`${top}/p`) && choices.chance(20) ? '/p' : '';
    return {
      verb: choices.pick(['move', 'move', 'move', 'copy', 'copy', 'delete'] as const),
      from: top + below,
      to: choices.pick(subtrees.filter((path) => path !== top)),
      policy: choices.pick(['stop', 'overwrite', 'overwrite'] as const),
    };
  }

  async #undo(): Promise<void> {
    const original = this.#done.pop()!;
    const undo = await this.#revert('undo', original);
    if (undo.ways[0]!.length > 0) this.#undone.push({ undo, original });
  }

  async #redo(): Promise<void> {
    const { undo, original } = this.#undone.pop()!;
    const { ways, before } = await this.#revert('redo', undo);
    this.#done.push({ ways: [original.ways[0]!, ...ways], before });
  }

  async #revert(verb: string, { ways, before: expected }: StackedChange): Promise<StackedChange> {
    const before = this.#formatTree();
    const ids = this.#choices.pick(ways);

    let succeeded = true;
    for (const id of ids) {
      // One ID may undo the other half of a move too.
      const isPending = (await this.#route.list()).some((each) => each.id === id && !each.isUndone);
      if (isPending && !(await this.#route.undo(id, false, () => ({ stops: false })))) succeeded = false;
    }

    const added = await this.#observe(`${verb} ${ids.join(' ')}`);
    if (!succeeded) throw new Error(`the ${verb} has failed`);
    if (this.#formatTree() !== expected) throw new Error(`the ${verb} has not returned the tree to ${expected}`);
    return { ways: [added], before };
  }

  /** Returns the new IDs, newest first. */
  async #observe(step: string): Promise<string[]> {
    this.#tree = new Map();
    await this.#route.settle(this.#readTree(this.#root));

    const added = (await this.#route.list()).map(({ id }) => id).filter((id) => !this.#knownIds.has(id));
    for (const id of added) this.#knownIds.add(id);
    this.trace.push(`${step}, recorded [${added.join(' ')}]`, `  ${this.#formatTree()}`);
    return added;
  }

  async #readTree(path: string): Promise<void> {
    const { other } = this.#route;
    const [{ data }, { children }] = await Promise.all([other.getData(path), other.getChildren(path)]);
    this.#tree.set(path, data === null ? '' : decodeUtf8(data));
    for (const name of children.toSorted()) await this.#readTree(`${path}/${name}`);
  }

  #formatTree(): string {
    return [...this.#tree].map(([path, value]) => `${path.slice(this.#root.length)}=${value}`).join(' ');
  }
}
