/**
 * Parses a snapshot from a stream of uncompressed bytes, and loads it into an empty target (FileSnap.deserialize,
 * SerializeUtils, DataTree.deserialize). The checksums are at the end of the file, so the target may already hold
 * corrupt data when parsing fails. The caller must then discard the target.
 */

import { EMPTY_BYTES } from '../../core/base/bytes.ts';
import { WireError } from '../../core/model/errors.ts';
import { defineVectorCodec } from '../../core/wire/jute/codec.ts';
import type { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { AclRecord } from '../../core/wire/records/shared.ts';
import type {
  SnapshotAcl,
  SnapshotNode,
  SnapshotSession,
  SnapshotLoadTarget,
  ZxidDigest,
} from '../txn/snapshot-content.ts';
import type { ByteChunks } from './stream-codec.ts';
import {
  SNAPSHOT_DIGEST_BYTES,
  LAST_ZXID_BYTES,
  SNAPSHOT_CHECKSUM_TRAILER_BYTES,
  SNAPSHOT_MAGIC,
} from './snapshot-format.ts';
import { NEED_MORE_DATA, SnapshotStreamReader } from './snapshot-stream-reader.ts';
import { StorageError } from './storage-error.ts';

const SLASH = 0x2f;
/**
 * The maximum size of the optional sections at the end of a snapshot: the digest and the last zxid, each with its
 * checksum.
 */
const MAX_TRAILER_BYTES = SNAPSHOT_DIGEST_BYTES + LAST_ZXID_BYTES + 2 * SNAPSHOT_CHECKSUM_TRAILER_BYTES;

type SnapshotContent = Pick<SnapshotLoadTarget, 'addSession' | 'addAcl' | 'addNode'>;

const aclList = defineVectorCodec(AclRecord);

/**
 * Loads a snapshot file into the target.
 *
 * @param name The file name, for error messages.
 * @param zxid The zxid in the file name.
 * @throws StorageError (SnapshotCorrupt) if the data is invalid. Other errors from the stream are passed on.
 */
export async function readSnapshot(
  name: string,
  zxid: bigint,
  chunks: ByteChunks,
  target: SnapshotLoadTarget,
): Promise<void> {
  const input = new SnapshotStreamReader(chunks);
  try {
    const magic = await input.next((reader) => reader.int());
    if (magic !== SNAPSHOT_MAGIC) throw new WireError('invalid snapshot header');
    await input.next((reader) => [reader.int(), reader.long()]);
    await readSnapshotContent(input, target);
    await checkSeal(input);
    target.finish(zxid, (await readTrailer(input)).digest);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new StorageError(
      'SnapshotCorrupt',
      `${name} is damaged at byte ${input.offset}: ${error.message}`,
      name,
      input.offset,
    );
  } finally {
    await input.close();
  }
}

/**
 * Loads a snapshot that has no file name and no accompanying log, as the AdminServer's `restore` command receives it
 * (ZKDatabase.deserializeSnapshot).
 *
 * @returns The zxid that the snapshot records (since 3.6) or the newest zxid of its znodes, whichever is higher.
 * @throws StorageError (SnapshotCorrupt) if the data is invalid.
 */
export async function readUploadedSnapshot(chunks: ByteChunks, target: SnapshotLoadTarget): Promise<bigint> {
  const input = new SnapshotStreamReader(chunks);
  let newest = 0n;
  const content: SnapshotContent = {
    addSession: (session) => target.addSession(session),
    addAcl: (acl) => target.addAcl(acl),
    addNode: (node) => {
      for (const zxid of [node.mzxid, node.pzxid]) if (zxid > newest) newest = zxid;
      target.addNode(node);
    },
  };
  try {
    const magic = await input.next((reader) => reader.int());
    if (magic !== SNAPSHOT_MAGIC) throw new WireError('invalid snapshot header');
    await input.next((reader) => [reader.int(), reader.long()]);
    await readSnapshotContent(input, content);
    await checkSeal(input);
    const { digest, lastZxid } = await readTrailer(input);
    const recordedZxid = lastZxid ?? digest?.zxid ?? 0n;
    const zxid = recordedZxid > newest ? recordedZxid : newest;
    target.finish(zxid, digest);
    return zxid;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new StorageError(
      'SnapshotCorrupt',
      `the snapshot is damaged at byte ${input.offset}: ${error.message}`,
      null,
      input.offset,
    );
  } finally {
    await input.close();
  }
}

/**
 * Reads the sections that a snapshot file and a leader's SNAP have in common: sessions, ACLs and znodes.
 *
 * @throws WireError if the data is invalid.
 */
export async function readSnapshotContent(input: SnapshotStreamReader, target: SnapshotContent): Promise<void> {
  await readEach(input, await input.next(readCount), readSession, (session) => target.addSession(session));
  await readEach(input, await input.next(readCount), readAcl, (acl) => target.addAcl(acl));
  for (;;) {
    const node = input.tryRead(readNode);
    if (node === NEED_MORE_DATA) await input.fill();
    else if (node === null) return;
    else target.addNode(node);
  }
}

async function readEach<T>(
  input: SnapshotStreamReader,
  count: number,
  read: (reader: JuteReader) => T,
  add: (item: T) => void,
): Promise<void> {
  for (let remaining = count; remaining > 0;) {
    const item = input.tryRead(read);
    if (item === NEED_MORE_DATA) {
      await input.fill();
      continue;
    }
    add(item);
    remaining--;
  }
}

function readCount(reader: JuteReader): number {
  const count = reader.int();
  if (count < 0) throw new WireError(`invalid count ${count}`);
  return count;
}

function readSession(reader: JuteReader): SnapshotSession {
  return { id: reader.long(), timeoutMs: reader.int() };
}

function readAcl(reader: JuteReader): SnapshotAcl {
  return { key: reader.long(), acl: aclList.read(reader) };
}

/** Reads one znode. Returns null at the end of the znode list. */
function readNode(reader: JuteReader): SnapshotNode | null {
  const path = reader.buffer() ?? EMPTY_BYTES;
  if (path.length === 1 && path[0] === SLASH) return null;
  return {
    path,
    data: reader.buffer(),
    aclKey: reader.long(),
    czxid: reader.long(),
    mzxid: reader.long(),
    ctime: reader.long(),
    mtime: reader.long(),
    version: reader.int(),
    cversion: reader.int(),
    aversion: reader.int(),
    ephemeralOwner: reader.long(),
    pzxid: reader.long(),
  };
}

/** Reads the digest and the last zxid. Both are optional, because older servers do not write them. */
async function readTrailer(
  input: SnapshotStreamReader,
): Promise<{ readonly digest: ZxidDigest | null; readonly lastZxid: bigint | null }> {
  for (let before = -1; input.remaining <= MAX_TRAILER_BYTES && input.remaining !== before;) {
    before = input.remaining;
    await input.fill();
  }
  let digest: ZxidDigest | null = null;
  let lastZxid: bigint | null = null;
  if (input.remaining >= SNAPSHOT_DIGEST_BYTES + SNAPSHOT_CHECKSUM_TRAILER_BYTES) {
    digest = await input.next((reader) => ({
      zxid: reader.long(),
      digestVersion: reader.int(),
      digest: reader.long(),
    }));
    await checkSeal(input);
  }
  if (input.remaining > 0) {
    if (input.remaining !== LAST_ZXID_BYTES + SNAPSHOT_CHECKSUM_TRAILER_BYTES)
      throw new WireError(`unexpected data after the end of the snapshot (${input.remaining} bytes)`);
    lastZxid = await input.next((reader) => reader.long());
    await checkSeal(input);
  }
  return { digest, lastZxid };
}

/** Reads the checksum and the "/" that end a section, and verifies the checksum against all preceding bytes. */
async function checkSeal(input: SnapshotStreamReader): Promise<void> {
  const actual = input.adler;
  const seal = await input.next((reader) => ({ expected: reader.long(), end: reader.ustring() }));
  if (seal.expected !== BigInt(actual)) throw new WireError('CRC corruption (checksum mismatch)');
  if (seal.end !== '/') throw new WireError('invalid end marker after a checksum');
}
