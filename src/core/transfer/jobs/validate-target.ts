/** Checks that an import, a copy or a move may write to its target, before the job reads its source. */

import { znodeExists } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import { haveCommonServer } from '../../model/server-address.ts';
import { getParentPath } from '../../model/znode-path.ts';
import { waitForBoth } from '../../tasks/pool.ts';
import type { JobSpec, LiveSubtreeRef, SelectedTransferZnode, SubtreeMapping, SubtreeRef } from '../api.ts';
import { describeSubtreeOverlap, throwIfSystemPath } from '../path-guards.ts';
import type { TransferJobRun } from '../run.ts';
import { mayBeSameEnsemble } from '../same-ensemble.ts';

/**
 * Checks that the job may write to the target. Also throws the errors of `TransferEnsembleConnection.prepare`.
 *
 * @throws UsageError SystemPath, IntoItself, or NoNode if the target's parent is missing.
 */
export async function validateWriteTarget(
  run: TransferJobRun,
  from: SubtreeRef,
  to: LiveSubtreeRef,
  removesNodes: boolean,
  {
    only = null,
    mappings,
    parents,
  }: Partial<Pick<Extract<JobSpec, { kind: 'write' }>, 'only' | 'mappings' | 'parents'>> = {},
): Promise<void> {
  const checkTarget = async (): Promise<void> => {
    throwIfSystemPath(await run.prepare(to, run.options.dryRun ? undefined : 'create2'), to.path);
    // The plan needs the identities later, and reports their error then.
    const identities = Promise.allSettled([run.endpoint(to).readIdentities()]);
    await waitForBoth(parents === true ? Promise.resolve() : assertParentExists(run, to), identities);
  };
  if (from.kind !== 'live' || from.source.asOfMs !== undefined) return checkTarget();
  await waitForBoth(checkTarget(), run.prepare(from));
  await assertNoOverlap(run, from, to, removesNodes, listRootPairs(only, mappings));
}

/** @throws UsageError IntoItself if the source and the target overlap, and may be in the same ensemble. */
async function assertNoOverlap(
  run: TransferJobRun,
  from: LiveSubtreeRef,
  to: LiveSubtreeRef,
  removesNodes: boolean,
  roots: readonly SubtreeMapping[],
): Promise<void> {
  const target = { endpoint: run.endpoint(to), client: await run.prepare(to), path: to.path };
  const source = { endpoint: run.endpoint(from), client: await run.prepare(from), path: from.path };
  const isSame =
    from.source === to.source ||
    (from.source.network === to.source.network && haveCommonServer(source.client.servers, target.client.servers));
  for (const root of roots) {
    const overlap = describeSubtreeOverlap(
      { ...source, path: toAbsolutePath(source.path, root.from) },
      { ...target, path: toAbsolutePath(target.path, root.to) },
      removesNodes,
    );
    if (overlap === null) continue;
    if (isSame) throw new UsageError('IntoItself', overlap);
    if (!(await mayBeSameEnsemble(source, target, removesNodes))) return;
    throw new UsageError('IntoItself', jobMessages.mayBeSameEnsemble({ overlap }));
  }
}

/**
 * Returns the subtrees that must not overlap. A selected subtree is checked only against its own target, so it may be
 * copied to another path below the source root. A mapped subtree can also lie in the target of another one.
 */
function listRootPairs(
  only: readonly SelectedTransferZnode[] | null,
  mappings: readonly SubtreeMapping[] | undefined,
): readonly SubtreeMapping[] {
  if (mappings !== undefined) return mappings.flatMap(({ from }) => mappings.map(({ to }) => ({ from, to })));
  const roots = only?.filter(({ ifMissing }) => ifMissing !== true).map(({ path }) => path) ?? [''];
  return roots.map((path) => ({ from: path, to: path }));
}

async function assertParentExists(run: TransferJobRun, to: LiveSubtreeRef): Promise<void> {
  const parent = getParentPath(to.path);
  if (parent === null) return;
  if (await run.endpoint(to).read((client) => znodeExists(client, parent))) return;
  throw new UsageError(
    'NoNode',
    `the parent of the target, ${parent}, does not exist (NoNode). Create the parent first`,
    {
      key: 'reason.noParent',
      params: { path: parent },
    },
  );
}
