/** The create operation creates a znode and returns its path. */

import { Perms } from '../../model/acl.ts';
import { buffer, int, nullableVector, record, ustring, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { WantedAcl } from '../records/shared.ts';

/** The request record of create, create2 and createContainer. `flags` is a CreateMode. */
export const CreateRequest = record('CreateRequest', {
  path: ustring,
  data: buffer,
  acl: nullableVector(WantedAcl),
  flags: int,
});
export type CreateRequest = Infer<typeof CreateRequest>;

const CreateResponse = record('CreateResponse', { path: ustring });

export const create = operation({
  name: 'create',
  code: 1,
  request: CreateRequest,
  response: CreateResponse,
  writes: true,
  permission: { anyOf: [Perms.CREATE], on: 'parent' },
  since: '3.0',
  label: 'CREA',
});
