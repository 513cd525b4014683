/** Data and ACLs as short texts, by which a later look tells whether they are still what was written. */

import type { Acl } from '../model/acl.ts';
import { encodeUtf8 } from '../base/text.ts';
import type { TransferTools } from './ports.ts';
import { withoutRepeats } from './record.ts';

/** SHA-256 in hex; of null as of no bytes at all. */
export function dataPrint(tools: TransferTools, data: Uint8Array | null): string {
  return hexOf(tools, data ?? new Uint8Array(0));
}

/** The hash of an ACL. The server replaces `auth` entries, so such an ACL is spelled out for undo to match against. */
export function aclPrint(tools: TransferTools, acl: readonly Acl[]): string {
  const text = JSON.stringify(withoutRepeats(acl).map(({ perms, id }) => [perms, id.scheme, id.id]));
  return acl.some(({ id }) => id.scheme === 'auth') ? `auth:${text}` : hexOf(tools, encodeUtf8(text));
}

function hexOf(tools: TransferTools, bytes: Uint8Array): string {
  const sum = tools.sha256();
  sum.update(bytes);
  return sum.hex();
}
