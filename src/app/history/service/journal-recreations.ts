/** Finds the znodes that undos have recreated, by any route. */

import { ZooError } from '#core/model/errors.ts';
import type { Recreation, RecreationScope } from '../contract/stored-changes.ts';
import { isInScope } from '../core/recreated-znodes.ts';
import type { UndoJournal } from './journal.ts';

/** The connection of an undo does not matter, because a recreation names the path and the czxids of both znodes. */
export async function* listRecreations(journal: UndoJournal, scope: RecreationScope): AsyncGenerator<Recreation> {
  for (const { operationId, kind, path, atMs } of await journal.operations())
    if (kind === 'undo' && atMs >= scope.sinceMs && isInScope(path, scope)) yield* readOperation(journal, operationId);
  yield* (await journal.openArchives())?.listRecreations(scope) ?? [];
}

async function* readOperation(journal: UndoJournal, operationId: string): AsyncGenerator<Recreation> {
  try {
    for await (const { path, stat, restores } of journal.entries(operationId))
      if (restores !== undefined)
        yield { path, original: BigInt(restores), firstZxid: stat.czxid, lastZxid: stat.czxid };
  } catch (error) {
    // The znodes of an unreadable undo look as if another client had created them, which is the safe assumption.
    if (!(error instanceof ZooError)) throw error;
  }
}
