/**
 * Chooses and performs the steps of one history, and checks what must hold after each:
 *
 * - A change that has written is one entry of the list, also if it was resumed. Only a killed creation may have none.
 * - Without `--overwrite`, an undo destroys no last copy of a value, unless the undone change brought that value.
 * - The first undo of a change, if it reports success, has restored each znode that the change wrote. A deleted one has
 *   its last ACL, and its version if that is in use.
 * - An entry lists the znodes that its action wrote, and says whether that was complete (`entry-check.ts`).
 */

import { vi } from 'vitest';
import { encodeUtf8 } from '#core/base/utf8.ts';
import { getChangeState } from '#app/history/core/changes.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { createFolder } from '../../review/command-line.ts';
import { RandomScenarioGenerator } from '../choices.ts';
import { listRoutes, listUndoRoutes, ROUTES, type Action, type Edit, type Route } from './actions.ts';
import { listChangesByCommand } from './command.ts';
import { findEntryMismatch } from './entry-check.ts';
import { Change, formatTree, Ledger } from './ledger.ts';
import { SUBTREES, type Disturbance, type RunOutcome, type Site } from './site.ts';

/** A job on these trees makes about this many writes. */
const WRITE_NUMBERS = [1, 1, 2, 2, 3, 4, 6];
const VERBS = ['set', 'set', 'create', 'delete', 'delete', 'import', 'copy', 'move', 'move', 'move'] as const;

/** Ends a history in a state about which the rules say nothing. */
export class EarlyEnd extends Error {}

export class MixedHistory {
  readonly trace: string[] = [];
  readonly ledger = new Ledger();
  readonly choices: RandomScenarioGenerator;
  readonly site: Site;
  /** The kinds of steps and outcomes that the histories have covered. */
  readonly seen: Set<string>;
  /** The changes that have an entry, oldest first. */
  readonly changes = new Map<string, Change>();
  #states = new Map<string, string>();
  #violation: string | undefined;
  #deferredError: Error | undefined;

  constructor(site: Site, seed: number, seen: Set<string>) {
    this.site = site;
    this.choices = new RandomScenarioGenerator(seed);
    this.seen = seen;
  }

  async populate(): Promise<void> {
    const extra = this.choices.pick([[], ['/b', '/b/z'], ['/c', '/c/z']]);
    for (const below of ['/a', '/a/p', '/a/p/x', '/a/z', ...extra]) {
      const path = `/t${below}`;
      await this.site.getEnsemble(path).other.create(path, encodeUtf8(this.choices.value()));
    }
    this.observe(null, 'start');
  }

  isUndone(change: Change): boolean {
    return this.#states.get(change.id ?? '') === 'undone';
  }

