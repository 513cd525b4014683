/**
 * Finds out which znodes are containers or TTL nodes, by reading a server's newest valid snapshot and the transaction
 * logs after it. The files are only read, because the server may be running. Only those two kinds of znodes are kept in
 * memory.
 */

import { open, readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeUtf8 } from '#core/base/utf8.ts';
import { getErrorMessage } from '#core/base/error-info.ts';
import { SnapshotCodecs } from '#server/log/compression.ts';
import {
  selectLogsWithTxnsAfterZxid,
  selectTxnLogFiles,
  selectSnapshotFiles,
  type LogOrSnapshotFile,
} from '#server/log/file-names.ts';
import { parseInMemoryLog } from '#server/log/log-format.ts';
import { readSnapshot } from '#server/log/snapshot-reader.ts';
import { StorageError } from '#server/log/storage-error.ts';
import type { SnapshotNode, SnapshotLoadTarget } from '#server/txn/snapshot-content.ts';
import type { Transaction, TxnBody } from '#server/txn/transaction.ts';
import { classifyEphemeralOwner, decodeTtlFromOwner } from '#core/model/create-mode.ts';
import { UsageError } from '#core/model/errors.ts';
import { nodeGzip } from '#platform/runtime/node-gzip.ts';
import { readFileHandleChunks } from '#platform/files/file-bytes.ts';
import type { NodeKindResolver } from '#core/transfer/source.ts';
import { OpCode } from '#core/wire/op-code.ts';

/** The subdirectory of dataDir in which a server stores snapshots and transaction logs. */
const VERSION_FOLDER = 'version-2';

/**
 * Reads the container and TTL nodes from a data directory.
 *
 * @param folder A server's dataDir or its `version-2` directory. Logs in a separate dataLogDir are not read.
 * @throws UsageError with code BadDataDirectory if there is no readable snapshot or log.
 */
export async function readNodeKindsFromDataDir(folder: string): Promise<NodeKindResolver> {
  const versionFolder = await resolveVersionFolder(folder);
  const names = await readdir(versionFolder).catch((error: unknown) => throwBadDataDirectory(folder, error));
  const kinds = new KindCollector();
  const zxid = await loadNewestSnapshot(versionFolder, selectSnapshotFiles(names).reverse(), kinds);
  const logs = selectTxnLogFiles(names);
  if (zxid === null && logs.length === 0)
    return throwBadDataDirectory(folder, 'no readable snapshot or transaction log was found');
  for (const { name } of selectLogsWithTxnsAfterZxid(logs, zxid ?? 0n)) await replay(versionFolder, name, kinds);
  return kinds;
}

async function resolveVersionFolder(folder: string): Promise<string> {
  const candidate = join(folder, VERSION_FOLDER);
  const stats = await stat(candidate).catch(() => null);
  return stats?.isDirectory() === true ? candidate : folder;
}

function throwBadDataDirectory(folder: string, cause: unknown): never {
  throw new UsageError('BadDataDirectory', `${folder}: ${getErrorMessage(cause)}`);
}

/**
 * Loads the newest valid snapshot. A snapshot that is still being written is invalid and is skipped.
 *
 * @param snapshots The snapshots, newest first.
 * @returns The zxid of the loaded snapshot, or null if none is valid.
 */
async function loadNewestSnapshot(
  versionFolder: string,
  snapshots: readonly LogOrSnapshotFile[],
  kinds: KindCollector,
): Promise<bigint | null> {
  const codecs = new SnapshotCodecs(nodeGzip);
  for (const { name, zxid } of snapshots) {
    try {
      await readSnapshot(name, zxid, codecs.decompress(name, readFileChunks(join(versionFolder, name))), kinds);
      return zxid;
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      kinds.clear();
    }
  }
  return null;
}

async function* readFileChunks(file: string): AsyncGenerator<Uint8Array> {
  const handle = await open(file, 'r');
  try {
    yield* readFileHandleChunks(handle);
  } finally {
    await handle.close();
  }
}

/**
 * Replays a transaction log. An unreadable entry at the end is not an error, because the server may still be writing
 * it.
 */
async function replay(versionFolder: string, name: string, kinds: KindCollector): Promise<void> {
  const bytes = await readFile(join(versionFolder, name));
  for (const { txn } of parseInMemoryLog(name, new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length)))
    kinds.replay(txn);
}

interface SpecialNodeInfo {
  readonly czxid: bigint;
  readonly kind: 'container' | 'ttl';
  readonly ttlMs: bigint | null;
}

class KindCollector implements SnapshotLoadTarget, NodeKindResolver {
  readonly awaitedDigest = null;
  #specialNodes = new Map<string, SpecialNodeInfo>();

  kindOf(path: string, czxid: bigint): SpecialNodeInfo | null {
    const info = this.#specialNodes.get(path);
    // A different czxid means that the znode has been deleted and recreated.
    return info?.czxid === czxid ? info : null;
  }

  addNode({ path, czxid, ephemeralOwner }: SnapshotNode): void {
    const kind = classifyEphemeralOwner(ephemeralOwner, true);
    if (kind !== 'container' && kind !== 'ttl') return;
    this.#specialNodes.set(decodeUtf8(path), {
      czxid,
      kind,
      ttlMs: kind === 'ttl' ? decodeTtlFromOwner(ephemeralOwner) : null,
    });
  }

  replay({ header, body }: Transaction): void {
    this.#applyTxn(body, header.zxid);
  }

  addSession(): void {
    // Ignore sessions. They would only help to identify ephemeral znodes, and the live server's Stat already shows
    // those.
  }

  addAcl(): void {
    // ACLs are not needed, because they are read from the live server.
  }

  finish(): void {
    // Do not verify the snapshot's digest. The digest covers all znodes, but this collector keeps only containers and
    // TTL znodes.
  }

  clear(): void {
    this.#specialNodes.clear();
  }

  #applyTxn(body: TxnBody, czxid: bigint): void {
    if (body.type === OpCode.multi) for (const part of body.parts) this.#applyTxn(part, czxid);
    else if (body.type === OpCode.createContainer)
      this.#specialNodes.set(body.path, { czxid, kind: 'container', ttlMs: null });
    else if (body.type === OpCode.createTtl)
      this.#specialNodes.set(body.path, { czxid, kind: 'ttl', ttlMs: body.ttlMs });
    else if (body.type === OpCode.delete || body.type === OpCode.deleteContainer) this.#specialNodes.delete(body.path);
  }
}
