/** The interfaces through which the request processors access the tree. DataTree implements them. */

import type { Acl } from '../../core/model/acl.ts';
import type { Stat } from '../../core/model/stat.ts';
import type { OpCode } from '../../core/wire/op-code.ts';
import type { Transaction } from '../txn/transaction.ts';
import type { TreeChange } from './tree-change.ts';

/** The stored fields of a znode: its StatPersisted and its ACL (DataNode). */
export interface PersistedNodeFields {
  readonly acl: readonly Acl[];
  readonly czxid: bigint;
  readonly mzxid: bigint;
  readonly pzxid: bigint;
  readonly ctime: bigint;
  readonly mtime: bigint;
  readonly version: number;
  /** The stored cversion, which counts child creations. Clients see 2 * cversion - childCount. */
  readonly cversion: number;
  readonly aversion: number;
  /**
   * The owner as it is stored: a session id, the special value for a container, or a special value that encodes a TTL.
   */
  readonly ephemeralOwner: bigint;
  readonly childCount: number;
}

export interface NodeWithData extends PersistedNodeFields {
  readonly data: Uint8Array | null;
}

/** The znode fields that are needed to reply to a read request. */
export interface ZnodeFieldsForReadReply {
  readonly path: string;
  /** A view of the znode's data, which is valid until the next transaction. */
  readonly data: Uint8Array | null;
  readonly acl: readonly Acl[];
  readonly stat: Stat;
}

/** The metadata of a znode, without the znode's data. The metadata is enough to validate a write. */
export interface NodeSummary extends PersistedNodeFields {
  /** The path exactly as the caller passed it. */
  readonly path: string;
  /** The size of the data, which is 0 for null data. */
  readonly dataBytes: number;
  /**
   * The CRC-32 of the path and data. The znode's digest is computed from this value. It has no meaning for a znode that
   * is excluded from the tree digest.
   */
  readonly content: number;
  /** The znode's cached digest, or -1 if it has not been computed yet. */
  digest: number;
}

/** The result of applying a transaction or one operation of a multi, with the fields that the reply needs. */
export type TxnApplyResult =
  | {
      readonly type: OpCode<'create' | 'create2' | 'createContainer' | 'createTtl'>;
      readonly err: 0;
      readonly path: string;
      readonly stat: Stat;
    }
  | {
      readonly type: OpCode<'setData' | 'reconfig' | 'setAcl'>;
      readonly err: 0;
      readonly path: string;
      readonly stat: Stat;
      readonly data: Uint8Array | null;
    }
  | {
      readonly type: OpCode<'delete' | 'deleteContainer' | 'check' | 'createSession' | 'closeSession'>;
      readonly err: 0;
    }
  | { readonly type: OpCode<'multi'>; readonly err: 0; readonly parts: readonly TxnApplyResult[] }
  /** The result of a failed operation, or of an error transaction (ErrorTxn). */
  | { readonly type: OpCode<'error'>; readonly err: number };

export interface AppliedTxn {
  readonly result: TxnApplyResult;
  readonly changes: readonly TreeChange[];
}

/** Read-only access to the znode tree. */
export interface TreeReader {
  readonly lastZxid: bigint;
  /** The sum of the digests of all znodes, as a signed 64-bit integer. */
  readonly digest: bigint;
  readonly nodeCount: number;
  readonly dataBytes: number;
  readonly ephemeralCount: number;
  /** Returns a znode with a copy of its data. The path '' also refers to the root. */
  node(path: string): NodeWithData | undefined;
  /** Returns a znode's metadata. The path '' also refers to the root. */
  summary(path: string): NodeSummary | undefined;
  /** Returns a znode's Stat as it is sent to clients, and not as it is stored. */
  stat(path: string): Stat | undefined;
  getNodeForReply(path: string): ZnodeFieldsForReadReply | undefined;
  children(path: string): readonly string[] | undefined;
  /** Returns the child names of an existing znode, encoded as a Jute vector of strings. */
  encodedChildren(path: string): Uint8Array;
  /** Returns the number of descendants, excluding the znode itself. */
  allChildrenNumber(path: string): number;
  ephemeralsOf(sessionId: bigint): readonly string[];
  sessionsWithEphemerals(): readonly bigint[];
  containers(): Iterable<string>;
  ttlNodes(): Iterable<string>;
}

export interface MutableTree extends TreeReader {
  /** Applies a transaction without validating it. Replaying a transaction that is already applied changes nothing. */
  apply(txn: Transaction): AppliedTxn;
}
