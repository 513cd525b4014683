/**
 * Reproduces the order in which Apache's server iterates over a connection's identities, which it stores in a
 * ConcurrentHashMap (ServerCnxn.authInfo). The order is visible in whoAmI, and in the ACL stored for `auth`, which must
 * be identical on all servers.
 */

import { computeHashMapCapacity, sortInJavaHashOrder, javaStringHashCode } from '../../../core/base/java-hash.ts';
import type { Id } from '../../../core/model/acl.ts';

/** Sorts identities from insertion order into Apache's iteration order. */
export function sortIdentitiesLikeApache(identities: readonly Id[]): readonly Id[] {
  // Add 1 because a ConcurrentHashMap resizes on reaching 75% load, which is one item earlier than a HashMap.
  return sortInJavaHashOrder(identities, computeIdHashCode, computeHashMapCapacity(identities.length + 1));
}

/** Computes the same value as `hashCode` in Apache's generated Id class. */
function computeIdHashCode({ scheme, id }: Id): number {
  const first = (Math.imul(37, 17) + javaStringHashCode(scheme)) | 0;
  return (Math.imul(37, first) + javaStringHashCode(id)) | 0;
}
