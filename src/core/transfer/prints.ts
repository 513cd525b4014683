/** Hashes data and ACLs, so that undo can check later whether a znode still has what a job wrote. */

import type { Acl } from '../model/acl.ts';
import { encodeUtf8 } from '../base/text.ts';
import type { TransferTools } from './ports.ts';
import { withoutRepeats } from './record.ts';

/** Returns the SHA-256 of the data in hex. Null is hashed like empty data. */
export function dataPrint(tools: TransferTools, data: Uint8Array | null): string {
  return hexOf(tools, data ?? new Uint8Array(0));
}

/**
 * Returns the hash of an ACL. An ACL with `auth` entries is returned as text instead, because the server replaces those
 * entries and undo has to match them individually.
 */
export function aclPrint(tools: TransferTools, acl: readonly Acl[]): string {
  const text = JSON.stringify(withoutRepeats(acl).map(({ perms, id }) => [perms, id.scheme, id.id]));
  return acl.some(({ id }) => id.scheme === 'auth') ? `auth:${text}` : hexOf(tools, encodeUtf8(text));
}

function hexOf(tools: TransferTools, bytes: Uint8Array): string {
  const sum = tools.sha256();
  sum.update(bytes);
  return sum.hex();
}
