/** The create2 operation is like create, but also returns the new znode's stat. */

import { Perms } from '../../model/acl.ts';
import { defineRecordCodec, ustringCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { StatRecord } from '../records/shared.ts';
import { CreateRequest } from './create.ts';

/** The response record of create2, createContainer and createTTL. */
export const Create2Response = defineRecordCodec('Create2Response', { path: ustringCodec, stat: StatRecord });
export type Create2Response = InferCodecValue<typeof Create2Response>;

export const CREATE2_OPERATION = defineOperation({
  name: 'create2',
  code: OpCode.create2,
  request: CreateRequest,
  response: Create2Response,
  writes: true,
  permission: { anyOf: [Perms.CREATE], on: 'parent' },
  since: '3.5.0',
  label: 'CREA',
});
