/**
 * Writes the snapshots and transaction logs of an ensemble member with a small data tree. Tests then damage or
 * rearrange these files.
 */

import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { encodeLogEntry, encodeLogHeader } from '../../src/server/log/log-format.ts';
import { serializeSnapshotFile } from '../../src/server/log/snapshot-writer.ts';
import { ZkDatabase } from '../../src/server/tree/zk-database.ts';
import { encodeTransaction } from '../../src/server/txn/transaction-codec.ts';
import type { Transaction, TxnBody } from '../../src/server/txn/transaction.ts';
import { OPEN_ACL } from '../../src/core/model/acl.ts';

/** Returns the zxid with this counter in epoch 1. */
export const makeZxidInFirstEpoch = (counter: number): bigint => 0x1_0000_0000n + BigInt(counter);
export const FIXTURE_TXN_LOG_NAMES = ['log.100000001', 'log.100000011', 'log.100000021'] as const;
export const FIXTURE_SNAPSHOT_NAMES = ['snapshot.0', 'snapshot.100000010'] as const;
const TXNS_PER_LOG = 16;
const TYPE_OFFSET = 28;
const START_MS = 1_700_000_000_000;

export const buildCreateTxnBody = (path: string, bytes = 600): TxnBody => ({
  type: 1,
  path,
  data: new Uint8Array(bytes).fill(0x61),
  acl: OPEN_ACL,
  ephemeral: false,
  parentCVersion: -1,
});

/**
 * Like `encodeTransaction`, but also encodes a `check` transaction outside a multi. Apache servers before 3.8.5 write
 * such transactions, but `encodeTransaction` rejects them. A `check` has the same encoding as a `delete`, followed by a
 * version.
 */
function encodeAnyTransaction({ header, body, digest }: Transaction): Uint8Array {
  if (body.type !== 13) return encodeTransaction({ header, body, digest });
  const deletion = encodeTransaction({
    header: { ...header, type: 2 },
    body: { type: 2, path: body.path },
    digest: null,
  });
  const bytes = Buffer.concat([deletion, Buffer.alloc(4)]);
  bytes.writeInt32BE(body.type, TYPE_OFFSET);
  return bytes;
}

/** Encodes a transaction log with preallocated zeros after its entries. */
export const encodeTxnLog = (txns: readonly Transaction[], zeros = 200_000): Buffer =>
  Buffer.concat([
    encodeLogHeader(),
    ...txns.map((txn) => encodeLogEntry(encodeAnyTransaction(txn))),
    Buffer.alloc(zeros),
  ]);

/** Encodes a transaction log that belongs to another ensemble. */
export const encodeTxnLogOfAnotherEnsemble = (firstZxid: bigint, count: number, atMs = START_MS + 5): Buffer =>
  encodeTxnLog(
    Array.from({ length: count }, (_, index) => ({
      header: { sessionId: 99n, cxid: index, zxid: firstZxid + BigInt(index), timeMs: BigInt(atMs + index), type: 1 },
      body: buildCreateTxnBody(`/foreign-${index}`),
      digest: null,
    })),
  );

/**
 * A data directory with three logs of 16 transactions each, which create /app and its children. A snapshot precedes
 * each of the first two logs.
 */
export class DataDirFixture {
  readonly dataDir: string;
  readonly txns: Transaction[] = [];
  readonly #database: ZkDatabase;
  readonly #hasDigests: boolean;

  /**
   * Writes the files into `dataDir`.
   *
   * @param hasDigests If false, the files have no digests, as in ZooKeeper 3.4 and 3.5.
   */
  constructor(dataDir: string, hasDigests = true) {
    this.dataDir = dataDir;
    this.#hasDigests = hasDigests;
    this.#database = new ZkDatabase({ extendedTypes: false, digestEnabled: hasDigests });
    for (const [index, log] of FIXTURE_TXN_LOG_NAMES.entries()) {
      const snapshot = FIXTURE_SNAPSHOT_NAMES[index];
      if (snapshot !== undefined) this.write(snapshot, this.encodeSnapshot());
      for (let count = 0; count < TXNS_PER_LOG; count++)
        this.#apply(buildCreateTxnBody(this.txns.length === 0 ? '/app' : `/app/${this.txns.length}`));
      this.write(log, encodeTxnLog(this.txns.slice(-TXNS_PER_LOG)));
    }
    for (const name of ['../myid', 'currentEpoch', 'acceptedEpoch']) this.write(name, '1');
  }

  get lastZxid(): bigint {
    return makeZxidInFirstEpoch(this.txns.length);
  }

  get children(): number {
    return this.#database.tree.children('/app')?.length ?? 0;
  }

  /** Returns the full path for a name that is relative to the version-2 directory. */
  pathOf(name: string): string {
    return join(this.dataDir, 'version-2', name);
  }

  read(name: string): Buffer {
    return readFileSync(this.pathOf(name));
  }

  write(name: string, content: Uint8Array | string): void {
    mkdirSync(dirname(this.pathOf(name)), { recursive: true });
    writeFileSync(this.pathOf(name), content);
  }

  change(name: string, change: (content: Buffer) => Uint8Array): void {
    this.write(name, change(this.read(name)));
  }

  rename(from: string, to: string): void {
    mkdirSync(dirname(this.pathOf(to)), { recursive: true });
    renameSync(this.pathOf(from), this.pathOf(to));
  }

  remove(...names: readonly string[]): void {
    for (const name of names) rmSync(this.pathOf(name));
  }

  /** Adds a transaction to the last log. */
  append(body: TxnBody): void {
    this.#apply(body);
    this.write(FIXTURE_TXN_LOG_NAMES[2], encodeTxnLog(this.txns.slice(2 * TXNS_PER_LOG)));
  }

  /** Encodes a snapshot of the current state. */
  encodeSnapshot(): Buffer {
    return Buffer.concat([...serializeSnapshotFile(this.#database.snapshot())]);
  }

  #apply(body: TxnBody): void {
    const counter = this.txns.length + 1;
    const timeMs = BigInt(START_MS + counter * 1_000);
    const header = { sessionId: 7n, cxid: counter, zxid: makeZxidInFirstEpoch(counter), timeMs, type: body.type };
    this.#database.replay({ header, body, digest: null });
    this.txns.push({ header, body, digest: this.#hasDigests ? this.#database.tree.digest : null });
  }
}
