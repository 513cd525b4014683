/**
 * Encodes and decodes transactions in the format of the log and the quorum protocol (SerializeUtils.deserializeTxn,
 * zookeeper.jute): a TxnHeader, the record for its type and, since 3.6, a TxnDigest.
 */

import { invariant } from '../../core/base/invariant.ts';
import type { Acl } from '../../core/model/acl.ts';
import { WireError } from '../../core/model/errors.ts';
import { ustringCodec, defineVectorCodec, type JuteCodec } from '../../core/wire/jute/codec.ts';
import { JuteReader } from '../../core/wire/jute/jute-reader.ts';
import { JuteWriter } from '../../core/wire/jute/jute-writer.ts';
import { OpCode } from '../../core/wire/op-code.ts';
import { AclRecord } from '../../core/wire/records/shared.ts';
import { TREE_DIGEST_VERSION } from './tree-digest.ts';
import type { Transaction, TxnBody, TxnHeader } from './transaction.ts';

type TxnPart = Exclude<TxnBody, { readonly type: OpCode<'multi' | 'createSession' | 'closeSession'> }>;

const HEADER_BYTES = 32;
/** The size of a TxnDigest, which is an int (version) and a long (treeDigest). */
const DIGEST_BYTES = 12;
const MIN_PART_BYTES = 8;
/**
 * A create transaction written before ZooKeeper 3.4.0 has no parentCVersion field. This value replaces the missing
 * field, and means "increment the parent's cversion".
 */
const NO_PARENT_CVERSION = -1;

const aclList: JuteCodec<readonly Acl[]> = defineVectorCodec(AclRecord);
const pathList: JuteCodec<readonly string[]> = defineVectorCodec(ustringCodec);

/** This writer is reused for every transaction. */
const scratch = new JuteWriter(256);

/** Caches the most recent result, because a leader encodes the same transaction for its log and for each learner. */
let lastEncoded: { readonly txn: Transaction; readonly bytes: Uint8Array } | null = null;

/** Encodes a transaction for a log entry or a proposal. The caller must not modify the result. */
export function encodeTransaction(txn: Transaction): Uint8Array {
  if (lastEncoded?.txn === txn) return lastEncoded.bytes;
  const bytes = encodeTransactionIntoSharedBuffer(txn).slice();
  lastEncoded = { txn, bytes };
  return bytes;
}

/** Like `encodeTransaction`, but without a copy. The result is valid only until the next transaction is encoded. */
export function encodeTransactionIntoSharedBuffer(txn: Transaction): Uint8Array {
  if (lastEncoded?.txn === txn) return lastEncoded.bytes;

  // A `check` operation (type 13) may be logged only inside a multi. Apache's server fails to start if its log contains
  // a standalone `check` (ZOOKEEPER-2623).
  if (txn.body.type === OpCode.check)
    invariant(false, `a check outside a multi must not be logged: zxid ${txn.header.zxid}`);
  if (txn.body.type !== txn.header.type)
    invariant(false, `the transaction header has type ${txn.header.type}, but the body has type ${txn.body.type}`);

  const writer = scratch;
  writer.clear();
  writer.long(txn.header.sessionId);
  writer.int(txn.header.cxid);
  writer.long(txn.header.zxid);
  writer.long(txn.header.timeMs);
  writer.int(txn.header.type);

  writeBody(writer, txn.body);
  if (txn.digest !== null) {
    writer.int(TREE_DIGEST_VERSION);
    writer.long(txn.digest);
  }
  return writer.finish();
}

function writeBody(writer: JuteWriter, body: TxnBody): void {
  switch (body.type) {
    case OpCode.multi:
      writer.int(body.parts.length);
      for (const part of body.parts) {
        writer.int(part.type);
        const lengthAt = writer.length;
        writer.int(0);
        writeBody(writer, part);
        writer.intAt(lengthAt, writer.length - lengthAt - 4);
      }
      return;
    case OpCode.createSession:
      writer.int(body.timeoutMs);
      return;
    case OpCode.closeSession:
      if (body.paths !== null) pathList.write(writer, body.paths);
      return;
    case OpCode.error:
      writer.int(body.err);
      return;
    default:
      writePathBody(writer, body);
  }
}

type PathBody = Extract<TxnBody, { readonly path: string }>;

function writePathBody(writer: JuteWriter, body: PathBody): void {
  writer.ustring(body.path);
  switch (body.type) {
    case OpCode.create:
    case OpCode.create2:
      writer.buffer(body.data);
      aclList.write(writer, body.acl);
      writer.bool(body.ephemeral);
      writer.int(body.parentCVersion);
      return;
    case OpCode.createContainer:
    case OpCode.createTtl:
      writer.buffer(body.data);
      aclList.write(writer, body.acl);
      writer.int(body.parentCVersion);
      if (body.type === OpCode.createTtl) writer.long(body.ttlMs);
      return;
    case OpCode.setData:
    case OpCode.reconfig:
      writer.buffer(body.data);
      writer.int(body.version);
      return;
    case OpCode.setAcl:
      aclList.write(writer, body.acl);
      writer.int(body.version);
      return;
    case OpCode.check:
      writer.int(body.version);
      break;
    case OpCode.delete:
    case OpCode.deleteContainer:
  }
}

