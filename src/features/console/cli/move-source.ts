/** Lets the undo of a move between two ensembles check the originals before it removes their copies. */

import { isOtherTarget } from '#app/connections/contract/target.ts';
import { findTargetMismatch } from '#app/connections/service/target.ts';
import type { OpenEnsembleDeps } from '#app/ensemble/cli/ensemble-connection.ts';
import type { MoveLookup } from '#app/history/service/move-route.ts';
import type { CancelSignal } from '#core/base/signal.ts';
import type { ConsoleSession, UndoSideDeps } from '../service/ports.ts';
import type { ParsedConsoleCommand } from './command.ts';
import { createConsoleSessionOpener } from './sessions.ts';

interface MoveSourceOptions extends Partial<Pick<UndoSideDeps, 'earlierSide'>> {
  readonly source?: ParsedConsoleCommand | undefined;
}

/** Connects on first use. Without `source`, or if that fails, the originals count as unreadable and the copies stay. */
export function openMoveSource(
  { source, earlierSide }: MoveSourceOptions,
  deps: Omit<OpenEnsembleDeps, 'signal'>,
  signal: CancelSignal,
): MoveLookup & { close(): Promise<void> } {
  let opening: Promise<ConsoleSession> | undefined;
  return {
    findJobRoute: () => Promise.resolve(undefined),
    async findClient({ target }) {
      if (source === undefined) return null;
      const session = await (opening ??= createConsoleSessionOpener(source, deps)(null, signal));
      if (session.getConnectError?.() != null) return null;
      if (earlierSide !== undefined) return session.client.bulk;
      if (isOtherTarget(target, session.target)) return null;

      const mismatch = await findTargetMismatch(target, session, { signal });
      return mismatch?.code === 'OtherEnsemble' ? null : session.client.bulk;
    },
    close: async () => (await opening?.catch(() => undefined))?.close(),
  };
}
