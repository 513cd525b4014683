/** Finds the znodes that undos have recreated, by any route. */

import { ZooError } from '#core/model/errors.ts';
import type { HistoryOperation } from '../contract/history.ts';
import type { Recreation, RecreationScope } from '../contract/stored-changes.ts';
import { isInScope } from '../core/recreated-znodes.ts';
import type { UndoJournal } from './journal.ts';

/** The connection of an undo does not matter, because a recreation names the path and the czxids of both znodes. */
export async function* listRecreations(journal: UndoJournal, scope: RecreationScope): AsyncGenerator<Recreation> {
  for (const operation of await journal.operations()) {
    const { kind, path, atMs } = operation;
    if (kind === 'undo' && atMs >= scope.sinceMs && isInScope(path, scope)) yield* readOperation(journal, operation);
  }
  yield* (await journal.openArchives())?.listRecreations(scope) ?? [];
}

async function* readOperation(
  journal: UndoJournal,
  { operationId, undoes }: HistoryOperation,
): AsyncGenerator<Recreation> {
  try {
    for await (const { path, stat, restores, after, acl } of journal.entries(operationId)) {
      if (restores === undefined) continue;
      const { czxid } = stat;
      yield { path, original: BigInt(restores), firstZxid: czxid, lastZxid: czxid, undoes, dataHash: after, acl };
    }
  } catch (error) {
    // The znodes of an unreadable undo look as if another client had created them, which is the safe assumption.
    if (!(error instanceof ZooError)) throw error;
  }
}
