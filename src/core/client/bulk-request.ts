/** Estimates the share of the scheduler's window that a bulk request takes. */

import { OpCode } from '../wire/op-code.ts';
import type { ScheduledRequest } from './request-scheduler.ts';

/** On Apache's server, this many operations in a multi cost about as much as one request. With four writes, other clients wait longer. */
const WRITES_PER_REQUEST = 2;
const READS_PER_REQUEST = 16;
/** The size of a reply that has a stat and a short ACL or path. */
const FIXED_REPLY_BYTES = 128;

const UNSIZED_OPCODES: ReadonlySet<number> = new Set([
  OpCode.getData,
  OpCode.getChildren,
  OpCode.getChildren2,
  OpCode.multiRead,
]);

export interface BulkRequest extends ScheduledRequest {
  bytes: number;
  readonly operations: number;
}

/** @param replyBytes The expected size of the values or names in the reply, if the caller knows it. */
export function describeBulkRequest(
  code: number,
  bytesOut: number,
  operations: number,
  replyBytes: number | undefined,
): BulkRequest {
  const requests = Math.ceil(operations / (code === OpCode.multi ? WRITES_PER_REQUEST : READS_PER_REQUEST));
  return {
    requests,
    bytes: Math.ceil(bytesOut + (code === OpCode.multi ? 1 : operations) * FIXED_REPLY_BYTES + (replyBytes ?? 0)),
    isUnsized: replyBytes === undefined && UNSIZED_OPCODES.has(code),
    operations,
  };
}
