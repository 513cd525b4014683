/**
 * A transaction is a validated write that can be applied without further checks (TxnHeader and the *Txn records in
 * zookeeper.jute).
 */

import type { Acl } from '../../core/model/acl.ts';
import type { OpCode } from '../../core/wire/op-code.ts';

export interface TxnHeader {
  /** The session that made the request, or 0 for the server itself. */
  readonly sessionId: bigint;
  readonly cxid: number;
  readonly zxid: bigint;
  /** The time of the transaction in milliseconds since the Unix epoch. */
  readonly timeMs: bigint;
  readonly type: number;
}

/**
 * The change that a transaction makes. `type` is the opcode that is written to the log. The version fields hold the
 * znode's new versions, not the expected ones.
 */
export type TxnBody =
  | {
      readonly type: OpCode<'create' | 'create2'>;
      readonly path: string;
      readonly data: Uint8Array | null;
      readonly acl: readonly Acl[];
      readonly ephemeral: boolean;
      readonly parentCVersion: number;
    }
  | {
      readonly type: OpCode<'createContainer'>;
      readonly path: string;
      readonly data: Uint8Array | null;
      readonly acl: readonly Acl[];
      readonly parentCVersion: number;
    }
  | {
      readonly type: OpCode<'createTtl'>;
      readonly path: string;
      readonly data: Uint8Array | null;
      readonly acl: readonly Acl[];
      readonly parentCVersion: number;
      readonly ttlMs: bigint;
    }
  | { readonly type: OpCode<'delete' | 'deleteContainer'>; readonly path: string }
  | {
      readonly type: OpCode<'setData' | 'reconfig'>;
      readonly path: string;
      readonly data: Uint8Array | null;
      readonly version: number;
    }
  | { readonly type: OpCode<'setAcl'>; readonly path: string; readonly acl: readonly Acl[]; readonly version: number }
  | { readonly type: OpCode<'check'>; readonly path: string; readonly version: number }
  | { readonly type: OpCode<'error'>; readonly err: number }
  | { readonly type: OpCode<'createSession'>; readonly timeoutMs: number }
  /**
   * A closeSession transaction. `paths` lists the session's ephemeral znodes. It is null if the transaction has no such
   * list, as in versions before 3.6. The data tree then looks up the znodes itself.
   */
  | { readonly type: OpCode<'closeSession'>; readonly paths: readonly string[] | null }
  | { readonly type: OpCode<'multi'>; readonly parts: readonly TxnBody[] };

export interface Transaction {
  readonly header: TxnHeader;
  readonly body: TxnBody;
  /** The tree digest after this transaction, computed by the server that prepared it (TxnDigest version 2), or null. */
  readonly digest: bigint | null;
}
