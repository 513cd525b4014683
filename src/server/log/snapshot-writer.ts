/**
 * Serializes the server state as a snapshot (FileSnap.serialize, SerializeUtils, DataTree.serialize). The output is
 * produced in chunks, and the state may keep changing between them.
 */

import { adler32 } from '../../core/base/checksum.ts';
import { InvariantError } from '../../core/base/invariant.ts';
import { ustringCodec, defineVectorCodec } from '../../core/wire/jute/codec.ts';
import { JuteWriter } from '../../core/wire/jute/jute-writer.ts';
import { AclRecord } from '../../core/wire/records/shared.ts';
import type { SnapshotCompression, SnapshotCodecs } from './compression.ts';
import type { DataDirStorage } from './storage.ts';
import { StorageError } from './storage-error.ts';
import type { SnapshotNode, SnapshotSource } from '../txn/snapshot-content.ts';
import { formatSnapshotFileName } from './file-names.ts';
import { SNAPSHOT_END_MARKER, SNAPSHOT_DBID, SNAPSHOT_MAGIC, SNAPSHOT_VERSION } from './snapshot-format.ts';

const CHUNK_BYTES = 64 * 1024;
/** Extra buffer capacity. A chunk ends only after a complete entry, so it usually exceeds CHUNK_BYTES a little. */
const SLACK_BYTES = 4 * 1024;
const ADLER_START = 1;

const aclList = defineVectorCodec(AclRecord);

/** Buffers the current chunk and tracks the checksum of all earlier chunks. */
class ChunkWriter {
  writer = new JuteWriter(CHUNK_BYTES + SLACK_BYTES);
  adler = ADLER_START;

  get full(): boolean {
    return this.writer.length >= CHUNK_BYTES;
  }

  take(): Uint8Array {
    const chunk = this.writer.finish();
    this.adler = adler32(chunk, this.adler);
    this.writer = new JuteWriter(CHUNK_BYTES + SLACK_BYTES);
    return chunk;
  }

  /** Writes a seal: the checksum so far, followed by "/". Call `take` first, so that the checksum is current. */
  seal(): void {
    this.writer.long(BigInt(this.adler));
    ustringCodec.write(this.writer, SNAPSHOT_END_MARKER);
  }
}

/** Serializes the sections that a snapshot file and a SNAP to a learner have in common: sessions, ACLs and znodes. */
export function* serializeSnapshotContent(source: SnapshotSource): IterableIterator<Uint8Array> {
  const out = new ChunkWriter();
  yield* writeContent(out, source);
  yield out.take();
}

/**
 * Serializes a snapshot file in chunks of about 64 KiB. It calls `source.release()` when the iteration ends, also after
 * an error or an early return.
 *
 * @param withLastZxid Whether to append the last zxid, as servers do since 3.9. Older servers ignore that zxid.
 */
export function* serializeSnapshotFile(source: SnapshotSource, withLastZxid = false): IterableIterator<Uint8Array> {
  try {
    const out = new ChunkWriter();
    out.writer.int(SNAPSHOT_MAGIC);
    out.writer.int(SNAPSHOT_VERSION);
    out.writer.long(SNAPSHOT_DBID);
    yield* writeContent(out, source);
    yield out.take();
    out.seal();
    // Read the digest only now, because it must describe the tree after all znodes have been written.
    const digest = source.digest();
    if (digest !== null) {
      out.writer.long(digest.zxid);
      out.writer.int(digest.digestVersion);
      out.writer.long(digest.digest);
      yield out.take();
      out.seal();
    }
    if (withLastZxid) {
      out.writer.long(source.lastZxid());
      yield out.take();
      out.seal();
    }
    yield out.take();
  } finally {
    source.release();
  }
}

function* writeContent(out: ChunkWriter, source: SnapshotSource): IterableIterator<Uint8Array> {
  out.writer.int(source.sessions.length);
  for (const session of source.sessions) {
    out.writer.long(session.id);
    out.writer.int(session.timeoutMs);
    if (out.full) yield out.take();
  }
  out.writer.int(source.acls.length);
  for (const { key, acl } of source.acls) {
    out.writer.long(key);
    aclList.write(out.writer, acl);
    if (out.full) yield out.take();
  }
  for (const node of source.nodes()) {
    writeNode(out.writer, node);
    if (out.full) yield out.take();
  }
  ustringCodec.write(out.writer, SNAPSHOT_END_MARKER);
}

function writeNode(writer: JuteWriter, node: SnapshotNode): void {
  writer.buffer(node.path);
  writer.buffer(node.data);
  writer.long(node.aclKey);

  writer.long(node.czxid);
  writer.long(node.mzxid);
  writer.long(node.ctime);
  writer.long(node.mtime);
  writer.int(node.version);
  writer.int(node.cversion);
  writer.int(node.aversion);
  writer.long(node.ephemeralOwner);
  writer.long(node.pzxid);
}

/** Options that determine the format of a snapshot file. */
export interface SnapshotFormatOptions {
  readonly compression: SnapshotCompression;
  readonly codecs: SnapshotCodecs;
  /** Whether to append the last zxid (serializeLastProcessedZxid.enabled). Defaults to false. */
  readonly withLastZxid?: boolean;
}

/**
 * Writes `snapshot.<zxid>` atomically, with the extension `.gz` or `.snappy` if it is compressed. An existing file with
 * that name is replaced.
 *
 * @param yieldToEventLoop Awaited after each chunk, so that the server keeps serving requests.
 * @returns The name of the file.
 * @throws StorageError (WriteFailed) on an I/O error. The server can continue, because the log still has all
 *   transactions.
 */
export async function writeSnapshot(
  storage: DataDirStorage,
  source: SnapshotSource,
  yieldToEventLoop: () => Promise<void>,
  { compression, codecs, withLastZxid = false }: SnapshotFormatOptions,
): Promise<string> {
  const name = formatSnapshotFileName(source.zxid, codecs.getExtension(compression));
  try {
    await storage.writeAtomically(
      name,
      codecs.compress(compression, yieldBetweenChunks(serializeSnapshotFile(source, withLastZxid), yieldToEventLoop)),
    );
  } catch (error) {
    if (error instanceof InvariantError) throw error;
    throw new StorageError('WriteFailed', `cannot write ${name}: ${String(error)}`, name);
  } finally {
    // `serializeSnapshotFile` releases `source` too, but only if its generator has started. An early error can prevent
    // that.
    source.release();
  }
  return name;
}

async function* yieldBetweenChunks(
  chunks: IterableIterator<Uint8Array>,
  yieldToEventLoop: () => Promise<void>,
): AsyncIterableIterator<Uint8Array> {
  for (const chunk of chunks) {
    yield chunk;
    await yieldToEventLoop();
  }
}
