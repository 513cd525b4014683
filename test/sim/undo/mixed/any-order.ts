/**
 * A history in which anything is undone at any time. Actions are cancelled or killed, and another client or a second
 * process writes in the middle of them. In the end, an undo must bring back each value that Zooscope has destroyed.
 */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { KeeperError } from '#core/model/errors.ts';
import { isInSubtree, listPathsFromRoot } from '#core/model/znode-path.ts';
import { isInWindowProcess, ROUTES, type Route } from './actions.ts';
import type { MixedHistory } from './history.ts';
import type { Change } from './ledger.ts';
import { ROOT, type Disturbance } from './site.ts';

const STEPS = 7;

export async function runInAnyOrder(history: MixedHistory): Promise<void> {
  const { choices } = history;
  let unfinished: Change | null = null;

  for (let step = 0; step < STEPS; step++) {
    if (step > 0 && choices.chance(20)) await writeAsOtherClient(history);

    const resumes: boolean = unfinished !== null && unfinished.undoCount === 0 && choices.chance(60);
    const change: Change = resumes ? unfinished! : await chooseChange(history, ROUTES);
    const { canResume } = await history.perform(change, chooseDisturbance(history, change), resumes);
    unfinished = canResume ? change : null;
  }

  await history.compareLists();
  await recoverDestroyedValues(history);
}

async function chooseChange(history: MixedHistory, routes: readonly Route[]): Promise<Change> {
  const { choices } = history;
  const undoable = history.listUndoable();
  if (undoable.length === 0 || choices.chance(50)) return history.chooseEdit(routes);

  const undone = choices.chance(50) ? undoable.at(-1)! : choices.pick(undoable);
  return (await history.chooseUndo(undone, choices.chance(10), routes)) ?? history.chooseEdit(routes);
}

function chooseDisturbance(history: MixedHistory, change: Change): Disturbance | undefined {
  const { choices } = history;
  const kind = choices.pick(['none', 'none', 'none', 'interruption', 'interruption', 'client', 'process'] as const);
  if (kind === 'none') return undefined;
  if (kind === 'interruption') return history.chooseInterruption(change);

  const meanwhile = () => (kind === 'client' ? writeAsOtherClient(history, change) : runSecondProcess(history, change));
  const base = choices.chance(20) ? history.chooseInterruption(change) : { at: history.chooseWriteNumber(change) };
  return { ...base, meanwhile };
}

async function runSecondProcess(history: MixedHistory, running: Change): Promise<void> {
  const routes = isInWindowProcess(running.action.route) ? ROUTES.filter((each) => !isInWindowProcess(each)) : ROUTES;
  const second = await chooseChange(history, routes);
  const isBusy = second.undone !== undefined && [running, running.undone].includes(second.undone);

  history.trace.push('meanwhile:');
  await history.perform(second);
  if (isBusy && second.writes.size > 0) throw new Error('a second process has undone a running entry');
  history.seen.add(isBusy ? 'running entry refused' : 'two processes');
}

/** @param running The change that waits meanwhile. The write then goes to one of its znodes. */
async function writeAsOtherClient(history: MixedHistory, running?: Change): Promise<void> {
  const { choices, ledger, site } = history;
  const edit = running?.chain.edit;
  const roots = edit === undefined ? ['/'] : [edit.path, ...('from' in edit ? [edit.from] : [])];
  const paths = [...ledger.tree.keys()].filter((path) => roots.some((root) => isInSubtree(path, root)));
  if (paths.length === 0) return;

  // A version cannot tell a recreated znode from the one that was read, so no write on its way can notice that.
  const kind = choices.pick(['set', 'set', 'delete', 'createChild', running ? 'set' : 'recreate'] as const);
  const path = choices.pick(paths);
  const { other } = site.getEnsemble(path);
  const data = encodeUtf8(choices.value());
  try {
    if (kind === 'set') await other.setData(path, data, -1);
    if (kind === 'delete' || kind === 'recreate')
      for (const each of paths.filter((below) => isInSubtree(below, path)).toReversed()) await other.delete(each, -1);
    if (kind === 'recreate') await other.create(path, data);
    if (kind === 'createChild') await other.create(`${path}/y`, data);
  } catch (error) {
    if (!(error instanceof KeeperError)) throw error;
  }

  history.observe(null, `other client: ${kind} ${path}`);
  if (running !== undefined) history.seen.add('other client during an action');
}

/** Undoes each change that has destroyed the last copy of a value, with `--overwrite`, and expects that value back. */
export async function recoverDestroyedValues(history: MixedHistory): Promise<void> {
  const { ledger } = history;
  const destroyers = new Map(ledger.destroyers);

  for (const change of [...new Set(history.changes.values())].toReversed()) {
    const listMissing = () => [...destroyers.keys()].filter((value) => ledger.destroyers.get(value) === change);
    if (listMissing().length === 0) continue;

    await recreateOverwrittenZnodes(history, change);
    let { output } = await history.perform((await history.chooseUndo(change, true))!);
    if (/parentMissing|parent znode does not exist/.test(output) && listMissing().length > 0) {
      await recreateParents(history, change);
      ({ output } = await history.perform((await history.chooseUndo(change, true))!));
    }
    // The undo of a move leaves a target alone that has the only copy of a value, and so what the move overwrote there.
    if (/only ?copy/i.test(output)) continue;
    await checkUnrestoredValues(history, change, listMissing());
    history.seen.add('value recovered');
  }
}

/** A znode holds one value. If a change has overwritten two, its undo restores the later, and its entry shows both. */
async function checkUnrestoredValues(history: MixedHistory, change: Change, values: readonly string[]): Promise<void> {
  if (values.length === 0) return;

  const shown = await history.site.window.listSavedValues(change.id!);
  const lost = values.filter((value) => !change.supersededValues.has(value) || !shown.includes(value));
  if (lost.length > 0) throw new Error(`the undo cannot bring back ${lost.join(', ')}`);
}

/** An undo does not recreate an overwritten znode that has been deleted since, so its user must. */
async function recreateOverwrittenZnodes(history: MixedHistory, { writes }: Change): Promise<void> {
  const overwritten = [...writes].filter(([, { before, after }]) => before !== undefined && after !== undefined);
  await recreateZnodes(
    history,
    overwritten.flatMap(([path]) => listPathsFromRoot(path)),
  );
}

/** An undo does not create a parent that a later change has moved away, because that would obstruct the later undo. */
function recreateParents(history: MixedHistory, change: Change): Promise<void> {
  const { writes } = change;
  const changes = [...new Set(history.changes.values())];
  const later = changes.slice(changes.indexOf(change) + 1).filter(({ undone }) => undone === undefined);
  const isDeletedLater = (path: string): boolean =>
    later.some((each) => each.writes.has(path) && each.writes.get(path)?.after === undefined);

  const ancestors = [...writes.keys()].flatMap((path) => listPathsFromRoot(path).slice(0, -1));
  return recreateZnodes(
    history,
    ancestors.filter((path) => !writes.has(path) || isDeletedLater(path)),
  );
}

async function recreateZnodes(history: MixedHistory, paths: readonly string[]): Promise<void> {
  const needed = new Set(paths);
  const missing = [...needed].filter((path) => path.startsWith(`${ROOT}/`) && !history.ledger.tree.has(path));

  for (const path of missing) await history.site.getEnsemble(path).other.create(path, null);
  if (missing.length > 0) history.observe(null, `the user recreates ${missing.join(', ')}`);
}
