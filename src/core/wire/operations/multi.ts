/**
 * The multi and multiRead operations combine several operations in one request (MultiOperationRecord, MultiResponse).
 * Each operation follows a MultiHeader, and a header with type -1 and `done` set ends the list. The reply header of a
 * failed multi has no error code; the individual results report the failure.
 */

import type { Stat } from '../../model/stat.ts';
import { WireError } from '../../model/errors.ts';
import type { JuteCodec } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { ErrorResponse, MultiHeader } from '../records/headers.ts';
import { CHECK_OPERATION, type CheckVersionRequest } from './check.ts';
import { CREATE_OPERATION, type CreateRequest } from './create.ts';
import { CREATE2_OPERATION } from './create2.ts';
import { CREATE_CONTAINER_OPERATION } from './create-container.ts';
import { CREATE_TTL_OPERATION, type CreateTtlRequest } from './create-ttl.ts';
import { DELETE_OPERATION, type DeleteRequest } from './delete.ts';
import type { PathWatchRequest } from './exists.ts';
import { GET_CHILDREN_OPERATION } from './get-children.ts';
import { GET_DATA_OPERATION } from './get-data.ts';
import { SET_DATA_OPERATION, type SetDataRequest } from './set-data.ts';

/** One operation in a multi. `type` is its opcode. */
export type MultiOp =
  | { readonly type: OpCode<'create' | 'create2' | 'createContainer'>; readonly request: CreateRequest }
  | { readonly type: OpCode<'createTtl'>; readonly request: CreateTtlRequest }
  | { readonly type: OpCode<'delete'>; readonly request: DeleteRequest }
  | { readonly type: OpCode<'setData'>; readonly request: SetDataRequest }
  | { readonly type: OpCode<'check'>; readonly request: CheckVersionRequest };

/** One operation in a multiRead. */
export type MultiReadOp = { readonly type: OpCode<'getData' | 'getChildren'>; readonly request: PathWatchRequest };

/** The result of one operation. In an error result, `err` is 0 for an operation that was rolled back. */
export type MultiResult =
  | { readonly type: OpCode<'create'>; readonly path: string }
  | { readonly type: OpCode<'create2'>; readonly path: string; readonly stat: Stat }
  | { readonly type: OpCode<'delete' | 'check'> }
  | { readonly type: OpCode<'setData'>; readonly stat: Stat }
  | { readonly type: OpCode<'getData'>; readonly data: Uint8Array | null; readonly stat: Stat }
  | { readonly type: OpCode<'getChildren'>; readonly children: readonly string[] }
  | { readonly type: OpCode<'error'>; readonly err: number };

const END_HEADER: MultiHeader = { type: -1, done: true, err: -1 };

const WRITE_OP_CODECS = new Map<number, JuteCodec<never>>(
  [
    CREATE_OPERATION,
    CREATE2_OPERATION,
    CREATE_CONTAINER_OPERATION,
    CREATE_TTL_OPERATION,
    DELETE_OPERATION,
    SET_DATA_OPERATION,
    CHECK_OPERATION,
  ].map((op) => [op.code, op.request as unknown as JuteCodec<never>]),
);
const READ_OP_CODECS = new Map<number, JuteCodec<never>>(
  [GET_CHILDREN_OPERATION, GET_DATA_OPERATION].map((op) => [op.code, op.request as unknown as JuteCodec<never>]),
);

function requestCodec<Op extends { readonly type: number; readonly request: unknown }>(
  name: string,
  parts: ReadonlyMap<number, JuteCodec<never>>,
): JuteCodec<readonly Op[]> {
  return {
    name,
    bytesMin: 9,
    read(r) {
      const ops: Op[] = [];
      for (;;) {
        const header = MultiHeader.read(r);
        if (header.done) return ops;
        const codec = parts.get(header.type) as JuteCodec<unknown> | undefined;
        if (codec === undefined) throw new WireError(`operation ${header.type} is not allowed in a ${name}`);
        ops.push({ type: header.type, request: codec.read(r) } as Op);
      }
    },
    write(w, ops) {
      for (const op of ops) {
        MultiHeader.write(w, { type: op.type, done: false, err: -1 });
        const codec = parts.get(op.type) as JuteCodec<unknown> | undefined;
        if (codec === undefined) throw new WireError(`operation ${op.type} is not allowed in a ${name}`);
        codec.write(w, op.request);
      }
      MultiHeader.write(w, END_HEADER);
    },
  };
}

const RESULT_CODECS = new Map<number, JuteCodec<unknown>>(
  [CREATE_OPERATION, CREATE2_OPERATION, SET_DATA_OPERATION, GET_DATA_OPERATION, GET_CHILDREN_OPERATION].map((op) => [
    op.code,
    op.response as unknown as JuteCodec<unknown>,
  ]),
);

/** The response record of multi and multiRead. */
export const MultiResponse: JuteCodec<readonly MultiResult[]> = {
  name: 'MultiResponse',
  bytesMin: 9,
  read(r) {
    const results: MultiResult[] = [];
    for (;;) {
      const header = MultiHeader.read(r);
      if (header.done) return results;
      // ClickHouse Keeper reports a failed read with the type of the operation, and without a body.
      const failedWithoutBody = header.type !== OpCode.error && header.err !== 0;
      results.push(failedWithoutBody ? { type: OpCode.error, err: header.err } : readResult(header.type, r));
    }
  },
  write(w, results) {
    for (const result of results) {
      const err = result.type === OpCode.error ? result.err : 0;
      MultiHeader.write(w, { type: result.type, done: false, err });
      if (result.type === OpCode.error) ErrorResponse.write(w, { err });
      else RESULT_CODECS.get(result.type)?.write(w, result);
    }
    MultiHeader.write(w, END_HEADER);
  },
};

function readResult(type: number, r: Parameters<JuteCodec<unknown>['read']>[0]): MultiResult {
  if (type === OpCode.error) return { type, err: ErrorResponse.read(r).err };
  if (type === OpCode.delete || type === OpCode.check) return { type };
  const codec = RESULT_CODECS.get(type);
  if (codec === undefined) throw new WireError(`unexpected result type ${type} in a multi response`);
  return { type, ...(codec.read(r) as object) } as MultiResult;
}

export const MultiRequest = requestCodec<MultiOp>('multi', WRITE_OP_CODECS);
export const MultiReadRequest = requestCodec<MultiReadOp>('multiRead', READ_OP_CODECS);

export const MULTI_OPERATION = defineOperation({
  name: 'multi',
  code: OpCode.multi,
  request: MultiRequest,
  response: MultiResponse,
  writes: true,
  permission: null,
  since: '3.4',
  label: 'MULT',
});

export const MULTI_READ_OPERATION = defineOperation({
  name: 'multiRead',
  code: OpCode.multiRead,
  request: MultiReadRequest,
  response: MultiResponse,
  writes: false,
  permission: null,
  since: '3.6.0',
  label: 'MLTR',
});
