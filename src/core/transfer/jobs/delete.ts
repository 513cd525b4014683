/**
 * Implements the jobs that delete a subtree or set its ACLs. Both stream the subtree and process children before their
 * parents.
 */

import { findExclusions } from '../../model/path-exclusions.ts';
import type { LiveSide, Work } from '../api.ts';
import type { Checkpoint } from '../job-log.ts';
import { absolutePath } from '../order.ts';
import { openSide, type ReadOptions } from '../read-side.ts';
import { refuseRoot, refuseSystem } from '../rules.ts';
import type { JobRun } from '../run.ts';
import { alone } from '../walk/pairs.ts';
import { drive } from '../write/drive.ts';
import { aclStrategy, deleteStrategy, type Strategy } from '../write/strategy.ts';

type SetAclWork = Extract<Work, { kind: 'setAcl' }>;

export async function runDelete(
  run: JobRun,
  { at }: Extract<Work, { kind: 'delete' }>,
  from: Checkpoint | null,
): Promise<void> {
  refuseRoot(at.path, 'deleted');
  await below(run, at, deleteStrategy(run.options.ephemerals, run.deps.before !== null), from, 'unread');
}

export async function runSetAcl(run: JobRun, work: SetAclWork, from: Checkpoint | null): Promise<void> {
  const session = await run.endpoint(work.at).readIdentities();
  const strategy = aclStrategy(work.acl, work.mode, session, work.onlyIfAcl);
  const excluded = new Set(work.excludePaths);
  const choose: Strategy['choose'] = (path, a, b, ours) =>
    findExclusions(excluded, absolutePath(work.at.path, path)).length > 0 ? null : strategy.choose(path, a, b, ours);
  await below(run, work.at, { ...strategy, choose }, from, true);
}

async function below(
  run: JobRun,
  at: LiveSide,
  strategy: Strategy,
  from: Checkpoint | null,
  root: ReadOptions['needsRoot'],
): Promise<void> {
  refuseSystem(await run.prepare(at), at.path);
  const { data, acl } = strategy;
  // A resumed job does not require the root to exist, because the interrupted run may already have deleted it.
  const { source, nodesTotal } = await openSide(run, at, {
    data,
    acl,
    ephemerals: true,
    needsRoot: run.resumed ? false : root,
  });
  run.begin('running', nodesTotal, from?.nodes ?? 0);
  await drive(run, alone(source.read(from?.at ?? null), 'b'), { target: at, strategy, acls: acl, from });
}
