/**
 * A job stops or has denied writes, an application changes a value, an ACL or a version in use, and the job runs again.
 * Both runs are then undone, in either order.
 */

import { encodeUtf8 } from '#core/base/utf8.ts';
import { isInSubtree } from '#core/model/znode-path.ts';
import { parseAclList } from '../choices.ts';
import type { Edit } from './actions.ts';
import { recoverDestroyedValues } from './any-order.ts';
import type { MixedHistory } from './history.ts';
import { Change } from './ledger.ts';
import type { Disturbance } from './site.ts';

const SOURCE = '/t/a';
/** Kafka takes its broker IDs from the version of this znode. */
const SEQUENCE = `${SOURCE}/brokers/seqid`;

export async function runTwice(history: MixedHistory): Promise<void> {
  const { choices, site } = history;
  const { other } = site.getEnsemble(SOURCE);
  await other.create(`${SOURCE}/brokers`, encodeUtf8(choices.value()));
  await other.create(SEQUENCE, null);
  await other.setData(SEQUENCE, encodeUtf8(choices.value()), -1);
  history.observe(null, 'a version in use');

  const edit = chooseEdit(history);
  const runs = [0, 1].map(() => new Change({ ...edit, route: choices.pick(['window', 'command'] as const) }));
  await history.perform(runs[0]!, chooseObstacle(history, edit));
  await changeAsApplication(history);
  await history.perform(runs[1]!);

  for (const run of choices.chance(70) ? runs : runs.toReversed()) {
    if (run.id === undefined) continue;
    const denial = choices.chance(15) ? { at: 0, denies: choices.pick([SOURCE, ...run.touchedPaths]) } : undefined;
    await history.perform((await history.chooseUndo(run, false))!, denial);
  }
  await history.compareLists();
  await recoverDestroyedValues(history);
}

function chooseEdit({ choices }: MixedHistory): Edit {
  if (choices.chance(50)) return { verb: 'delete', path: SOURCE, isJob: true };
  return { verb: 'move', from: SOURCE, path: choices.pick(['/t/b', '/t/c']), policy: 'overwrite' };
}

const listSourcePaths = ({ ledger }: MixedHistory): string[] =>
  [...ledger.tree.keys()].filter((path) => isInSubtree(path, SOURCE));

function chooseObstacle(history: MixedHistory, edit: Edit): Disturbance {
  const { choices, seen } = history;
  const paths = listSourcePaths(history);
  if (choices.chance(35)) {
    seen.add('denied write');
    const root = choices.chance(75) ? SOURCE : edit.path;
    return { at: 0, denies: root + choices.pick(paths).slice(SOURCE.length) };
  }

  // A move deletes only after it has copied each znode.
  const at = (edit.verb === 'move' ? paths.length : 0) + choices.pick([1, 1, 2, 3, 4]);
  return { at, end: choices.pick(['cancel', 'killBefore', 'killAfter']) };
}

async function changeAsApplication(history: MixedHistory): Promise<void> {
  const { choices, seen, site } = history;
  const paths = listSourcePaths(history);
  if (paths.length === 0) return;

  const { other } = site.getEnsemble(SOURCE);
  const path = paths.includes(SEQUENCE) && choices.chance(50) ? SEQUENCE : choices.pick(paths);
  const kind = choices.pick(['value', 'ACL'] as const);
  if (kind === 'value') await other.setData(path, encodeUtf8(choices.value()), -1);
  else await other.setACL(path, parseAclList(choices.uniqueAcl()), -1);

  seen.add(kind === 'value' && path === SEQUENCE ? 'version between two runs' : `${kind} between two runs`);
  history.observe(null, `the application changes the ${kind} of ${path}`);
}