/**
 * Decodes a transaction that was written by this server or by any Apache server since 3.3. Znode data in the result is
 * not copied: it shares memory with `bytes`.
 *
 * Unlike Apache's server, this function accepts a `check` transaction outside a multi. Applying such a transaction
 * changes nothing.
 *
 * @throws WireError if the bytes are malformed or the transaction type is unknown.
 */
export function decodeTransaction(bytes: Uint8Array): Transaction {
  const reader = new JuteReader(bytes);
  const header: TxnHeader = {
    sessionId: reader.long(),
    cxid: reader.int(),
    zxid: reader.long(),
    timeMs: reader.long(),
    type: reader.int(),
  };
  return { header, body: readBody(bytes, reader, header.type), digest: readDigest(reader) };
}

function readBody(bytes: Uint8Array, reader: JuteReader, type: number): TxnBody {
  switch (type) {
    case OpCode.multi:
      return readMulti(reader);
    case OpCode.createSession:
      return { type, timeoutMs: reader.int() };
    case OpCode.closeSession:
      return { type, paths: readClosedPaths(bytes, reader) };
    default:
      return readPart(reader, type);
  }
}

/**
 * Reads only the zxid of an encoded transaction.
 *
 * @throws WireError if the bytes are shorter than a header.
 */
export function readTransactionZxid(bytes: Uint8Array): bigint {
  if (bytes.length < HEADER_BYTES) throw new WireError(`invalid transaction length (${bytes.length} bytes)`);
  return new JuteReader(bytes, 12).long();
}

function readDigest(reader: JuteReader): bigint | null {
  if (reader.remaining === 0) return null;
  if (reader.remaining < DIGEST_BYTES) {
    throw new WireError(`unexpected data after a transaction (${reader.remaining} bytes that are not a digest)`);
  }
  const version = reader.int();
  const digest = reader.long();
  // A digest of another version is computed from different fields. Ignore it, because it cannot be compared with this
  // server's digest.
  return version === TREE_DIGEST_VERSION ? digest : null;
}

function readMulti(reader: JuteReader): TxnBody {
  const count = reader.count(MIN_PART_BYTES) ?? 0;
  const parts: TxnBody[] = [];
  for (let i = 0; i < count; i++) {
    const type = reader.int();
    const data = reader.buffer();
    if (data === null) throw new WireError(`operation ${i} of a multi has no record`);
    parts.push(readPart(new JuteReader(data), type));
  }
  return { type: OpCode.multi, parts };
}

function readPart(reader: JuteReader, type: number): TxnPart {
  switch (type) {
    case OpCode.create:
    case OpCode.create2:
    case OpCode.createContainer:
    case OpCode.createTtl:
      return readCreate(reader, type);
    case OpCode.delete:
    case OpCode.deleteContainer:
      return { type, path: ustringCodec.read(reader) };
    case OpCode.setData:
    case OpCode.reconfig:
      return { type, path: ustringCodec.read(reader), data: reader.buffer(), version: reader.int() };
    case OpCode.setAcl:
      return { type, path: ustringCodec.read(reader), acl: aclList.read(reader), version: reader.int() };
    case OpCode.check:
      return { type, path: ustringCodec.read(reader), version: reader.int() };
    case OpCode.error:
      return { type, err: reader.int() };
    default:
      throw new WireError(`unknown transaction type ${type}`);
  }
}

function readCreate(reader: JuteReader, type: OpCode<'create' | 'create2' | 'createContainer' | 'createTtl'>): TxnPart {
  const path = ustringCodec.read(reader);
  const data = reader.buffer();
  const acl = aclList.read(reader);
  if (type === OpCode.create || type === OpCode.create2) {
    const ephemeral = reader.bool();
    const parentCVersion = reader.remaining === 0 ? NO_PARENT_CVERSION : reader.int();
    return { type, path, data, acl, ephemeral, parentCVersion };
  }
  const parentCVersion = reader.int();
  return type === OpCode.createContainer
    ? { type, path, data, acl, parentCVersion }
    : { type, path, data, acl, parentCVersion, ttlMs: reader.long() };
}

/**
 * Reads the ephemeral paths of a closeSession transaction. Returns null if the list is absent, as it is before 3.6 and
 * with closeSessionTxn.enabled=false.
 */
function readClosedPaths(bytes: Uint8Array, reader: JuteReader): readonly string[] | null {
  if (reader.remaining === 0) return null;
  // The remaining bytes are either a path list or only a digest. A digest has 12 bytes and starts with its version, 2.
  // A list with the same size and start would consist of two empty paths. Paths are never empty, so such bytes are
  // always a digest.
  const digestOnly =
    reader.remaining === DIGEST_BYTES && new JuteReader(bytes, reader.offset).int() === TREE_DIGEST_VERSION;
  return digestOnly ? null : pathList.read(reader);
}
