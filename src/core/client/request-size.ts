/** Estimates what a request takes of the scheduler's window and of the read policy's budget. */

import {
  estimateListBytes,
  HEAVY_LIST_CHILDREN,
  HEAVY_VALUE_BYTES,
  LARGE_REPLY_BYTES,
  TYPICAL_NAME_BYTES,
} from '../model/read-cost.ts';
import { OpCode } from '../wire/op-code.ts';
import type { RequestCost } from './send-window.ts';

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

/** What the caller knows about the size of a reply. */
export interface ReplySize {
  /** The size of the values, or of a child list that was read before. */
  readonly replyBytes?: number | undefined;
  /** The number of child names. In a multiRead, they are in addition to `replyBytes`. */
  readonly childCount?: number | undefined;
}

export interface RequestSize extends RequestCost {
  bytes: number;
  /** Like `bytes`, but names of unknown length count as long ones. */
  readonly reservedBytes: number;
  readonly childCount: number;
  readonly unknownNames: number;
  readonly isLarge: boolean;
  /** A heavy request is always large too. */
  readonly isHeavy: boolean;
  /** Whether `bytes` is only a guess. Only `zooscope/client` sends such bulk reads. */
  readonly isUnsized: boolean;
  readonly operations: number;
}

export function estimateRequestSize(
  code: number,
  bytesOut: number,
  operations: number,
  { replyBytes, childCount }: ReplySize,
): RequestSize {
  const fixedBytes = bytesOut + (code === OpCode.multi ? 1 : operations) * FIXED_REPLY_BYTES;
  const knownBytes = Math.ceil(replyBytes ?? 0);
  const unknownNames = replyBytes === undefined || code === OpCode.multiRead ? (childCount ?? 0) : 0;
  const contentBytes = knownBytes + unknownNames * TYPICAL_NAME_BYTES;
  const isHeavy = (childCount ?? 0) >= HEAVY_LIST_CHILDREN || (operations === 1 && knownBytes >= HEAVY_VALUE_BYTES);
  return {
    requests: Math.ceil(operations / (code === OpCode.multi ? WRITES_PER_REQUEST : READS_PER_REQUEST)),
    bytes: fixedBytes + contentBytes,
    reservedBytes: fixedBytes + knownBytes + estimateListBytes(unknownNames),
    childCount: childCount ?? 0,
    unknownNames,
    isLarge: isHeavy || contentBytes >= LARGE_REPLY_BYTES,
    isHeavy,
    isUnsized: replyBytes === undefined && childCount === undefined && UNSIZED_OPCODES.has(code),
    operations,
  };
}
