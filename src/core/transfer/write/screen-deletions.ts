/**
 * Rules out a mass deletion without a full preview, which would double the reads of every import. If half of the
 * target's znodes are in the source, the job cannot delete most of them. Proving that takes one listing per parent.
 */

import { isMostOfTarget } from '../../model/mass-deletion.ts';
import { getRelativeParent, isInRelativeSubtree, toAbsolutePath } from '../../model/relative-path.ts';
import type { LiveSubtreeRef, SubtreeRef } from '../api.ts';
import { openSubtreeForReading } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry } from '../source.ts';
import { NodeReader } from '../walk/node-reader.ts';

/** The parents of this many znodes are listed concurrently. */
const ZNODES_PER_ROUND = 8_192;

export async function mayDeleteMostOfTarget(
  run: TransferJobRun,
  from: SubtreeRef,
  to: LiveSubtreeRef,
): Promise<boolean> {
  const reader = new NodeReader(run.endpoint(to), false);
  const listings = new Map<string, ReadonlySet<string>>();
  const list = async (parent: string): Promise<void> => {
    const listed = await reader.readChildren(toAbsolutePath(to.path, parent));
    const names = listed.absent === null ? listed.names : null;
    const prefix = parent === '' ? '' : `${parent}/`;
    listings.set(parent, new Set(Array.from({ length: names?.count ?? 0 }, (_, at) => `${prefix}${names?.at(at)}`)));
  };
  const [nodes] = await Promise.all([run.countSubtree(to), list('')]);
  if (listings.get('')?.size === 0) return false;
  if (nodes === null) return true;
  const share = { deleted: nodes - 1, total: nodes - 1 };
  for await (const paths of readPathsInRounds(run, from)) {
    const parents = new Set(paths.map((path) => getRelativeParent(path) ?? ''));
    const unlisted = [...parents].filter((parent) => !listings.has(parent));
    await run.endpoint(to).scheduler.map(unlisted, run.control.signal, list);
    share.deleted -= paths.filter((path) => listings.get(getRelativeParent(path) ?? '')?.has(path)).length;
    if (!isMostOfTarget(share)) return false;
    for (const parent of listings.keys()) if (!isInRelativeSubtree(paths.at(-1) ?? '', parent)) listings.delete(parent);
  }
  return true;
}

async function* readPathsInRounds(run: TransferJobRun, from: SubtreeRef): AsyncGenerator<readonly string[]> {
  const options = { data: false, acl: false, ephemerals: false, needsRoot: true };
  const { source } = await openSubtreeForReading(run, from, options);
  let paths: string[] = [];
  for await (const batch of source.read(null)) {
    for (const entry of batch) {
      if (!run.canStepImmediately()) await run.step();
      if (!isSkippedEntry(entry)) paths.push(entry.path);
    }
    if (paths.length < ZNODES_PER_ROUND) continue;
    yield paths;
    paths = [];
  }
  yield paths;
}
