/** The getACL operation returns a znode's ACL. Digest ids are masked unless the client has ADMIN permission. */

import { Perms } from '../../model/acl.ts';
import { defineRecordCodec, ustringCodec, defineVectorCodec, type InferCodecValue } from '../jute/codec.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { AclRecord, StatRecord } from '../records/shared.ts';

/** The request record of getACL, sync and getAllChildrenNumber, and the response record of sync. */
export const PathRecord = defineRecordCodec('PathRecord', { path: ustringCodec });
export type PathRecord = InferCodecValue<typeof PathRecord>;

export const GetAclResponse = defineRecordCodec('GetACLResponse', {
  acl: defineVectorCodec(AclRecord),
  stat: StatRecord,
});
export type GetAclResponse = InferCodecValue<typeof GetAclResponse>;

export const GET_ACL_OPERATION = defineOperation({
  name: 'getACL',
  code: OpCode.getAcl,
  request: PathRecord,
  response: GetAclResponse,
  writes: false,
  permission: { anyOf: [Perms.READ, Perms.ADMIN], on: 'node' },
  since: '3.0',
  label: 'GETA',
});
