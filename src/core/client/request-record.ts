/** Builds the command log entry for a completed call. */

import type { RequestRecord } from './api.ts';
import type { ClientCall } from './call.ts';

export type RequestOutcome = Pick<
  RequestRecord,
  'bytesIn' | 'err' | 'failure' | 'zxid' | 'latencyMs' | 'server' | 'atMs'
>;

export function toRequestRecord(call: ClientCall, outcome: RequestOutcome): RequestRecord {
  return {
    xid: call.xid,
    operation: call.kind.name,
    path: call.path,
    bytesOut: call.bytesOut,
    ...outcome,
  };
}
