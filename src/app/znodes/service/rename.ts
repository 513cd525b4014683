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
import { consoleCommandFormatters } from '#core/model/console-equivalent.ts';
import { UsageError } from '#core/model/errors.ts';
import { isInSubtree, getParentPath, getInvalidPathText } from '#core/model/znode-path.ts';
import type { ActiveEnsembleConnection } from '../../connections/service/open-connection.ts';
import { scanForDeletion, type DeleteScanOptions, type DeleteScanResult } from './delete-scan.ts';
import { isUndeletableSystemPath } from './system-paths.ts';
import { readBeforeImages } from '../../writes/service/before-images.ts';
import type { ChangeWriter } from '../../writes/service/change-writer.ts';
import {
  MAX_TRANSACTION_BYTES,
  MAX_TRANSACTION_NODES,
  toCreateOperation,
  type Change,
} from '../../writes/service/change.ts';
import { toWriteSession } from '../../writes/service/session.ts';

/** The whole rename must fit into one transaction. */
export const MAX_RENAME_NODES = MAX_TRANSACTION_NODES;

/**
 * Reports what renaming a znode would involve.
 *
 * @throws UsageError BadPath, or KeeperError NoNode.
 */
export async function previewRename(
  connection: ActiveEnsembleConnection,
  { path }: CommandParams<'node.renamePreview'>,
  signal: CancelSignal,
): Promise<CommandResult<'node.renamePreview'>> {
  const scan = await scanSubtree(connection, path, signal, { checkAcls: true });
  const ephemeral = scan.planned.filter((node) => node.ephemeral);
  return {
    nodes: scan.found,
    ephemerals: ephemeral.length,
    itself: ephemeral.some((node) => node.path === path),
    unreadable: scan.unreadable.length,
    aclMasked: scan.planned.filter((node) => node.aclMasked).length,
    isAtomic: fitsInOneTransaction(scan),
  };
}

/**
 * Renames a znode within its parent. Ephemeral descendants are deleted and not recreated, because they belong to other
 * sessions. If the function throws one of the errors below, nothing has changed.
 *
 * @throws UsageError BadPath, TooLargeAtOnce, NotCopied if a znode cannot be copied or there are more ephemeral ones
 *   than the user has seen, or FileFailed if the undo journal cannot be written.
 * @throws KeeperError NodeExists. Also BadVersion or NotEmpty if the subtree changed in the meantime.
 */
export async function renameNode(
  connection: ActiveEnsembleConnection,
  writer: ChangeWriter,
  { path, to, ephemerals = 0 }: CommandParams<'node.rename'>,
  signal: CancelSignal,
): Promise<CommandResult<'node.rename'>> {
  const problem = getInvalidPathText(to);
  if (problem !== null || getParentPath(to) !== getParentPath(path) || isInSubtree(to, path))
    throw new UsageError('BadPath', prefixMessage(to, problem ?? serviceMessages.renameTarget()));
  const scan = await scanSubtree(connection, path, signal);
  if (!fitsInOneTransaction(scan)) throw new UsageError('TooLargeAtOnce', serviceMessages.renameTooLarge({ path }));
  const deletes = scan.planned.map(
    ({ path: each }) => ({ action: 'delete', path: each, expected: { version: null } }) as const,
  );
  const images = await readBeforeImages(connection.client, deletes, signal);
  const complete = [...images.values()].filter(({ acl, aclMasked }) => acl !== null && !aclMasked);
  if (complete.length < scan.found || complete[0]?.kind === 'ephemeral')
    throw new UsageError('NotCopied', serviceMessages.renameIncomplete({ path }));
  const creates = complete
    .filter(({ kind }) => kind !== 'ephemeral')
    .map((image) => toCreateOperation(to + image.path.slice(path.length), image.data, image.acl ?? []));
  if (complete.length - creates.length > ephemerals)
    throw new UsageError('NotCopied', serviceMessages.renameNewEphemerals({ path }));
  const change: Change = {
    operations: [...creates, ...deletes.toReversed()],
    label: { kind: 'transfer', path, renamedTo: to },
    feedEntry: { type: 'rename', path, detail: to, command: consoleCommandFormatters.on('mv', [path, to]) },
  };
  await writer.apply(toWriteSession(connection), change, { signal, images });
  return { nodes: complete.length };
}

function scanSubtree(
  connection: ActiveEnsembleConnection,
  path: string,
  signal: CancelSignal,
  options?: DeleteScanOptions,
): Promise<DeleteScanResult> {
  if (isUndeletableSystemPath(connection.client, path))
    throw new UsageError('BadPath', serviceMessages.renameSystemZnode({ path }));
  return scanForDeletion(connection, [path], MAX_RENAME_NODES, signal, () => undefined, options);
}

function fitsInOneTransaction({ planned, truncated }: DeleteScanResult): boolean {
  let bytes = 0;
  // Estimate the request size. For each znode, count its data, its old path, its new path and its ACL.
  for (const { path, dataLength } of planned) bytes += dataLength + 3 * path.length + 100;
  return !truncated && bytes <= MAX_TRANSACTION_BYTES;
}
