/** Builds the command log entry for a completed call. */

import type { CompletedRequestRecord } from './api.ts';
import type { ClientCall } from './call.ts';

export type RequestOutcome = Pick<
  CompletedRequestRecord,
  'bytesIn' | 'err' | 'failure' | 'zxid' | 'latencyMs' | 'server' | 'atMs'
>;

export function toRequestRecord(call: ClientCall, outcome: RequestOutcome): CompletedRequestRecord {
  return {
    xid: call.xid,
    operation: call.kind.name,
    purpose: call.read?.account.purpose,
    path: call.path,
    bytesOut: call.bytesOut,
    ...outcome,
  };
}
