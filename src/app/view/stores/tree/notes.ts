/** Chooses the status row to show under a znode instead of its children, based on the server's reply. */

import type { Result } from '../../../contract/contract.ts';
import type { Failure } from '../../../contract/shapes.ts';
import type { Note } from '../../base/tree/listing.ts';

export function noteOfAnswer({ kind, count }: Result<'tree.children'>): Note | null {
  if (kind === 'wide') return { kind, count };
  return count === 0 ? { kind: 'empty' } : null;
}

export function noteOfFailure({ code }: Failure): Note {
  if (code === 'NoAuth') return { kind: 'denied' };
  return code === 'NoNode' ? { kind: 'gone' } : { kind: 'failed', why: code };
}
