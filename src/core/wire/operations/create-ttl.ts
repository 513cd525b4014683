/**
 * The createTTL operation (flags 5 and 6) creates a znode that is deleted once it has no children and has not been
 * modified for `ttl` milliseconds.
 */

import { Perms } from '../../model/acl.ts';
import {
  bufferCodec,
  intCodec,
  longCodec,
  defineNullableVectorCodec,
  defineRecordCodec,
  ustringCodec,
  type InferCodecValue,
} from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { RequestAclEntryCodec } from '../records/shared.ts';
import { Create2Response } from './create2.ts';

export const CreateTtlRequest = defineRecordCodec('CreateTTLRequest', {
  path: ustringCodec,
  data: bufferCodec,
  acl: defineNullableVectorCodec(RequestAclEntryCodec),
  flags: intCodec,
  ttl: longCodec,
});
export type CreateTtlRequest = InferCodecValue<typeof CreateTtlRequest>;

export const CREATE_TTL_OPERATION = defineOperation({
  name: 'createTTL',
  code: OpCode.createTtl,
  request: CreateTtlRequest,
  response: Create2Response,
  writes: true,
  permission: { anyOf: [Perms.CREATE], on: 'parent' },
  since: '3.5.3',
  label: 'CREA',
});
