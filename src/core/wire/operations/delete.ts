/** The delete operation removes a znode that has no children. It requires DELETE permission on the parent. */

import { Perms } from '../../model/acl.ts';
import { intCodec, defineRecordCodec, ustringCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';

export const DeleteRequest = defineRecordCodec('DeleteRequest', { path: ustringCodec, version: intCodec });
export type DeleteRequest = InferCodecValue<typeof DeleteRequest>;

export const DELETE_OPERATION = defineOperation({
  name: 'delete',
  code: OpCode.delete,
  request: DeleteRequest,
  response: null,
  writes: true,
  permission: { anyOf: [Perms.DELETE], on: 'parent' },
  since: '3.0',
  label: 'DELE',
});
