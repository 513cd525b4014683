/** Makes the policy `unchanged` keep the deletions and creations that other clients have made since an export. */

import { countDeletedChildren, isSameZnode } from '../../client/ensemble-fingerprint.ts';
import { getStatIfReadable } from '../../client/znode-existence.ts';
import { jobMessages } from '../../messages/jobs.ts';
import { UsageError } from '../../model/errors.ts';
import { getRelativeParent, splitRelativePath, toAbsolutePath } from '../../model/relative-path.ts';
import { includesServer } from '../../model/server-address.ts';
import type { Stat } from '../../model/stat.ts';
import { getParentPath } from '../../model/znode-path.ts';
import type { LiveSubtreeRef } from '../api.ts';
import type { OpenedSubtree } from '../read-subtree.ts';
import type { TransferJobRun } from '../run.ts';
import { asNodeRecord, type ZnodeRecordOrSkippedEntry } from '../source.ts';
import type { ZnodeEntryStream } from '../walk/pairs.ts';
import { skipZnode, type WriteRule } from './step.ts';

const MAX_COMPARED_ZNODES = 8;

const getStat = (entry: ZnodeRecordOrSkippedEntry | null) => asNodeRecord(entry)?.stat ?? null;

/** Returns the zxid of an ordinary export if `to` is the subtree that was exported, and null otherwise. */
export async function findOwnExportZxid(
  run: TransferJobRun,
  { file, source }: OpenedSubtree,
  below: string,
  to: LiveSubtreeRef,
): Promise<bigint | null> {
  if (file === undefined) return null;
  const { root, zxid, changes, deletion, server, source: name } = file.metadata;
  if (root === null || zxid === null || changes !== undefined || deletion === true) return null;

  const { chroot, servers } = await run.prepare(to);
  const readStat = (path: string) => run.endpoint(to).read((client) => getStatIfReadable(client, path));
  const path = toAbsolutePath(root, below);
  // The source is a connect string, or the name of a saved connection, which does not reveal the chroot.
  const exported = (/\/.*/.exec(name ?? '')?.[0] ?? '') + path;
  const isSamePath = exported.replace(/\/$/, '') === (chroot + to.path).replace(/\/$/, '');
  // The znodes that one multi creates have the same czxid and ctime, so these say nothing about the path.
  if (!isSamePath && path !== to.path) return null;

  if (await hasExportedZnode(source.read(null), (relative) => readStat(toAbsolutePath(to.path, relative)))) return zxid;

  // The whole subtree may have been deleted. Its parent has then changed since the export, unlike on a rebuilt ensemble.
  if (!isSamePath || !includesServer(servers, server ?? '')) return null;
  return ((await readStat(getParentPath(to.path) ?? '/'))?.pzxid ?? 0n) > zxid ? zxid : null;
}

/** Whether one of the first exported znodes is still in the target. */
async function hasExportedZnode(
  entries: ZnodeEntryStream,
  readStat: (relative: string) => Promise<Stat | null | undefined>,
): Promise<boolean> {
  for await (const batch of entries) {
    const first = batch.slice(0, MAX_COMPARED_ZNODES);
    const matches = await Promise.all(
      first.map(async (entry) => isSameZnode(getStat(entry), await readStat(entry.path))),
    );
    if (matches.length > 0) return matches.includes(true);
  }
  return false;
}

/** The root starts with the child /zookeeper, which no transaction has created, and therefore with the cversion -1. */
const hasLostNoChild = (stat: Stat): boolean => countDeletedChildren(stat) === (stat.czxid === 0n ? -1 : 0);

/**
 * Without versions, a difference may be the user's edit or another client's. Only a new child of a parent that has never
 * lost one is certain to revert nothing. The rule throws UsageError BadOptions for any other create or update.
 */
export function rejectPossibleReverts(root: string): WriteRule {
  /** For each depth, the last znode that has lost no child. */
  const intactParents: string[] = [];

  return (step) => {
    const { path, action, reason } = step;
    const depth = splitRelativePath(path).length;
    if (action === 'change' || reason === 'changed')
      throw new UsageError('BadOptions', jobMessages.importWithoutVersions());
    if (action === 'create' && intactParents[depth - 1] !== getRelativeParent(path))
      throw new UsageError('BadOptions', jobMessages.importMayRecreate({ path: toAbsolutePath(root, path) }));

    const now = getStat(step.target);
    if (action === 'create' || (now !== null && hasLostNoChild(now))) intactParents[depth] = path;
    return step;
  };
}

/** Neither recreates the znodes that were deleted after `zxid`, nor deletes those written after it. */
export function keepLaterChanges(zxid: bigint): WriteRule {
  /** For each depth, the last znode that has lost no child. Its missing children are lines that the user has added. */
  const intactParents: string[] = [];

  return (step) => {
    const { path, action } = step;
    const before = getStat(step.source);
    const now = getStat(step.target);
    const depth = splitRelativePath(path).length;
    const skip = (verb: string, blocks: boolean) =>
      skipZnode(step, 'changed', `the znode was ${verb} after the export`, blocks);

    if (action === 'remove' && now !== null && now.mzxid > zxid)
      return skip(now.czxid > zxid ? 'created' : 'modified', false);
    if (action === 'create' && before !== null && intactParents[depth - 1] !== getRelativeParent(path))
      return skip('deleted', true);

    const isIntact =
      before !== null && now?.czxid === before.czxid && countDeletedChildren(now) === countDeletedChildren(before);
    if (action === 'create' || isIntact) intactParents[depth] = path;
    return step;
  };
}
