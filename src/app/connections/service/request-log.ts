/** Records the finished requests of one connection, and their total count and size. */

import type { CompletedRequestRecord } from '#core/client/api.ts';
import type { ReadPolicy } from '#core/client/read-policy.ts';
import type { ConnectionState } from '../contract/connections.ts';
import { MAX_REQUEST_LOG_ENTRIES, type RequestLogEntry } from '../../watches/contract/watches.ts';
import { ErrorCode, getErrorCodeName } from '#core/model/error-code.ts';
import { SequencedRingBuffer } from '../../shared/service/util/ring-buffer.ts';
import { formatServer } from '#core/client/connect-string.ts';

export interface RequestAndByteTotals {
  readonly requests: number;
  readonly bytesOut: number;
  readonly bytesIn: number;
}

export class RequestLog {
  readonly #connectionId: string;
  readonly #readPolicy: ReadPolicy;
  readonly #ring = new SequencedRingBuffer<RequestLogEntry>(MAX_REQUEST_LOG_ENTRIES);
  #totals: RequestAndByteTotals = { requests: 0, bytesOut: 0, bytesIn: 0 };
  /** Whether a window has asked for the entries. Until then, new ones need not be sent. */
  isFollowed = false;
  /** Set while the servers refuse requests because the session lacks a login that they enforce. */
  loginState: { readonly lacksLogin?: true } = {};

  constructor(connectionId: string, readPolicy: ReadPolicy) {
    this.#readPolicy = readPolicy;
    this.#connectionId = connectionId;
  }

  add(record: CompletedRequestRecord): void {
    if (record.err === ErrorCode.SessionClosedRequireSaslAuth) this.loginState = { lacksLogin: true };
    else if (record.err !== null && record.path !== null) this.loginState = {};
    const { requests, bytesOut, bytesIn } = this.#totals;
    this.#totals = {
      requests: requests + 1,
      bytesOut: bytesOut + record.bytesOut,
      bytesIn: bytesIn + record.bytesIn,
    };
    this.#ring.push((seq) => ({
      connectionId: this.#connectionId,
      seq,
      atMs: record.atMs,
      operation: record.operation,
      purpose: record.purpose,
      path: record.path,
      bytesOut: record.bytesOut,
      bytesIn: record.bytesIn,
      latencyMs: record.latencyMs,
      result: record.err === null ? (record.failure ?? 'Lost') : getErrorCodeName(record.err),
      zxid: record.zxid,
      server: record.server === null ? null : formatServer(record.server),
    }));
  }

  after(seq: number): RequestLogEntry[] {
    return this.#ring.after(seq);
  }

  get lastSeq(): number {
    return this.#ring.lastSeq;
  }

  get state(): Pick<ConnectionState, 'lacksLogin' | 'totals' | 'traffic' | 'largeReadLoss' | 'hugeLists'> {
    const { loss, reason } = this.#readPolicy.backoff.restriction ?? {};
    const hugeLists = this.#readPolicy
      .listHugeLists()
      .map(({ message, phase }) => ({ message, canCancel: phase === 'announced' }));
    return {
      ...this.loginState,
      totals: this.#totals,
      traffic: this.#readPolicy.listTraffic(),
      ...(loss &&
        reason && {
          largeReadLoss: { server: loss.server, atMs: loss.atMs, reason: this.#readPolicy.describe(reason) },
        }),
      ...(hugeLists.length > 0 && { hugeLists }),
    };
  }
}
