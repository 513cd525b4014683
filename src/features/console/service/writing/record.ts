/** Tracks the console's writes, so that `undo` can find the most recent one. */

import { visible } from '../../../../core/model/visible-text.ts';
import type { OperationFacts } from '../../../../app/service/history/journal.ts';
import type { PlannedNode } from '../../../../app/service/nodes/delete-preview.ts';
import type { Invocation } from '../invocation.ts';
import type { ConsoleSession } from '../ports.ts';
import type { OwnWrite } from '../shell-state.ts';

const OWN_WRITES_MAX = 100;
/** The number of leading characters of an operation id that the console shows and accepts. */
export const UNDO_ID_LENGTH = 8;

/** Describes a newly created znode in the form that is needed to delete it again. */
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

/**
 * Makes a write the next one that `undo` reverts. A write that cannot be undone is pushed too, so that `undo` does not
 * revert an older one by mistake.
 */
export function remember(
  call: Invocation,
  path: string,
  { operationId = null, created = [], profileId = call.session.profileId }: Partial<OwnWrite>,
): void {
  const { writes } = call.state;
  if (writes.push({ profileId, command: `${call.name} ${visible(path)}`, operationId, created }) > OWN_WRITES_MAX)
    writes.shift();
}

/**
 * Prints how to undo a write of many znodes. A script is given the operation id, because its next call runs in a new
 * console.
 */
export function sayUndo(call: Invocation): void {
  const id = call.state.writes.at(-1)?.operationId?.slice(0, UNDO_ID_LENGTH);
  if (call.output.canAsk || id !== undefined)
    call.note('undoable', { command: call.output.canAsk ? 'undo' : `undo ${id}` });
}
