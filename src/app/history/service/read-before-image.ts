/**
 * Reads the state of a znode just before a write. This "before-image" is saved in the undo journal, so that the write
 * can be undone.
 */

import type { CancelSignal } from '#core/base/signal.ts';
import type { ZooKeeper } from '#core/client/api.ts';
import type { DataAndStat } from '#core/client/batch-read.ts';
import { hasMaskedDigest, type Acl } from '#core/model/acl.ts';
import { isKeeperError } from '#core/model/errors.ts';
import { getKindFromStat, type Stat } from '#core/model/stat.ts';
import type { ZnodeBeforeImage } from '#core/transfer/api.ts';
import { readNodeWithDataAndAcl } from '../../shared/service/znodes/full-node.ts';
import { buildNewZnodeStat } from '#core/transfer/write/perform-write.ts';

/**
 * Stored in the `after` field of an undo journal entry if the znode could not be read. Such an entry is only a
 * placeholder, and undo cannot restore the znode from it.
 */
const UNREADABLE = 'unreadable';

/**
 * Used in place of a stat that could not be read. It cannot be mistaken for a real stat, because only the root znode
 * has the czxid 0.
 */
export const UNKNOWN_STAT = buildNewZnodeStat(0n);

/** Stands for the ten-digit sequence number of a znode whose create reply was lost. */
export const UNKNOWN_SEQUENCE_SUFFIX = '##########';

/**
 * Reads a znode's data and ACL before a write. Before a setACL, ADMIN permission without READ is enough. An unreadable
 * znode gets a placeholder, so that a later undo can report that it cannot restore the znode.
 *
 * @returns null if the znode does not exist.
 * @throws KeeperError other than NoNode and NoAuth, a transient error, or CancelledError.
 */
export async function readBeforeImageOrPlaceholder(
  client: ZooKeeper,
  path: string,
  action: ZnodeBeforeImage['action'],
  signal: CancelSignal,
): Promise<ZnodeBeforeImage | null> {
  try {
    const node = await readNodeWithDataAndAcl(client, path, signal);
    return node === null ? null : { path, action, ...node };
  } catch (error) {
    if (!isKeeperError(error, 'NoAuth')) throw error;
  }
  return action === 'setAcl' ? readAclBeforeImage(client, path, signal) : readPlaceholder(client, path, action, signal);
}

/** Reads the state before a setACL like `readBeforeImageOrPlaceholder`, but without the data. */
export async function readAclBeforeImage(
  client: ZooKeeper,
  path: string,
  signal: CancelSignal,
): Promise<ZnodeBeforeImage | null> {
  try {
    const { acl, stat } = await client.getACL(path, { signal });
    return toAclImage(path, acl, stat);
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return null;
    if (isKeeperError(error, 'NoAuth')) return readPlaceholder(client, path, 'setAcl', signal);
    throw error;
  }
}

/** The state of a znode's ACL at an earlier read, and the size of its data. */
export type KnownAcl = Pick<ZnodeBeforeImage, 'path' | 'acl' | 'aclMasked'> &
  Pick<Stat, 'czxid' | 'aversion' | 'dataLength'>;

/** Combines a known ACL with the current data. Returns null if the ACL may have changed in between. */
export function toImageWithKnownAcl(
  { path, acl, aclMasked, czxid, aversion }: KnownAcl,
  action: ZnodeBeforeImage['action'],
  { data, stat }: Pick<ZnodeBeforeImage, 'data' | 'stat'>,
): ZnodeBeforeImage | null {
  if (stat.czxid !== czxid || stat.aversion !== aversion) return null;
  return { path, action, data, acl, aclMasked, kind: getKindFromStat(stat), ttlMs: null, stat };
}

/** Like `readBeforeImageOrPlaceholder`, but with one request unless the znode's ACL has changed. */
export async function readBeforeImageWithKnownAcl(
  client: ZooKeeper,
  known: KnownAcl,
  action: ZnodeBeforeImage['action'],
  signal: CancelSignal,
): Promise<ZnodeBeforeImage | null> {
  try {
    const value = await client.getData(known.path, { signal, replyBytes: known.dataLength });
    const image = toImageWithKnownAcl(known, action, value);
    if (image !== null) return image;
  } catch (error) {
    if (isKeeperError(error, 'NoNode')) return null;
    if (!isKeeperError(error, 'NoAuth')) throw error;
  }
  return readBeforeImageOrPlaceholder(client, known.path, action, signal);
}

/** Reads a value together with others. Returns undefined if it must be read alone. */
export type BatchedValueReader = (path: string, stat: Stat) => Promise<DataAndStat | undefined>;

/**
 * Reads one of many before-images. The ACL comes first, because its stat has the size of the data.
 * The image for a setACL has no data.
 */
export async function readBeforeImageInBulk(
  client: ZooKeeper,
  path: string,
  action: ZnodeBeforeImage['action'],
  signal: CancelSignal,
  readInBatch?: BatchedValueReader,
): Promise<ZnodeBeforeImage | null> {
  const head = await readAclBeforeImage(client, path, signal);
  if (head === null || action === 'setAcl') return head;
  if (isPlaceholderBeforeImage(head)) return readBeforeImageOrPlaceholder(client, path, action, signal);
  const { czxid, aversion, dataLength } = head.stat;
  const known = { path, acl: head.acl, aclMasked: head.aclMasked, czxid, aversion, dataLength };

  const value = readInBatch && (await readInBatch(path, head.stat));
  const image = value && toImageWithKnownAcl(known, action, value);
  return image ?? readBeforeImageWithKnownAcl(client, known, action, signal);
}

async function readPlaceholder(
  client: ZooKeeper,
  path: string,
  action: ZnodeBeforeImage['action'],
  signal: CancelSignal,
): Promise<ZnodeBeforeImage | null> {
  try {
    const { stat } = await client.exists(path, { signal });
    return stat === null ? null : createPlaceholderBeforeImage(path, action, stat);
  } catch (error) {
    // Since ZooKeeper 3.9.2, `exists` needs READ too.
    if (isKeeperError(error, 'NoAuth')) return createPlaceholderBeforeImage(path, action, UNKNOWN_STAT);
    throw error;
  }
}

export const isPlaceholderBeforeImage = (image: ZnodeBeforeImage): boolean => image.after === UNREADABLE;

/** Returns the reason why undo cannot restore this journal entry, or null if it can. */
export function findUndoObstacle(image: ZnodeBeforeImage): 'notRecorded' | 'ephemeral' | 'aclMasked' | null {
  if (image.action === 'delete' && image.kind === 'ephemeral') return 'ephemeral';
  if (isPlaceholderBeforeImage(image)) return 'notRecorded';
  if (image.action === 'create' || image.action === 'setData') return null;
  return image.acl === null || image.aclMasked ? 'aclMasked' : null;
}

/**
 * Builds an undo journal entry for a znode that could not be read. The entry records only that the znode was changed,
 * so the change cannot be undone.
 */
export function createPlaceholderBeforeImage(
  path: string,
  action: ZnodeBeforeImage['action'],
  stat: Stat,
): ZnodeBeforeImage {
  return { ...toAclImage(path, null, stat), action, aclMasked: true, after: UNREADABLE };
}

function toAclImage(path: string, acl: readonly Acl[] | null, stat: Stat): ZnodeBeforeImage {
  const kind = getKindFromStat(stat);
  return {
    path,
    action: 'setAcl',
    data: null,
    acl,
    aclMasked: acl !== null && hasMaskedDigest(acl),
    kind,
    ttlMs: null,
    stat,
  };
}
