/**
 * The tree digest is the sum, modulo 2^64, of one CRC-32 per znode (Apache's DigestCalculator, version 2). The sum is
 * independent of order, so a transaction updates it by subtracting the old znode digests and adding the new ones.
 */

import { crc32, computeCrc32OfText } from '../../core/base/checksum.ts';

export const TREE_DIGEST_VERSION = 2;

/**
 * The digest of a tree without user data: the CRC-32 of 60 zero bytes, plus the CRC-32 of "/zookeeper" followed by 60
 * zero bytes.
 */
export const EMPTY_TREE_DIGEST = 0x51c6_d660n;

/** The fields that a znode's digest covers, in addition to its path and data. */
export interface NodeDigestFields {
  readonly czxid: bigint;
  readonly mzxid: bigint;
  readonly pzxid: bigint;
  readonly ctime: bigint;
  readonly mtime: bigint;
  readonly version: number;
  /** The cversion as the server stores it. It can differ from the cversion in the stat that clients receive. */
  readonly cversion: number;
  readonly aversion: number;
  /**
   * The ephemeralOwner as the server stores it. For a container or TTL znode, this is a special value that encodes the
   * znode's type.
   */
  readonly ephemeralOwner: bigint;
}

const FIELD_BYTES = 60;
const fieldBytes = new Uint8Array(FIELD_BYTES);
const fieldView = new DataView(fieldBytes.buffer);

/**
 * Returns whether a znode counts toward the tree digest. Paths below /zookeeper/ are excluded, because quota statistics
 * differ between servers.
 */
export function isIncludedInDigest(path: string): boolean {
  return !path.startsWith('/zookeeper/');
}

/**
 * Returns the CRC-32 of a znode's path and data. This part of the digest can be reused when only the other fields
 * change.
 *
 * @param path The znode's path. The root may be given as '' or '/'.
 */
export function computeNodeContentChecksum(path: string, data: Uint8Array | null): number {
  const pathChecksum = path === '/' ? 0 : computeCrc32OfText(path);
  return data === null ? pathChecksum : crc32(data, pathChecksum);
}

/**
 * Computes a znode's digest from its content checksum and its fields.
 *
 * @returns An unsigned 32-bit integer.
 */
export function computeNodeDigestFromChecksum(content: number, fields: NodeDigestFields): number {
  fieldView.setBigInt64(0, fields.czxid);
  fieldView.setBigInt64(8, fields.mzxid);
  fieldView.setBigInt64(16, fields.pzxid);
  fieldView.setBigInt64(24, fields.ctime);
  fieldView.setBigInt64(32, fields.mtime);
  fieldView.setInt32(40, fields.version);
  fieldView.setInt32(44, fields.cversion);
  fieldView.setInt32(48, fields.aversion);
  fieldView.setBigInt64(52, fields.ephemeralOwner);
  return crc32(fieldBytes, content);
}

/**
 * Computes a znode's digest, which is 0 for an excluded path.
 *
 * @returns An unsigned 32-bit integer.
 */
export function computeNodeDigest(path: string, data: Uint8Array | null, fields: NodeDigestFields): number {
  return isIncludedInDigest(path) ? computeNodeDigestFromChecksum(computeNodeContentChecksum(path, data), fields) : 0;
}

/**
 * Returns the tree digest after one znode has changed.
 *
 * @param tree The previous tree digest, as a signed 64-bit integer.
 * @param removed The znode's previous digest, or 0 if it is new.
 * @param added The znode's new digest, or 0 if it was deleted.
 */
export function updateTreeDigest(tree: bigint, removed: number, added: number): bigint {
  return BigInt.asIntN(64, tree + BigInt(added - removed));
}
