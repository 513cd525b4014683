/**
 * Renames a znode. ZooKeeper has no rename operation, so a small subtree is copied and deleted in one transaction, and
 * other clients see it under exactly one name. Each znode is journaled first and deleted at the version that was
 * copied.
 */

import type { CancelSignal } from '../../../core/base/signal.ts';
import type { MultiOp } from '../../../core/client/api.ts';
import { Op } from '../../../core/client/op.ts';
import type { Params, Result } from '../../contract/contract.ts';
import { asCommand } from '../../../core/model/as-command.ts';
import { UsageError } from '../../../core/model/errors.ts';
import { isWithin, parentPath, pathProblem } from '../../../core/model/zpath.ts';
import { mapPooled } from '../../../core/tasks/pool.ts';
import type { BeforeImage } from '../../../core/transfer/api.ts';
import type { OpenConnection } from '../connections/open-connection.ts';
import { imageOf } from '../history/image-of.ts';
import { sendRecordedMulti, type MultiDeps } from '../history/record-multi.ts';
import { walkSubtree, type Walk } from './delete-preview.ts';
import { isUndeletable } from './system-paths.ts';

/**
 * The size limits for a rename. Its transaction goes to every server as one packet, which jute.maxbuffer limits (1 MB
 * by default).
 */
export const RENAMED_NODES_MAX = 500;
const BYTES_MAX = 400_000;
const READS_AT_ONCE_MAX = 16;

/**
 * Reports what renaming a znode would involve.
 *
 * @throws UsageError BadPath, or KeeperError NoNode.
 */
export async function previewRename(
  connection: OpenConnection,
  { path }: Params<'node.renamePreview'>,
  signal: CancelSignal,
): Promise<Result<'node.renamePreview'>> {
  const walk = await look(connection, path, signal);
  const ephemeral = walk.planned.filter((node) => node.ephemeral);
  return {
    nodes: walk.found,
    ephemerals: ephemeral.length,
    itself: ephemeral.some((node) => node.path === path),
    unreadable: walk.unreadable.length,
    atOnce: fits(walk),
  };
}

/**
 * Renames a znode within its parent. Ephemeral descendants belong to their sessions, so they are deleted and not
 * recreated. Nothing is changed if one of these errors is thrown.
 *
 * @throws UsageError BadPath, TooLargeAtOnce, NotCopied if a znode cannot be copied, or FileFailed if the journal
 *   fails.
 * @throws KeeperError NodeExists, or BadVersion or NotEmpty if the subtree changed in the meantime.
 */
export async function renameNode(
  connection: OpenConnection,
  journal: MultiDeps['journal'],
  { path, to }: Params<'node.rename'>,
  signal: CancelSignal,
  tools: MultiDeps['tools'],
): Promise<Result<'node.rename'>> {
  const problem = pathProblem(to);
  if (problem !== null || parentPath(to) !== parentPath(path) || isWithin(to, path))
    throw new UsageError('BadPath', `${to}: ${problem ?? 'it is no other name below the same node'}`);
  const walk = await look(connection, path, signal);
  if (!fits(walk))
    throw new UsageError('TooLargeAtOnce', `${path} is too large to be renamed in one transaction: move it`);
  const images = await mapPooled(walk.planned, READS_AT_ONCE_MAX, signal, (node) =>
    imageOf(connection.client, node.path, 'delete', signal),
  );
  const whole = images.filter((image) => image !== null && image.acl !== null && !image.aclMasked) as BeforeImage[];
  if (whole.length < walk.found || whole[0]?.kind === 'ephemeral')
    throw new UsageError('NotCopied', `${path}: this session cannot copy all of it`);
  const { profile, client, feed, notes } = connection;
  const about = { ensemble: profile.name, profileId: profile.id, kind: 'transfer', path, renamedTo: to } as const;
  const transaction = { ops: opsOf(whole, path, to), images: whole };
  const { reply } = await sendRecordedMulti({ journal, tools, client, signal }, about, transaction);
  for (const image of whole) notes.deleted(image.path);
  feed.addWrite('rename', path, reply, to, asCommand.on('mv', [path, to]));
  return { nodes: whole.length };
}

function look(connection: OpenConnection, path: string, signal: CancelSignal): Promise<Walk> {
  if (isUndeletable(connection.client, path))
    throw new UsageError('BadPath', `${path} belongs to ZooKeeper and has its name for good`);
  return walkSubtree(connection, [path], RENAMED_NODES_MAX, signal, () => undefined);
}

function fits({ planned, truncated }: Walk): boolean {
  let bytes = 0;
  // This estimate allows for each znode's old path, new path and ACL.
  for (const { path, dataLength } of planned) bytes += dataLength + 3 * path.length + 100;
  return !truncated && bytes <= BYTES_MAX;
}

/**
 * Creates the new znodes top-down, and then deletes the old ones bottom-up.
 *
 * @param images The znodes, parents before children.
 */
function opsOf(images: readonly BeforeImage[], from: string, to: string): MultiOp[] {
  const kept = images.filter(({ kind }) => kind !== 'ephemeral');
  return [
    ...kept.map(({ path, data, acl }) => Op.create(to + path.slice(from.length), data, { acl: acl ?? [] })),
    ...images.toReversed().map(({ path, stat }) => Op.delete(path, stat.version)),
  ];
}
