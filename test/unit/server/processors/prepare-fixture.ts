/** A PrepRequestProcessor on a real database, with helpers that issue a request in one call. */

import { createSeededRandom } from '#core/base/random.ts';
import type { Id } from '#core/model/acl.ts';
import { AccessControl } from '#server/processors/auth/access-control.ts';
import type { PrepProcessorOptions, QuotaExceededListener } from '#server/processors/prepare/prepare-context.ts';
import { OutstandingChanges } from '#server/processors/prepare/outstanding-changes.ts';
import { PrepRequestProcessor } from '#server/processors/prepare/prep-request-processor.ts';
import type { ServerRequest } from '#server/processors/server-request.ts';
import { SessionTracker } from '#server/processors/session-tracker.ts';
import type { AppliedTxn } from '#server/tree/tree-reader.ts';
import { ZkDatabase } from '#server/tree/zk-database.ts';
import type { Transaction } from '#server/txn/transaction.ts';
import { nodeJsMessageDigests } from '#platform/runtime/node-digests.ts';
import { juteEncoders } from '#test/support/raw-client.ts';

export const SESSION_ID = 0x100n;
export const OTHER_SESSION_ID = 0x200n;
export const LOCALHOST_IDENTITY: Id = { scheme: 'ip', id: '127.0.0.1' };

export class PrepProcessorFixture {
  readonly database: ZkDatabase;
  readonly sessions = new SessionTracker(1000, 1n, 0);
  readonly outstanding: OutstandingChanges;
  readonly prepProcessor: PrepRequestProcessor;
  wallMs = 1_000_000;
  /** The quota violations that were reported. */
  readonly quotaNotes: string[] = [];

  constructor(options: Partial<PrepProcessorOptions> = {}) {
    const all: PrepProcessorOptions = {
      extendedTypes: true,
      digestEnabled: true,
      enforceQuota: false,
      reconfigEnabled: false,
      closeSessionPaths: true,
      juteMaxBuffer: 0xf_ffff,
      ...options,
    };
    const { extendedTypes, digestEnabled } = all;
    this.database = new ZkDatabase({ extendedTypes, digestEnabled });
    const access = new AccessControl(
      { skipAcl: false, superDigest: null, digestAlgorithm: 'SHA1', digestEnabled: true },
      nodeJsMessageDigests,
    );
    const { tree } = this.database;
    this.outstanding = new OutstandingChanges(tree, digestEnabled);
    const tools = {
      options: all,
      tree,
      outstanding: this.outstanding,
      access,
      sessions: this.sessions,
      onQuotaExceeded: this.#noteQuota,
    };
    this.prepProcessor = new PrepRequestProcessor(tools, 0n);
    for (const id of [SESSION_ID, OTHER_SESSION_ID]) this.run(-10, juteEncoders.int(10_000), { sessionId: id });
  }

  readonly #noteQuota: QuotaExceededListener = (top, what, used, limit, hard) => {
    this.quotaNotes.push(`${top} ${what} ${used}/${limit}${hard ? ' refused' : ''}`);
  };

  /** Converts a write request to a transaction without applying it, so that the write stays outstanding. */
  prepare(type: number, body: Uint8Array = new Uint8Array(0), overrides: Partial<ServerRequest> = {}): Transaction {
    this.wallMs += 10;
    const request: ServerRequest = {
      connection: 1,
      sessionId: SESSION_ID,
      cxid: 7,
      type,
      body,
      identities: [LOCALHOST_IDENTITY],
      receivedMs: 0,
      ...overrides,
    };
    return this.prepProcessor.prepare(request, { wallMs: this.wallMs, monotonicMs: 0 });
  }

  apply(txn: Transaction): AppliedTxn {
    const applied = this.database.apply(txn);
    this.prepProcessor.onApplied(txn.header.zxid);
    return applied;
  }

  /** Prepares a write and applies it immediately. */
  run(type: number, body?: Uint8Array, overrides?: Partial<ServerRequest>): AppliedTxn & { readonly txn: Transaction } {
    const txn = this.prepare(type, body, overrides);
    return { ...this.apply(txn), txn };
  }

  /** Runs a write and returns its error code, or 0 if it succeeded. */
  runForErrorCode(type: number, body?: Uint8Array, overrides?: Partial<ServerRequest>): number {
    const { txn } = this.run(type, body, overrides);
    return txn.body.type === -1 ? txn.body.err : 0;
  }
}

export const createTestRandom = createSeededRandom;
