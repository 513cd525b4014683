/**
 * The createTTL operation (flags 5 and 6) creates a znode that is deleted once it has no children and has not been
 * modified for `ttl` milliseconds.
 */

import { Perms } from '../../model/acl.ts';
import { buffer, int, long, nullableVector, record, ustring, type Infer } from '../jute/codec.ts';
import { operation } from '../operation.ts';
import { WantedAcl } from '../records/shared.ts';
import { Create2Response } from './create2.ts';

export const CreateTtlRequest = record('CreateTTLRequest', {
  path: ustring,
  data: buffer,
  acl: nullableVector(WantedAcl),
  flags: int,
  ttl: long,
});
export type CreateTtlRequest = Infer<typeof CreateTtlRequest>;

export const createTtl = operation({
  name: 'createTTL',
  code: 21,
  request: CreateTtlRequest,
  response: Create2Response,
  writes: true,
  permission: { anyOf: [Perms.CREATE], on: 'parent' },
  since: '3.5.3',
  label: 'CREA',
});
