/** Opens an ensemble for a command that also accepts a server's data directory in place of the connect string. */

import { UsageError } from '../../../core/model/errors.ts';
import { nodeClock } from '../../../platform/runtime/node-clock.ts';
import type { EnsembleTargetArguments } from '../../../app/cli/one-ensemble-options.ts';
import {
  connectEnsemble,
  openEnsemble,
  type CliEnsembleConnection,
  type OpenEnsembleDeps,
} from '../../../app/cli/ensemble-connection.ts';
import { isDataDirSource } from '../../../app/cli/server-files/data-dir-arguments.ts';
import type { ServerQueryContext } from '../../../app/service/server-queries/server-queries.ts';
import type { ReplayedTree } from '../core/replayed-tree.ts';
import type { OpenDataDirDeps } from './open-data-dir.ts';

export interface EnsembleOrDataDir extends CliEnsembleConnection {
  /**
   * The replayed tree, if the command reads a server's data files instead of a live ensemble. In that case there are no
   * servers, and writes fail with NotReadOnly.
   */
  readonly past?: ReplayedTree;
}

/** Like `openEnsemble`, but also opens a data directory. */
export const openEnsembleOrDataDir = (
  at: EnsembleTargetArguments,
  deps: OpenEnsembleDeps,
): Promise<EnsembleOrDataDir> =>
  isDataDirSource(at.connect) ? openDataDirAsEnsemble(at, deps) : openEnsemble(at, deps);

/** Like `connectEnsemble`, but also opens a data directory. */
export const connectEnsembleOrDataDir = (
  at: EnsembleTargetArguments,
  deps: OpenEnsembleDeps,
): Promise<EnsembleOrDataDir> =>
  isDataDirSource(at.connect) ? openDataDirAsEnsemble(at, deps) : connectEnsemble(at, deps);

async function openDataDirAsEnsemble(
  { connect, moment }: EnsembleTargetArguments,
  deps: OpenDataDirDeps,
): Promise<EnsembleOrDataDir> {
  const { readTreeFromDataDir, toReplayedSubtreeRef } = await import('./open-data-dir.ts');
  const past = await readTreeFromDataDir(connect, moment, deps);
  const { source } = toReplayedSubtreeRef(connect, past, '/');
  const client = await source.open();
  await client.ready();
  const ask = (): Promise<string> => Promise.reject(new UsageError('NoServers', 'files have no servers to ask'));
  const serverQueries: ServerQueryContext = {
    clock: nodeClock,
    servers: [],
    ask,
    askAdmin: ask,
    refused: new Map(),
    config: () => Promise.resolve(''),
  };
  return {
    connect,
    client,
    past,
    serverQueries,
    isSessionEstablished: true,
    requestBytesMax: source.requestBytesMax,
    openSession: () => source.open(),
    describeFailure: () => null,
    close: () => client.close(),
  };
}
