/** The setACL operation replaces a znode's ACL if the expected aversion matches. -1 matches any version. */

import { Perms } from '../../model/acl.ts';
import { int, nullableVector, record, ustring, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { WantedAcl } from '../records/shared.ts';
import { StatResponse } from './exists.ts';

export const SetAclRequest = record('SetACLRequest', { path: ustring, acl: nullableVector(WantedAcl), version: int });
export type SetAclRequest = Infer<typeof SetAclRequest>;

export const setAcl = operation({
  name: 'setACL',
  code: 7,
  request: SetAclRequest,
  response: StatResponse,
  writes: true,
  permission: { anyOf: [Perms.ADMIN], on: 'node' },
  since: '3.0',
  label: 'SETA',
});
