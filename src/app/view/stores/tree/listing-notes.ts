/** Chooses the status row to show under a znode instead of its children, based on the server's reply. */

import type { CommandResult } from '../../../contract/contract.ts';
import type { Failure } from '../../../contract/shapes.ts';
import type { ListingNote } from '../../base/tree/listing.ts';

export function replyToListingNote({ kind, count }: CommandResult<'tree.children'>): ListingNote | null {
  if (kind === 'wide') return { kind, count };
  return count === 0 ? { kind: 'empty' } : null;
}

export function failureToListingNote({ code }: Failure): ListingNote {
  if (code === 'NoAuth') return { kind: 'denied' };
  return code === 'NoNode' ? { kind: 'gone' } : { kind: 'failed', why: code };
}
