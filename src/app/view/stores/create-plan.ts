/** Reads the information that determines the ACLs of a new znode and of its missing parents. */

import type { CommandParams } from '../../contract/contract.ts';
import type { NodeCreatePlan } from '../../contract/nodes.ts';
import { getBackend } from './backend.ts';

export type { NodeCreatePlan };
/** The ACL-related parameters of a `node.create` call. */
export type NewNodeAcls = Pick<CommandParams<'node.create'>, 'acl' | 'acceptParentFallback' | 'previousParents'>;

/**
 * Reads the existing ancestor's ACL and the missing parents for a znode that is about to be created.
 *
 * @throws ApiError if the call fails.
 */
export function readNodeCreatePlan(params: CommandParams<'node.createPlan'>): Promise<NodeCreatePlan> {
  return getBackend().call('node.createPlan', params);
}
