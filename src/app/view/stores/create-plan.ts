/** Reads the information that determines the ACLs of a new znode and of its missing parents. */

import type { Params } from '../../contract/contract.ts';
import type { CreatePlan } from '../../contract/nodes.ts';
import { backend } from './backend.ts';

export type { CreatePlan };
/** The ACL-related parameters of a `node.create` call. */
export type NewNodeAcls = Pick<Params<'node.create'>, 'acl' | 'acceptParentFallback' | 'previousParents'>;

/** @throws ApiError if the call fails. */
export function readCreatePlan(params: Params<'node.createPlan'>): Promise<CreatePlan> {
  return backend().call('node.createPlan', params);
}
