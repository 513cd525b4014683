/**
 * The createContainer operation (flags 4) creates a znode that the server deletes some time after its last child is
 * deleted.
 */

import { Perms } from '../../model/acl.ts';
import { OpCode } from '../op-code.ts';
import { defineOperation } from '../operation.ts';
import { CreateRequest } from './create.ts';
import { Create2Response } from './create2.ts';

export const CREATE_CONTAINER_OPERATION = defineOperation({
  name: 'createContainer',
  code: OpCode.createContainer,
  request: CreateRequest,
  response: Create2Response,
  writes: true,
  permission: { anyOf: [Perms.CREATE], on: 'parent' },
  since: '3.5.1',
  label: 'CREA',
});
