/**
 * Runs a read-only CLI command. It connects to the ensemble, runs the query, disconnects, and converts failures to exit
 * codes.
 */

import { isChrootMissing } from '#core/client/znode-existence.ts';
import { CancelledError, KeeperError, UsageError, ZooError } from '#core/model/errors.ts';
import { toSingleLine, escapeForDisplay } from '#core/model/display-escape.ts';
import { EXIT_USAGE, getExitCodeForSignal } from '../../shared/node/exit-codes.ts';
import type { CliEnsembleConnection, OpenEnsembleDeps } from './ensemble-connection.ts';
import { describeMissingZnode, type ErrorReporter } from '../../shared/cli/report-error.ts';

export const EXIT_QUERY_FAILED = 1;

export type MessagePrinter = (message: string) => void;

export interface QueryCommandDeps extends OpenEnsembleDeps {
  readonly stdout: (text: string) => void;
  readonly reportError: ErrorReporter;
  readonly signal: AbortSignal;
}

interface Query<Ensemble> {
  /** The znode path that the user named. It appears in the error message if the znode does not exist. */
  readonly path: string | null;
  readonly readsNodes: boolean;
  open(): Promise<Ensemble>;
  /**
   * Runs the query and prints its result.
   *
   * @param printMessage Prints one line on standard error.
   * @returns The exit code.
   */
  answer(ensemble: Ensemble, printMessage: MessagePrinter): Promise<number>;
}

/** Opens the ensemble, runs the query and returns the exit code. */
export async function runQueryCommand<Ensemble extends CliEnsembleConnection>(
  { stderr, reportError, signal }: QueryCommandDeps,
  query: Query<Ensemble>,
): Promise<number> {
  const printMessage = (message: string): void => stderr(`zooscope: ${toSingleLine(message)}\n`);
  try {
    const ensemble = await query.open();
    try {
      // In a missing chroot, a query would report an empty result as if it were valid.
      if (query.readsNodes && ensemble.isSessionEstablished && (await isChrootMissing(ensemble.client, { signal }))) {
        reportError({
          code: 'NoNode',
          message: `the chroot ${escapeForDisplay(ensemble.client.chroot)} does not exist (NoNode)`,
        });
        return EXIT_QUERY_FAILED;
      }
      const exitCode = await query.answer(ensemble, printMessage);
      return signal.aborted ? getExitCodeForSignal('SIGINT') : exitCode;
    } finally {
      await ensemble.close();
    }
  } catch (error) {
    if (error instanceof CancelledError || (signal.aborted && error instanceof ZooError))
      return getExitCodeForSignal('SIGINT');
    if (!(error instanceof ZooError)) throw error;
    const { path } = query;
    reportError(
      error instanceof KeeperError && error.code === 'NoNode' && path !== null ? describeMissingZnode(path) : error,
    );
    return error instanceof UsageError ? EXIT_USAGE : EXIT_QUERY_FAILED;
  }
}
