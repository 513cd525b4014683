/** Writes, kept in History before and remembered for `undo` after. */

import { visible } from '../../../../core/model/visible-text.ts';
import type { OperationFacts } from '../../../../app/service/history/journal.ts';
import type { PlannedNode } from '../../../../app/service/nodes/delete-preview.ts';
import type { Invocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import type { OwnWrite } from '../shell-state.ts';

const OWN_WRITES_MAX = 100;
/** So many characters of an operation's id name it. */
export const UNDO_ID_LENGTH = 8;

/** A node that was just made, as it may be deleted again. */
export const createdNode = (path: string, czxid: bigint | null = null): PlannedNode => ({
  path,
  version: 0,
  czxid,
  ephemeral: false,
  dataLength: 0,
});

export const factsOf = (
  { name, profileId }: ConsoleSession,
  kind: OperationFacts['kind'],
  path: string,
): OperationFacts => ({ ensemble: name, profileId, kind, path });

/** Makes a write the one that `undo` takes back next; also one of which nothing can be, so that no older one is taken for it. */
export function remember(
  call: Invocation,
  path: string,
  { operationId = null, created = [], profileId = call.session.profileId }: Partial<OwnWrite>,
): void {
  const { writes } = call.state;
  if (writes.push({ profileId, command: `${call.name} ${visible(path)}`, operationId, created }) > OWN_WRITES_MAX)
    writes.shift();
}

/** Says how a write on many nodes is taken back: in a script by its id, since the next call is another console. */
export function sayUndo(call: Invocation): void {
  const id = call.state.writes.at(-1)?.operationId?.slice(0, UNDO_ID_LENGTH);
  if (call.output.canAsk || id !== undefined)
    call.note('undoable', { command: call.output.canAsk ? 'undo' : `undo ${id}` });
}
