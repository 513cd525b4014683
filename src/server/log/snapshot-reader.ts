/**
 * Parses a snapshot from a stream of uncompressed bytes into an empty state (FileSnap.deserialize, SerializeUtils,
 * DataTree.deserialize). The checksums come at the end of the file, so the caller must discard the state if parsing
 * fails.
 */

import { NO_BYTES } from '../../core/base/bytes.ts';
import { WireError } from '../../core/model/errors.ts';
import { vector } from '../../core/wire/jute/codec.ts';
import type { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { AclRecord } from '../../core/wire/records/shared.ts';
import type {
  SnapshotAcl,
  SnapshotNode,
  SnapshotSession,
  SnapshotTarget,
  ZxidDigest,
} from '../txn/snapshot-content.ts';
import type { Chunks } from './stream-codec.ts';
import { DIGEST_BYTES, LAST_ZXID_BYTES, SEAL_BYTES, SNAPSHOT_MAGIC } from './snapshot-format.ts';
import { MORE, SnapshotFeed } from './snapshot-feed.ts';
import { StorageError } from './storage-error.ts';

const SLASH = 0x2f;
/** The maximum number of bytes that can follow the first seal. */
const TAIL_BYTES_MAX = DIGEST_BYTES + LAST_ZXID_BYTES + 2 * SEAL_BYTES;

type SnapshotContent = Pick<SnapshotTarget, 'addSession' | 'addAcl' | 'addNode'>;

const aclList = vector(AclRecord);

/**
 * Loads a snapshot file into the target.
 *
 * @param name The file name, for error messages.
 * @param zxid The zxid in the file name.
 * @throws StorageError (SnapshotCorrupt) if the data is invalid. Other errors from the stream are passed on.
 */
export async function readSnapshot(name: string, zxid: bigint, chunks: Chunks, target: SnapshotTarget): Promise<void> {
  const feed = new SnapshotFeed(chunks);
  try {
    const magic = await feed.next((reader) => reader.int());
    if (magic !== SNAPSHOT_MAGIC) throw new WireError('it does not begin as a snapshot does');
    await feed.next((reader) => [reader.int(), reader.long()]);
    await readContent(feed, target);
    await checkSeal(feed);
    target.finish(zxid, (await readTail(feed)).digest);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new StorageError(
      'SnapshotCorrupt',
      `${name} is damaged at byte ${feed.offset}: ${error.message}`,
      name,
      feed.offset,
    );
  } finally {
    await feed.close();
  }
}

/**
 * Loads a snapshot that has no file name and no accompanying log, as the AdminServer's `restore` command receives it
 * (ZKDatabase.deserializeSnapshot).
 *
 * @returns The zxid that the snapshot records (since 3.6) or the newest zxid of its znodes, whichever is higher.
 * @throws StorageError (SnapshotCorrupt) if the data is invalid.
 */
export async function readNamelessSnapshot(chunks: Chunks, target: SnapshotTarget): Promise<bigint> {
  const feed = new SnapshotFeed(chunks);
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
    const magic = await feed.next((reader) => reader.int());
    if (magic !== SNAPSHOT_MAGIC) throw new WireError('it does not begin as a snapshot does');
    await feed.next((reader) => [reader.int(), reader.long()]);
    await readContent(feed, content);
    await checkSeal(feed);
    const { digest, lastZxid } = await readTail(feed);
    const said = lastZxid ?? digest?.zxid ?? 0n;
    const zxid = said > newest ? said : newest;
    target.finish(zxid, digest);
    return zxid;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new StorageError(
      'SnapshotCorrupt',
      `the snapshot is damaged at byte ${feed.offset}: ${error.message}`,
      null,
      feed.offset,
    );
  } finally {
    await feed.close();
  }
}

/**
 * Reads the sections that a snapshot file and a leader's SNAP have in common: sessions, ACLs and znodes.
 *
 * @throws WireError if the data is invalid.
 */
export async function readContent(feed: SnapshotFeed, target: SnapshotContent): Promise<void> {
  await readEach(feed, await feed.next(countOf), readSession, (session) => target.addSession(session));
  await readEach(feed, await feed.next(countOf), readAcl, (acl) => target.addAcl(acl));
  for (;;) {
    const node = feed.take(readNode);
    if (node === MORE) await feed.more();
    else if (node === null) return;
    else target.addNode(node);
  }
}

async function readEach<T>(
  feed: SnapshotFeed,
  count: number,
  read: (reader: JuteReader) => T,
  add: (item: T) => void,
): Promise<void> {
  for (let left = count; left > 0;) {
    const item = feed.take(read);
    if (item === MORE) {
      await feed.more();
      continue;
    }
    add(item);
    left--;
  }
}

function countOf(reader: JuteReader): number {
  const count = reader.int();
  if (count < 0) throw new WireError(`a count of ${count}`);
  return count;
}

function readSession(reader: JuteReader): SnapshotSession {
  return { id: reader.long(), timeoutMs: reader.int() };
}

function readAcl(reader: JuteReader): SnapshotAcl {
  return { key: reader.long(), acl: aclList.read(reader) };
}

/** @returns The znode, or null at the end of the znode list. */
function readNode(reader: JuteReader): SnapshotNode | null {
  const path = reader.buffer() ?? NO_BYTES;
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
async function readTail(
  feed: SnapshotFeed,
): Promise<{ readonly digest: ZxidDigest | null; readonly lastZxid: bigint | null }> {
  for (let before = -1; feed.remaining <= TAIL_BYTES_MAX && feed.remaining !== before;) {
    before = feed.remaining;
    await feed.more();
  }
  let digest: ZxidDigest | null = null;
  let lastZxid: bigint | null = null;
  if (feed.remaining >= DIGEST_BYTES + SEAL_BYTES) {
    digest = await feed.next((reader) => ({ zxid: reader.long(), digestVersion: reader.int(), digest: reader.long() }));
    await checkSeal(feed);
  }
  if (feed.remaining > 0) {
    if (feed.remaining !== LAST_ZXID_BYTES + SEAL_BYTES) throw new WireError(`${feed.remaining} bytes too many`);
    lastZxid = await feed.next((reader) => reader.long());
    await checkSeal(feed);
  }
  return { digest, lastZxid };
}

/** Reads a seal and verifies its checksum against all preceding bytes. */
async function checkSeal(feed: SnapshotFeed): Promise<void> {
  const actual = feed.adler;
  const seal = await feed.next((reader) => ({ expected: reader.long(), end: reader.ustring() }));
  if (seal.expected !== BigInt(actual)) throw new WireError('the checksum is wrong');
  if (seal.end !== '/') throw new WireError('a seal does not end as it should');
}
