/** Runs a query (see query-command.ts): opens the ensemble, closes it, and turns failures into exit codes. */

import { setMaxListeners } from 'node:events';
import { znodeExists } from '../../core/client/znode-existence.ts';
import { CancelledError, KeeperError, UsageError, ZooError } from '../../core/model/errors.ts';
import { toSingleLine, escapeForDisplay } from '../../core/model/display-escape.ts';
import { installNodeTextRoutines } from '../../platform/runtime/node-text.ts';
import { EXIT_USAGE, signalExitCode } from '../node/exit-codes.ts';
import type { CliEnsembleConnection, OpenEnsembleDeps } from './ensemble-connection.ts';

export const EXIT_UNKNOWN = 1;
/**
 * Each request in flight adds a listener to the abort signal, and by default Node warns about a leak above 10
 * listeners.
 */
const MAX_SIGNAL_LISTENERS = 1_000;

export type PrintMessage = (message: string) => void;

export interface QueryDeps extends OpenEnsembleDeps {
  readonly stdout: (text: string) => void;
  readonly signal: AbortSignal;
}

interface Query<Ensemble> {
  /** The znode that the user named, for the message if it does not exist. */
  readonly path: string | null;
  readonly readsNodes: boolean;
  open(): Promise<Ensemble>;
  /** @param say prints one line on standard error @returns the exit code */
  answer(ensemble: Ensemble, say: PrintMessage): Promise<number>;
}

/** @returns the exit code */
export async function runQuery<Ensemble extends CliEnsembleConnection>(
  { stderr, signal }: QueryDeps,
  query: Query<Ensemble>,
): Promise<number> {
  installNodeTextRoutines();
  setMaxListeners(MAX_SIGNAL_LISTENERS, signal);
  const say = (message: string): void => stderr(`zooscope: ${toSingleLine(message)}\n`);
  try {
    const ensemble = await query.open();
    try {
      if (query.readsNodes && (await lacksChroot(ensemble, signal))) {
        say(`the chroot ${escapeForDisplay(ensemble.client.chroot)} does not exist`);
        return EXIT_UNKNOWN;
      }
      const exitCode = await query.answer(ensemble, say);
      return signal.aborted ? signalExitCode('SIGINT') : exitCode;
    } finally {
      await ensemble.close();
    }
  } catch (error) {
    if (error instanceof CancelledError || (signal.aborted && error instanceof ZooError))
      return signalExitCode('SIGINT');
    if (!(error instanceof ZooError)) throw error;
    const { path } = query;
    say(
      error instanceof KeeperError && error.code === 'NoNode' && path !== null
        ? `${escapeForDisplay(path)} does not exist`
        : error.message,
    );
    return error instanceof UsageError ? EXIT_USAGE : EXIT_UNKNOWN;
  }
}

/**
 * Returns whether the task reads znodes and the chroot does not exist. Without this check, the empty result would look
 * like a valid one. Listing sessions does not depend on the chroot.
 */
async function lacksChroot({ client, stands }: CliEnsembleConnection, signal: AbortSignal): Promise<boolean> {
  return stands && client.chroot !== '' && !(await znodeExists(client, '/', { signal }));
}
