/** The sync operation makes the connected server catch up with the leader before it answers later reads. */

import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { PathRecord } from './get-acl.ts';

export const SYNC_OPERATION = defineOperation({
  name: 'sync',
  code: OpCode.sync,
  request: PathRecord,
  response: PathRecord,
  writes: false,
  permission: null,
  since: '3.0',
  label: 'SYNC',
});
