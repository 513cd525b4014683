/** Constants of the snapshot file format, shared by the writer and the reader (FileSnap, SnapStream). */

/** The ASCII bytes "ZKSN". */
export const SNAPSHOT_MAGIC = 0x5a4b_534e;
export const SNAPSHOT_VERSION = 2;
export const SNAPSHOT_DBID = -1n;
/** The path "/" marks the end of the znode list in a snapshot. The same string is also written after every checksum. */
export const SNAPSHOT_END_MARKER = '/';
/**
 * The size of the trailer that ends each section of a snapshot: an Adler-32 checksum (long) and the string "/".
 * Apache's source calls this trailer the seal.
 */
export const SNAPSHOT_CHECKSUM_TRAILER_BYTES = 13;
/** The size of the digest section: a zxid (long), the digest version (int) and the digest (long). */
export const SNAPSHOT_DIGEST_BYTES = 20;
/** The size of the last processed zxid, which is a long. */
export const LAST_ZXID_BYTES = 8;
/** A complete snapshot ends with these bytes, which are the Jute encoding of the string "/". */
const END_MARKER_BYTES: readonly number[] = [0, 0, 0, 1, 0x2f];
/** Apache's server treats a snapshot file with fewer bytes than this as invalid (SnapStream.isValidCheckedStream). */
export const MIN_SNAPSHOT_BYTES = 10;

/**
 * Returns whether a snapshot was written completely.
 *
 * @param tail At least the last 10 bytes of the file.
 */
export function hasSnapshotEndMarker(tail: Uint8Array): boolean {
  if (tail.length < MIN_SNAPSHOT_BYTES) return false;
  return END_MARKER_BYTES.every((byte, i) => tail[tail.length - END_MARKER_BYTES.length + i] === byte);
}
