/** Counts the deletions that an interrupted run has made after its last checkpoint. No walk finds those znodes again. */

import { znodeExists } from '../../client/znode-existence.ts';
import { toAbsolutePath } from '../../model/relative-path.ts';
import type { JobSpec, LiveSubtreeRef } from '../api.ts';
import type { TransferJobRun } from '../run.ts';

function findDeletionRoot(spec: JobSpec): LiveSubtreeRef | null {
  if (spec.kind === 'write') return spec.to;
  if (spec.kind === 'move') return spec.from;
  return spec.kind === 'delete' ? spec.at : null;
}

/** Call this before the run's first write. */
export async function countEarlierDeletions(run: TransferJobRun, spec: JobSpec): Promise<void> {
  const root = findDeletionRoot(spec);
  const paths = run.log.listEarlierDeletions();
  if (root === null || paths.length === 0) return;

  // This server may lag behind the one that received the deletions.
  const endpoint = run.endpoint(root);
  await endpoint.getSyncedZxid(root.path);

  const exists = await endpoint.scheduler.map(paths, undefined, (path) =>
    endpoint.read((client) => znodeExists(client, toAbsolutePath(root.path, path))),
  );
  await run.log.settleEarlierDeletions(exists.filter((each) => !each).length);
}
