/**
 * Renames a znode that has a small subtree. ZooKeeper has no rename operation, so one transaction creates the copies
 * and deletes the originals. Other clients therefore always see the subtree under exactly one name.
 *
 * Each znode is first saved in the undo journal. Its delete expects the version that was copied.
 */

import { prefixMessage } from '#core/base/keyed-message.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import { serviceMessages } from '#core/messages/service.ts';
import type { CommandParams, CommandResult } from '../../shared/contract/contract.ts';
import { UsageError } from '#core/model/errors.ts';
import { isInSubtree, getParentPath, getInvalidPathText } from '#core/model/znode-path.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { getSessionIdentities } from '../../connections/service/identities.ts';
import { scanForDeletion } from './delete-scan.ts';
import { isUndeletableSystemPath } from './system-paths.ts';
import {
  fitsInOneTransaction,
  mayMoveChildren,
  readSmallSubtrees,
  toTransferChange,
  type SmallTransferDeps,
} from './small-transfer.ts';
import { needsJob, planTransferCounters, summarizeResetCounters } from './transfer-counters.ts';
import { MAX_TRANSACTION_NODES } from '../../writes/core/transactions.ts';
import { toWriteSession } from '../../writes/service/session.ts';

/** The whole rename must fit into one transaction. */
export const MAX_RENAME_NODES = MAX_TRANSACTION_NODES;

/**
 * Reports what renaming a znode would involve.
 *
 * @throws UsageError BadPath, or KeeperError NoNode.
 */
export async function previewRename(
  { identityDeps }: SmallTransferDeps,
  connection: ActiveEnsembleConnection,
  { path }: CommandParams<'node.renamePreview'>,
  signal: CancelSignal,
): Promise<CommandResult<'node.renamePreview'>> {
  throwIfSystemZnode(connection, path);
  const [scan, identities] = await Promise.all([
    scanForDeletion(connection, [path], MAX_RENAME_NODES, signal, () => undefined, { checkAcls: true }),
    getSessionIdentities(identityDeps, connection),
  ]);
  const znodes = scan.planned.map(({ path, ephemeral, version, acl = null, cversion = 0, numChildren = 0 }) => ({
    path,
    acl,
    kind: ephemeral ? ('ephemeral' as const) : ('persistent' as const),
    stat: { cversion, numChildren, version },
  }));
  const counters = planTransferCounters(connection, znodes, identities);
  // If the permissions are unknown, the transaction is tried, because it changes nothing if the server denies it.
  const isRestricted = znodes.some(
    ({ acl, stat }) => acl !== null && mayMoveChildren(acl, stat.numChildren, identities) === false,
  );
  const isAtomic = fitsInOneTransaction(connection, scan) && !needsJob(connection, counters) && !isRestricted;
  // The review of a job has its own warning.
  const lost = isAtomic ? counters.lost : [];
  const ephemeral = scan.planned.filter((node) => node.ephemeral);
  return {
    nodes: scan.found,
    ephemerals: ephemeral.length,
    itself: ephemeral.some((node) => node.path === path),
    unreadable: scan.unreadable.length,
    aclMasked: scan.planned.filter((node) => node.aclMasked).length,
    isAtomic,
    ...summarizeResetCounters(lost.map((counter) => counter.path)),
  };
}

/**
 * Renames a znode within its parent. Ephemeral descendants are deleted and not recreated, because they belong to other
 * sessions. If the function throws one of the errors below, nothing has changed.
 *
 * @throws UsageError BadPath, TransactionTooLarge, NotCopied if a znode cannot be copied or there are more ephemeral
 *   ones or reset counters than the user has seen, or FileFailed if the undo journal cannot be written.
 * @throws KeeperError NodeExists. Also BadVersion or NotEmpty if the subtree changed in the meantime.
 */
export async function renameNode(
  { writer, identityDeps }: SmallTransferDeps,
  connection: ActiveEnsembleConnection,
  { path, to, ephemerals = 0, resetCounters = 0 }: CommandParams<'node.rename'>,
  signal: CancelSignal,
): Promise<CommandResult<'node.rename'>> {
  const problem = getInvalidPathText(to);
  if (problem !== null || getParentPath(to) !== getParentPath(path) || isInSubtree(to, path))
    throw new UsageError('BadPath', prefixMessage(to, problem ?? serviceMessages.renameTarget()));
  throwIfSystemZnode(connection, path);

  const { nodes, images, isReadable } = await readSmallSubtrees(connection, [path], MAX_RENAME_NODES, signal);
  if (images === null) throw new UsageError('TransactionTooLarge', serviceMessages.renameTooLarge({ path }));

  const znodes = [...images.values()];
  if (!isReadable || znodes.some(({ acl, aclMasked }) => acl === null || aclMasked) || znodes[0]?.kind === 'ephemeral')
    throw new UsageError('NotCopied', serviceMessages.renameIncomplete({ path }));
  if (znodes.filter(({ kind }) => kind === 'ephemeral').length > ephemerals)
    throw new UsageError('NotCopied', serviceMessages.renameNewEphemerals({ path }));

  const counters = planTransferCounters(connection, znodes, await getSessionIdentities(identityDeps, connection));
  if (counters.lost.length > resetCounters || needsJob(connection, counters))
    throw new UsageError('NotCopied', serviceMessages.renameResetsCounters({ path }));

  const change = toTransferChange('rename', [{ from: path, to }], images, counters);
  await writer.apply(toWriteSession(connection), change, { signal, images });
  return { nodes };
}

function throwIfSystemZnode({ client }: ActiveEnsembleConnection, path: string): void {
  if (isUndeletableSystemPath(client, path))
    throw new UsageError('BadPath', serviceMessages.renameSystemZnode({ path }));
}
