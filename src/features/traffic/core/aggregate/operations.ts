/** Classifies the operations on the wire. */

import { OpCode } from '#core/wire/op-code.ts';
import { getOperationName, OPERATIONS_BY_CODE } from '#core/wire/operations.ts';

export type AccessKind = 'read' | 'write' | 'other';

/** Stands for every unknown operation or error code, so that corrupt input cannot add rows without limit. */
export const UNKNOWN_CODE = -999;

const FILTERED_LIST = 500;

/** The operations that only servers or ClickHouse Keeper (`Coordination::OpNum`) use. */
const EXTRA_OPERATIONS = new Map<number, readonly [name: string, kind: AccessKind]>([
  [OpCode.deleteContainer, ['deleteContainer', 'write']],
  [OpCode.error, ['error', 'write']],
  [FILTERED_LIST, ['filteredList', 'read']],
  [501, ['checkNotExists', 'other']],
  [502, ['createIfNotExists', 'write']],
  [503, ['removeRecursive', 'write']],
  [UNKNOWN_CODE, ['unknown', 'other']],
]);

const READS = [
  OpCode.exists,
  OpCode.getData,
  OpCode.getAcl,
  OpCode.getChildren,
  OpCode.getChildren2,
  OpCode.multiRead,
  OpCode.getEphemerals,
  OpCode.getAllChildrenNumber,
];
const WRITES = [
  OpCode.create,
  OpCode.create2,
  OpCode.createContainer,
  OpCode.createTtl,
  OpCode.delete,
  OpCode.setData,
  OpCode.setAcl,
  OpCode.multi,
  OpCode.reconfig,
];
const ACCESS_KINDS = new Map<number, AccessKind>([
  ...READS.map((code) => [code, 'read'] as const),
  ...WRITES.map((code) => [code, 'write'] as const),
  ...[...EXTRA_OPERATIONS].map(([code, [, kind]]) => [code, kind] as const),
]);

export const isChildListing = (code: number): boolean => code === OpCode.getChildren || code === FILTERED_LIST;

export const getAccessKind = (code: number): AccessKind => ACCESS_KINDS.get(code) ?? 'other';

/** Maps the variants of an operation that differ only in their reply to one code. */
export function normaliseOperation(code: number): number {
  if (code === OpCode.getChildren2) return OpCode.getChildren;
  if (code === OpCode.create2) return OpCode.create;
  return OPERATIONS_BY_CODE.has(code) || EXTRA_OPERATIONS.has(code) ? code : UNKNOWN_CODE;
}

export const nameOperation = (code: number): string => EXTRA_OPERATIONS.get(code)?.[0] ?? getOperationName(code);
