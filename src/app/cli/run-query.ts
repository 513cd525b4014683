/** Runs a query (see query-command.ts): opens the ensemble, closes it, and turns failures into exit codes. */

import { setMaxListeners } from 'node:events';
import { isThere } from '../../core/client/presence.ts';
import { CancelledError, KeeperError, UsageError, ZooError } from '../../core/model/errors.ts';
import { oneLine, visible } from '../../core/model/visible-text.ts';
import { installNodeText } from '../../platform/runtime/node-text.ts';
import { EXIT_USAGE, signalExitCode } from '../node/exit-codes.ts';
import type { OneEnsemble, OpenParts } from './one-ensemble.ts';

export const EXIT_NOT_KNOWN = 1;
/** Each request that is under way listens to the signal; Node suspects a leak above 10. */
const SIGNAL_LISTENERS_MAX = 1_000;

export type Say = (message: string) => void;

export interface QueryDeps extends OpenParts {
  readonly stdout: (text: string) => void;
  readonly signal: AbortSignal;
}

interface Query<Ensemble> {
  /** The znode that the user named, for the message if it does not exist. */
  readonly path: string | null;
  readonly readsNodes: boolean;
  open(): Promise<Ensemble>;
  /** @param say prints one line on standard error @returns the exit code */
  answer(ensemble: Ensemble, say: Say): Promise<number>;
}

/** @returns the exit code */
export async function runQuery<Ensemble extends OneEnsemble>(
  { stderr, signal }: QueryDeps,
  query: Query<Ensemble>,
): Promise<number> {
  installNodeText();
  setMaxListeners(SIGNAL_LISTENERS_MAX, signal);
  const say = (message: string): void => stderr(`zooscope: ${oneLine(message)}\n`);
  try {
    const ensemble = await query.open();
    try {
      if (query.readsNodes && (await lacksChroot(ensemble, signal))) {
        say(`the chroot ${visible(ensemble.client.chroot)} does not exist`);
        return EXIT_NOT_KNOWN;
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
        ? `${visible(path)} does not exist`
        : error.message,
    );
    return error instanceof UsageError ? EXIT_USAGE : EXIT_NOT_KNOWN;
  }
}

/** Below a chroot that does not exist nothing is found, which would look like an answer. Sessions are told without nodes. */
async function lacksChroot({ client, stands }: OneEnsemble, signal: AbortSignal): Promise<boolean> {
  return stands && client.chroot !== '' && !(await isThere(client, '/', { signal }));
}
