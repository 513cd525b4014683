/** The setACL operation replaces a znode's ACL if the expected aversion matches. -1 matches any version. */

import { Perms } from '../../model/acl.ts';
import {
  intCodec,
  defineNullableVectorCodec,
  defineRecordCodec,
  ustringCodec,
  type InferCodecValue,
} from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { RequestAclEntryCodec } from '../records/shared.ts';
import { StatResponse } from './exists.ts';

export const SetAclRequest = defineRecordCodec('SetACLRequest', {
  path: ustringCodec,
  acl: defineNullableVectorCodec(RequestAclEntryCodec),
  version: intCodec,
});
export type SetAclRequest = InferCodecValue<typeof SetAclRequest>;

export const SET_ACL_OPERATION = defineOperation({
  name: 'setACL',
  code: OpCode.setAcl,
  request: SetAclRequest,
  response: StatResponse,
  writes: true,
  permission: { anyOf: [Perms.ADMIN], on: 'node' },
  since: '3.0',
  label: 'SETA',
});
