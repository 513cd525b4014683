/** The create operation creates a znode and returns its path. */

import { Perms } from '../../model/acl.ts';
import {
  bufferCodec,
  intCodec,
  defineNullableVectorCodec,
  defineRecordCodec,
  ustringCodec,
  type InferCodecValue,
} from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { RequestAclEntryCodec } from '../records/shared.ts';

/** The request record of create, create2 and createContainer. `flags` is a CreateMode. */
export const CreateRequest = defineRecordCodec('CreateRequest', {
  path: ustringCodec,
  data: bufferCodec,
  acl: defineNullableVectorCodec(RequestAclEntryCodec),
  flags: intCodec,
});
export type CreateRequest = InferCodecValue<typeof CreateRequest>;

const CreateResponse = defineRecordCodec('CreateResponse', { path: ustringCodec });

export const CREATE_OPERATION = defineOperation({
  name: 'create',
  code: OpCode.create,
  request: CreateRequest,
  response: CreateResponse,
  writes: true,
  permission: { anyOf: [Perms.CREATE], on: 'parent' },
  since: '3.0',
  label: 'CREA',
});
