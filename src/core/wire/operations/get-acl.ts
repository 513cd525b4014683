/** The getACL operation returns a znode's ACL. Digest ids are masked unless the client has ADMIN permission. */

import { Perms } from '../../model/acl.ts';
import { record, ustring, vector, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { AclRecord, StatRecord } from '../records/shared.ts';

/** The request record of getACL, sync and getAllChildrenNumber, and the response record of sync. */
export const PathRecord = record('PathRecord', { path: ustring });
export type PathRecord = Infer<typeof PathRecord>;

export const GetAclResponse = record('GetACLResponse', { acl: vector(AclRecord), stat: StatRecord });
export type GetAclResponse = Infer<typeof GetAclResponse>;

export const getAcl = operation({
  name: 'getACL',
  code: 6,
  request: PathRecord,
  response: GetAclResponse,
  writes: false,
  permission: { anyOf: [Perms.READ, Perms.ADMIN], on: 'node' },
  since: '3.0',
  label: 'GETA',
});