  listUndoable(): Change[] {
    return [...this.changes].filter(([id]) => (this.#states.get(id) ?? 'undone') !== 'undone').map(([, each]) => each);
  }

  chooseEdit(allowedRoutes: readonly Route[] = ROUTES): Change {
    const edit = this.#chooseEditWithoutRoute();
    const routes = listRoutes(edit, this.site.getAddress).filter((route) => allowedRoutes.includes(route));
    return new Change({ ...edit, route: this.choices.pick(routes) });
  }

  #chooseEditWithoutRoute(): Edit {
    const { choices } = this;
    const paths = [...this.ledger.tree.keys()];
    const verb = paths.length === 0 ? 'import' : choices.pick(VERBS);
    if (verb === 'import') {
      const files = { 'zknode.data': choices.value(), z: choices.value(), w: choices.value() };
      const folder = createFolder(this.site.folder, files);
      return { verb, folder, path: choices.pick(SUBTREES), removesExtra: choices.chance(40) };
    }

    const path = choices.pick(paths);
    if (verb === 'set') return { verb, path, value: choices.value() };
    if (verb === 'create') return { verb, path: `${path}/${choices.pick(['y', 'z'])}`, value: choices.value() };
    if (verb === 'delete') {
      const hasChildren = paths.some((each) => each.startsWith(`${path}/`));
      return { verb, path, isJob: choices.chance(hasChildren ? 85 : 30) };
    }

    const top = SUBTREES.find((each) => isInSubtree(path, each))!;
    const target = choices.pick(SUBTREES.filter((each) => each !== top));
    const below = paths.includes(`${top}/p`) && paths.includes(target) && choices.chance(30) ? '/p' : '';
    const policy = paths.includes(target + below) && choices.chance(85) ? 'overwrite' : 'stop';
    return { verb, from: top + below, path: target + below, policy };
  }

  /** Returns null if none of the allowed routes can undo the change. */
  async chooseUndo(undone: Change, overwrites: boolean, allowed: readonly Route[] = ROUTES): Promise<Change | null> {
    const id = undone.id!;
    const routes = (await listUndoRoutes(this.site.window, id)).filter((route) => allowed.includes(route));
    if (routes.length === 0) return null;
    return new Change({ verb: 'undo', id, overwrites, route: this.choices.pick(routes) }, undone);
  }

  /** An action on one znode has only one write. */
  chooseWriteNumber({ chain: { edit } }: Change): number {
    return 'value' in edit ? 1 : this.choices.pick(WRITE_NUMBERS);
  }

  chooseInterruption(change: Change): Disturbance {
    return { at: this.chooseWriteNumber(change), end: this.choices.pick(['cancel', 'killBefore', 'killAfter']) };
  }

  async perform(change: Change, disturbance?: Disturbance, resumes = false): Promise<RunOutcome> {
    const { action, undone } = change;
    const { at, meanwhile, end, denies } = disturbance ?? {};
    this.trace.push(`${resumes ? 'resume ' : ''}${formatAction(action)}${at ? `, ${end ?? 'held'} at ${at}` : ''}`);
    if (denies !== undefined) this.trace.push(`  the server denies writes of ${denies}`);
    const isFirstUndo = undone !== undefined && ++undone.undoCount === 1;
    if (resumes) change.noteResume(this.ledger.tree);

    let wasOvertaken = false;
    const overtake = async (): Promise<void> => {
      this.observe(change, 'held');
      await this.#claimEntryOfHeld(change);
      await meanwhile?.();
      wasOvertaken = true;
    };
    const outcome = await this.site.run(
      action,
      resumes,
      disturbance && { ...disturbance, ...(meanwhile && { meanwhile: () => this.#deferFailure(overtake()) }) },
    );
    if (this.#deferredError !== undefined) throw this.#deferredError;

    change.mayLackCreations ||= outcome.wasKilled;
    this.observe(change, outcome.output, wasOvertaken);
    await this.#claimNewEntries(change);

    if (change.id === undefined && change.writes.size > 0) this.#findContinuedEntry(change);
    if (isFirstUndo && outcome.succeeded && !wasOvertaken) this.#checkRestored(undone);
    if (!resumes && !wasOvertaken && !outcome.wasKilled) await this.#checkEntry(change, outcome, disturbance);
    if (this.#violation !== undefined) throw new Error(this.#violation);

    this.#addCoverage(change, outcome, resumes);
    return outcome;
  }

  /** A held write must still be released, or its action would never end. */
  #deferFailure(work: Promise<void>): Promise<void> {
    return work.catch((error: Error) => void (this.#deferredError ??= error));
  }

  /** @param wasOvertaken Whether someone else has written since the author checked the znodes. */
  observe(author: Change | null, note: string, wasOvertaken = false): void {
    const vanished = this.ledger.record(this.site.readTree(), author);
    this.trace.push(`  ${note.trim().replaceAll(/\s*\n\s*/g, ' | ')}`, `  ${formatTree(this.ledger.tree)}`);

    const { action, undone } = author ?? {};
    if (action?.verb !== 'undo' || action.overwrites || undone === undefined) return;
    // No transaction spans a move's two sides, so an original may be destroyed after the undo has checked it.
    if (wasOvertaken && undone.chain.edit.verb === 'move') return;
    const lost = vanished.filter((value) => !this.ledger.mayUndoDestroy(undone, value));
    if (lost.length > 0) this.#violation ??= `the undo has lost ${lost.join(', ')}`;
  }

  /** A repeated undo may continue the entry of the one that was interrupted. */
  #findContinuedEntry(change: Change): void {
    const earlier = change.undone && [...this.changes.values()].findLast(({ undone }) => undone === change.undone);
    if (earlier !== undefined) this.ledger.merge(earlier, change);
    else if (!change.mayLackCreations || !change.hasOnlyCreated) this.#violation ??= 'the change has no entry';
  }

  #checkRestored(undone: Change): void {
    const paths = this.ledger.listUnrestoredPaths(undone);
    if (paths.length > 0) this.#violation ??= `the undo has succeeded without restoring ${paths.join(', ')}`;

    const wrong = this.ledger.listWrongRecreations(undone);
    if (wrong.length > 0)
      this.#violation ??= `the undo has succeeded with another ACL or version of ${wrong.join(', ')}`;
  }

  async #checkEntry(change: Change, outcome: RunOutcome, disturbance: Disturbance | undefined): Promise<void> {
    const { window } = this.site;
    const sides =
      this.changes.get(change.id ?? '') === change ? (await window.listChanges()).get(change.id!) : undefined;
    if (sides === undefined) return;
    const { undone } = change;
    const followsKill = [...this.changes.values()].some((each) => each.undone === undone && each.mayLackCreations);
    const adoptedPaths = new Set(followsKill ? undone?.deleted.keys() : []);
    const entry = { sides, paths: await window.listChangedPaths(sides), adoptedPaths };
    this.#violation ??= findEntryMismatch(change, entry, outcome, disturbance);
  }

  /** Creations are recorded in the background. An entry that came later would be credited to the overtaking change. */
  async #claimEntryOfHeld(change: Change): Promise<void> {
    const isEntryDue = change.writes.size > 0 && change.undone === undefined && !change.mayLackCreations;
    await vi.waitUntil(
      async () => {
        await this.#claimNewEntries(change);
        return !isEntryDue || change.id !== undefined;
      },
      { timeout: 10_000, interval: 5 },
    );
  }

  async #claimNewEntries(change: Change): Promise<void> {
    const listed = await this.site.window.listChanges();
    this.#states = new Map([...listed].map(([id, sides]) => [id, getChangeState(sides)]));

    for (const id of [...listed.keys()].filter((each) => !this.changes.has(each))) {
      // A move between ensembles takes the ID of its source, which it writes last.
      if (change.id !== undefined && listed.has(change.id)) {
        this.#violation ??= `${id} is a second entry of the change`;
      }
      change.id = id;
      this.changes.set(id, change);
      this.trace.push(`  recorded ${id}`);
    }
    // If that source has deleted nothing in the end, the move has the ID of its target again.
    if (change.id !== undefined && !listed.has(change.id))
      change.id = [...listed.keys()].find((id) => this.changes.get(id) === change);
  }

  #addCoverage({ action, undone, writes }: Change, { succeeded, wasKilled }: RunOutcome, resumes: boolean): void {
    if (writes.size === 0) return;
    if (wasKilled) this.seen.add(`killed ${undone ? 'undo' : 'edit'} in ${action.route}`);
    if (!succeeded) return;

    this.seen.add(`${resumes ? 'resume' : action.verb} in ${action.route}`);
    if (undone?.isReverse) this.seen.add(`redo in ${action.route}`);
    if (undone) this.seen.add(`${action.route} undoes ${undone.action.route}`);
  }

  /** Checks that `zooscope undo` lists each change that the window lists. */
  async compareLists(): Promise<void> {
    const byCommand = new Set((await listChangesByCommand()).map(({ id }) => id));
    for (const [id, state] of this.#states)
      if (!byCommand.has(id)) throw new Error(`the window lists ${id} as ${state}, but the command does not list it`);
  }
}

const formatAction = ({ route, verb, ...operands }: Action): string => `${route}: ${verb} ${JSON.stringify(operands)}`;
