/** Checks that an opened source fits the target of an import or a copy, before the job plans any write. */

import { toAbsolutePath } from '../../model/relative-path.ts';
import type { JobSpec, LiveSubtreeRef } from '../api.ts';
import { assertArchiveTarget } from '../archive/archive-target.ts';
import { findSubtreeInExport } from '../export-subtree.ts';
import { validateImport } from '../import-guards.ts';
import { pickWriteOptions, policyAllowsRemoval } from '../options.ts';
import { isSystemPath } from '../path-guards.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { isSkippedEntry, type ValidatedExportFile } from '../source.ts';
import { LiveSubtreeWalker } from '../walk/live-walk.ts';
import { NodeReader } from '../walk/node-reader.ts';

const MAX_NAMED_PARENTS = 5;

type WriteSpec = Omit<Extract<JobSpec, { kind: 'write' }>, 'kind'>;

export async function validateSource(run: TransferJobRun, opened: OpenedSubtree, spec: WriteSpec): Promise<void> {
  const { from, to, only, review } = spec;
  if (from.kind === 'live') checkBackupGaps(run, opened, spec);
  if (from.kind !== 'file' || opened.file === undefined) return;
  const { targets } = opened.file.metadata;

  // With a selection, the user has chosen each znode to write or delete.
  if (only === null)
    await validateImport(opened.file, {
      below: from.below,
      chroot: (await run.prepare(to)).chroot,
      target: to.path,
      ...pickWriteOptions(spec),
      isReviewed: review !== undefined,
      listTargetChildren: () => listChildNames(run, to),
      hasDeletableChild: () => hasDeletableChild(run, to),
    });

  if (only === null && from.below === '') await checkNesting(run, opened.file, spec);

  // The other policies never change an existing znode, so they may recreate archived znodes anywhere.
  if (targets !== undefined && policyAllowsRemoval(spec.policy))
    await assertArchiveTarget(run, targets, from.below, to);
}

/** Raises `nestsExport` for an export of `/` at `/app`, which would create `/app/app`. */
async function checkNesting(run: TransferJobRun, file: ValidatedExportFile, { to, review }: WriteSpec): Promise<void> {
  // The first run of a resumed job, and the review of a selection, have already decided.
  if (run.resumed || typeof review === 'object' || run.hazards.accepts('nestsExport')) return;
  if (file.metadata.format !== 'zooscope') return;

  const place = { name: to.source.name, chroot: (await run.prepare(to)).chroot, path: to.path };
  const subtree = await findSubtreeInExport(file.metadata, place, () => file.records());
  if (subtree !== null) run.hazards.add([{ kind: 'nestsExport', count: 1, paths: [to.path], subpath: `/${subtree}` }]);
}

/** As for an incomplete export, only a review or a selection can tell which extra znodes the backup did not read. */
function checkBackupGaps(run: TransferJobRun, { incompleteParents }: OpenedSubtree, spec: WriteSpec): void {
  if (incompleteParents === undefined || !spec.removeExtra || spec.only !== null || spec.review !== undefined) return;

  const paths = [...incompleteParents.paths].map((path) => toAbsolutePath(spec.to.path, path));
  run.hazards.add([{ kind: 'backupGaps', count: paths.length, paths: paths.slice(0, MAX_NAMED_PARENTS) }]);
}

export async function isTargetEmpty(run: TransferJobRun, to: LiveSubtreeRef): Promise<boolean> {
  const head = await new NodeReader(run.endpoint(to), false).readMetadata(to.path);
  if (head.absent !== null) return head.absent === 'vanished';
  const { numChildren } = head.stat;
  // The root of an empty ensemble has /zookeeper.
  return numChildren === 0 || (to.path === '/' && numChildren === 1 && (await listChildNames(run, to)).length === 0);
}

async function hasDeletableChild(run: TransferJobRun, to: LiveSubtreeRef): Promise<boolean> {
  const options = { data: false, acl: false, ephemerals: false, kinds: null, since: null };
  const scope = { within: null, descends: (path: string) => path === '', isExcluded: run.exclusions.has };
  for await (const batch of new LiveSubtreeWalker(run.endpoint(to), to.path, { ...options, ...scope }).read(null))
    if (batch.some((entry) => entry.path !== '' && !isSkippedEntry(entry))) return true;
  return false;
}

async function listChildNames(run: TransferJobRun, to: LiveSubtreeRef): Promise<string[]> {
  const client = await run.prepare(to);
  const listed = await new NodeReader(run.endpoint(to), false).readChildren(to.path);
  if (listed.absent !== null) return [];
  const names = Array.from({ length: listed.names.count }, (_, index) => listed.names.at(index));
  return names.filter((name) => !isSystemPath(client, toAbsolutePath(to.path, name)) && !run.exclusions.has(name));
}
