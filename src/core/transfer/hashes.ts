/** Hashes znode data and ACLs. Before an undo, the hashes show whether a znode is still as the job wrote it. */

import { dedupeAclEntries } from '../model/acl-comparison.ts';
import type { Acl } from '../model/acl.ts';
import { encodeUtf8 } from '../base/utf8.ts';
import type { TransferPlatformUtils } from './ports.ts';

/** Returns the SHA-256 of the data in hex. Null is hashed like empty data. */
export function hashNodeData(tools: TransferPlatformUtils, data: Uint8Array | null): string {
  return sha256Hex(tools, data ?? new Uint8Array(0));
}

/** A job often writes one ACL to all its znodes. */
const aclHashes = new WeakMap<readonly Acl[], string>();

/**
 * Returns the hash of an ACL. An ACL with `auth` entries is returned as plain text instead. The server replaces `auth`
 * entries with the session's identities, so a hash would never match, and undo must compare the entries one by one.
 */
export function hashAcl(tools: TransferPlatformUtils, acl: readonly Acl[]): string {
  const hash = aclHashes.get(acl) ?? computeAclHash(tools, acl);
  aclHashes.set(acl, hash);
  return hash;
}

function computeAclHash(tools: TransferPlatformUtils, acl: readonly Acl[]): string {
  const text = JSON.stringify(dedupeAclEntries(acl).map(({ perms, id }) => [perms, id.scheme, id.id]));
  return acl.some(({ id }) => id.scheme === 'auth') ? `auth:${text}` : sha256Hex(tools, encodeUtf8(text));
}

function sha256Hex(tools: TransferPlatformUtils, bytes: Uint8Array): string {
  const hash = tools.sha256();
  hash.update(bytes);
  return hash.hex();
}
