/**
 * Moves a subtree in three phases: copy it, verify the whole copy, and then delete each source znode that still equals
 * its copy. Nothing is deleted until the whole copy has been verified.
 */

import { UsageError } from '../../model/errors.ts';
import type { LiveSide, Work } from '../api.ts';
import type { Checkpoint } from '../job-log.ts';
import { absolutePath } from '../order.ts';
import { openSide } from '../read-side.ts';
import { refuseRoot, refuseSystem } from '../rules.ts';
import type { JobRun } from '../run.ts';
import { isLeft, type SourceEntry } from '../source.ts';
import { Lookup } from '../walk/target-lookup.ts';
import type { Pair } from '../walk/pairs.ts';
import { drive } from '../write/drive.ts';
import { leave } from '../write/decide.ts';
import type { Missing } from '../write/planner.ts';
import { deleteStrategy, type Strategy } from '../write/strategy.ts';
import { Comparer } from './compare.ts';
import { adaptTo, openSource, refuseTarget, writeAll } from './write.ts';

export async function runMove(
  run: JobRun,
  work: Extract<Work, { kind: 'move' }>,
  from: Checkpoint | null,
): Promise<void> {
  refuseRoot(work.from.path, 'moved');
  await refuseTarget(run, work.from, work.to, true);
  refuseSystem(await run.prepare(work.from), work.from.path);
  const phase = from?.phase ?? 'running';
  if (phase === 'running' || phase === 'checking') {
    const source = await openSource(run, work.from);
    run.begin('running', source.nodesTotal, from?.nodes ?? 0);
    const missing = await writeAll(run, source, {
      to: work.to,
      policy: work.policy,
      removeExtra: false,
      only: null,
      from,
    });
    if (run.options.dryRun && missing.nodes > 0) throw incomplete(missing, work.from.path, 'would be');
  }
  if (run.options.dryRun) return;
  if (phase !== 'removing') {
    run.begin('verifying', run.meter.nodes);
    run.checkpoint(null, [], null);
    await verify(run, work.from, work.to);
  }
  const at = phase === 'removing' ? from : null;
  run.begin('removing', run.meter.nodes, at?.nodes ?? 0);
  if (at === null) run.checkpoint(null, [], null);
  const pairs = pairsOf(run, work.from, work.to, at?.at ?? null);
  await drive(run, swapped(await pairs), {
    target: work.from,
    strategy: removal(run),
    acls: run.options.acl,
    from: at,
  });
  run.zxidAfter = await run.endpoint(work.from).syncedZxid(work.from.path);
}

async function pairsOf(
  run: JobRun,
  from: LiveSide,
  to: LiveSide,
  after: string | null,
): Promise<AsyncIterable<readonly Pair[]>> {
  const { acl } = run.options;
  // Undo needs the ACL of each deleted znode, so read ACLs even if they are not copied.
  const { source } = await openSide(run, from, {
    data: true,
    acl: acl || run.deps.before !== null,
    ephemerals: true,
    needsRoot: after === null && run.phase === 'verifying',
  });
  return new Lookup(run.endpoint(to), to.path, { acl, data: true }).pairs(adaptTo(run, to, source.read(after)));
}

/** @throws UsageError MoveIncomplete if a znode that could be copied is missing or different at the target. */
async function verify(run: JobRun, from: LiveSide, to: LiveSide): Promise<void> {
  const { acl } = run.options;
  const comparer = new Comparer(false, acl, false);
  const missing: Missing = { nodes: 0, first: null };
  for await (const pairs of await pairsOf(run, from, to, null)) {
    for (const pair of pairs) {
      await run.step();
      run.count(pair.path, 0);
      if (arrived(comparer, pair, acl)) continue;
      missing.nodes++;
      missing.first ??= pair.path;
    }
  }
  if (missing.nodes === 0) return;
  copyAgain(run);
  throw incomplete(missing, from.path, 'was');
}

function incomplete({ nodes, first }: Missing, root: string, verb: 'was' | 'would be'): UsageError {
  const where = first === '' || first === null ? 'the root of it' : first;
  const are = verb === 'was' ? 'are not' : 'would not be';
  const message = `${nodes} nodes ${are} at the target as they are at the source, the first: ${where}; nothing ${verb} removed`;
  const key = verb === 'was' ? 'reason.moveIncomplete' : 'reason.moveWouldNot';
  return new UsageError('MoveIncomplete', message, { key, params: { nodes, path: absolutePath(root, first ?? '') } });
}

/**
 * Makes a resumed job start with the copy phase. Verifying again would not copy znodes that were added to the source in
 * the meantime.
 */
function copyAgain(run: JobRun): void {
  const { nodes, nodesTotal } = run.meter;
  run.begin('running', null);
  run.checkpoint(null, [], null);
  run.begin('verifying', nodesTotal, nodes);
}

/**
 * Znodes that a copy always skips count as copied, because they stay at the source. A znode with a masked ACL does not,
 * because deleting the source would lose that ACL.
 */
function arrived(comparer: Comparer, pair: Pair, acl: boolean): boolean {
  if (pair.a === null || isLeft(pair.a) || pair.a.kind === 'ephemeral') return true;
  if (acl && pair.a.aclMasked) return false;
  return comparer.item(pair)?.action === 'same';
}

/** Swaps the sides of each pair, because the removal phase writes to the source. */
async function* swapped(batches: AsyncIterable<readonly Pair[]>): AsyncGenerator<readonly Pair[]> {
  for await (const batch of batches) yield batch.map(({ path, a, b }) => ({ path, a: b, b: a }));
}

/** Deletes a source znode only if it equals its copy. Otherwise it was created or changed after the copy. */
function removal(run: JobRun): Strategy {
  const remove = deleteStrategy(false, true);
  const comparer = new Comparer(false, run.options.acl, false);
  return {
    ...remove,
    acl: run.options.acl || run.deps.before !== null,
    choose(path, copy, node, ours) {
      const choice = remove.choose(path, null, node, ours);
      if (choice === null || choice.decision.action !== 'remove') return choice;
      if (comparer.item({ path, a: node, b: copy as SourceEntry | null })?.action === 'same') return choice;
      return { decision: leave('changed', 'it is not what was copied', false), want: null };
    },
  };
}
