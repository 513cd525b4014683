/** Generates a seeded history with every kind of transaction, and fuzzy snapshots that are written while it runs. */

import { concatBytes } from '../../src/core/base/bytes.ts';
import { createSeededRandom, randomIntBelow } from '../../src/core/base/random.ts';
import { encodeUtf8 } from '../../src/core/base/utf8.ts';
import { OPEN_ACL, WORLD_ANYONE_ID } from '../../src/core/model/acl.ts';
import { getParentPath, joinPath } from '../../src/core/model/znode-path.ts';
import { formatSnapshotFileName } from '../../src/server/log/file-names.ts';
import { serializeSnapshotFile } from '../../src/server/log/snapshot-writer.ts';
import { ZkDatabase } from '../../src/server/tree/zk-database.ts';
import type { Transaction, TxnBody } from '../../src/server/txn/transaction.ts';

/** The IDs have different numbers of digits. The last one is negative, as on a server whose ID is above 127. */
const SESSIONS = [7n, 0x100_0000_0000_0001n, 0x1a00_0f3c_9b2e_0001n, -0x7f00_0000_0000_0005n];
const NAMES = ['a', 'b', 'größe'];
const QUOTA_PATH = '/zookeeper/quota/a';

export class RandomHistory {
  readonly txns: Transaction[] = [];
  readonly snapshots = new Map<string, Uint8Array>();
  readonly below: (bound: number) => number;
  readonly #database: ZkDatabase;
  /** If false, the history has no digests. */
  readonly #hasDigests: boolean;
  /** If false, a closeSession has no paths, as before ZooKeeper 3.6. */
  readonly #listsClosedPaths: boolean;
  #nextZxid = 0x1_0000_0001n;

  constructor(seed: number, hasDigests: boolean, listsClosedPaths = true) {
    const random = createSeededRandom(seed);
    this.below = (bound) => randomIntBelow(random, bound);
    this.#hasDigests = hasDigests;
    this.#listsClosedPaths = listsClosedPaths;
    this.#database = new ZkDatabase({ extendedTypes: true, digestEnabled: hasDigests });
    this.writeSnapshot(0);
    for (const path of [QUOTA_PATH, `${QUOTA_PATH}/zookeeper_limits`, `${QUOTA_PATH}/zookeeper_stats`])
      this.#commit(7n, () => this.#applyPart(7n, { ...this.#buildCreate(path), type: 1, ephemeral: false }));
  }

  run(count: number): void {
    for (let done = 0; done < count; done++) {
      const session = SESSIONS[this.below(SESSIONS.length)] ?? 0n;
      this.#commit(session, () => this.#applyRandomBody(session));
    }
  }

  startEpoch(): void {
    this.#nextZxid = (((this.#nextZxid >> 32n) + 1n) << 32n) + 1n;
  }

  /** Writes a snapshot, and runs `txnsPerNode` transactions after each of its znodes. */
  writeSnapshot(txnsPerNode: number): void {
    const source = this.#database.snapshot();
    const run = (): void => this.run(txnsPerNode);
    function* nodes(): ReturnType<typeof source.nodes> {
      for (const node of source.nodes()) {
        yield node;
        run();
      }
    }
    this.snapshots.set(
      formatSnapshotFileName(source.zxid),
      concatBytes([...serializeSnapshotFile({ ...source, nodes })]),
    );
    source.release();
  }

  #buildHeader(sessionId: bigint, type: number): Transaction['header'] {
    return { sessionId, cxid: 0, zxid: this.#nextZxid, timeMs: BigInt(1_700_000_000_000 + this.txns.length), type };
  }

  #commit(session: bigint, apply: () => TxnBody): void {
    const body = apply();
    const digest = this.#hasDigests ? this.#database.tree.digest : null;
    this.txns.push({ header: this.#buildHeader(session, body.type), body, digest });
    this.#nextZxid++;
  }

  #applyPart(session: bigint, body: TxnBody): TxnBody {
    this.#database.replay({ header: this.#buildHeader(session, body.type), body, digest: null });
    return body;
  }

  #applyRandomBody(session: bigint): TxnBody {
    const applyPart = (): TxnBody => this.#applyPart(session, this.#chooseOperation());
    const choice = this.below(20);
    if (choice < 4) return { type: 14, parts: Array.from({ length: 2 + this.below(6) }, applyPart) };
    if (choice > 6) return applyPart();
    if (choice === 4) return this.#applyPart(session, { type: -10, timeoutMs: 1 + this.below(9_000) });
    if (choice === 5) return this.#applyPart(session, { type: 14, parts: [{ type: -1, err: -101 }] });
    const paths = this.#listsClosedPaths ? this.#database.tree.ephemeralsOf(session) : null;
    return this.#applyPart(session, { type: -11, paths });
  }

  #buildCreate(path: string) {
    const parentCVersion = (this.#database.tree.node(getParentPath(path) ?? '/')?.cversion ?? 0) + 1;
    return { path, data: this.#chooseData(), acl: OPEN_ACL, parentCVersion };
  }

  #chooseData(): Uint8Array | null {
    return this.below(8) === 0 ? null : encodeUtf8('x'.repeat(this.below(40)));
  }

  #chooseOperation(): TxnBody {
    const { tree } = this.#database;
    let path = '/';
    for (let depth = this.below(12) === 0 ? 0 : 1 + this.below(3); depth > 0; depth--)
      if (tree.stat(path)?.ephemeralOwner === 0n) path = joinPath(path, NAMES[this.below(NAMES.length)] ?? '');
    const stat = tree.stat(path);
    const choice = this.below(6);
    if (stat === undefined) {
      const create = this.#buildCreate(path);
      if (choice === 0) return { ...create, type: 19 };
      if (choice === 1) return { ...create, type: 21, ttlMs: 5_000n };
      return { ...create, type: choice % 2 === 0 ? 1 : 15, ephemeral: choice === 2 };
    }
    if (choice < 3 && stat.numChildren === 0) return { type: choice === 0 ? 20 : 2, path };
    if (choice === 3)
      return { type: 7, path, acl: [{ perms: 1 + this.below(31), id: WORLD_ANYONE_ID }], version: stat.aversion + 1 };
    return { type: 5, path, data: this.#chooseData(), version: stat.version + 1 };
  }
}
