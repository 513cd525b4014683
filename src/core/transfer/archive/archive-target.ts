/** Binds a change archive to the ensemble and the path at which its job wrote. */

import { compareWithFingerprint, readEnsembleFingerprint } from '../../client/ensemble-fingerprint.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { formatStoredAddress, haveCommonServer } from '../../model/server-address.ts';
import type { LiveSubtreeRef } from '../api.ts';
import { MOVE_ARCHIVE_SUBTREES, type ArchiveTarget } from '../format/layout.ts';
import { isInRelativeSubtree, splitRelativePath, toAbsolutePath } from '../../model/relative-path.ts';
import type { TransferJobRun } from '../run.ts';

export async function readArchiveTarget(
  run: TransferJobRun,
  at: LiveSubtreeRef,
  subtree: string,
): Promise<ArchiveTarget> {
  const client = await run.prepare(at);
  const fingerprint = await run.endpoint(at).read((session) => readEnsembleFingerprint(session, at.path));
  return {
    subtree,
    servers: client.servers.map(formatStoredAddress),
    chroot: client.chroot,
    path: at.path,
    fingerprint,
  };
}

/**
 * Checks that the subtree `below` of an archive is imported where it was written. The address must match too, because
 * a clone of an ensemble has the same fingerprint.
 *
 * @throws UsageError BadOptions
 */
export async function assertArchiveTarget(
  run: TransferJobRun,
  targets: readonly ArchiveTarget[],
  below: string,
  to: LiveSubtreeRef,
): Promise<void> {
  const target = targets.find(({ subtree }) => isInRelativeSubtree(below, subtree));
  if (target === undefined) throw new UsageError('BadOptions', jobMessages.importMoveArchive(MOVE_ARCHIVE_SUBTREES));
  const { subtree, servers, chroot, fingerprint } = target;
  const path = toAbsolutePath(target.path, splitRelativePath(below).slice(splitRelativePath(subtree).length).join('/'));
  const client = await run.prepare(to);
  const hosts = `${servers.join(',')}${chroot}`;
  if (path !== to.path || chroot !== client.chroot || !haveCommonServer(client.servers, servers))
    throw new UsageError('BadOptions', jobMessages.archiveElsewhere({ path, hosts }));
  const match = await run.endpoint(to).read((session) => compareWithFingerprint(session, fingerprint));
  if (match === 'other') throw new UsageError('BadOptions', jobMessages.archiveEnsembleReplaced({ hosts }));
  if (match !== 'same') to.source.warn?.(jobMessages.targetUnproven({ now: hosts }));
}
